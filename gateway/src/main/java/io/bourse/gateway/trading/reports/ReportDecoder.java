package io.bourse.gateway.trading.reports;

import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.DeadManTimerSetDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.OffBookFill;
import org.agrona.DirectBuffer;

/** Turns the events of the cluster into the reports of accounts, for every protocol. Allocates nothing. For one thread. */
public final class ReportDecoder {
    /** The report number of an event that has none. */
    public static final long UNNUMBERED = 0;

    /** Finds who reads the reports of an account. */
    @FunctionalInterface
    public interface Readers {
        /** The listener that gets this report; {@link ReportDecoder#NOBODY} if it is not wanted. */
        ReportListener of(long accountId, long reportNumber);

        /** All events of a command have been decoded. */
        default void onCommandEnd(final CommandResultDecoder result) {
        }
    }

    /** Ignores all reports. */
    public static final ReportListener NOBODY = new ReportListener() {
    };

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final PreventedMatchDecoder prevented = new PreventedMatchDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderExpiredDecoder expired = new OrderExpiredDecoder();
    private final QuoteRejectedDecoder quoteRejected = new QuoteRejectedDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final OrderListAcceptedDecoder listAccepted = new OrderListAcceptedDecoder();
    private final BalanceChangedDecoder balance = new BalanceChangedDecoder();
    private final TransferAppliedDecoder transfer = new TransferAppliedDecoder();
    private final DeadManTimerSetDecoder countdown = new DeadManTimerSetDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final Party party = new Party();
    private final ClosedOrder closed = new ClosedOrder();
    private final Readers readers;

    /** Passes each report to the listener that {@code readers} names for it. */
    public ReportDecoder(final Readers readers) {
        this.readers = readers;
    }

    /** Decodes one event. An event about two accounts gives a report to each, first to the maker or sender. */
    public void onEvent(final DirectBuffer buffer, final int offset) {
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                accepted.wrapAndApplyHeader(buffer, offset, header);
                readers.of(accepted.accountId(), accepted.reportNumber()).onAccepted(accepted);
            }
            case TradeDecoder.TEMPLATE_ID -> {
                trade.wrapAndApplyHeader(buffer, offset, header);
                of(party.of(trade, true)).onFill(trade, party);
                of(party.of(trade, false)).onFill(trade, party);
            }
            case PreventedMatchDecoder.TEMPLATE_ID -> {
                prevented.wrapAndApplyHeader(buffer, offset, header);
                of(party.of(prevented, true)).onPrevented(prevented, party);
                of(party.of(prevented, false)).onPrevented(prevented, party);
            }
            case OrderAmendedDecoder.TEMPLATE_ID -> {
                amended.wrapAndApplyHeader(buffer, offset, header);
                readers.of(amended.accountId(), amended.reportNumber()).onAmended(amended);
            }
            case OrderTriggeredDecoder.TEMPLATE_ID -> {
                triggered.wrapAndApplyHeader(buffer, offset, header);
                readers.of(triggered.accountId(), triggered.reportNumber()).onTriggered(triggered);
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> onClosed(closed.of(cancelled.wrapAndApplyHeader(buffer, offset, header)));
            case OrderExpiredDecoder.TEMPLATE_ID -> onExpired(expired.wrapAndApplyHeader(buffer, offset, header));
            case QuoteRejectedDecoder.TEMPLATE_ID -> {
                quoteRejected.wrapAndApplyHeader(buffer, offset, header);
                readers.of(quoteRejected.accountId(), quoteRejected.reportNumber()).onQuoteRejected(quoteRejected);
            }
            case CommandResultDecoder.TEMPLATE_ID -> onResult(result.wrapAndApplyHeader(buffer, offset, header));
            default -> onUnnumbered(buffer, offset);
        }
    }

    private void onUnnumbered(final DirectBuffer buffer, final int offset) {
        switch (EventFrame.templateId(buffer, offset)) {
            case BalanceChangedDecoder.TEMPLATE_ID ->
                readers.of(balance.wrapAndApplyHeader(buffer, offset, header).accountId(), UNNUMBERED).onBalance(balance);
            case OrderListAcceptedDecoder.TEMPLATE_ID -> {
                listAccepted.wrapAndApplyHeader(buffer, offset, header);
                readers.of(listAccepted.accountId(), UNNUMBERED).onListAccepted(listAccepted);
            }
            case TransferAppliedDecoder.TEMPLATE_ID -> {
                transfer.wrapAndApplyHeader(buffer, offset, header);
                readers.of(transfer.accountId(), UNNUMBERED).onTransfer(transfer, false);
                readers.of(transfer.toAccountId(), UNNUMBERED).onTransfer(transfer, true);
            }
            case PositionChangedDecoder.TEMPLATE_ID ->
                readers.of(position.wrapAndApplyHeader(buffer, offset, header).accountId(), UNNUMBERED).onPosition(position);
            case DeadManTimerSetDecoder.TEMPLATE_ID ->
                readers.of(countdown.wrapAndApplyHeader(buffer, offset, header).accountId(), UNNUMBERED).onCountdown(countdown);
            default -> {
                // The other events are not about one account's trading.
            }
        }
    }

    private ReportListener of(final Party reader) {
        return readers.of(reader.accountId(), reader.reportNumber());
    }

    private void onExpired(final OrderExpiredDecoder event) {
        if (OffBookFill.isIn(event)) {
            readers.of(event.accountId(), event.reportNumber()).onFilledOffBook(event);
        } else {
            onClosed(closed.of(event));
        }
    }

    private void onClosed(final ClosedOrder order) {
        readers.of(order.accountId(), order.reportNumber()).onClosed(order);
    }

    private void onResult(final CommandResultDecoder event) {
        readers.onCommandEnd(event);
        // A repeated request has no number, and the opening of a session repeats the account's last one.
        if (event.reportNumber() != UNNUMBERED && event.commandTemplateId() != OpenSessionDecoder.TEMPLATE_ID) {
            readers.of(event.accountId(), event.reportNumber()).onRequestDone(event);
        }
    }
}
