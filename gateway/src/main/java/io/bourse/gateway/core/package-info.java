/**
 * Orders, reports and markets, shared by all protocols. Each translates a request into an
 * {@link io.bourse.gateway.core.OrderForm}, and what a {@link io.bourse.gateway.core.ReportListener} hears into its own
 * messages.
 */
package io.bourse.gateway.core;
