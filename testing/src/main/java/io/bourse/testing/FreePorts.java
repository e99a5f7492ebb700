package io.bourse.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.BitSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Finds ports for servers that start later, or start again. They are below the range from which the kernel serves outgoing
 * connections and port 0, and this JVM gets none twice, so nothing takes them in the meantime. The choice does not follow the
 * seed, because two builds of one commit may share a machine.
 */
public final class FreePorts {
    /** Each of up to three JVMs that test a module has its own range, so that none takes the port of a stopped server. */
    private static final int LOWEST = 11_000 + 7_200 * (Integer.getInteger("bourse.fork", 1) - 1);
    private static final int HIGHEST = LOWEST + 6_000;
    private static final int PORTS_PER_MEMBER = 100;
    private static final int PORTS_USED_PER_MEMBER = 10;
    private static final int ATTEMPTS = 500;
    private static final BitSet GIVEN = new BitSet();

    private FreePorts() {
    }

    /** Returns a free TCP port. */
    public static int tcp() {
        return reserve(0);
    }

    /** Returns an HTTP port from which the default HTTP, binary and FIX ports of two gateways are free. */
    public static int http() {
        return reserve(0, 1, 1_000, 1_001, 1_010, 1_011);
    }

    /** Returns the first port of a free block with one hundred ports per member. */
    public static int clusterBlock(final int members) {
        return reserve(IntStream.range(0, members * PORTS_PER_MEMBER)
            .filter(offset -> offset % PORTS_PER_MEMBER < PORTS_USED_PER_MEMBER).toArray());
    }

    private static synchronized int reserve(final int... offsets) {
        for (int i = 0; i < ATTEMPTS; i++) {
            final int base = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
            if (IntStream.of(offsets).allMatch(offset -> !GIVEN.get(base + offset) && isFree(base + offset))) {
                IntStream.of(offsets).forEach(offset -> GIVEN.set(base + offset));
                return base;
            }
        }
        throw new IllegalStateException("no free ports between " + LOWEST + " and " + HIGHEST);
    }

    private static boolean isFree(final int port) {
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ServerSocket tcp = new ServerSocket(); DatagramSocket _ = new DatagramSocket(address)) {
            tcp.bind(address);
            return true;
        } catch (final IOException taken) {
            return false;
        }
    }
}
