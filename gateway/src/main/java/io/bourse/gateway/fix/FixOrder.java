package io.bourse.gateway.fix;

import io.bourse.client.Instrument;
import io.bourse.client.OrderTypes;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.schema.OrderType;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Set;

/** The state of an order, as reported in ExecutionReports. Used by one thread. */
final class FixOrder {
    private static final int AVERAGE_DECIMALS = 8;

    final long orderId;
    final Instrument instrument;
    final Side side;
    final long stopPriceTicks;
    /** Whether it buys for an amount of money, and has no quantity. */
    final boolean isByAmount;
    /** Newest ClOrdID; empty for none. */
    String clientOrderId;
    long priceTicks;
    /** Without the quantity removed by self-trade prevention; 0 for an order by amount. */
    long quantityLots;
    /** Removed by self-trade prevention. The engine counts it as a part of the total quantity. */
    long preventedLots;
    long executedLots;
    /** Terms that a replace cannot change; 0 for none. */
    long displayLots;
    long expireTimeNs;
    int trailingDeltaBasisPoints;
    SelfTradePrevention prevention;
    boolean cancelsOnDisconnect;
    Map<OrderLabel, Long> labels;
    Set<OrderFlag> flags = Set.of();
    /** 0 unless it is a side of a quote. */
    int quoteSetId;
    /** QuoteID of the MassQuote of this connection that has last changed it; null for none. */
    String quoteId;
    /** From the requests of this connection. */
    References references = References.NONE;
    /** OrdStatus of an order that has ended; 0 while it is open. */
    char endStatus;
    /** Its list, if that was entered on this connection; else null. */
    FixList list;
    /** Whether it is used for earlier reports than its state includes, because nothing better is available. */
    boolean isApproximate;
    private long executedQuote;
    private final OrderType type;
    private final TimeInForce timeInForce;
    /** Newest report that this state includes. */
    private long newestReport;

    /** Creates an order that a report has just entered. */
    FixOrder(
        final long orderId, final Instrument instrument, final String clientOrderId, final Side side, final OrderType type,
        final TimeInForce timeInForce, final long priceTicks, final long stopPriceTicks, final long quantityLots,
        final long newestReport) {
        this.orderId = orderId;
        this.instrument = instrument;
        this.clientOrderId = clientOrderId;
        this.side = side;
        this.type = type;
        this.timeInForce = timeInForce;
        this.priceTicks = priceTicks;
        this.stopPriceTicks = stopPriceTicks;
        this.quantityLots = quantityLots;
        this.newestReport = newestReport;
        isByAmount = quantityLots == 0;
    }

    /** Creates an open order from the engine's answer, which includes all reports up to {@code newestReport}. */
    static FixOrder of(final OpenOrder open, final Instrument instrument, final long newestReport) {
        final FixOrder order = new FixOrder(open.orderId(), instrument, open.terms().clientOrderId(), open.side(),
            open.terms().type(), open.terms().timeInForce(), open.terms().priceTicks(), open.terms().stopPriceTicks(),
            open.terms().quantityLots() - open.preventedLots(), newestReport);
        order.preventedLots = open.preventedLots();
        order.executedLots = open.executedLots();
        order.executedQuote = open.executedQuote();
        order.displayLots = open.terms().displayLots();
        order.expireTimeNs = open.terms().expireTimeNs();
        order.cancelsOnDisconnect = open.terms().cancelOnDisconnect();
        order.trailingDeltaBasisPoints = open.terms().trailingDeltaBasisPoints();
        order.prevention = open.terms().selfTradePrevention();
        order.quoteSetId = open.quoteSetId();
        order.labels = open.terms().labels();
        order.flags = open.terms().flags();
        return order;
    }

    /** Creates an order from its row in PostgreSQL. */
    static FixOrder of(final OrderRow row, final Instrument instrument) {
        final FixOrder order = new FixOrder(row.orderId(), instrument, row.clientOrderId(), Side.valueOf(row.side()),
            OrderType.valueOf(row.orderType()), TimeInForce.valueOf(row.timeInForce()), row.priceTicks(),
            row.terms().stopPriceTicks(), row.quantityLots() - row.terms().preventedLots(), Long.MAX_VALUE);
        order.preventedLots = row.terms().preventedLots();
        order.executedLots = row.executedLots();
        order.executedQuote = row.executedQuote();
        order.labels = row.terms().labels();
        order.flags = row.terms().flags();
        order.prevention = SelfTradePrevention.valueOf(row.terms().selfTradePrevention());
        order.endStatus = switch (row.status()) {
            case NEW, PARTIALLY_FILLED -> 0;
            case FILLED -> OrdStatus.FILLED;
            case CANCELLED -> OrdStatus.CANCELED;
            default -> OrdStatus.EXPIRED;
        };
        return order;
    }

    /** Whether this is the state on which one of its reports builds, and not a later one. */
    boolean precedes(final long report) {
        return newestReport < report || isApproximate;
    }

    void onReported(final long report) {
        newestReport = Math.max(newestReport, report);
    }

    /** Adds a trade, unless the order was looked up after it. */
    void onFill(final long report, final long lots, final long quoteAmount) {
        if (report > newestReport) {
            executedLots += lots;
            executedQuote += quoteAmount;
        }
    }

    /** Subtracts the quantity removed by self-trade prevention, unless the order was looked up after it. */
    void onPrevented(final long report, final long lots) {
        if (report > newestReport) {
            quantityLots -= lots;
            preventedLots += lots;
        }
    }

    /** Executed quantity at the time when this quantity remained, which may be less than now. */
    long executedLots(final long remainingLots) {
        return quantityLots == 0 ? executedLots : quantityLots - remainingLots;
    }

    /** AvgPx; 0 when nothing was traded. */
    String averagePrice() {
        if (executedLots == 0) {
            return "0";
        }
        return new BigDecimal(instrument.quoteText(executedQuote))
            .divide(new BigDecimal(instrument.quantityText(executedLots)), AVERAGE_DECIMALS, RoundingMode.HALF_UP)
            .stripTrailingZeros().toPlainString();
    }

    /** The quantity that is still open, or was open at the end of the order. */
    long remainingLots() {
        return quantityLots == 0 ? 0 : quantityLots - executedLots;
    }

    boolean isPostOnly() {
        return type == OrderType.LIMIT_MAKER;
    }

    boolean hasEnded() {
        return endStatus != 0;
    }

    /** OrdStatus. */
    char status() {
        return endStatus != 0 ? endStatus : executedLots == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
    }

    /** OrdStatus at the time when the order was open and this quantity remained. */
    char openStatus(final long remainingLots) {
        return executedLots(remainingLots) == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
    }

    /** OrdType. */
    char fixType() {
        return switch (OrderTypes.withLimit(type, priceTicks)) {
            case MARKET -> OrdType.MARKET;
            case STOP_LOSS -> OrdType.STOP;
            case STOP_LOSS_LIMIT -> OrdType.STOP_LIMIT;
            case TAKE_PROFIT, TAKE_PROFIT_LIMIT -> OrdType.MARKET_IF_TOUCHED;
            default -> OrdType.LIMIT;
        };
    }

    /** TimeInForce. */
    char fixTimeInForce() {
        return switch (timeInForce) {
            case GTC -> quickfix.field.TimeInForce.GOOD_TILL_CANCEL;
            case IOC -> quickfix.field.TimeInForce.IMMEDIATE_OR_CANCEL;
            case FOK -> quickfix.field.TimeInForce.FILL_OR_KILL;
            case GTD -> quickfix.field.TimeInForce.GOOD_TILL_DATE;
            default -> quickfix.field.TimeInForce.DAY;
        };
    }

    /** Side. */
    char fixSide() {
        return side == Side.BUY ? quickfix.field.Side.BUY : quickfix.field.Side.SELL;
    }
}
