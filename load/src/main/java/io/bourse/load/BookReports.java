package io.bourse.load;

/** Receives the reports of an order book. A side is 0 for buy and 1 for sell; {@code sequence} is the sequence of the message. */
public interface BookReports {
    /** The ordinal is the code in the canonical text. */
    enum Kind {
        ORDER_ACK, TRADE, CANCEL_ACK, MODIFY_ACK, CANCEL_REJECT, MODIFY_REJECT
    }

    /** Receives any report. The order of a trade is its maker, and the fields that a kind lacks are 0. */
    void onReport(Kind kind, long sequence, int side, long orderId, long takerId, long priceTicks, long quantityLots);

    /** An order was accepted. */
    default void onOrderAck(
        final long sequence, final int side, final long orderId, final long priceTicks, final long quantityLots) {
        onReport(Kind.ORDER_ACK, sequence, side, orderId, 0, priceTicks, quantityLots);
    }

    /** Two orders traded at the price of the maker. */
    default void onTrade(
        final long sequence, final long priceTicks, final long quantityLots, final long makerId, final long takerId) {
        onReport(Kind.TRADE, sequence, 0, makerId, takerId, priceTicks, quantityLots);
    }

    /** An order, or the unfilled part of an immediate order, was cancelled. */
    default void onCancelAck(final long sequence, final int side, final long orderId, final long priceTicks) {
        onReport(Kind.CANCEL_ACK, sequence, side, orderId, 0, priceTicks, 0);
    }

    /** An order was modified; price and quantity are the new ones. */
    default void onModifyAck(
        final long sequence, final int side, final long orderId, final long priceTicks, final long quantityLots) {
        onReport(Kind.MODIFY_ACK, sequence, side, orderId, 0, priceTicks, quantityLots);
    }

    /** The order to cancel is not in the book. */
    default void onCancelReject(final long sequence, final long orderId) {
        onReport(Kind.CANCEL_REJECT, sequence, 0, orderId, 0, 0, 0);
    }

    /** The order to modify is not in the book. */
    default void onModifyReject(final long sequence, final long orderId) {
        onReport(Kind.MODIFY_REJECT, sequence, 0, orderId, 0, 0, 0);
    }
}
