package io.bourse.benchmarks;

import io.bourse.engine.book.BookListener;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.Hashing;
import io.bourse.load.BookReports;

/**
 * The production order book of one instrument with the production pool and order index, but without the rest of the
 * engine.
 *
 * <p>The semantics are those of order flows: limit orders, price-time priority; a modify is a cancel and a new order.
 */
public final class BareBook {
    private final BookReports reports;
    private final OrderBooks books = new OrderBooks(new Hashing());
    private final OrderBook book = books.newBook();

    /** Creates an empty book. */
    public BareBook(final BookReports reports) {
        this.reports = reports;
    }

    /** Enters a new order. The unfilled part of an immediate order is cancelled. */
    public void enter(
        final long sequence, final int side, final long orderId, final long priceTicks, final long quantityLots,
        final boolean immediate) {
        reports.onOrderAck(sequence, side, orderId, priceTicks, quantityLots);
        final long remainingLots = match(sequence, orderId, Side.of(side), priceTicks, quantityLots);
        if (remainingLots != 0) {
            if (immediate) {
                reports.onCancelAck(sequence, side, orderId, priceTicks);
            } else {
                book.enter(books.allocate(orderId), Side.of(side), priceTicks, remainingLots, 0, 0);
            }
        }
        book.flush(BookListener.IGNORE);
    }

    /** Cancels an order. */
    public void cancel(final long sequence, final long orderId) {
        final int slot = books.slot(orderId);
        if (slot == OrderBook.NONE) {
            reports.onCancelReject(sequence, orderId);
            return;
        }
        final int level = book.levelOf(slot);
        reports.onCancelAck(sequence, book.sideOf(level).code(), orderId, book.priceTicks(level));
        book.cancel(slot);
        books.free(slot);
        book.flush(BookListener.IGNORE);
    }

    /** Changes price and open quantity of an order. The order loses its time priority. */
    public void modify(final long sequence, final long orderId, final long priceTicks, final long quantityLots) {
        final int slot = books.slot(orderId);
        if (slot == OrderBook.NONE) {
            reports.onModifyReject(sequence, orderId);
            return;
        }
        final Side side = book.sideOf(book.levelOf(slot));
        book.cancel(slot);
        final long remainingLots = match(sequence, orderId, side, priceTicks, quantityLots);
        reports.onModifyAck(sequence, side.code(), orderId, priceTicks, quantityLots);
        if (remainingLots == 0) {
            books.free(slot);
        } else {
            book.enter(slot, side, priceTicks, remainingLots, 0, 0);
        }
        book.flush(BookListener.IGNORE);
    }

    /** Removes all resting orders; pools keep their size. */
    public void clear() {
        clear(Side.BUY);
        clear(Side.SELL);
    }

    /** Best price of a side; for an empty side, {@link Long#MIN_VALUE} (buy) or {@link Long#MAX_VALUE} (sell). */
    public long bestPriceTicks(final int side) {
        return book.bestPriceTicks(Side.of(side));
    }

    /** Trades an order against the other side and returns its unfilled quantity, lots. */
    private long match(final long sequence, final long orderId, final Side side, final long limitTicks, final long quantityLots) {
        final Side opposite = side.opposite();
        long remainingLots = quantityLots;
        while (remainingLots > 0) {
            final int maker = book.firstWithin(opposite, limitTicks);
            if (maker == OrderBook.NONE) {
                break;
            }
            final long lots = Math.min(book.displayedLots(maker), remainingLots);
            reports.onTrade(sequence, book.bestPriceTicks(opposite), lots, books.orderId(maker), orderId);
            book.fill(maker, lots);
            remainingLots -= lots;
            if (book.displayedLots(maker) == 0) {
                books.free(maker);
            }
        }
        return remainingLots;
    }

    private void clear(final Side side) {
        for (int level = book.best(side); level != OrderBook.NONE; level = book.best(side)) {
            final int slot = book.firstOrder(level);
            book.cancel(slot);
            books.free(slot);
            book.flush(BookListener.IGNORE);
        }
    }
}
