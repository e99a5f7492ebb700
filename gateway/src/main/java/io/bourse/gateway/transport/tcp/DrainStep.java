package io.bourse.gateway.transport.tcp;

import io.netty.channel.Channel;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** What the connections of a draining gateway are told, as a user event of their pipelines. See {@link ListeningPort#tell}. */
public sealed interface DrainStep {
    /** The last step that a connection has been told, for a handler that was added afterwards. */
    static Optional<DrainStep> toldTo(final Channel channel) {
        return Optional.ofNullable(channel.attr(OpenConnections.TOLD).get());
    }

    /**
     * The gateway leaves its load balancer. It still serves all requests.
     *
     * @param untilNs when it begins to send its clients away, by {@link System#nanoTime}
     * @param moveMs  see {@link SendAway}
     */
    record Leave(long untilNs, int moveMs) implements DrainStep {
        private static final int KEEPING_MS_MAX = 1_000;

        /**
         * Whether connections stay open, as they do shortly before the port closes. A balancer that still sends then, such as
         * nginx, would otherwise connect anew for each request, and the system resets a connection that arrives at that instant.
         */
        public boolean keepsConnections() {
            return remainingMs() < Math.min(KEEPING_MS_MAX, moveMs / 2);
        }

        /** The time until the gateway begins to send its clients away. */
        public int remainingMs() {
            return (int) TimeUnit.NANOSECONDS.toMillis(Math.max(0, untilNs - System.nanoTime()));
        }
    }

    /**
     * The connection must take no more requests, respond to those that it has accepted, and end.
     *
     * @param moveMs the least time from that end until cancel on disconnect
     */
    record SendAway(int moveMs) implements DrainStep {
        /** The longest wait for the responses of a connection. No request of HTTP takes longer. */
        public static final long RESPONSES_MS_MAX = 15_000;
        private static final long LOOK_MS = 2;

        /** What the text protocols tell their clients. */
        public String text() {
            return "GATEWAY_STOPS: log on at another gateway within " + TimeUnit.MILLISECONDS.toSeconds(moveMs) +
                " seconds to keep your orders";
        }

        /**
         * Runs {@code end} once all responses are sent or the time is up, unless the connection ends first. For its event loop.
         */
        public void afterResponses(final Channel channel, final BooleanSupplier hasResponse, final Runnable end) {
            look(channel, hasResponse, end, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RESPONSES_MS_MAX));
        }

        private static void look(
            final Channel channel, final BooleanSupplier hasResponse, final Runnable end, final long deadlineNs) {
            if (!channel.isActive()) {
                return;
            }
            if (hasResponse.getAsBoolean() || System.nanoTime() - deadlineNs >= 0) {
                end.run();
            } else {
                channel.eventLoop().schedule(() -> look(channel, hasResponse, end, deadlineNs), LOOK_MS, TimeUnit.MILLISECONDS);
            }
        }
    }
}
