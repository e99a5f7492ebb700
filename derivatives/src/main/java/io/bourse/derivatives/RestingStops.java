package io.bourse.derivatives;

import io.bourse.engine.MarginOperations;
import io.bourse.engine.Order;
import io.bourse.engine.collection.IndexedHeap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The market stops that could not be filled completely. Each rests at the mark price, and gives way once a second, up to
 * the end of the price range. An entry outlasts its order by one visit, so the limit of open orders bounds their number.
 */
class RestingStops {
    /** The number of steps from the mark price to the end of the range. */
    static final int STEPS = 20;

    private final IndexedHeap<Stop> byTime = new IndexedHeap<>();
    private final List<Stop> free = new ArrayList<>();
    private final MarginOperations engine;
    private final Positions positions;

    static final class Stop {
        /** Its key is the time of the next visit. */
        final IndexedHeap.Entry<Stop> entry = new IndexedHeap.Entry<>();
        long orderId;
        /** The limit that the exchange has set. An order whose owner has chosen another one stays where it is. */
        long priceTicks;
        int step;
    }

    RestingStops(final MarginOperations engine, final Positions positions) {
        this.engine = engine;
        this.positions = positions;
    }

    void onRests(final Order order, final long nowNs) {
        add(order.orderId(), order.priceTicks(), PerpetualWork.tickAfter(nowNs), 0);
    }

    void add(final long orderId, final long priceTicks, final long dueNs, final int step) {
        final Stop stop = free.isEmpty() ? new Stop() : free.removeLast();
        stop.orderId = orderId;
        stop.priceTicks = priceTicks;
        stop.step = step;
        byTime.add(stop, stop.entry, dueNs, orderId);
    }

    int size() {
        return byTime.size();
    }

    List<Stop> sorted() {
        return IntStream.range(0, size()).mapToObj(byTime::peek).sorted(Comparator.comparingLong(stop -> stop.orderId)).toList();
    }

    boolean isDue(final long nowNs) {
        return byTime.firstKey() <= nowNs;
    }

    void visitFirst(final long nowNs) {
        final Stop stop = byTime.first();
        final long orderId = stop.orderId;
        int step = stop.step;
        byTime.remove(stop.entry);
        free.add(stop);
        final Order order = engine.order(orderId);
        if (order == null || order.priceTicks() != stop.priceTicks) {
            return;
        }
        final Market market = positions.market(order.instrumentId());
        final Position position = positions.peek(order.accountId(), market);
        if (position.closableLots(order.side()) == 0) {
            engine.cut(order, 0);
        } else if (market.isTrading() && market.triggersStops(nowNs)) {
            step = Math.min(step + 1, STEPS);
            engine.follow(order, limitTicks(market, order, step));
        } else {
            retreat(position, order, limitTicks(market, order, step));
        }
        if (engine.order(orderId) != null) {
            add(orderId, order.priceTicks(), PerpetualWork.tickAfter(nowNs), step);
        }
    }

    private long limitTicks(final Market market, final Order order, final int step) {
        final long centreTicks = market.markTicks();
        return centreTicks + (engine.rangeEnd(market.instrument, order.side()) - centreTicks) * step / STEPS;
    }

    /** A stop that may not trade yet follows only a recovery, so that the first order after a halt does not get an old price. */
    void retreat(final Position position, final Order order, final long limitTicks) {
        final boolean isBetter = position.better(limitTicks, order.priceTicks()) != order.priceTicks();
        if (isBetter && !Liquidations.meetsOrder(position, limitTicks)) {
            engine.follow(order, limitTicks);
        }
    }
}
