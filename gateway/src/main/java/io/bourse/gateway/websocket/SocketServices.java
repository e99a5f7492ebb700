package io.bourse.gateway.websocket;

import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.identity.Authenticator;

import java.util.List;
import java.util.function.BiFunction;

/**
 * Dependencies of the WebSocket server.
 *
 * @param hub           of the public streams
 * @param catalogue     of markets
 * @param authenticator of users
 * @param streams       of each protocol
 * @param api           executes the messages of a connection that sends requests
 */
public record SocketServices(
    StreamHub hub, Catalogue catalogue, Authenticator authenticator, List<Streams> streams,
    BiFunction<WebSocketSession, SocketClient, SessionCommands> api) {
}
