/**
 * WebSockets and their subscriptions. Protocols add their {@link io.bourse.gateway.websocket.Streams}. Begin with
 * {@link io.bourse.gateway.websocket.WebSocketSession}.
 */
package io.bourse.gateway.websocket;
