/** Enters and finds orders. Each protocol translates a request into an {@code OrderForm}. */
package io.bourse.gateway.trading.orders;
