package io.bourse.deploy.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Keeps the user's other exchanges from choosing a port between its choice and its use, which are seconds apart. A process locks
 * the byte of each such port in a shared file, and the operating system releases the locks when it ends.
 */
final class PortClaims {
    private static final Path FILE =
        Path.of(System.getProperty("java.io.tmpdir"), "bourse-ports-" + System.getProperty("user.name"));
    private static final BitSet OWN = new BitSet();

    private static FileChannel file;

    private PortClaims() {
    }

    /**
     * Claims a port number, for both TCP and UDP, unless it is in use or another process has claimed it.
     *
     * @param isFree runs under the lock, because binding the port even for a moment could make its owner fail
     */
    static synchronized boolean tryClaim(final int port, final IntPredicate isFree) {
        if (OWN.get(port)) {
            return isFree.test(port);
        }
        try {
            if (file == null) {
                file = FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            }
            final FileLock lock = file.tryLock(port, 1, false);
            if (lock == null) {
                return false;
            }
            if (!isFree.test(port)) {
                lock.release();
                return false;
            }
            OWN.set(port);
            return true;
        } catch (final IOException unavailable) {
            // An exchange must also start without a writable temporary folder.
            return isFree.test(port);
        }
    }
}
