package io.bourse.engine;

/** Kinds of snapshot records, in the order of the traversal. */
public enum RecordKind {
    /** Time and counters; one record. */
    ENGINE(1),
    /** A gateway and the state of its sequence, by id. */
    GATEWAY(2),
    /** An asset and its totals, by id. */
    ASSET(3),
    /** An instrument, by id. */
    INSTRUMENT(4),
    /** An account, by id. */
    ACCOUNT(5),
    /** A balance that is not zero, by account and asset. */
    BALANCE(6),
    /**
     * An open order, by instrument: first the book by side, price (best first) and priority; then parked stops, first those
     * triggered by rising, then those triggered by falling prices, by trigger price and entry; then trailing stops in the same
     * two groups, by entry; then waiting orders; then pending orders of lists.
     */
    ORDER(7),
    /** A deposit, withdrawal or transfer whose answer is stored, oldest first. */
    TRANSFER(8),
    /** A pending withdrawal, by id. */
    WITHDRAWAL(9),
    /** A blocked session, in the order in which they were blocked. */
    BLOCKED_SESSION(11),
    /** Ids of an account's deposits, withdrawals and transfers whose answers are no longer stored, lowest first, by account. */
    USED_TRANSFER_IDS(12),
    /** A client session, in the order in which they were opened. */
    CLIENT_SESSION(13),
    /** A quote set, by account and in the order in which they were created. */
    QUOTE_SET(14),
    /** An announced change of an instrument, by instrument id. */
    INSTRUMENT_CHANGE(15),
    /** A used nonce, oldest first. */
    NONCE(16),
    /** The client order id with which a renamed open order was entered, in the order of the first renaming. */
    FIRST_NAME(17),
    /** A record of a part that was added through {@link Extensions}, by the id of the part, which is its first field. */
    EXTENSION(18),
    /** An accepted request whose retry is recognised, oldest first. */
    RECENT_ORDER(19);

    static final int CODE_COUNT = 20;

    private static final RecordKind[] BY_CODE = new RecordKind[CODE_COUNT];

    static {
        for (final RecordKind value : values()) {
            BY_CODE[value.code] = value;
        }
    }

    private final int code;

    RecordKind(final int code) {
        this.code = code;
    }

    /** Whether the first record announces the number of records with a code. */
    static boolean isCounted(final int code) {
        return code != BALANCE.code && code != USED_TRANSFER_IDS.code && code < FIRST_NAME.code;
    }

    /** Stable code, as on the wire. */
    public int code() {
        return code;
    }

    /** The value of a code; null when there is none. */
    public static RecordKind of(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
