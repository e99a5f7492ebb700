/**
 * WebSockets and their subscriptions. Protocols add their {@link io.bourse.gateway.transport.websocket.Streams}. Begin with
 * {@link io.bourse.gateway.transport.websocket.WebSocketSession}.
 */
package io.bourse.gateway.transport.websocket;
