/** The stand-in for TCP, with adapters for Netty and for the sockets of the JDK. Begin with {@code Socket}. */
package io.bourse.simulator.net;
