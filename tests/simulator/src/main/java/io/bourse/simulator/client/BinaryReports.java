package io.bourse.simulator.client;

import io.bourse.client.trading.TradingListener;
import io.bourse.schema.OrderStatus;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.ReportKind;
import io.bourse.simulator.truth.Witness;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.OrderTriggeredDecoder;
import io.bourse.trading.PositionDecoder;
import io.bourse.trading.PositionUpdateDecoder;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import io.bourse.wire.LabelFields;
import io.bourse.wire.OrderFlag;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Builds a view from the reports and the market data of the binary protocol. */
class BinaryReports implements TradingListener {
    /** The displayed quantity of each order in the books, for a subscription order by order. */
    private final Map<Market, Map<Long, Long>> displayed = new EnumMap<>(Market.class);
    private final Map<Market, Long> lastTradeIds = new EnumMap<>(Market.class);
    private final Portfolio view;
    private final Witness witness;
    private final BookDepth depth;

    BinaryReports(final Portfolio view, final Witness witness, final BookDepth depth) {
        this.view = view;
        this.witness = witness;
        this.depth = depth;
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder report) {
        onReport(report.report(), ReportKind.ACCEPTED, facts(report.orderId(), report.instrumentId(), report.side())
            .with(Fact.CLIENT_ORDER_ID, text(report.clientOrderId())).with(Fact.PRICE, report.price())
            .with(Fact.QUANTITY, report.quantity()).with(Fact.REMAINING, report.quantity()).with(Fact.EXECUTED, 0)
            .with(Fact.QUOTE_AMOUNT, report.quoteAmount()).with(Fact.DISPLAY_QUANTITY, report.displayQuantity())
            .with(Fact.TYPE, io.bourse.schema.OrderType.valueOf(report.orderType().name()))
            .with(Fact.TIME_IN_FORCE, io.bourse.schema.TimeInForce.valueOf(report.timeInForce().name()))
            .with(Fact.LIST_ID, report.orderListId())
            .with(Fact.LABELS, LabelFields.ORDER_ACCEPTED.read(report.buffer(), report.offset(), report.actingVersion()))
            .with(Fact.FLAGS, OrderFlag.of(report.flags())).with(Fact.STATUS, OrderStatus.NEW));
    }

    /** The fills of an order by amount have no remaining quantity. Its RequestDone says whether it has ended. */
    @Override
    public void onFill(final FillDecoder report) {
        final Facts before = view.order(report.orderId());
        final Facts fill = facts(report.orderId(), report.instrumentId(), report.side()).with(Fact.TRADE_ID, report.tradeId())
            .with(Fact.LAST_PRICE, report.price()).with(Fact.LAST_QUANTITY, report.quantity()).with(Fact.FEE, report.fee())
            .with(Fact.CLIENT_ORDER_ID, text(report.clientOrderId()))
            .with(Fact.LAST_QUOTE, report.quoteAmount()).with(Fact.IS_MAKER, report.isMaker() == 1)
            .with(Fact.REMAINING, report.remaining()).with(Fact.EXECUTED, before.number(Fact.EXECUTED) + report.quantity());
        if (before.number(Fact.QUANTITY) > 0) {
            fill.with(Fact.STATUS, report.remaining() == 0 ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED);
        }
        onReport(report.report(), ReportKind.FILL, fill);
        view.onFill(fill, report.feeAssetId());
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder report) {
        onReport(report.report(), ReportKind.AMENDED, facts(report.orderId(), report.instrumentId(), report.side())
            .with(Fact.CLIENT_ORDER_ID, text(report.clientOrderId())).with(Fact.PRICE, report.price())
            .with(Fact.QUANTITY, report.quantity()).with(Fact.REMAINING, report.remaining())
            .with(Fact.EXECUTED, report.executed()));
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder report) {
        onReport(report.report(), ReportKind.TRIGGERED, facts(report.orderId(), report.instrumentId(), report.side())
            .with(Fact.CLIENT_ORDER_ID, text(report.clientOrderId())));
    }

    @Override
    public void onMatchPrevented(final MatchPreventedDecoder report) {
        onReport(report.report(), ReportKind.PREVENTED, facts(report.orderId(), report.instrumentId(), report.side())
            .with(Fact.LAST_QUANTITY, report.prevented()).with(Fact.REMAINING, report.remaining()));
    }

    /** An order that self-trade prevention has ended has the status EXPIRED here, with that reason. */
    @Override
    public void onOrderClosed(final OrderClosedDecoder report) {
        final boolean isInMatch = report.reason() == io.bourse.schema.CloseReason.SELF_TRADE_PREVENTION.value();
        onReport(report.report(), ReportKind.CLOSED, facts(report.orderId(), report.instrumentId(), report.side())
            .with(Fact.CLIENT_ORDER_ID, text(report.clientOrderId())).with(Fact.PRICE, report.price())
            .with(Fact.REMAINING, report.remaining()).with(Fact.EXECUTED, report.executed())
            .with(Fact.STATUS, isInMatch ? OrderStatus.EXPIRED_IN_MATCH : OrderStatus.valueOf(report.status().name())));
    }

    @Override
    public void onQuoteRejected(final QuoteRejectedDecoder report) {
        witness.onReport(report.report(), new Facts().with(Fact.REPORT, ReportKind.RESULT));
    }

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        witness.onReport(report.report(), new Facts().with(Fact.REPORT, ReportKind.RESULT));
        if (report.statusRaw() == io.bourse.trading.OrderStatus.FILLED.value() && view.order(report.orderId()).isOpen()) {
            final Facts filled = new Facts().with(Fact.ORDER_ID, report.orderId()).with(Fact.STATUS, OrderStatus.FILLED)
                .with(Fact.EXECUTED, report.executed()).with(Fact.EXECUTED_QUOTE, report.executedQuote());
            witness.onOrder(filled, 0);
            view.onOrder(filled);
        }
    }

    @Override
    public void onBookBegin(final BookBeginDecoder book) {
        if (book.code() != 0) {
            witness.onRejected(BinaryClient.codeName(book.code()));
            return;
        }
        view.newBook(Market.of(book.instrumentId()));
        displayed.put(Market.of(book.instrumentId()), new HashMap<>());
    }

    @Override
    public void onBookLevel(final BookLevelDecoder level) {
        if (depth == BookDepth.LEVELS) {
            view.book(Market.of(level.instrumentId())).put(level.side() == Side.BUY, level.price(), level.quantity());
        }
    }

    @Override
    public void onBookChange(final BookChangeDecoder change) {
        if (depth == BookDepth.LEVELS) {
            view.book(Market.of(change.instrumentId())).put(change.side() == Side.BUY, change.price(), change.quantity());
        }
    }

    @Override
    public void onBookOrder(final BookOrderDecoder order) {
        final Market market = Market.of(order.instrumentId());
        final boolean isBid = order.side() == Side.BUY;
        final long before = displayed.get(market).getOrDefault(order.orderId(), 0L);
        displayed.get(market).compute(order.orderId(), (id, any) -> order.quantity() == 0 ? null : order.quantity());
        view.book(market).put(isBid, order.price(), view.book(market).quantity(isBid, order.price()) + order.quantity() - before);
    }

    @Override
    public void onBestPrices(final BestPricesDecoder best) {
        witness.onBook(best.instrumentId(), best.updateId(), view.book(Market.of(best.instrumentId())));
    }

    @Override
    public void onPublicTrade(final PublicTradeDecoder trade) {
        final Long last = lastTradeIds.put(Market.of(trade.instrumentId()), trade.tradeId());
        if (last != null && trade.tradeId() <= last) {
            witness.fail("has received public trade " + trade.tradeId() + " after " + last);
        }
    }

    @Override
    public void onPosition(final PositionDecoder position) {
        view.onPosition(position.quantity());
    }

    @Override
    public void onPositionUpdate(final PositionUpdateDecoder update) {
        if (update.instrumentId() != 0) {
            view.onPosition(update.quantity());
        }
    }

    static Facts facts(final long orderId, final int instrumentId, final Side side) {
        return new Facts().with(Fact.ORDER_ID, orderId).with(Fact.MARKET, instrumentId)
            .with(Fact.SIDE, io.bourse.schema.Side.valueOf(side.name()));
    }

    static String text(final long clientOrderId) {
        return clientOrderId == 0 ? "" : Long.toString(clientOrderId);
    }

    private void onReport(final long number, final ReportKind kind, final Facts told) {
        witness.onReport(number, told.with(Fact.REPORT, kind));
        view.onOrder(told);
    }
}
