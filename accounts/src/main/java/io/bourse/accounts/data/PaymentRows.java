package io.bourse.accounts.data;

import io.bourse.accounts.data.Message.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** The kinds of {@link Row} that describe deposits, withdrawals and corrections, with their limits and approvals. */
public interface PaymentRows {
    /** A destination to which a user may send an asset from {@code usable} on. With a network it is paid by a wallet. */
    record Address(
        long addressId, UUID userId, String asset, String address, String name, Instant created, Instant usable,
        @Nullable Instant removed, @Nullable String network, @Nullable String memo) implements Row {
        /** Maximum number of addresses of a user. */
        public static final int PER_USER_MAX = 50;
        /** Begins the address of another user of this exchange. The user id follows. */
        public static final String OF_USER = "user:";

        @Override
        public List<byte[]> paths() {
            return List.of(Index.ADDRESS.path(userId, addressId));
        }

        @Override
        public boolean isHeld() {
            return removed == null;
        }
    }

    /**
     * The limits of an asset; null for none.
     *
     * @param perDay               maximum that one user may send out in 24 hours
     * @param approvalAbove        a larger withdrawal needs two operators
     * @param depositApprovalAbove a larger deposit needs two operators
     * @param transferStep         deposits and withdrawals are multiples of it
     */
    record Limit(
        String asset, @Nullable Long perDay, @Nullable Long approvalAbove, @Nullable Long depositApprovalAbove,
        @Nullable Long transferStep) implements Row {
        /** Those of an asset without a row. */
        public static Limit none(final String asset) {
            return new Limit(asset, null, null, null, null);
        }

        /**
         * The largest balance that may be imported; null for no limit. Under strict controls, a missing threshold counts as 0
         * once any asset can leave without approval, because a balance can be traded into that asset.
         */
        public Long importedMax(final boolean isStrict, final Supplier<List<Limit>> ofAllAssets) {
            if (depositApprovalAbove != null || !isStrict) {
                return depositApprovalAbove;
            }
            return ofAllAssets.get().stream().anyMatch(it -> it.approvalAbove != null && it.approvalAbove > 0) ? 0L : null;
        }

        /** The step of deposits and withdrawals; at least 1. */
        public long step() {
            return transferStep == null ? 1 : Math.max(1, transferStep);
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.LIMIT.path(asset));
        }
    }

    /**
     * A withdrawal to an address, or a transfer to another user. Members hold it while it is pending or counts towards the
     * daily limit.
     *
     * @param nextReport   from when on the wallet service is told again; null when it has confirmed
     * @param withdrawalId null for a transfer
     */
    record Target(
        UUID idempotencyId, UUID userId, long addressId, String asset, long amount, Instant requested, boolean needsApproval,
        int reportAttempts, @Nullable Instant nextReport, @Nullable Long withdrawalId, State status) implements Row {
        /** Time for which it counts towards the daily limit. */
        public static final Duration COUNTED = Duration.ofDays(1);
        /** Maximum number that members hold for a user. */
        public static final int PER_USER_MAX = 2_000;

        /** The state in the engine. */
        public enum State { PENDING, SETTLED, REJECTED }

        /** The same in another state. */
        public Target with(final boolean isHeldBack, final int attempts, final Instant next, final State newStatus) {
            return new Target(
                idempotencyId, userId, addressId, asset, amount, requested, isHeldBack, attempts, next, withdrawalId, newStatus);
        }

        @Override
        public List<byte[]> paths() {
            final byte[] own = Index.TARGET.path(idempotencyId);
            final byte[] ofUser = Index.TARGET_OF_USER.path(userId, asset, idempotencyId);
            return withdrawalId == null ? List.of(own, ofUser)
                : List.of(own, ofUser, Index.TARGET_BY_WITHDRAWAL.path(withdrawalId));
        }

        @Override
        public Instant expires() {
            return status == State.PENDING ? null : requested.plus(COUNTED);
        }
    }

    /** An operator's approval of a {@link Target}. */
    record Approval(UUID idempotencyId, UUID userId, Instant approved) implements Row {
        /** Number of different operators who have to agree. */
        public static final int NEEDED = 2;
        /** Time in which the other operator has to agree. */
        public static final Duration LIFE = Duration.ofDays(30);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.APPROVAL.path(idempotencyId, userId));
        }

        @Override
        public Instant expires() {
            return approved.plus(LIFE);
        }
    }

    /** The only account to which a deposit or a payment of fees with this id may go. */
    record Reference(UUID idempotencyId, long accountId) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.REFERENCE.path(idempotencyId));
        }
    }

    /** Of all references with the same plain form, the only one that is accepted. */
    record Spelling(String kind, String asset, String plain, String reference) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.SPELLING.path(kind, asset, plain));
        }
    }

    /** An operator has sent a large deposit with this amount. */
    record DepositApproval(UUID idempotencyId, long amount, UUID userId, Instant approved) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.DEPOSIT_APPROVAL.path(idempotencyId, amount, userId));
        }

        @Override
        public Instant expires() {
            return approved.plus(Approval.LIFE);
        }
    }

    /** A credit, or with a negative amount a debit. It is executed when a second operator approves it. */
    record Correction(
        UUID idempotencyId, long accountId, String asset, long amount, String reason, String reference, UUID proposedBy,
        Instant proposed, @Nullable UUID approvedBy, @Nullable Instant approved) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.CORRECTION.path(idempotencyId));
        }

        @Override
        public Instant expires() {
            return approved == null ? proposed.plus(Approval.LIFE) : null;
        }
    }

    /** The user for whom the {@link DepositApproval}s of a waiting payment were given. */
    record Payee(UUID idempotencyId, UUID toUserId, boolean isOfFees, String asset, String reference, Instant proposed)
        implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.PAYEE.path(idempotencyId));
        }

        @Override
        public Instant expires() {
            return proposed.plus(Approval.LIFE);
        }
    }

    /**
     * The sum that an operator has credited without a second one in an hour. It counts until 24 hours after the last of these
     * payments.
     *
     * @param hour counted from 1970
     */
    record CreditedAlone(UUID operatorId, String asset, long hour, long amount, Instant last) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.CREDITED_ALONE.path(operatorId, asset, hour));
        }

        @Override
        public Instant expires() {
            return last.plus(Target.COUNTED);
        }
    }

    /** Names the {@link Reference} and {@link Spelling} of one of the newest payments. */
    record RecentReference(long number, UUID idempotencyId, boolean isOfFees, String asset, String plain) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.RECENT_REFERENCE.path(number));
        }
    }

    /** Hashes of the {@link Spelling}s of old payments. */
    record Fingerprints(long number, List<Long> values) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.FINGERPRINTS.path(number));
        }
    }

    /** The bank account to which customers send an asset, and the terms of its payments. Optional texts are empty. */
    record BankTerms(
        String asset, String accountHolder, String accountNumber, String bankCode, String instructions, long minDeposit,
        long minWithdrawal, long withdrawalFee) implements Row {
        /** All that tells a customer where to send money. */
        public List<String> destination() {
            return List.of(accountHolder, accountNumber, bankCode, instructions);
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.BANK_TERMS.path(asset));
        }
    }

    /** Where the holder of the {@link BankTerms} resides. Optional texts are empty, and the country is a code of ISO 3166. */
    record PostalAddress(String asset, String street, String buildingNumber, String postCode, String town, String country)
        implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.POSTAL_ADDRESS.path(asset));
        }
    }

    /** Why an operator has rejected a withdrawal. The audit log keeps the reason for longer. */
    record Rejection(UUID userId, long withdrawalId, String reason, Instant rejected) implements Row {
        /** Maximum number of a user; another one replaces the oldest. */
        public static final int PER_USER_MAX = 20;
        /** Longest reason, in characters. */
        public static final int REASON_LENGTH_MAX = 200;
        /** Time for which the user can read it. */
        public static final Duration LIFE = Duration.ofDays(90);
        /** In place of the reason if the owner has cancelled it. No request can have an empty text. */
        public static final String BY_OWNER = "";

        @Override
        public List<byte[]> paths() {
            return List.of(Index.REJECTION.path(userId, withdrawalId));
        }

        @Override
        public Instant expires() {
            return rejected.plus(LIFE);
        }
    }
}
