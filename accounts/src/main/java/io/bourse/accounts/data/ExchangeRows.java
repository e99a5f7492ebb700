package io.bourse.accounts.data;

import io.bourse.accounts.data.Message.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** The kinds of {@link Row} that describe the exchange as a whole, its controls and its audit log. */
public interface ExchangeRows {
    /**
     * There is one.
     *
     * @param opened            when the import ended; null before
     * @param withdrawalsPaused time of a restore that no operator has checked yet
     */
    record Status(int id, @Nullable Instant opened, @Nullable Instant withdrawalsPaused) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.STATUS.path());
        }
    }

    /**
     * A restore of the cluster from a backup. Later ids are higher than {@code skippedId}. Event sequences jump there from
     * {@code lastEventSequence}, unless that is null.
     */
    record Restore(long skippedId, @Nullable Long lastEventSequence) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.RESTORE.path(skippedId));
        }
    }

    /** There is one, and it is never published. */
    record Counters(long lastAddressId, long lastEntryId) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.COUNTERS.path());
        }
    }

    /** A request in the audit log; {@code request} is JSON. */
    record AuditEntry(
        long entryId, Instant time, @Nullable UUID userId, @Nullable String apiKey, String address, String action,
        @Nullable String subject, String request) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.AUDIT_ENTRY.path(entryId));
        }

        @Override
        public boolean isHeld() {
            return false;
        }
    }

    /** What came of an {@link AuditEntry}; {@code before} is JSON. */
    record AuditOutcome(long entryId, Instant time, String outcome, @Nullable String before) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.AUDIT_OUTCOME.path(entryId));
        }

        @Override
        public boolean isHeld() {
            return false;
        }
    }

    /** Whether the strict controls are on. Without this row they are off. */
    record Controls(boolean isStrict) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.CONTROLS.path());
        }
    }

    /**
     * A request that waits for a second operator.
     *
     * @param request its method, path and query
     * @param due     from when on its proposer may execute it alone; null for never
     */
    record Proposal(UUID proposalId, UUID proposedBy, String request, Instant proposed, @Nullable Instant due) implements Row {
        /** Time in which the other operators can cancel it. */
        public static final Duration DELAY = Duration.ofDays(1);
        /** Time after which it ends. */
        public static final Duration LIFE = Duration.ofDays(7);
        /** Maximum number of all operators. */
        public static final int COUNT_MAX = 1_000;
        /** Maximum number of one operator. */
        public static final int PER_OPERATOR_MAX = 100;
        /** Longest request, in characters. */
        public static final int REQUEST_LENGTH_MAX = 2_000;

        /**
         * Whether it asks to reject a withdrawal. No other request of that route needs consent. The text decides, because the
         * proposals of release 0.10.0 have nothing else.
         */
        public boolean rejects(final long withdrawalId) {
            return request.startsWith("POST /api/v1/admin/withdrawals/" + withdrawalId + "?");
        }

        /** Whether it asks to record the payment of a withdrawal. */
        public boolean records(final long withdrawalId) {
            return request.startsWith("POST /api/v1/admin/withdrawals/" + withdrawalId + "/payment?");
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.PROPOSAL.path(proposalId));
        }

        @Override
        public Instant expires() {
            return proposed.plus(LIFE);
        }
    }

    /**
     * When the last backup was completed, and when a store of backups was last verified. Both are the epoch for never.
     *
     * @param faultCount the faults that this verification has found
     */
    record Backups(Instant completed, Instant verified, long faultCount) implements Row {
        /** Before the first backup. */
        public static final Backups NONE = new Backups(Instant.EPOCH, Instant.EPOCH, 0);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.BACKUPS.path());
        }
    }
}
