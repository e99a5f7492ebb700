/**
 * Orders, reports and markets, without any protocol. A door translates a request into an
 * {@link io.bourse.gateway.core.OrderForm}, and what a {@link io.bourse.gateway.core.ReportListener} hears into its own
 * messages.
 */
package io.bourse.gateway.core;
