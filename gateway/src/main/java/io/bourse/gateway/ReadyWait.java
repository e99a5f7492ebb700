package io.bourse.gateway;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps the ports of a starting gateway closed until it is ready, because a load balancer without a health check sends requests
 * to every open port. A gateway that is alone listens at once, since its responses then say what is wrong. The wait has no
 * limit in time: a gateway that is not ready would only fail requests that another one can serve.
 */
final class ReadyWait {
    private static final Logger LOG = LoggerFactory.getLogger(ReadyWait.class);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private ReadyWait() {
    }

    /** Returns true when the gateway shall listen, and false if it was stopped before. */
    static boolean await(
        final Supplier<Optional<String>> whyNotReady, final BooleanSupplier isAnotherListening, final BooleanSupplier isStopped) {
        String logged = null;
        while (!isStopped.getAsBoolean()) {
            final Optional<String> reason = whyNotReady.get();
            if (reason.isEmpty() || !isAnotherListening.getAsBoolean()) {
                return true;
            }
            if (!reason.get().equals(logged)) {
                logged = reason.get();
                LOG.info("another gateway listens, so this one keeps its ports closed until it is ready: {}", logged);
            }
            LockSupport.parkNanos(LOOK_NS);
        }
        return false;
    }
}
