package io.bourse.gateway.trading.books;

import io.bourse.gateway.trading.reports.Frame;
import io.bourse.trading.BestPricesEncoder;
import io.bourse.trading.BookAction;
import io.bourse.trading.BookDepth;
import io.bourse.trading.Side;

import java.util.Arrays;

/**
 * A book as it was after one update. It shares its pages with the book, so taking it copies no orders. Each subscriber encodes it
 * on its own thread, as fast as its connection takes the frames.
 */
final class BookSnapshot {
    private enum Stage { BEGIN, ORDERS, LEVELS, DONE }

    final long updateId;
    /** The number of orders or levels that it keeps. */
    final int entryCount;

    private final int instrumentId;
    private final BookDepth depth;
    private final PagedRecords orders;
    private final BookLevels bids;
    private final BookLevels asks;
    private final byte[] bestPrices;

    BookSnapshot(final PublicBook book, final BookDepth depth, final MarketPublisher publisher) {
        this.depth = depth;
        updateId = book.updateId;
        instrumentId = book.instrumentId;
        orders = depth == BookDepth.ORDERS ? book.frozenOrders() : null;
        bids = depth == BookDepth.LEVELS ? book.levels(Side.BUY).frozen() : new BookLevels(Side.BUY);
        asks = depth == BookDepth.LEVELS ? book.levels(Side.SELL).frozen() : new BookLevels(Side.SELL);
        entryCount = depth == BookDepth.ORDERS ? book.orderCount() : bids.count() + asks.count();
        final Frame frame = publisher.bestPrices(book, updateId, true);
        bestPrices = Arrays.copyOf(frame.bytes(), frame.length());
    }

    Reader reader() {
        return new Reader();
    }

    /** The place of one subscriber in the snapshot. */
    final class Reader {
        private final MarketPublisher publisher = new MarketPublisher();
        private final PublicBook.Order order = new PublicBook.Order(orders);
        private Stage stage = Stage.BEGIN;
        private BookLevels levels = bids;
        private long priceTicks = bids.bestTicks();

        /** Copies the next frame and returns its length; 0 after the last. */
        int read(final byte[] into) {
            final Frame frame = switch (stage) {
                case BEGIN -> begin();
                case ORDERS -> nextOrder();
                case LEVELS -> nextLevel();
                case DONE -> null;
            };
            if (frame == null) {
                return 0;
            }
            System.arraycopy(frame.bytes(), 0, into, 0, frame.length());
            return frame.length();
        }

        private Frame begin() {
            stage = depth == BookDepth.ORDERS ? Stage.ORDERS : Stage.LEVELS;
            return publisher.begin(instrumentId, updateId, bids.count() + asks.count());
        }

        private Frame nextOrder() {
            final boolean hasOrder = order.advance();
            return hasOrder ? publisher.order(instrumentId, order, BookAction.ADD, 0) : end();
        }

        private Frame nextLevel() {
            if (priceTicks != 0) {
                final Frame frame = publisher.level(instrumentId, levels, priceTicks);
                priceTicks = levels.ticksAfter(priceTicks);
                return frame;
            }
            if (levels == asks) {
                return end();
            }
            levels = asks;
            priceTicks = asks.bestTicks();
            return nextLevel();
        }

        private Frame end() {
            stage = Stage.DONE;
            final Frame frame = new Frame();
            frame.begin(BestPricesEncoder.BLOCK_LENGTH).putBytes(0, bestPrices);
            return frame;
        }
    }
}
