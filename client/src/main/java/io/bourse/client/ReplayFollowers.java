package io.bourse.client;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Chooses the members of replays for which a client waits. They use followers, because every order waits for the leader's
 * archive. A follower that keeps one replay waiting, as it does while it restarts, is avoided by all. Thread-safe.
 */
public final class ReplayFollowers {
    /** Far less than the timeouts of a reader, because a needless change of the follower costs little. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    /** Changes without an event, each with twice the patience. If all followers are slow, further ones would only delay. */
    private static final int CHANGES_MAX = 2;
    private static final long AVOIDED_NS = TimeUnit.SECONDS.toNanos(10);

    /** When each member last kept a replay waiting. */
    private final Map<Integer, Long> lateNs = new HashMap<>();

    /**
     * Chooses the first member of a reader that has not been polled yet.
     *
     * @param leaderId -1 if it is unknown
     */
    public Guide guide(final EventStreamReader reader, final int leaderId) {
        turn(reader, leaderId, leaderId);
        return new Guide(reader);
    }

    /** Turns to any follower that has not been late, or else to the one that was late longest ago. */
    private void turn(final EventStreamReader reader, final int leaderId, final int leftId) {
        final List<Integer> ids =
            IntStream.range(0, reader.memberCount()).filter(id -> id != leaderId && id != leftId).boxed().toList();
        if (!ids.isEmpty()) {
            reader.turnTo(choose(ids), System.nanoTime());
        }
    }

    private synchronized int choose(final List<Integer> ids) {
        final long nowNs = System.nanoTime();
        lateNs.values().removeIf(sinceNs -> nowNs - sinceNs > AVOIDED_NS);
        final List<Integer> prompt = ids.stream().filter(id -> !lateNs.containsKey(id)).toList();
        return prompt.isEmpty() ? ids.stream().max(Comparator.comparingLong(id -> nowNs - lateNs.get(id))).orElseThrow()
            : prompt.get(ThreadLocalRandom.current().nextInt(prompt.size()));
    }

    private synchronized void onLate(final int memberId) {
        lateNs.put(memberId, System.nanoTime());
    }

    private synchronized void onPrompt(final int memberId) {
        lateNs.remove(memberId);
    }

    /** Keeps one reader at a prompt follower. After a failure, the reader goes on with any member. For the reader's thread. */
    public final class Guide {
        private final EventStreamReader reader;
        private int leftLeaderId = -1;
        private int changeCount;
        private long headway;
        private boolean isWaiting;
        private long waitingSinceNs;

        private Guide(final EventStreamReader reader) {
            this.reader = reader;
        }

        /**
         * Call it after each poll of the reader.
         *
         * @param eventCount  the result of that poll
         * @param leaderId    -1 if it is unknown
         * @param newestEvent the sequence of an event that is known to exist
         */
        public void check(final int eventCount, final int leaderId, final long newestEvent) {
            if (eventCount > 0) {
                changeCount = 0;
                onPrompt(reader.memberId());
            }
            if (reader.headway() != headway || !reader.awaitsMember(newestEvent)) {
                headway = reader.headway();
                isWaiting = false;
            } else if (!isWaiting) {
                isWaiting = true;
                waitingSinceNs = System.nanoTime();
            } else if (changeCount < CHANGES_MAX && System.nanoTime() - waitingSinceNs > PATIENCE_NS << changeCount) {
                changeCount++;
                isWaiting = false;
                onLate(reader.memberId());
                turn(reader, leaderId, reader.memberId());
            }
            // It leaves a leader only once, because no other member may have the events.
            if (reader.memberId() == leaderId && leaderId != leftLeaderId && reader.isFollowing()) {
                leftLeaderId = leaderId;
                turn(reader, leaderId, leaderId);
            }
        }
    }
}
