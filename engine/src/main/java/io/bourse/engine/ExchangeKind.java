package io.bourse.engine;

/** Whether the money of an exchange is real. The operator declares it once. */
public enum ExchangeKind {
    /** Not declared yet. */
    UNDECIDED,
    /** Users give themselves play money. */
    DEMO,
    /** Only an operator credits money. */
    REAL;

    private static final ExchangeKind[] BY_CODE = values();

    /** Stable code, as on the wire: the position in this list. */
    public int code() {
        return ordinal();
    }

    /** The value of a code; null when there is none. */
    public static ExchangeKind of(final int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
    }
}
