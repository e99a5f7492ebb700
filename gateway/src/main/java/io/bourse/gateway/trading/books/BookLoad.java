package io.bourse.gateway.trading.books;

import io.bourse.client.MarketCursor;
import io.bourse.client.MarketPiece;
import io.bourse.schema.MarketPart;
import io.bourse.trading.Side;
import io.bourse.wire.MarketPieces;

import java.util.ArrayDeque;
import java.util.TreeSet;

/**
 * Fills a {@link PublicBook} from pieces while events change it. The book follows every order that it knows. The waiting orders
 * are read first, so an unknown one can only move to a part that is still to come. Within the book, an unknown order can move to
 * a level that was read already. The engine's total then differs, and that level is read again.
 */
final class BookLoad {
    /** Beyond this number of levels to read again, the whole book is read again. */
    private static final int WRONG_LEVELS_MAX = 65_536;
    private static final int EARLIER_CURSORS_MAX = 64;

    private final int instrumentId;
    private final TreeSet<Long> wrongKeys = new TreeSet<>();
    /** Where to continue among the waiting orders if the order of the cursor leaves. */
    private final ArrayDeque<MarketCursor> earlierCursors = new ArrayDeque<>();
    /** Null until the first piece, which arrives between two commands. */
    private PublicBook book;
    private MarketCursor cursor;
    private boolean hasReachedEnd;

    BookLoad(final int instrumentId) {
        this.instrumentId = instrumentId;
        cursor = MarketCursor.orders(instrumentId);
    }

    PublicBook book() {
        return book;
    }

    boolean isComplete() {
        return cursor.isEnd();
    }

    /** The piece that is needed now. If the last loaded order loses its place, the one before it takes over. */
    MarketCursor query() {
        final boolean isWithinLevel = cursor.part() == MarketPart.BOOK && cursor.afterOrderId() != 0;
        return isWithinLevel ? cursor.after(book.lastLoadedId(cursor.key())) : cursor;
    }

    void onPiece(final MarketPiece piece) {
        if (!piece.cursor().isSame(query())) {
            return;
        }
        if (piece.next().isSame(piece.cursor())) {
            stepBack();
            return;
        }
        if (book == null) {
            book = new PublicBook(instrumentId, PublicBook.Listener.NOBODY);
        }
        if (piece.cursor().afterOrderId() == 0) {
            book.restartLoading();
        }
        for (final MarketPiece.Order order : piece.orders()) {
            book.close(order.orderId());
            book.open(order.orderId(), Side.get(order.side().value()), order.priceTicks(), order.remainingLots(),
                order.displayLots(), order.shownLots());
        }
        book.updateId = piece.updateId();
        book.timeNs = piece.timestampNs();
        advance(piece.next());
    }

    /** The engine's total of a level differs from that of the known orders. */
    void onWrongLevel(final long key) {
        if (cursor.part() != MarketPart.BOOK) {
            return;
        }
        final boolean wasRead = hasReachedEnd || key < cursor.key();
        if (wasRead) {
            wrongKeys.add(key);
        }
        if (wrongKeys.size() > WRONG_LEVELS_MAX) {
            wrongKeys.clear();
            hasReachedEnd = false;
            cursor = startOfLevel(MarketPieces.FIRST_KEY);
        }
    }

    private void stepBack() {
        cursor = earlierCursors.isEmpty() ? cursor.after(0) : earlierCursors.removeLast();
    }

    private void advance(final MarketCursor next) {
        if (cursor.part() == MarketPart.BOOK) {
            (next.isEnd() ? wrongKeys.tailSet(cursor.key()) : wrongKeys.subSet(cursor.key(), next.key())).clear();
        } else if (next.part() == cursor.part()) {
            remember(cursor);
        } else {
            earlierCursors.clear();
        }
        hasReachedEnd |= next.isEnd();
        cursor = hasReachedEnd ? nextRepair(next) : next;
    }

    private void remember(final MarketCursor earlier) {
        if (earlierCursors.size() == EARLIER_CURSORS_MAX) {
            earlierCursors.removeFirst();
        }
        earlierCursors.addLast(earlier);
    }

    private MarketCursor nextRepair(final MarketCursor next) {
        if (wrongKeys.isEmpty()) {
            return new MarketCursor(MarketPart.END, instrumentId, MarketPieces.FIRST_KEY, 0);
        }
        if (wrongKeys.contains(next.key())) {
            return next;
        }
        final Long higher = wrongKeys.higher(next.key());
        return startOfLevel(higher == null ? wrongKeys.first() : higher);
    }

    private MarketCursor startOfLevel(final long key) {
        return new MarketCursor(MarketPart.BOOK, instrumentId, key, 0);
    }
}
