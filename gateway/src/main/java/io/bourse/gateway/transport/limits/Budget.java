package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the calls of one kind of {@link Work}. A client runs a limited number of calls at a time. Its further calls wait for a
 * limited time, so a burst is served and takes no more database connections than a steady client. Thread-safe.
 */
final class Budget {
    /** Running and waiting calls of one kind of {@link Work}; beyond it 503. */
    static final int CALLS_MAX = 8_192;
    /** Running and waiting calls of one kind and one client address; beyond it 429. */
    static final int CALLS_PER_ADDRESS_MAX = 2_048;
    /** Running calls of one kind and one client address; further ones wait. */
    static final int RUNNING_CALLS_PER_ADDRESS_MAX = 64;
    /** Time that a call waits to run; then 503. */
    static final long CALL_WAIT_MS = 5_000;

    private final Map<String, Share> shares = new HashMap<>();
    private int callCount;

    /**
     * Admits a call; never blocks. The caller must pass the call to {@link Share#run}.
     *
     * @throws RequestError 429 if the client has too many calls, 503 if all clients together have
     */
    synchronized Share admit(final String network) {
        if (callCount >= CALLS_MAX) {
            throw busy();
        }
        final Share share = shares.computeIfAbsent(network, Share::new);
        if (share.callCount >= CALLS_PER_ADDRESS_MAX) {
            throw network.isEmpty() ? busy() :
                RateCode.TOO_MANY_REQUESTS.error("This address has too many unanswered requests; nothing was done.");
        }
        share.callCount++;
        callCount++;
        return share;
    }

    private synchronized void release(final Share share) {
        callCount--;
        share.callCount--;
        if (share.callCount == 0) {
            shares.remove(share.network);
        }
    }

    private static RequestError busy() {
        return ServerCode.BUSY.error("The gateway is busy; nothing was done.");
    }

    /** The running and waiting calls of one client. */
    final class Share {
        private final Semaphore running = new Semaphore(RUNNING_CALLS_PER_ADDRESS_MAX, true);
        private final String network;
        private int callCount;

        private Share(final String network) {
            this.network = network;
        }

        /** Waits for the turn of an admitted call and runs it; 503 if the wait is too long. */
        <T> T run(final Callable<T> call) throws Exception {
            try {
                if (!running.tryAcquire(CALL_WAIT_MS, TimeUnit.MILLISECONDS)) {
                    throw busy();
                }
                try {
                    return call.call();
                } finally {
                    running.release();
                }
            } finally {
                release(this);
            }
        }
    }
}
