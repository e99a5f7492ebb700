package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;

/**
 * Reads the open orders of an instrument from any place, between commands, and changes nothing. Only {@link #accept} visits more
 * than one. A <em>key</em> sorts the levels of both sides: it is the negated price of a bid, or the price of an ask.
 */
public final class BookReader {
    /** The lowest key that can be negated. */
    private static final long FIRST_KEY = -Long.MAX_VALUE;

    /** The collections in which the open orders of an instrument are. */
    public enum Place {
        /** Orders of lists that wait for their working order. */
        PENDING,
        /** Triggered stops and orders of lists that are about to enter. */
        QUEUE,
        /** Stops on the trade price, by trigger price. */
        STOPS,
        /** Stops on the mark price, by trigger price. */
        MARK_STOPS,
        /** Stops on the trade price with price protection, by trigger price. */
        PROTECTED_STOPS,
        /** Stops on the mark price with price protection, by trigger price. */
        PROTECTED_MARK_STOPS,
        /** Trailing stops that a rising price triggers. */
        RISING_STOPS,
        /** Trailing stops that a falling price triggers. */
        FALLING_STOPS,
        /** Resting orders, by price. */
        BOOK
    }

    private final OpenOrders orders;

    BookReader(final OpenOrders orders) {
        this.orders = orders;
    }

    /** The first order of a place, or null. In a place that is sorted by price, lower keys are left out. */
    public Order first(final Instrument instrument, final Place place, final long key) {
        return switch (place) {
            case PENDING -> instrument.stops.pending.first();
            case QUEUE -> instrument.stops.waiting.first();
            case RISING_STOPS -> instrument.stops.risingTrailing.first();
            case FALLING_STOPS -> instrument.stops.fallingTrailing.first();
            case STOPS, MARK_STOPS, PROTECTED_STOPS, PROTECTED_MARK_STOPS, BOOK ->
                firstFrom(book(instrument, place), Math.max(key, FIRST_KEY));
        };
    }

    /** The order with this id if it is open and has this place and key; else null. */
    public Order find(final Instrument instrument, final Place place, final long key, final long orderId) {
        final Order order = orders.get(orderId);
        if (order == null) {
            return null;
        }
        return order.instrument == instrument && place(order) == place && key(order) == key ? order : null;
    }

    /** The next order of the same place, or null. */
    public Order next(final Order order) {
        if (!order.isInLevel()) {
            return order.details.link.next();
        }
        final int slot = book(order).nextOrder(order.slot);
        return slot == OrderBook.NONE ? firstOfNextLevel(order) : orders.order(slot);
    }

    /** The first order with a higher key, or null. The place of the order must be sorted by price. */
    public Order firstOfNextLevel(final Order order) {
        final OrderBook book = book(order);
        final int level = book.levelOf(order.slot);
        return firstOf(book, book.sideOf(level), book.next(level));
    }

    /** The key of an order's level. In an unsorted place, it is a number that differs if the order comes there a second time. */
    public long key(final Order order) {
        if (!order.isInLevel()) {
            return order.location.code();
        }
        final OrderBook book = book(order);
        final int level = book.levelOf(order.slot);
        return book.sideOf(level) == Side.BUY ? -book.priceTicks(level) : book.priceTicks(level);
    }

    /** Displayed quantity of an order, lots; 0 if it does not rest. */
    public long shownLots(final Order order) {
        return order.location == OrderLocation.RESTING ? order.instrument.book.displayedLots(order.slot) : 0;
    }

    /** Displayed quantity of the level of a resting order, lots. */
    public long levelLots(final Order order) {
        return order.instrument.book.levelLots(order.instrument.book.levelOf(order.slot));
    }

    /** Visits the records of all open orders as {@link Engine#accept} does. */
    public void accept(final Instrument instrument, final StateVisitor visitor) {
        new OrderWriter(orders, visitor).accept(instrument);
    }

    private Order firstFrom(final OrderBook book, final long key) {
        final Side side = key < 0 ? Side.BUY : Side.SELL;
        return firstOf(book, side, book.levelFrom(side, Math.abs(key)));
    }

    /** The asks follow the last bid. */
    private Order firstOf(final OrderBook book, final Side side, final int level) {
        if (level != OrderBook.NONE) {
            return orders.order(book.firstOrder(level));
        }
        return side == Side.BUY ? firstOf(book, Side.SELL, book.best(Side.SELL)) : null;
    }

    private static Place place(final Order order) {
        return switch (order.location) {
            case RESTING -> Place.BOOK;
            case PENDING -> Place.PENDING;
            case WAITING, ENTERING -> Place.QUEUE;
            case PARKED -> placeOfStop(order);
        };
    }

    private static Place placeOfStop(final Order order) {
        if (order.details.trailingDeltaBasisPoints != 0) {
            return order.triggersRising() ? Place.RISING_STOPS : Place.FALLING_STOPS;
        }
        if (OrderFlags.isPriceProtected(order.flags())) {
            return OrderFlags.triggersOnMark(order.flags()) ? Place.PROTECTED_MARK_STOPS : Place.PROTECTED_STOPS;
        }
        return OrderFlags.triggersOnMark(order.flags()) ? Place.MARK_STOPS : Place.STOPS;
    }

    private static OrderBook book(final Order order) {
        return book(order.instrument, place(order));
    }

    private static OrderBook book(final Instrument instrument, final Place place) {
        return switch (place) {
            case STOPS -> instrument.stops.parked;
            case MARK_STOPS -> instrument.stops.parkedOnMark;
            case PROTECTED_STOPS -> instrument.stops.protectedOnTrades;
            case PROTECTED_MARK_STOPS -> instrument.stops.protectedOnMark;
            default -> instrument.book;
        };
    }
}
