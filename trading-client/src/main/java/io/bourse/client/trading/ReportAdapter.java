package io.bourse.client.trading;

import io.bourse.trading.BalanceDecoder;
import io.bourse.trading.BookCurrentDecoder;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.FuturesWalletDecoder;
import io.bourse.trading.InstrumentDecoder;
import io.bourse.trading.InstrumentRulesDecoder;
import io.bourse.trading.InstrumentStatusDecoder;
import io.bourse.trading.MarkPriceDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.OpenOrderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.OrderTriggeredDecoder;
import io.bourse.trading.PositionDecoder;
import io.bourse.trading.PositionUpdateDecoder;
import io.bourse.trading.ProtectionStatusDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/** Decodes the messages that are passed to the listener unchanged. */
final class ReportAdapter {
    private static final int FIRST_REPORT = OrderAcceptedDecoder.TEMPLATE_ID;
    private static final int LAST_REPORT = QuoteRejectedDecoder.TEMPLATE_ID;

    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final FillDecoder fill = new FillDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderClosedDecoder closed = new OrderClosedDecoder();
    private final MatchPreventedDecoder prevented = new MatchPreventedDecoder();
    private final QuoteRejectedDecoder rejected = new QuoteRejectedDecoder();
    private final ProtectionStatusDecoder protection = new ProtectionStatusDecoder();
    private final BookCurrentDecoder current = new BookCurrentDecoder();
    private final OpenOrderDecoder openOrder = new OpenOrderDecoder();
    private final BalanceDecoder balance = new BalanceDecoder();
    private final FuturesWalletDecoder wallet = new FuturesWalletDecoder();
    private final PositionDecoder position = new PositionDecoder();
    private final PositionUpdateDecoder update = new PositionUpdateDecoder();
    private final MarkPriceDecoder mark = new MarkPriceDecoder();
    private final InstrumentDecoder instrument = new InstrumentDecoder();
    private final InstrumentStatusDecoder status = new InstrumentStatusDecoder();
    private final InstrumentRulesDecoder rules = new InstrumentRulesDecoder();

    /** Whether a message is one of the numbered reports. */
    static boolean isReport(final int templateId) {
        return templateId >= FIRST_REPORT && templateId <= LAST_REPORT;
    }

    /** Number of a report, which is the first field of each report. */
    static long number(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    void onMessage(
        final TradingListener listener, final DirectBuffer buffer, final int offset, final MessageHeaderDecoder header) {
        switch (header.templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                listener.onOrderAccepted(accepted.wrapAndApplyHeader(buffer, offset, header));
            case FillDecoder.TEMPLATE_ID -> onFill(listener, fill.wrapAndApplyHeader(buffer, offset, header));
            case ProtectionStatusDecoder.TEMPLATE_ID ->
                listener.onProtectionStatus(protection.wrapAndApplyHeader(buffer, offset, header));
            case BookCurrentDecoder.TEMPLATE_ID -> listener.onBookCurrent(current.wrapAndApplyHeader(buffer, offset, header));
            case OrderAmendedDecoder.TEMPLATE_ID -> listener.onOrderAmended(amended.wrapAndApplyHeader(buffer, offset, header));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                listener.onOrderTriggered(triggered.wrapAndApplyHeader(buffer, offset, header));
            case OrderClosedDecoder.TEMPLATE_ID -> listener.onOrderClosed(closed.wrapAndApplyHeader(buffer, offset, header));
            case MatchPreventedDecoder.TEMPLATE_ID ->
                listener.onMatchPrevented(prevented.wrapAndApplyHeader(buffer, offset, header));
            case QuoteRejectedDecoder.TEMPLATE_ID ->
                listener.onQuoteRejected(rejected.wrapAndApplyHeader(buffer, offset, header));
            case OpenOrderDecoder.TEMPLATE_ID -> listener.onOpenOrder(openOrder.wrapAndApplyHeader(buffer, offset, header));
            case BalanceDecoder.TEMPLATE_ID -> listener.onBalance(balance.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentDecoder.TEMPLATE_ID -> listener.onInstrument(instrument.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentStatusDecoder.TEMPLATE_ID ->
                listener.onInstrumentStatus(status.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentRulesDecoder.TEMPLATE_ID ->
                listener.onInstrumentRules(rules.wrapAndApplyHeader(buffer, offset, header));
            case FuturesWalletDecoder.TEMPLATE_ID -> listener.onFuturesWallet(wallet.wrapAndApplyHeader(buffer, offset, header));
            case PositionDecoder.TEMPLATE_ID -> listener.onPosition(position.wrapAndApplyHeader(buffer, offset, header));
            case PositionUpdateDecoder.TEMPLATE_ID -> listener.onPositionUpdate(update.wrapAndApplyHeader(buffer, offset,
                header));
            case MarkPriceDecoder.TEMPLATE_ID -> listener.onMarkPrice(mark.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // A heartbeat, or a message of a later version.
            }
        }
    }

    /** A connection can end between a fill and its ProtectionTriggered, so the call follows from the fill. */
    private static void onFill(final TradingListener listener, final FillDecoder report) {
        listener.onFill(report);
        if (report.triggersProtection() == 1) {
            listener.onProtectionTriggered(report.quoteSetId());
        }
    }
}
