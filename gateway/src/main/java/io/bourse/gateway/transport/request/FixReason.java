package io.bourse.gateway.transport.request;

/** The values of OrdRejReason (103) in FIX 4.4 that the exchange uses. */
public enum FixReason {
    UNKNOWN_SYMBOL(1), EXCHANGE_CLOSED(2), EXCEEDS_LIMIT(3), UNKNOWN_ORDER(5), DUPLICATE_ORDER(6), STALE_ORDER(8),
    INCORRECT_QUANTITY(13), OTHER(99);

    private final int value;

    FixReason(final int value) {
        this.value = value;
    }

    /** The number in the field. */
    public int value() {
        return value;
    }
}
