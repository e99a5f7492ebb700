package io.bourse.accounts.data;

import io.bourse.accounts.data.Message.Nullable;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** The kinds of {@link Row} that describe users, their verification and their email. */
public interface UserRows {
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
            /** Quantity, asset, and the transaction or bank reference, which may be empty. Then any fee, and what was left. */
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
            REVERSED,
            /** The symbol of the perpetual. */
            MARGIN_CALL,
            /** The symbol of the perpetual. */
            LIQUIDATION,
            /** The symbol of the perpetual. */
            DELEVERAGING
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
