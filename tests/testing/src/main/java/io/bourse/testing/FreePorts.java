package io.bourse.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Finds ports for servers that start later, or start again. They are below the range from which the kernel serves outgoing
 * connections and port 0, and no other test gets them while this JVM lives, so nothing takes them in the meantime.
 */
public final class FreePorts {
    private static final int LOWEST = 11_000;
    private static final int HIGHEST = 31_000;
    private static final int PORTS_PER_MEMBER = 100;
    private static final int PORTS_USED_PER_MEMBER = 10;
    private static final int ATTEMPTS = 500;
    /** A JVM locks the byte of each port that it has taken. */
    private static final Path CLAIMS =
        Path.of(System.getProperty("java.io.tmpdir"), "bourse-test-ports-" + System.getProperty("user.name"));

    private static FileChannel claims;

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
        try {
            for (int i = 0; i < ATTEMPTS; i++) {
                final int base = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST);
                if (claimAll(base, offsets) && IntStream.of(offsets).allMatch(offset -> isFree(base + offset))) {
                    return base;
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        throw new IllegalStateException("no free ports between " + LOWEST + " and " + HIGHEST);
    }

    private static boolean claimAll(final int base, final int... offsets) throws IOException {
        final List<FileLock> locks = new ArrayList<>();
        for (final int offset : offsets) {
            final FileLock lock = claim(base + offset);
            if (lock == null) {
                for (final FileLock each : locks) {
                    each.release();
                }
                return false;
            }
            locks.add(lock);
        }
        return true;
    }

    /** Returns null if a JVM has the port. */
    private static FileLock claim(final int port) throws IOException {
        if (claims == null) {
            claims = FileChannel.open(CLAIMS, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        try {
            return claims.tryLock(port, 1, false);
        } catch (final OverlappingFileLockException ours) {
            return null;
        }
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
