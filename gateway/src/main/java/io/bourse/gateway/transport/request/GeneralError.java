package io.bourse.gateway.transport.request;

/**
 * Binance's error numbers that ccxt knows on any host, by the class of its exception. ccxt knows the numbers that only futures
 * have on Binance's own hosts alone, so an error with such a number also names one of these.
 */
public enum GeneralError {
    INSUFFICIENT_FUNDS(-4050), INVALID_ORDER(-2010), IMMEDIATELY_FILLABLE(-4142), OPERATION_FAILED(-1010),
    OPERATION_REJECTED(-4019);

    private final int number;

    GeneralError(final int number) {
        this.number = number;
    }

    /** Its number in the Binance API. */
    public int number() {
        return number;
    }
}
