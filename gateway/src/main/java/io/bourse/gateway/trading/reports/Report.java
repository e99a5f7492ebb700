package io.bourse.gateway.trading.reports;

import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.schema.BalanceCause;
import io.bourse.schema.OrderListType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.wire.PositionTail;

import java.util.concurrent.TimeUnit;

/** Something that the owner of an account is told, in no particular protocol. */
public sealed interface Report permits OrderReport, Report.QuoteRejected, Report.RequestDone, Report.ListAccepted, Report.Balance,
    Report.Transfer, Report.Countdown, Report.Position, Report.CommandEnd {
    /** The number of a report that has none. */
    long UNNUMBERED = 0;

    /**
     * The place of a report. The reports of one command have one time.
     *
     * @param number among the reports of the account; 0 for the kinds that are never replayed
     */
    record Stamp(long number, long eventSequence, long timeNs) {
        /** The time in milliseconds since the epoch. */
        public long timeMs() {
            return TimeUnit.NANOSECONDS.toMillis(timeNs);
        }
    }

    /** Its place. */
    Stamp stamp();

    /** One side of a quote has been rejected. */
    record QuoteRejected(Stamp stamp, int quoteSetId, int instrumentId, Side side, ResultCode code) implements Report {
    }

    /** A request of a FIX or binary session has been executed or rejected. It is the last report of its command. */
    record RequestDone(Stamp stamp, int sessionId, long request, ResultCode code, long orderId, String clientOrderId, int count)
        implements Report {
    }

    /** An order list has been accepted, and its orders follow. This kind and the following ones have no number. */
    record ListAccepted(Stamp stamp, long listId, int instrumentId, OrderListType type, String clientListId) implements Report {
    }

    /** A balance has changed. */
    record Balance(Stamp stamp, int assetId, long available, long locked, long availableDelta, BalanceCause cause)
        implements Report {
    }

    /** The account has sent or received a transfer. */
    record Transfer(Stamp stamp, int assetId, long amount, boolean isIncoming) implements Report {
    }

    /** The countdown that cancels all orders has been set, or cleared with a deadline of 0. */
    record Countdown(Stamp stamp, long deadlineNs) implements Report {
    }

    /** A futures wallet or a position has changed. */
    record Position(Stamp stamp, FuturesEntry entry, PositionTail totals) implements Report {
    }

    /** A command that concerns the account has made all its changes. */
    record CommandEnd(Stamp stamp) implements Report {
    }
}
