package io.bourse.gateway.trading.reports;

import io.bourse.client.OrderTypes;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.NewOrderBuilder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;

import java.util.List;

/** An order at one moment, from which both reports and responses are formatted. It does not change once it has been returned. */
public final class OrderState {
    /** The order as it was entered or looked up. Only its lasting terms are read from there. */
    private final OpenOrder entry;
    private final boolean isImplied;

    /** The newest report that this state includes. */
    private long newestReport;
    private String clientOrderId;
    private long priceTicks;
    private long quantityLots;
    private long preventedLots;
    private long executedLots;
    private long executedQuote;
    private long updatedNs;
    private long triggeredNs;
    private boolean isPending;
    private boolean isWorking;

    /** Null while the order is open. */
    private OrderStatus endStatus;

    private OrderState(final OpenOrder entry, final long newestReport, final boolean isImplied) {
        this.entry = entry;
        this.newestReport = newestReport;
        this.isImplied = isImplied;
        clientOrderId = entry.terms().clientOrderId();
        priceTicks = entry.terms().priceTicks();
        quantityLots = entry.terms().quantityLots();
        preventedLots = entry.preventedLots();
        executedLots = entry.executedLots();
        executedQuote = entry.executedQuote();
        updatedNs = entry.updatedNs();
        isPending = entry.isPending();
        isWorking = entry.isWorking();
    }

    private OrderState(final OrderState earlier, final long report) {
        this(earlier.entry, Math.max(earlier.newestReport, report), earlier.isImplied);
        clientOrderId = earlier.clientOrderId;
        priceTicks = earlier.priceTicks;
        quantityLots = earlier.quantityLots;
        preventedLots = earlier.preventedLots;
        executedLots = earlier.executedLots;
        executedQuote = earlier.executedQuote;
        updatedNs = earlier.updatedNs;
        triggeredNs = earlier.triggeredNs;
        isPending = earlier.isPending;
        isWorking = earlier.isWorking;
        endStatus = earlier.endStatus;
    }

    /** An open order whose state includes all reports up to a number. */
    public static OrderState of(final OpenOrder open, final long newestReport) {
        return new OrderState(open, newestReport, false);
    }

    /** An open order that was looked up for a response, and counts as later than every report. */
    public static OrderState of(final OpenOrder open) {
        return of(open, Long.MAX_VALUE);
    }

    /** An order from the history, which counts as later than every report. */
    public static OrderState of(final OrderRow row) {
        final History.OrderTerms stored = row.terms();
        final NewOrder terms = new NewOrderBuilder(OrderType.valueOf(row.orderType()), TimeInForce.valueOf(row.timeInForce()))
            .priceTicks(row.priceTicks()).quantityLots(row.quantityLots()).quoteAmount(row.quoteAmount())
            .stopPriceTicks(stored.stopPriceTicks()).trailingDeltaBasisPoints(stored.trailingDeltaBasisPoints())
            .displayLots(stored.displayLots()).expireTimeNs(stored.expireTimeNs())
            .selfTradePrevention(SelfTradePrevention.valueOf(stored.selfTradePrevention())).clientOrderId(row.clientOrderId())
            .labels(stored.labels()).flags(stored.flags()).build();
        final OrderState state = of(new OpenOrder(row.orderId(), row.instrumentId(), Side.valueOf(row.side()), terms,
            row.executedLots(), row.executedQuote(), row.terms().preventedLots(), 0, row.timestampNs(), row.terms().orderListId(),
            false));
        state.updatedNs = row.updatedNs();
        state.triggeredNs = row.terms().triggeredNs();
        state.isWorking |= state.triggeredNs != 0;
        state.endStatus = row.isOpen() ? null : row.status();
        return state;
    }

    /** An order that has only been checked. It has no id. */
    public static OrderState requested(final int instrumentId, final Side side, final NewOrder terms) {
        return of(new OpenOrder(0, instrumentId, side, terms, 0, 0, 0, 0, 0, 0, false));
    }

    /** An order after the command that has entered it. The engine may have set its price, or cut it to the position. */
    public static OrderState entered(final OrderForm form, final OrderResult result) {
        final NewOrder terms = form.entered(result);
        final OrderState state = of(new OpenOrder(
            result.orderId(), form.instrument().instrumentId(), form.side(), terms, 0, 0, 0, 0, result.timestampNs(), 0, false));
        if (result.priceTicks() != 0) {
            state.priceTicks = result.priceTicks();
        }
        if (terms.type() == OrderType.MARKET && state.onlyReduces()) {
            state.quantityLots = result.executedLots() + result.remainingLots();
        }
        state.take(result);
        return state;
    }

    /** An order after an amend, as far as the outcome implies it. */
    public static OrderState amended(final int instrumentId, final Side side, final Outcome outcome) {
        return implied(outcome.order().orderId(), instrumentId, side, "", 0).changedBy(outcome);
    }

    /** The state after an amend or a cancel of this order. */
    public OrderState changedBy(final Outcome outcome) {
        final OrderState next = changed(outcome.changes());
        next.take(outcome.order());
        return next;
    }

    /** The state after a command that has cancelled it among other changes. It must not have traded since it was looked up. */
    public OrderState cancelled(final List<Outcome.Change> changes) {
        final OrderState next = changed(changes);
        next.endStatus = OrderStatus.CANCELLED;
        return next;
    }

    /** Due work may have cut the order earlier in the same command, so its last change counts. */
    private OrderState changed(final List<Outcome.Change> changes) {
        final Outcome.Change last = changes.reversed().stream().filter(it -> it.orderId() == orderId()).findFirst().orElseThrow();
        final OrderState next = new OrderState(this, newestReport);
        next.clientOrderId = last.clientOrderId();
        next.priceTicks = last.priceTicks();
        next.quantityLots = last.quantityLots();
        return next;
    }

    /** A result does not say why a part is neither executed nor open, so that part counts as prevented. */
    private void take(final OrderResult result) {
        final boolean isOpen = result.status() == OrderStatus.NEW || result.status() == OrderStatus.PARTIALLY_FILLED;
        executedLots = result.executedLots();
        executedQuote = result.executedQuote();
        preventedLots = quantityLots - result.executedLots() - result.remainingLots();
        updatedNs = result.timestampNs();
        endStatus = isOpen ? null : result.status();
    }

    /** What a single report implies about the order before it. */
    static OrderState implied(
        final long orderId, final int instrumentId, final Side side, final String clientOrderId, final long lots) {
        final NewOrder terms = NewOrder.limit(TimeInForce.GTC, 0, lots, clientOrderId);
        return new OrderState(new OpenOrder(orderId, instrumentId, side, terms, 0, 0, 0, lots, 0, 0, false), 0, true);
    }

    /** The state after a report. Sums do not count a report again that they include already. */
    OrderState after(final OrderChange change, final Report.Stamp stamp) {
        final OrderState next = new OrderState(this, stamp.number());
        next.updatedNs = stamp.timeNs();
        if (stamp.number() > newestReport) {
            next.addUp(change);
        }
        switch (change) {
            case OrderChange.Fill it when it.remainingLots() == 0 && !isByAmount() -> next.endStatus = OrderStatus.FILLED;
            case OrderChange.Amended it -> next.amend(it);
            case OrderChange.Triggered _ -> {
                next.isWorking = true;
                next.triggeredNs = stamp.timeNs();
            }
            case OrderChange.Closed it -> {
                next.endStatus = it.status();
                next.priceTicks = isImplied ? it.priceTicks() : priceTicks;
            }
            default -> {
                // The other changes affect only the sums.
            }
        }
        return next;
    }

    private void addUp(final OrderChange change) {
        if (change instanceof final OrderChange.Fill fill) {
            executedLots += fill.lots();
            executedQuote += fill.quoteAmount();
        } else if (change instanceof final OrderChange.Prevented prevented) {
            preventedLots += prevented.lots();
        } else if (change instanceof final OrderChange.Amended amended) {
            preventedLots = amended.quantityLots() - amended.executedLots() - amended.remainingLots();
        }
    }

    private void amend(final OrderChange.Amended amended) {
        clientOrderId = amended.clientOrderId();
        priceTicks = amended.priceTicks();
        quantityLots = amended.quantityLots();
        isPending = false;
        isWorking |= !OrderRules.isStop(terms().type().value());
    }

    OrderState filled() {
        final OrderState next = new OrderState(this, newestReport);
        next.endStatus = OrderStatus.FILLED;
        return next;
    }

    /** Whether this is the state on which one of its reports builds. */
    boolean precedes(final long report) {
        return !isImplied && newestReport < report;
    }

    boolean includes(final long report) {
        return newestReport >= report;
    }

    /** Whether this state is complete, and includes a report that another state of the same order lacks. */
    public boolean isNewerThan(final OrderState other) {
        return !isImplied && newestReport > other.newestReport;
    }

    /** Whether its entry is unknown. It then has no true terms, and its sums begin with the first report that was seen. */
    public boolean isImplied() {
        return isImplied;
    }

    /** The order as it was entered or looked up. Its price, quantities and client order id may have changed since. */
    public OpenOrder entry() {
        return entry;
    }

    /** The order as a query of the engine would show it now. */
    OpenOrder asOpenOrder() {
        final NewOrder now = new NewOrderBuilder(terms()).type(type()).priceTicks(priceTicks).quantityLots(quantityLots)
            .clientOrderId(clientOrderId).build();
        return new OpenOrder(orderId(), instrumentId(), side(), now, executedLots, executedQuote, preventedLots, remainingLots(),
            entry.timestampNs(), entry.orderListId(), isPending, isWorking, entry.quoteSetId(), updatedNs);
    }

    /** The terms of its {@link #entry}. */
    public NewOrder terms() {
        return entry.terms();
    }

    public long orderId() {
        return entry.orderId();
    }

    public int instrumentId() {
        return entry.instrumentId();
    }

    public Side side() {
        return entry.side();
    }

    /** Its present type. A stop that has got a limit is a stop-limit order. */
    public OrderType type() {
        return OrderTypes.withLimit(terms().type(), priceTicks);
    }

    /** Its newest client order id; empty for none. */
    public String clientOrderId() {
        return clientOrderId;
    }

    /** Its limit; 0 for none. */
    public long priceTicks() {
        return priceTicks;
    }

    /** Its total quantity; 0 for an order by amount. */
    public long quantityLots() {
        return quantityLots;
    }

    /** The total quantity without what self-trade prevention has removed. */
    public long netLots() {
        return Math.max(0, quantityLots - preventedLots);
    }

    public long preventedLots() {
        return preventedLots;
    }

    public long executedLots() {
        return executedLots;
    }

    public long executedQuote() {
        return executedQuote;
    }

    /** The quantity that is open, or was open at the end of the order. */
    public long remainingLots() {
        return Math.max(0, netLots() - executedLots);
    }

    /** Whether it trades for an amount of money. Such an order ends with the command that enters it. */
    public boolean isByAmount() {
        return terms().quoteAmount() > 0;
    }

    /** Whether it waits for the working order of its list. */
    public boolean isPending() {
        return isPending;
    }

    /** Whether it is neither pending nor a stop that waits. */
    public boolean isWorking() {
        return isWorking;
    }

    /** Whether it is a stop that no longer waits. */
    public boolean isTriggered() {
        return isWorking && OrderRules.isStop(terms().type().value());
    }

    /** When its stop was triggered; 0 if it was not, or if that was before the order was looked up in the engine. */
    public long triggeredNs() {
        return triggeredNs;
    }

    public long updatedNs() {
        return updatedNs;
    }

    /** Whether it can only reduce a position. */
    public boolean onlyReduces() {
        return terms().flags().contains(OrderFlag.REDUCE_ONLY) || terms().flags().contains(OrderFlag.CLOSE_POSITION);
    }

    public boolean hasEnded() {
        return endStatus != null;
    }

    public OrderStatus status() {
        if (hasEnded()) {
            return endStatus;
        }
        return executedLots == 0 ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }
}
