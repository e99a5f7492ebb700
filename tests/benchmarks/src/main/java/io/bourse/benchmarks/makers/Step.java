package io.bourse.benchmarks.makers;

/** What is timed for both accounts. */
enum Step {
    FIX_LOGON("FIX: logon to the first missed report"),
    BINARY_LOGON("binary: logon to the first missed report"),
    STREAM_RESUME("WebSocket: connect to the first missed report"),
    BINANCE_HANDSHAKE("Binance user stream: handshake"),
    FIX_MASS_QUOTE("FIX: MassQuote without a size"),
    FIX_QUOTE_CANCEL("FIX: QuoteCancel"),
    FIX_CANCEL("FIX: OrderCancelRequest"),
    FIX_MASS_CANCEL("FIX: OrderMassCancelRequest of the market"),
    BINARY_MASS_QUOTE("binary: MassQuote without a quantity"),
    BINARY_CANCEL("binary: CancelOrder"),
    BINARY_MASS_CANCEL("binary: MassCancel of the market"),
    REST_QUOTE("REST: quote without a quantity"),
    REST_MASS_CANCEL("REST: cancel the orders of the market"),
    BINANCE_MASS_CANCEL("Binance API: cancel the orders of the market");

    final String text;

    Step(final String text) {
        this.text = text;
    }

    boolean isCancel() {
        return compareTo(FIX_MASS_QUOTE) >= 0;
    }
}
