package io.bourse.tools.load;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for sockets until the time of the next request. A selector counts whole milliseconds, so a thread wakes it. */
final class SocketWait implements AutoCloseable {
    private static final long MILLISECOND_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Selector selector;
    private final Thread alarm = Thread.ofPlatform().name("load-alarm").daemon().unstarted(this::run);
    private volatile long alarmNs;
    private volatile boolean isSet;

    SocketWait(final Selector selector) {
        this.selector = selector;
        alarm.start();
    }

    /** Returns when a socket can be read, or after the time. It may return earlier. */
    void await(final long timeoutNs) {
        if (timeoutNs < MILLISECOND_NS && !isSet) {
            alarmNs = System.nanoTime() + timeoutNs;
            isSet = true;
            LockSupport.unpark(alarm);
        }
        try {
            selector.select(key -> { }, Math.max(1, timeoutNs / MILLISECOND_NS));
        } catch (final IOException e) {
            throw new LoadException("cannot wait for the gateway: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        alarm.interrupt();
    }

    private void run() {
        while (!alarm.isInterrupted()) {
            if (!isSet) {
                LockSupport.park();
            } else if (alarmNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(alarmNs - System.nanoTime());
            } else {
                isSet = false;
                selector.wakeup();
            }
        }
    }
}
