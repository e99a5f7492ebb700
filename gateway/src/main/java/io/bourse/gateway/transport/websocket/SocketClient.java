package io.bourse.gateway.transport.websocket;

/**
 * The client of a connection.
 *
 * @param address         of the client
 * @param network         key of the client for limits
 * @param isForwarded     whether a proxy has forwarded the request
 * @param wantsRateLimits false if the URL has {@code returnRateLimits=false}
 */
public record SocketClient(String address, String network, boolean isForwarded, boolean wantsRateLimits, boolean isForFutures) {
}
