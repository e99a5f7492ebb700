/** Ports, connections and TLS of all doors. Begin with {@link io.bourse.gateway.tcp.ListeningPort}. */
package io.bourse.gateway.tcp;
