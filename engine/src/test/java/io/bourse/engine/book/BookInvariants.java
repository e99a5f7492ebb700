package io.bourse.engine.book;

import java.util.function.IntConsumer;

/** Checks the invariants of a book's data structures. */
public final class BookInvariants {
    private BookInvariants() {
    }

    /** Checks a side, passes the slot of each order to the caller's check, and returns the number of orders. */
    public static int check(final OrderBook book, final Side side, final IntConsumer checkOrder) {
        int orders = 0;
        long lastPrice = 0;
        for (int level = book.best(side); level != OrderBook.NONE; level = book.next(level)) {
            final long price = book.priceTicks(level);
            require(orders == 0 || (side == Side.BUY ? price < lastPrice : price > lastPrice), "order", price);
            require(book.level(side, price) == level && book.sideOf(level) == side, "lookup", price);
            lastPrice = price;
            long displayed = 0;
            long hidden = 0;
            int count = 0;
            int previous = OrderBook.NONE;
            for (int slot = book.firstOrder(level); slot != OrderBook.NONE; slot = book.nextOrder(slot)) {
                require(book.levelOf(slot) == level && book.slots.previous(slot) == previous, "links", price);
                checkOrder.accept(slot);
                displayed += book.displayedLots(slot);
                hidden += book.hiddenLots(slot);
                count++;
                previous = slot;
            }
            require(count > 0 && displayed == book.levels.quantityLots(level) && hidden == book.levels.hiddenLots(level) &&
                count == book.orderCount(level), "totals", price);
            orders += count;
        }
        return orders;
    }

    private static void require(final boolean condition, final String subject, final long priceTicks) {
        if (!condition) {
            throw new AssertionError(subject + " of level " + priceTicks);
        }
    }
}
