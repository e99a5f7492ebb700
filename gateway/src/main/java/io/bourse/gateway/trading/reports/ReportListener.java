package io.bourse.gateway.trading.reports;

import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.DeadManTimerSetDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.schema.TransferAppliedDecoder;

/** Receives the reports of an account, which a protocol translates into its own messages. */
public interface ReportListener {
    /** An order has been accepted. */
    default void onAccepted(final OrderAcceptedDecoder event) {
    }

    /** An order has traded. */
    default void onFill(final TradeDecoder event, final Party party) {
    }

    /** An order of the exchange has had its {@link io.bourse.wire.OffBookFill}. */
    default void onFilledOffBook(final OrderExpiredDecoder event) {
    }

    /** An order has met one of its own trade group. */
    default void onPrevented(final PreventedMatchDecoder event, final Party party) {
    }

    /** An order has been amended, or has stopped being pending. */
    default void onAmended(final OrderAmendedDecoder event) {
    }

    /** A stop order has been triggered. */
    default void onTriggered(final OrderTriggeredDecoder event) {
    }

    /** An order has ended without being filled. */
    default void onClosed(final ClosedOrder order) {
    }

    /** One side of a quote has been refused. */
    default void onQuoteRejected(final QuoteRejectedDecoder event) {
    }

    /** A request of a FIX or binary session has been executed, for the first time. */
    default void onRequestDone(final CommandResultDecoder event) {
    }

    /** An order list has been accepted; its orders follow. Has no report number. */
    default void onListAccepted(final OrderListAcceptedDecoder event) {
    }

    /** A balance has changed. Has no report number. */
    default void onBalance(final BalanceChangedDecoder event) {
    }

    /** The account has sent or received a transfer. Has no report number. */
    default void onTransfer(final TransferAppliedDecoder event, final boolean isIncoming) {
    }

    /** The countdown that cancels all orders has been set or cleared. Has no report number. */
    default void onCountdown(final DeadManTimerSetDecoder event) {
    }

    /** A futures wallet or a position has changed. */
    default void onPosition(final PositionChangedDecoder event) {
    }
}
