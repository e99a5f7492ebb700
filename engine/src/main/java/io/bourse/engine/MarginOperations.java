package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/**
 * What a module with a {@link Margining} may do to its instruments and their orders. The changes are valid in its commands, its
 * tasks and {@link #beforeResult}, but not while an order is being matched.
 */
public final class MarginOperations {
    private static final int STRATEGY_TYPE_SLOT = 1;

    private final OrderRequest forced = new OrderRequest();
    private final CommandResult forcedResult = new CommandResult();
    private final CommandCycle cycle;
    private final Definitions definitions;
    private final InstrumentTable instruments;
    private final OpenOrders orders;
    private final OrderLifecycle lifecycle;
    private final MassCancels massCancels;
    private final TriggeredStops triggered;
    private final Matcher matcher;
    private final InstrumentCommands instrumentCommands;
    private final PositionExits exits;

    MarginOperations(
        final CommandCycle cycle, final Definitions definitions, final InstrumentTable instruments, final OpenOrders orders,
        final OrderLifecycle lifecycle, final MassCancels massCancels, final TriggeredStops triggered, final Matcher matcher,
        final InstrumentCommands instrumentCommands, final PositionExits exits) {
        this.cycle = cycle;
        this.definitions = definitions;
        this.instruments = instruments;
        this.orders = orders;
        this.lifecycle = lifecycle;
        this.massCancels = massCancels;
        this.triggered = triggered;
        this.matcher = matcher;
        this.instrumentCommands = instrumentCommands;
        this.exits = exits;
    }

    /** Defines an instrument like the operator's command. The caller has checked the symbol, which spot need not allow. */
    public RejectReason define(final InstrumentDefinition definition, final Margining margining) {
        return definitions.define(definition, margining, cycle.result);
    }

    /** Runs a step once, after all matching of the current command and before its result. There is room for one step. */
    public void beforeResult(final Runnable step) {
        cycle.lastStep = step;
    }

    /** The book of an instrument. It must only be read. */
    public OrderBook book(final Instrument instrument) {
        return instrument.book;
    }

    /** The open order with this id, or null. */
    public Order order(final long orderId) {
        return orders.get(orderId);
    }

    /** Centres the price band and the price range on a mark price, and triggers the stops that wait for it. */
    public void setMark(final Instrument instrument, final long markTicks) {
        centre(instrument, markTicks);
        if (instrument.state == InstrumentState.TRADING) {
            triggered.onMark(instrument, markTicks);
        }
    }

    /** The same without triggering stops. */
    public void centre(final Instrument instrument, final long markTicks) {
        instrument.reference.restart(markTicks);
    }

    /** The order in a slot of a book. */
    public Order orderAt(final int slot) {
        return orders.order(slot);
    }

    /** Moves a stop of {@link Margining#onStopRests} to the present end of the price range, where it may trade and end. */
    public void follow(final Order order) {
        follow(order, rangeEnd(order.instrument, order.side));
    }

    /** The same to another price, as far as its owner can afford that. */
    public void follow(final Order order, final long priceTicks) {
        final long limitTicks = MarginChecks.protectiveLimit(order, priceTicks);
        if (limitTicks != order.priceTicks) {
            matcher.move(order, limitTicks);
        }
    }

    /** Whether an order is an exit of a list whose entry is still open. */
    public boolean hasOpenEntry(final Order exit) {
        return lifecycle.exits.hasOpenEntry(exit);
    }

    /** Arms an exit again that has waited for {@link Margining#awaitsEntry}. */
    public void arm(final Order exit) {
        lifecycle.exits.letIn(exit);
    }

    /**
     * Replaces the exits of the position that a side closes by one take profit and one stop loss for all of it. A price is 0 for
     * none, or {@link Engine#UNCHANGED}. Returns null, or why nothing has changed.
     */
    public RejectReason setExits(
        final Account account, final Instrument instrument, final Side side, final long takeProfitTicks,
        final long stopLossTicks) {
        return exits.set(account, instrument, side, takeProfitTicks, stopLossTicks, cycle.timestampNs);
    }

    /** Delists an instrument like the operator's command. */
    public void delist(final Instrument instrument) {
        instrumentCommands.setState(instrument.instrumentId, InstrumentState.DELISTED.code(), forcedResult);
    }

    /** The worst price of a market order. */
    public long rangeEnd(final Instrument instrument, final Side side) {
        return PriceBand.rangeEnd(instrument, side, instrument.reference.ticks());
    }

    /** Halts an instrument until the operator opens it again. */
    public void halt(final Instrument instrument) {
        instruments.setState(instrument, InstrumentState.HALT, 0);
    }

    /** Lowers the open quantity of a reduce-only order. At 0 it is cancelled. */
    public void cut(final Order order, final long remainingLots) {
        lifecycle.cut(order, remainingLots);
    }

    /** Cancels the orders of a liquidated account in an instrument that protect no position, and returns their number. */
    public int cancelUnprotective(final Account account, final Instrument instrument) {
        return massCancels.unprotective(account, instrument.instrumentId, 0, CloseReason.LIQUIDATION);
    }

    /** Cancels an account's orders in an instrument for a dead man's switch, except stops. Returns a bound of that work. */
    public int cancelUnattended(final Account account, final Instrument instrument) {
        final int visitedCount = account.master.openOrderCount;
        massCancels.exceptStops(account, instrument.instrumentId, CloseReason.DEAD_MAN_TIMER);
        return visitedCount;
    }

    /**
     * Sends a liquidation order, which is IOC and skips all checks, unless nothing is within its limit. Returns the traded lots.
     */
    public long force(
        final Account account, final Instrument instrument, final Side side, final long limitTicks, final long lots) {
        if (instrument.book.firstWithin(side.opposite(), limitTicks) == OrderBook.NONE) {
            return 0;
        }
        forced.flags = OrderFlags.LIQUIDATION | OrderFlags.REDUCE_ONLY;
        forced.labels.set(STRATEGY_TYPE_SLOT, 0);
        final Order order = forcedOrder(account, instrument, side, limitTicks, lots);
        matcher.enter(order, limitTicks, order.reservation(lots), forcedResult);
        return forcedResult.executedLots;
    }

    /**
     * Reports lots that the caller moves outside the book as an order that is filled at once, and returns the id of that order.
     *
     * @param lots  negative for a sale
     * @param flags those besides {@link OrderFlags#LIQUIDATION}
     * @param kind  tells the owner why, in the label of the strategy type
     */
    public long fillOffBook(
        final Account account, final Instrument instrument, final long lots, final long priceTicks, final int flags,
        final int kind) {
        forced.flags = OrderFlags.LIQUIDATION | flags;
        forced.labels.set(STRATEGY_TYPE_SLOT, kind);
        matcher.fillOffBook(forcedOrder(account, instrument, lots > 0 ? Side.BUY : Side.SELL, priceTicks, Math.abs(lots)));
        return matcher.lastOrderId;
    }

    private Order forcedOrder(
        final Account account, final Instrument instrument, final Side side, final long limitTicks, final long lots) {
        forced.orderType = OrderType.LIMIT.code();
        forced.timeInForce = TimeInForce.IOC.code();
        forced.selfTradePrevention = OrderRequest.ALLOW_SELF_TRADES;
        forced.priceTicks = limitTicks;
        forced.quantityLots = lots;
        final Order order = orders.take();
        order.fill(forced, instrument, account, side, cycle.timestampNs);
        orders.takeDetails(order).fill(forced);
        return order;
    }
}
