package io.bourse.embedded;

import io.bourse.engine.Asset;
import io.bourse.engine.CloseReason;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.Limit;
import io.bourse.engine.Order;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/** Numbers the commands of an engine, translates what it reports about them, and completes each call. */
final class Calls implements EngineListener {
    static final int GATEWAY_ID = 1;

    final Engine engine = new Engine(EngineLimits.defaults(), this);
    final CommandHeader header = new CommandHeader();
    RejectReason rejection;
    long subjectId;
    int count;

    private final Names names;
    private final List<Trade> trades = new ArrayList<>();
    private final Queue<Event> events = new ArrayDeque<>();
    /** While it is null, no event is made. */
    private Consumer<Event> listener;
    private boolean isDelivering;
    /** Only a trade, an expiry or a new state can leave work that is due at once. Other calls need not look for any. */
    private boolean mayHaveWork;
    private long executedLots;
    private int orderStatus;

    Calls(final Names names) {
        this.names = names;
        header.gatewayId = GATEWAY_ID;
    }

    void listen(final Consumer<Event> another) {
        listener = listener == null ? another : listener.andThen(another);
    }

    CommandHeader next(final long accountId) {
        header.inSequence++;
        header.accountId = accountId;
        return header;
    }

    /** Returns the id of what a command has added to the table of a limit. */
    long created(final String subject, final Limit limit) {
        if (rejection == RejectReason.LIMIT_REACHED) {
            throw new IllegalArgumentException(subject + " was rejected with LIMIT_REACHED: raise Limit." + limit + " from " +
                engine.limit(limit) + " with setLimit, to at most " + limit.max());
        }
        require(subject);
        return subjectId;
    }

    void require(final String subject) {
        if (rejection != null) {
            throw new IllegalArgumentException(subject + " was rejected with " + rejection);
        }
    }

    List<Trade> advanceTime(final long nowNs) {
        header.timestampNs = Math.max(nowNs, engine.timestampNs());
        engine.onTimer(header);
        mayHaveWork = true;
        return finish();
    }

    /** Completes a command about an order. */
    OrderResult finish(final Book book) {
        final long orderId = subjectId;
        final long lots = executedLots;
        final RejectReason reason = rejection;
        final OrderStatus status = reason == null ? OrderStatus.of(orderStatus) : OrderStatus.REJECTED;
        return new OrderResult(orderId, status, book.quantity(lots), finish(), Optional.ofNullable(reason));
    }

    /**
     * Lets the engine do the work that exceeded its budget for one command, and then delivers the events. Read the result of the
     * command before, because both can execute further commands.
     */
    List<Trade> finish() {
        while (mayHaveWork && engine.nextDeadlineNs() <= engine.timestampNs()) {
            engine.onTimer(header);
        }
        mayHaveWork = false;
        final List<Trade> all = trades.isEmpty() ? List.of() : List.copyOf(trades);
        trades.clear();
        if (listener != null && !isDelivering) {
            deliver();
        }
        return all;
    }

    /** The events of a call from within the listener wait behind the earlier ones. */
    private void deliver() {
        isDelivering = true;
        try {
            while (!events.isEmpty()) {
                listener.accept(events.remove());
            }
        } finally {
            isDelivering = false;
        }
    }

    @Override
    public void onCommandResult(final CommandHeader command, final CommandResult result) {
        rejection = result.rejectReason;
        subjectId = result.subjectId;
        executedLots = result.executedLots;
        orderStatus = result.orderStatus;
        count = result.count;
    }

    @Override
    public void onTrade(
        final Instrument instrument, final long tradeId, final Order maker, final Order taker, final long priceTicks,
        final long lots, final long quoteAmount, final long makerFee, final long takerFee) {
        final Book book = names.book(instrument.instrumentId());
        final Trade trade = new Trade(tradeId, book.symbol(), book.price(priceTicks), book.quantity(lots),
            Amounts.of(book.quote(), quoteAmount), party(maker, makerFee), party(taker, takerFee));
        mayHaveWork = true;
        trades.add(trade);
        if (listener != null) {
            events.add(trade);
        }
    }

    @Override
    public void onOrderAccepted(final Order order) {
        if (listener != null) {
            events.add(new Event.Accepted(names.state(order)));
        }
    }

    @Override
    public void onOrderTriggered(final Order order, final long lastTradePriceTicks) {
        if (listener != null) {
            events.add(new Event.Triggered(names.state(order)));
        }
    }

    @Override
    public void onOrderAmended(final Order order, final boolean keepsPriority) {
        if (listener != null) {
            events.add(new Event.Amended(names.state(order), keepsPriority));
        }
    }

    @Override
    public void onOrderCancelled(final Order order, final CloseReason reason) {
        if (listener != null) {
            events.add(new Event.Cancelled(names.state(order), reason));
        }
    }

    @Override
    public void onOrderExpired(final Order order, final CloseReason reason) {
        mayHaveWork = true;
        if (listener != null) {
            events.add(new Event.Expired(names.state(order), reason));
        }
    }

    @Override
    public void onPreventedMatch(
        final Instrument instrument, final long preventedMatchId, final Order maker, final Order taker, final long priceTicks,
        final long makerLots, final long takerLots) {
        if (listener != null) {
            final Book book = names.book(instrument.instrumentId());
            events.add(new Event.PreventedMatch(book.price(priceTicks), names.state(maker), book.quantity(makerLots),
                names.state(taker), book.quantity(takerLots)));
        }
    }

    @Override
    public void onInstrumentStateChanged(final Instrument instrument) {
        mayHaveWork = true;
        if (listener != null) {
            events.add(new Event.StateChanged(names.book(instrument.instrumentId()).symbol(), instrument.state()));
        }
    }

    @Override
    public void onAuctionIndicated(final Instrument instrument, final long priceTicks, final long lots, final long surplusLots) {
        if (listener != null) {
            final Book book = names.book(instrument.instrumentId());
            events.add(new Event.AuctionIndicated(
                book.symbol(), book.price(priceTicks), book.quantity(lots), book.quantity(surplusLots)));
        }
    }

    private Trade.Party party(final Order order, final long fee) {
        final Asset asset = engine.asset(order.feeAssetId());
        return new Trade.Party(names.owner(order), order.orderId(), order.side(), Amounts.of(asset, fee), asset.symbol());
    }
}
