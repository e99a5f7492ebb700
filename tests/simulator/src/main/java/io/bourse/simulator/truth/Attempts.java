package io.bourse.simulator.truth;

import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The requests that clients have sent, by the effect that they ask for. Every effect must have a request that was not called a
 * failure, that has had no other effect, and whose deadline has not passed.
 */
public final class Attempts {
    /** The deadline of a request that has none. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /** What a request does to an order. */
    public enum Effect { ENTRY, AMENDMENT, CANCELLATION }

    private final Map<Key, Wish> wishes = new HashMap<>();
    private final Set<Long> watchedAccountIds = new HashSet<>();
    private final Trace trace;

    /** The subject is that of {@link TrueOrder#subject}. Client order ids are unique in a run. */
    private record Key(Effect effect, String subject) {
        @Override
        public String toString() {
            return effect.name().toLowerCase(Locale.ROOT) + " of order " + subject;
        }
    }

    private static final class Wish {
        /** The attempts that were not called a failure. */
        private final List<Attempt> possible = new ArrayList<>();
        private int executedCount;
    }

    Attempts(final Trace trace) {
        this.trace = trace;
    }

    /**
     * Records that a client is about to send a request.
     *
     * @param terms      what the order must look like when the request has been executed
     * @param deadlineMs the last time of the log at which it may be executed, or {@link #NO_DEADLINE}
     * @param crossed    the quantity that self-trade prevention has removed from the order in reports that the client did not
     *                   have when it sent the request. A requested net quantity may be lower by that much
     */
    Attempt add(final Effect effect, final String subject, final Facts terms, final long deadlineMs, final LongSupplier crossed) {
        final Attempt attempt = new Attempt(new Key(effect, subject), terms, deadlineMs, crossed);
        wish(attempt.key).possible.add(attempt);
        trace.note(subject, () -> "requests the " + attempt.key + (deadlineMs == NO_DEADLINE ? "" : " by " +
            (deadlineMs - Scheduler.EPOCH_NS / 1_000_000) / 1e3 + " s") + ": " + terms);
        return attempt;
    }

    /** From now on, the engine may execute only what the client of this account has asked for. */
    void watch(final long accountId) {
        watchedAccountIds.add(accountId);
    }

    boolean watches(final long accountId) {
        return watchedAccountIds.contains(accountId);
    }

    void onExecuted(final Effect effect, final TrueOrder order, final long timeNs) {
        if (!watches(order.accountId())) {
            return;
        }
        final Key key = new Key(effect, order.subject());
        final Wish wish = wish(key);
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(timeNs);
        wish.executedCount++;
        if (effect == Effect.ENTRY && wish.executedCount > 1) {
            trace.violation(key.subject, "The " + key + " was executed twice.");
        } else if (wish.executedCount > wish.possible.size()) {
            trace.violation(key.subject, "The " + key + " was executed, although its client was told that it had failed, " +
                "or did not ask for it so often.");
        } else if (wish.possible.stream().allMatch(attempt -> attempt.deadlineMs < timeMs)) {
            trace.violation(key.subject, "The " + key + " was executed " + (timeMs - wish.possible.getLast().deadlineMs) +
                " ms after its deadline.");
        } else if (wish.possible.stream().noneMatch(attempt -> attempt.allows(order.now()))) {
            trace.violation(key.subject, "The " + key + " does not have the requested terms: " +
                wish.possible.getLast().terms.contradictions(order.now()) + ".");
        }
    }

    private Wish wish(final Key key) {
        return wishes.computeIfAbsent(key, any -> new Wish());
    }

    /** One sending of a request. An attempt whose outcome its client never learns stays possible. */
    public final class Attempt {
        private final Key key;
        private final Facts terms;
        private final long deadlineMs;
        private final LongSupplier crossed;

        private Attempt(final Key key, final Facts terms, final long deadlineMs, final LongSupplier crossed) {
            this.key = key;
            this.terms = terms;
            this.deadlineMs = deadlineMs;
            this.crossed = crossed;
        }

        private boolean allows(final Facts order) {
            if (!terms.has(Fact.NET_QUANTITY)) {
                return terms.contradictions(order).isEmpty();
            }
            final long requested = terms.number(Fact.NET_QUANTITY);
            final long net = Math.clamp(order.number(Fact.NET_QUANTITY), requested - crossed.getAsLong(), requested);
            return terms.plus(new Facts().with(Fact.NET_QUANTITY, net)).contradictions(order).isEmpty();
        }

        /** The client was told that it was not executed and never will be. */
        public void onFailed(final String reason) {
            final Wish wish = wish(key);
            wish.possible.remove(this);
            trace.note(key.subject, () -> "is told that the " + key + " has failed: " + reason);
            if (wish.executedCount > wish.possible.size()) {
                trace.violation(key.subject, "The " + key + " was called a failure (" + reason + "), but it was executed.");
            }
        }

        /** The client was told that it was executed. An amendment may also leave an order as it is, or close it. */
        public void onSucceeded() {
            trace.note(key.subject, () -> "is told that the " + key + " has succeeded");
            if (key.effect == Effect.ENTRY && wish(key).executedCount == 0) {
                trace.violation(key.subject, "The " + key + " was called a success, but it was not executed.");
            }
        }
    }
}
