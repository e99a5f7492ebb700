package io.bourse.system;

/** An order or cancel that a trader sent, and the response to it. */
record Attempt(
    long accountId,
    String clientOrderId,
    boolean isBuy,
    long priceTicks,
    long quantityLots,
    Outcome outcome,
    long orderId,
    long executedLots,
    long sentNs,
    long answeredNs,
    String response) {

    /** The outcome as far as the trader knows. */
    enum Outcome {
        /** The exchange accepted the request. It must be executed exactly once and never be lost. */
        ACKNOWLEDGED,
        /** The exchange rejected the request. It must not be executed. */
        REJECTED,
        /**
         * There was no response, or the response says that the outcome is unknown. The request may be executed once or not at
         * all.
         */
        UNKNOWN
    }
}
