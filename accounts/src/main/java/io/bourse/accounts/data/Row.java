package io.bourse.accounts.data;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * A fact about users or custody. The state consists of rows, a snapshot lists them, and an event carries one. The components
 * are named like the columns of its table in PostgreSQL. Assets are symbols, amounts are minor units.
 */
public sealed interface Row extends Message {
    /** The paths that lead to it. The first one identifies it. */
    List<byte[]> paths();

    /** The user who owns it; null for none. */
    default UUID userId() {
        return null;
    }

    /** Whether the members hold it. Other rows only pass through the log into the history. */
    default boolean isHeld() {
        return true;
    }

    /** When the members drop it; null for never. */
    default Instant expires() {
        return null;
    }

    /** Whether the history keeps it when it has expired. */
    default boolean isHistory() {
        return true;
    }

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

    /** A trader, a sub-account, or an operator, who has account 0. Sessions with another epoch have ended. */
    record User(
        UUID userId, @Nullable String username, @Nullable String usernameKey, @Nullable String passwordHash, long accountId,
        String role, boolean demo, Instant created, int sessionEpoch, @Nullable UUID masterUserId,
        @Nullable String subAccountName) implements Row {
        /** The role of all who are not operators. */
        public static final String TRADER = "USER";
        /** The operator who owns the keys that belong to no person. It has the same id in every exchange. */
        public static final UUID SHARED_OPERATOR_ID = UUID.nameUUIDFromBytes("bourse/operator".getBytes(StandardCharsets.UTF_8));

        /** The form by which usernames are compared. It depends on the JDK, so members get it with the command. */
        public static String keyOf(final String username) {
            return Normalizer.normalize(username, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        }

        @Override
        public List<byte[]> paths() {
            final List<byte[]> paths = new ArrayList<>(List.of(Index.USER.path(userId)));
            if (usernameKey != null) {
                paths.add(Index.USER_BY_NAME.path(usernameKey));
            }
            if (masterUserId != null && subAccountName != null) {
                paths.add(Index.SUB_ACCOUNT.path(masterUserId, subAccountName));
            }
            if (accountId == 0) {
                paths.add(Index.OPERATOR.path(userId));
            }
            return paths;
        }
    }

    /** An API key. Its secret, or public key, is encrypted with the master key, which members do not have. */
    record Key(
        String apiKey, UUID userId, byte[] secretNonce, byte[] secretCiphertext, Instant created, @Nullable Instant revoked,
        String name, List<String> scopes, @Nullable Instant expires, String algorithm, List<String> addresses, int listenEpoch)
        implements Row {
        /** Maximum number of valid keys of a user. */
        public static final int PER_USER_MAX = 30;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.KEY.path(apiKey), Index.KEY_OF_USER.path(userId, created, apiKey));
        }

        @Override
        public boolean isHeld() {
            return revoked == null;
        }
    }

    /** The encrypted secret of an authenticator app, and the last period whose code was used. */
    record Factor(UUID userId, byte[] secretNonce, byte[] secretCiphertext, long lastStep, Instant created) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.FACTOR.path(userId));
        }
    }

    /** A credential of Web Authentication. */
    record Passkey(
        byte[] credentialId, UUID passkeyId, UUID userId, String name, String origin, byte[] credentialData, long signCount,
        Instant created, @Nullable Instant used) implements Row {
        /** Maximum number of passkeys of a user. */
        public static final int PER_USER_MAX = 20;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.PASSKEY.path(credentialId), Index.PASSKEY_OF_USER.path(userId, created, passkeyId));
        }
    }

    /**
     * The listen keys that an API key has created on a day have been extended. A negated day includes all later ones. PostgreSQL
     * has no copy of this row.
     */
    record Listening(String apiKey, long createdDay, Instant expires) implements Row {
        /** Maximum number of these rows of an API key. */
        public static final int PER_KEY_MAX = 8;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.LISTENING.path(apiKey, createdDay));
        }
    }

    /** A challenge that a passkey has answered. */
    record Challenge(String challenge, Instant used) implements Row {
        /** Time in which gateways accept a challenge. */
        public static final Duration LIFE = Duration.ofMinutes(5);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.CHALLENGE.path(challenge));
        }

        @Override
        public Instant expires() {
            return used.plus(LIFE.multipliedBy(2));
        }

        @Override
        public boolean isHistory() {
            return false;
        }
    }

    /** An unused code that resets a password. */
    record RecoveryCode(UUID userId, byte[] codeHash) implements Row {
        /** Number of codes that a user gets. */
        public static final int PER_USER_MAX = 5;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.RECOVERY_CODE.path(userId, codeHash));
        }
    }

    /** A log-in. */
    record Session(
        byte[] tokenHash, UUID sessionId, UUID userId, int sessionEpoch, String address, String client, Instant opened,
        Instant used) implements Row {
        /** Idle time after which it ends. */
        public static final Duration IDLE = Duration.ofMinutes(15);
        /** Maximum lifetime. */
        public static final Duration LIFE = Duration.ofHours(12);
        /** Maximum number of sessions of a user; another one ends the oldest. */
        public static final int PER_USER_MAX = 20;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.SESSION.path(tokenHash), Index.SESSION_OF_USER.path(userId, opened, sessionId));
        }

        @Override
        public Instant expires() {
            return opened.plus(LIFE).isBefore(used.plus(IDLE)) ? opened.plus(LIFE) : used.plus(IDLE);
        }

        @Override
        public boolean isHistory() {
            return false;
        }
    }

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

    /** Tells the history to erase the personal data of a user. */
    record Erasure(UUID userId, Instant erased) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.ERASURE.path(userId));
        }

        @Override
        public boolean isHeld() {
            return false;
        }
    }

    /**
     * The terms on which a wallet moves an asset on a network.
     *
     * @param addressFormat how gateways check an address
     * @param step          withdrawals are multiples of it
     * @param isOpen        whether the wallet works at present
     * @param netDeposits   credited deposits less settled withdrawals
     */
    record Network(
        String network, String asset, String addressFormat, boolean hasMemo, int confirmations, long minDeposit,
        long minWithdrawal, long withdrawalFee, long step, boolean isOpen, long netDeposits) implements Row {
        /** Maximum number, over all assets. */
        public static final int COUNT_MAX = 1_000;

        /** The same while its wallet does not work. */
        public Network closed() {
            return new Network(network, asset, addressFormat, hasMemo, confirmations, minDeposit, minWithdrawal, withdrawalFee,
                step, false, netDeposits);
        }

        /** The same with another sum. */
        public Network withNetDeposits(final long amount) {
            return new Network(network, asset, addressFormat, hasMemo, confirmations, minDeposit, minWithdrawal, withdrawalFee,
                step, isOpen, amount);
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.NETWORK.path(network, asset));
        }
    }

    /** An address of the wallet. Number 0 is its hot address; the others are given to users in their order. */
    record DepositAddress(String network, long number, String address, @Nullable UUID userId) implements Row {
        /** Maximum number of unused addresses of a network. */
        public static final int FREE_MAX = 1_000;

        @Override
        public List<byte[]> paths() {
            final List<byte[]> paths = new ArrayList<>(
                List.of(Index.DEPOSIT_ADDRESS.path(network, number), Index.DEPOSIT_ADDRESS_BY_TEXT.path(network, address)));
            if (number > 0) {
                paths.add(userId == null ? Index.FREE_DEPOSIT_ADDRESS.path(network, number)
                    : Index.DEPOSIT_ADDRESS_OF_USER.path(userId, network));
            }
            return paths;
        }
    }

    /** A payment that a wallet has seen at the address of a user. Members hold it only while it waits for an operator. */
    record Deposit(
        UUID idempotencyId, long accountId, String network, String asset, long amount, String address, String transactionId,
        String reference, int confirmations, DepositState status, Instant seen) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.DEPOSIT.path(idempotencyId));
        }

        @Override
        public boolean isHeld() {
            return status == DepositState.HELD;
        }
    }

    /**
     * The payment of a withdrawal by a wallet, a bank or a custodian. Members hold it until it is settled or rejected.
     *
     * @param fee            part of the amount that the exchange keeps
     * @param slot           the nonce or coin that all its transactions use, so that at most one is executed; or its bank batch
     * @param transactionIds all that were signed, oldest first
     * @param transactionId  the newest, and in the end the one that has paid
     */
    record Payout(
        long withdrawalId, long accountId, String network, String asset, long amount, long fee, String address,
        @Nullable String memo, Instant requested, PaymentState status, @Nullable String slot, List<String> transactionIds,
        @Nullable String transactionId) implements Row {
        /** Maximum number of transactions of one payout. */
        public static final int TRANSACTIONS_MAX = 20;
        /** In place of a network, whose name has no small letters: operators pay it on the {@link BankTerms}. */
        public static final String BANK = "bank";
        /** In place of a network: a custodian or an operator pays it, and need not say when that begins. */
        public static final String CUSTODIAN = "custodian";
        /** In the path of a bank payout that has not been exported. */
        public static final String NO_BATCH = "";
        /** Maximum number of payouts that are exported together. */
        public static final int PER_BATCH_MAX = 200;

        /** Whether operators export it to a bank. */
        public boolean isByBank() {
            return BANK.equals(network);
        }

        /** Whether a wallet pays it. */
        public boolean isOnChain() {
            return !isByBank() && !CUSTODIAN.equals(network);
        }

        /** Whether nobody can have begun to pay it. Except at a bank, one that waits may be paid by hand at any time. */
        public boolean isCancellable() {
            return isByBank() ? PaymentStep.RETRACT.leaves(status) : status == PaymentState.HELD;
        }

        /** The same in another state. */
        public Payout with(final PaymentState newStatus, final String newSlot, final List<String> ids, final String id) {
            return new Payout(
                withdrawalId, accountId, network, asset, amount, fee, address, memo, requested, newStatus, newSlot, ids, id);
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.PAYOUT.path(withdrawalId), isByBank()
                ? Index.BANK_PAYOUT.path(asset, slot == null ? NO_BATCH : slot, withdrawalId)
                : Index.PAYOUT_OF_NETWORK.path(network, withdrawalId));
        }

        @Override
        public boolean isHeld() {
            return !status.hasEnded();
        }
    }

    /**
     * What a wallet has last counted, in coins, and what the ledger had then. They agree if onChain = netDeposits +
     * operatorFloat + uncredited - networkFees - unsettled.
     */
    record Statement(
        String network, String asset, long height, String onChain, String operatorFloat, String uncredited, String networkFees,
        String unsettled, long netDeposits, Instant time) implements Row {
        /** The coins on the chain beyond those that the books explain. */
        public BigDecimal difference(final int assetDecimals) {
            return new BigDecimal(onChain).subtract(BigDecimal.valueOf(netDeposits, assetDecimals))
                .subtract(new BigDecimal(operatorFloat)).subtract(new BigDecimal(uncredited)).add(new BigDecimal(networkFees))
                .add(new BigDecimal(unsettled)).stripTrailingZeros();
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.STATEMENT.path(network, asset));
        }
    }

    /** The largest withdrawal that the wallet of a network can pay, with its fee; 0 if it has delisted the asset. */
    record WithdrawalMax(String network, String asset, long amount) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.WITHDRAWAL_MAX.path(network, asset));
        }
    }

    /**
     * What the wallet of a network has reported after its last round. PostgreSQL has no copy of this row.
     *
     * @param statementSeconds the pause between its statements
     * @param waits            of the oldest open withdrawals
     */
    record WalletReport(String network, long height, int statementSeconds, List<String> problems, List<Wait> waits, Instant time)
        implements Row {
        /** The longest pause between two reports of a wallet that runs. */
        public static final Duration INTERVAL = Duration.ofSeconds(20);
        /** The age at which a report is stale. */
        public static final Duration LIFE = INTERVAL.multipliedBy(3);
        /** Maximum number of problems. */
        public static final int PROBLEMS_MAX = 10;
        /** Maximum number of waits. */
        public static final int WAITS_MAX = 100;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.WALLET_REPORT.path(network));
        }
    }

    /**
     * What operators have asked of the wallet of a network. PostgreSQL has no copy of this row.
     *
     * @param rescanId     changes with each request for a rescan; 0 before the first
     * @param passedBlocks the heights of the blocks whose traces the wallet is to do without
     */
    record WalletInstructions(String network, boolean isPaused, long rescanId, long rescanFrom, List<Long> passedBlocks)
        implements Row {
        /** Maximum number of passed blocks; another one replaces the oldest. */
        public static final int PASSED_BLOCKS_MAX = 100;

        /** Those of a network without a row. */
        public static WalletInstructions none(final String network) {
            return new WalletInstructions(network, false, 0, 0, List.of());
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.WALLET_INSTRUCTIONS.path(network));
        }
    }

    /** What the users of a verification level may do. */
    record Level(long level, String name, boolean mayTrade, boolean mayDeposit, boolean mayWithdraw) implements Row {
        /** The highest one. */
        public static final int MAX = 9;
        /** That of new users, until an operator defines it. */
        public static final Level FIRST = new Level(0, "", true, true, true);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.LEVEL.path(level));
        }
    }

    /** Takes the place of {@link Limit#perDay} for the users of a level. */
    record LevelLimit(long level, String asset, long perDay) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.LEVEL_LIMIT.path(level, asset));
        }
    }

    /** The level of a user and its sub-accounts. The reference names the case at whoever has checked the documents. */
    record Verification(long accountId, UUID userId, long level, String reference, Instant changed) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.VERIFICATION.path(accountId));
        }
    }

    /** The confirmed mail address of a user. */
    record Mailbox(UUID userId, String address, Instant confirmed) implements Row {
        /** Longest address, by RFC 5321. */
        public static final int LENGTH_MAX = 254;

        /** The form by which addresses are compared. Several users may have the same one. */
        public static String keyOf(final String address) {
            return address.toLowerCase(Locale.ROOT);
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.MAILBOX.path(userId), Index.MAILBOX_BY_ADDRESS.path(keyOf(address), confirmed, userId));
        }
    }

    /**
     * An unused code that was mailed. The code is its id with a tag that only gateways can compute.
     *
     * @param kind {@link Notice.Kind#CONFIRM} or {@link Notice.Kind#RESET}
     */
    record MailCode(UUID userId, String kind, UUID codeId, String address, Instant created) implements Row {
        /** Time in which it can be used. */
        public static final Duration LIFE = Duration.ofHours(1);
        /** Time in which a user gets no other one of its kind. */
        public static final Duration INTERVAL = Duration.ofMinutes(5);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.MAIL_CODE.path(userId, kind));
        }

        @Override
        public Instant expires() {
            return created.plus(LIFE);
        }

        @Override
        public boolean isHistory() {
            return false;
        }
    }

    /** A mail that no mail server has taken yet. A gateway may send it from {@code due} on. */
    record Notice(
        UUID userId, long number, String kind, String address, List<String> details, Instant created, int attempts, Instant due)
        implements Row {
        /** Maximum number of a user. The last one counts those that have no room. */
        public static final int PER_USER_MAX = 200;
        /** Time for which it is tried. */
        public static final Duration LIFE = Duration.ofDays(30);
        /** Time in which no other gateway sends it. */
        public static final Duration SENDING = Duration.ofMinutes(2);

        /** What it tells; each comment names the details. Quantities are in coins. */
        public enum Kind {
            /** Id of the code. */
            CONFIRM,
            /** Id of the code. */
            RESET,
            /** The new mail address, or nothing if it was removed. It goes to the former one. */
            MAILBOX,
            /** Address and program of the client. */
            LOG_IN,
            /** Name and scopes. */
            KEY,
            /** Asset, address and name. */
            ADDRESS,
            /** Quantity, asset and reference. */
            DEPOSIT,
            /** Quantity, asset and address. */
            WITHDRAWAL,
            /** Number of notices that had no room. */
            MORE,
            /** Nothing. */
            PASSWORD,
            /** Nothing. Operators have also removed the second factors, and the address to which it goes. */
            ACCOUNT_RESET,
            /** Nothing. */
            RECOVERY_CODES,
            /** Nothing. */
            APP_SET,
            /** Nothing. */
            APP_REMOVED,
            /** Name. */
            PASSKEY_ADDED,
            /** Name. */
            PASSKEY_REMOVED,
            /** Quantity, asset, and the transaction or bank reference, which may be empty. */
            PAID,
            /** Quantity, asset, and the reason, which may be empty. */
            REJECTED,
            /** Quantity and asset. */
            CANCELLED,
            /** Quantity, which is negative for a debit, and asset. */
            CORRECTION,
            /** Quantity, asset and transaction of a deposit below the minimum. */
            TOO_SMALL,
            /** Quantity, asset and transaction of a credited deposit that has left its chain. */
            REVERSED
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.NOTICE.path(userId, number), Index.NOTICE_BY_DUE.path(due, userId, number));
        }

        @Override
        public Instant expires() {
            return created.plus(LIFE);
        }

        @Override
        public boolean isHistory() {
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
        /** Time in which the other operators can withdraw it. */
        public static final Duration DELAY = Duration.ofDays(1);
        /** Time after which it ends. */
        public static final Duration LIFE = Duration.ofDays(7);
        /** Maximum number of all operators. */
        public static final int COUNT_MAX = 1_000;
        /** Maximum number of one operator. */
        public static final int PER_OPERATOR_MAX = 100;
        /** Longest request, in characters. */
        public static final int REQUEST_LENGTH_MAX = 2_000;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.PROPOSAL.path(proposalId));
        }

        @Override
        public Instant expires() {
            return proposed.plus(LIFE);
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

    /** The codes of an authenticator app that were tried since the last right one. */
    record CodeAttempts(UUID userId, int count, Instant last) implements Row {
        /** Number of wrong codes after which the delays begin. */
        public static final int FREE = 5;
        /** The delay begins with a second and doubles up to this. */
        public static final Duration DELAY_MAX = Duration.ofMinutes(15);
        /** Time without an attempt after which the count is reset. */
        public static final Duration LIFE = Duration.ofHours(1);

        /** From when on the next code may be tried. */
        public Instant next() {
            if (count < FREE) {
                return last;
            }
            return last.plusSeconds(Math.min(DELAY_MAX.toSeconds(), 1L << Math.min(count - FREE, Integer.SIZE)));
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.CODE_ATTEMPTS.path(userId));
        }

        @Override
        public Instant expires() {
            return last.plus(LIFE);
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

    /** The fingerprints of the master keys with which secrets are encrypted. The first one encrypts new secrets. */
    record MasterKeys(List<String> fingerprints) implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.MASTER_KEYS.path());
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

    /**
     * Where an imported user comes from. Files of several exchanges may give two users the same former id.
     *
     * @param isUndone whether the import was undone, so that another one may fill the account again
     */
    record Origin(UUID importedUserId, @Nullable String formerId, boolean isUndone) implements Row {
        @Override
        public List<byte[]> paths() {
            final byte[] own = Index.ORIGIN.path(importedUserId);
            return formerId == null ? List.of(own) : List.of(own, Index.ORIGIN_BY_FORMER_ID.path(formerId, importedUserId));
        }
    }

    /** The language of a user's emails. */
    record Preference(UUID userId, Language language) implements Row {
        /** The languages of the pages, by their codes in ISO 639. */
        public enum Language { EN, DE, ZH }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.PREFERENCE.path(userId));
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

    /** Why an operator has rejected a withdrawal. The audit log keeps the reason for longer. */
    record Rejection(UUID userId, long withdrawalId, String reason, Instant rejected) implements Row {
        /** Maximum number of a user; another one replaces the oldest. */
        public static final int PER_USER_MAX = 20;
        /** Longest reason, in characters. */
        public static final int REASON_LENGTH_MAX = 200;
        /** Time for which the user can read it. */
        public static final Duration LIFE = Duration.ofDays(90);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.REJECTION.path(userId, withdrawalId));
        }

        @Override
        public Instant expires() {
            return rejected.plus(LIFE);
        }
    }

    /** A user was told of a deposit that failed. Wallets repeat their reports and strangers can send dust, so this is rare. */
    record Told(UUID userId, DepositState outcome, Instant told) implements Row {
        /** Time in which the user gets no other notice of this outcome. */
        public static final Duration LIFE = Duration.ofDays(1);

        @Override
        public List<byte[]> paths() {
            return List.of(Index.TOLD.path(userId, outcome.name()));
        }

        @Override
        public Instant expires() {
            return told.plus(LIFE);
        }
    }
}
