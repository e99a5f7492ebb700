/** Ports, connections and TLS of all protocols. Begin with {@link io.bourse.gateway.tcp.ListeningPort}. */
package io.bourse.gateway.tcp;
