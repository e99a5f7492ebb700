package io.bourse.gateway.api.binance;

/**
 * A request that was received as a WebSocket message.
 *
 * @param method             such as {@code order.place}
 * @param login              of the connection; null for none
 * @param cancelOnDisconnect the session whose end cancels the orders of the connection; null for none
 * @param network            key of the client's address for limits
 */
record SocketRequest(
    String method, Form form, CompatibleApi.Login login, CancelOnDisconnect cancelOnDisconnect, String address, String network) {
    /** A parameter as text; null when it is missing or empty. */
    String text(final String name) {
        return form.text(name);
    }
}
