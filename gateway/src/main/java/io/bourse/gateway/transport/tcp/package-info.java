/** Ports, connections and TLS of all protocols. Begin with {@link io.bourse.gateway.transport.tcp.ListeningPort}. */
package io.bourse.gateway.transport.tcp;
