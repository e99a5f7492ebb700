package io.bourse.gateway.trading.books;

import io.bourse.schema.MarketSnapshotInstrumentDecoder;
import io.bourse.schema.MarketSnapshotOrderDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.Side;
import org.agrona.DirectBuffer;

import java.util.function.IntFunction;

/** Applies the events of orders to the {@link PublicBook}s. */
final class BookAdapter {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final PreventedMatchDecoder prevented = new PreventedMatchDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderExpiredDecoder expired = new OrderExpiredDecoder();
    private final MarketSnapshotInstrumentDecoder instrument = new MarketSnapshotInstrumentDecoder();
    private final MarketSnapshotOrderDecoder order = new MarketSnapshotOrderDecoder();
    private final IntFunction<PublicBook> books;

    /** {@code books} returns null for an instrument whose orders are not followed. */
    BookAdapter(final IntFunction<PublicBook> books) {
        this.books = books;
    }

    /** An event of the market snapshot with which the books begin. */
    void onSnapshotEvent(final int templateId, final DirectBuffer buffer, final int offset) {
        if (templateId == MarketSnapshotInstrumentDecoder.TEMPLATE_ID) {
            final PublicBook book = books.apply(instrument.wrapAndApplyHeader(buffer, offset, header).instrumentId());
            book.updateId = instrument.updateId();
            book.timeNs = instrument.header().timestampNs();
        } else if (templateId == MarketSnapshotOrderDecoder.TEMPLATE_ID) {
            order.wrapAndApplyHeader(buffer, offset, header);
            books.apply(order.instrumentId()).open(order.orderId(), Side.get(order.sideRaw()), order.priceTicks(),
                order.remainingLots(), order.displayLots(), order.shownLots());
        }
    }

    void onEvent(final int templateId, final DirectBuffer buffer, final int offset) {
        final int instrumentId = wrap(templateId, buffer, offset);
        final PublicBook book = instrumentId == 0 ? null : books.apply(instrumentId);
        if (book == null) {
            return;
        }
        switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                // An order by amount never rests. A close-position stop has no quantity either, but gets one at its trigger.
                if (accepted.quoteAmount() == 0) {
                    book.open(accepted.orderId(), Side.get(accepted.sideRaw()), accepted.priceTicks(), accepted.quantityLots(),
                        accepted.displayLots(), 0);
                }
                if (accepted.isPending() == 0 && accepted.stopPriceTicks() == 0 && accepted.trailingDeltaBasisPoints() == 0) {
                    book.enter(accepted.orderId());
                }
            }
            case OrderTriggeredDecoder.TEMPLATE_ID -> book.enter(triggered.orderId());
            case OrderAmendedDecoder.TEMPLATE_ID ->
                book.amend(amended.orderId(), amended.priceTicks(), amended.remainingLots(), amended.keepsPriority() == 1);
            case TradeDecoder.TEMPLATE_ID -> {
                book.consume(trade.makerOrderId(), trade.quantityLots(), trade.tradeId());
                book.consume(trade.takerOrderId(), trade.quantityLots(), trade.tradeId());
            }
            case PreventedMatchDecoder.TEMPLATE_ID -> {
                book.consume(prevented.makerOrderId(), prevented.makerPreventedLots(), 0);
                book.consume(prevented.takerOrderId(), prevented.takerPreventedLots(), 0);
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> book.close(cancelled.orderId());
            case OrderExpiredDecoder.TEMPLATE_ID -> book.close(expired.orderId());
            default -> throw new IllegalArgumentException("templateId=" + templateId);
        }
    }

    /** Points the event's decoder at it, and returns its instrument; 0 for an event that changes no order. */
    private int wrap(final int templateId, final DirectBuffer buffer, final int offset) {
        return switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> accepted.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case OrderTriggeredDecoder.TEMPLATE_ID -> triggered.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case OrderAmendedDecoder.TEMPLATE_ID -> amended.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case TradeDecoder.TEMPLATE_ID -> trade.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case PreventedMatchDecoder.TEMPLATE_ID -> prevented.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case OrderCancelledDecoder.TEMPLATE_ID -> cancelled.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            case OrderExpiredDecoder.TEMPLATE_ID -> expired.wrapAndApplyHeader(buffer, offset, header).instrumentId();
            default -> 0;
        };
    }
}
