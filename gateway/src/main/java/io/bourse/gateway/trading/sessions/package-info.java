/** The client sessions that are connected to this gateway. Begin with {@code SessionRegistry}. */
package io.bourse.gateway.trading.sessions;
