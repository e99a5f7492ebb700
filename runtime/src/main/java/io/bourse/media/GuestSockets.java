package io.bourse.media;

import java.nio.channels.Selector;

/** The sockets of another library that the thread of a media driver serves too, see {@link EmbeddedDriver#share}. */
public interface GuestSockets {
    /** Creates that thread. Its waits in {@link #serve} must end when the driver's selector is ready or woken. */
    Thread newThread(Selector driverSelector, Runnable task);

    /** Whether {@link #serve} still has to be called. */
    boolean isOpen();

    /** Waits at most this long for work, does it, and returns its amount. It does not wait at all for 0. */
    int serve(long timeoutMs);
}
