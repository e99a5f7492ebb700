package io.bourse.accounts.data;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/**
 * The ways to find a {@link Row}. A path is the code of an index and its parts, which each row names in {@link Row#paths}. Paths
 * sort by their parts; texts sort by length first. The codes never change.
 */
public enum Index {
    STATUS(1), COUNTERS(2), USER(3), KEY(4), FACTOR(5), PASSKEY(6), CHALLENGE(7), RECOVERY_CODE(8), SESSION(9), ADDRESS(10),
    LIMIT(11), TARGET(12), APPROVAL(13), REFERENCE(14), SPELLING(15), DEPOSIT_APPROVAL(16), CORRECTION(17), AUDIT_ENTRY(18),
    AUDIT_OUTCOME(19), ERASURE(20), RESTORE(21), NETWORK(22), DEPOSIT_ADDRESS(23), DEPOSIT(24), PAYOUT(25), STATEMENT(26),
    LEVEL(27), LEVEL_LIMIT(28), VERIFICATION(29), MAILBOX(30), MAIL_CODE(31), NOTICE(32), LISTENING(33),
    WITHDRAWAL_MAX(34), WALLET_REPORT(35), WALLET_INSTRUCTIONS(36), CONTROLS(37), PROPOSAL(38), PAYEE(39), CREDITED_ALONE(40),
    CODE_ATTEMPTS(41), RECENT_REFERENCE(42), FINGERPRINTS(43), MASTER_KEYS(44), BACKUPS(45), ORIGIN(46), PREFERENCE(47),
    BANK_TERMS(48), REJECTION(49), TOLD(50), BOOKING(56), BANK_BOOK(57), BANK_DAY(58), BANK_COLUMNS(59),
    POSTAL_ADDRESS(60),
    // From here on, further paths of rows that have one above.
    USER_BY_NAME(64), SUB_ACCOUNT(65), OPERATOR(66), KEY_OF_USER(67), PASSKEY_OF_USER(68), SESSION_OF_USER(69),
    TARGET_OF_USER(70), TARGET_BY_WITHDRAWAL(71), EXPIRY(72), DEPOSIT_ADDRESS_OF_USER(73), FREE_DEPOSIT_ADDRESS(74),
    DEPOSIT_ADDRESS_BY_TEXT(75), PAYOUT_OF_NETWORK(76), NOTICE_BY_DUE(77), MAILBOX_BY_ADDRESS(78), ORIGIN_BY_FORMER_ID(79),
    BANK_PAYOUT(80), WAITING_BOOKING(81), CLOSED_BOOKING(82), BOOKING_BY_LINK(83), OPEN_DEBIT(84);

    private final int code;

    Index(final int code) {
        this.code = code;
    }

    /** The first byte of its paths. */
    public int code() {
        return code;
    }

    /** The path of these parts: UUIDs, texts, byte arrays, longs and instants. */
    public byte[] path(final Object... parts) {
        final ByteArrayOutputStream path = new ByteArrayOutputStream();
        path.write(code);
        for (final Object part : parts) {
            path.writeBytes(bytes(part));
        }
        return path.toByteArray();
    }

    private static byte[] bytes(final Object part) {
        return switch (part) {
            case final UUID id -> ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).array();
            case final Long number -> ByteBuffer.allocate(Long.BYTES).putLong(number ^ Long.MIN_VALUE).array();
            case final Instant time -> bytes(Codec.micros(time));
            case final String text -> bytes(text.getBytes(StandardCharsets.UTF_8));
            case final byte[] bytes ->
                ByteBuffer.allocate(Short.BYTES + bytes.length).putShort((short) bytes.length).put(bytes).array();
            default -> throw new IllegalArgumentException("no part of a path: " + part.getClass());
        };
    }
}
