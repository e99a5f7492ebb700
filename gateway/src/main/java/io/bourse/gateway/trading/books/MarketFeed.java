package io.bourse.gateway.trading.books;

import io.bourse.client.MarketCursor;
import io.bourse.client.MarketLoader;
import io.bourse.client.MarketPiece;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.trading.reports.ReportLog;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.trading.sessions.SessionTable;
import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.BookAction;
import io.bourse.trading.BookDepth;
import io.bourse.trading.Side;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Market data for all subscribers. Each message is encoded once into a {@link ReportLog} whose keys are instruments. A book
 * is loaded in pieces when any gateway gets its first subscriber. Runs on the cluster agent's thread, except where noted.
 */
public final class MarketFeed implements MarketLoader {
    /**
     * The update after which a subscription begins.
     *
     * @param snapshot        the book at that point; null if the subscriber has it
     * @param currentUpdateId the newest update of the book
     */
    record Start(long updateId, BookSnapshot snapshot, long currentUpdateId) {
    }

    private record Request(int instrumentId, BookDepth depth, long nextUpdateId, Consumer<Start> response) {
    }

    private static final Logger LOG = LoggerFactory.getLogger(MarketFeed.class);
    /** Bytes for the newest updates, and for the newest trades, of all instruments. */
    private static final int UPDATE_MEMORY = 16 * 1024 * 1024;
    private static final int TRADE_MEMORY = 4 * 1024 * 1024;
    private static final int REQUESTS_MAX = 8_192;

    final ReportLog updates;
    final ReportLog trades;
    final SessionTable subscribers = new SessionTable();

    private final Queue<Request> requests = new ManyToOneConcurrentArrayQueue<>(REQUESTS_MAX);
    /** Counts the requests in all three collections. */
    private final Semaphore requestPlaces = new Semaphore(REQUESTS_MAX);
    private final Int2ObjectHashMap<List<Request>> awaitingBook = new Int2ObjectHashMap<>();
    private final ArrayDeque<Request> resumedRequests = new ArrayDeque<>();
    private final SharedSnapshots snapshots;
    /** The complete books. */
    private final Int2ObjectHashMap<PublicBook> books = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<BookLoad> loads = new Int2ObjectHashMap<>();
    /** The loads take turns, so that a small book does not wait for a large one. */
    private final ArrayDeque<BookLoad> turns = new ArrayDeque<>();
    private final PublicBook.Listener orderListener = this::onOrder;
    private final ArrayDeque<PublicBook> changedBooks = new ArrayDeque<>();
    private final BookAdapter adapter = new BookAdapter(this::followedBook);
    private final MarketPublisher publisher = new MarketPublisher();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BookDeltaDecoder delta = new BookDeltaDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final AuctionIndicatedDecoder indicated = new AuctionIndicatedDecoder();
    private final Runnable wakeAgent;

    /** Neither log gets more than {@code memoryMax} bytes. */
    public MarketFeed(final Runnable wakeAgent, final int memoryMax) {
        updates = new ReportLog(Math.min(UPDATE_MEMORY, memoryMax));
        trades = new ReportLog(Math.min(TRADE_MEMORY, memoryMax));
        snapshots = new SharedSnapshots(updates);
        this.wakeAgent = wakeAgent;
    }

    /** Number in the log of the first message after an update. The other messages of the next update share the next number. */
    static long numberAfter(final long updateId) {
        return 2 * (updateId + 1);
    }

    /**
     * Requests the start of a subscription, from any thread. The response has no snapshot if the subscriber can try to continue
     * at {@code nextUpdateId}. Returns false if too many requests wait.
     */
    boolean request(final int instrumentId, final BookDepth depth, final long nextUpdateId, final Consumer<Start> response) {
        final boolean hasPlace = requestPlaces.tryAcquire();
        if (hasPlace) {
            requests.add(new Request(instrumentId, depth, nextUpdateId, response));
            wakeAgent.run();
        }
        return hasPlace;
    }

    /** Responds to one request, or lets it wait for its book. */
    public int doWork(final long nowNs) {
        if (!changedBooks.isEmpty()) {
            return 0;
        }
        final Request request = resumedRequests.isEmpty() ? requests.poll() : resumedRequests.poll();
        if (request == null) {
            return 0;
        }
        final PublicBook book = books.get(request.instrumentId);
        if (book == null) {
            awaitingBook.computeIfAbsent(request.instrumentId, _ -> new ArrayList<>()).add(request);
            load(request.instrumentId);
        } else {
            requestPlaces.release();
            request.response.accept(start(request, book, nowNs));
        }
        return 1;
    }

    private Start start(final Request request, final PublicBook book, final long nowNs) {
        if (request.nextUpdateId > 0 && request.nextUpdateId <= book.updateId + 1) {
            return new Start(request.nextUpdateId - 1, null, book.updateId);
        }
        final BookSnapshot snapshot = snapshots.of(book, request.depth, nowNs);
        return new Start(snapshot.updateId, snapshot, book.updateId);
    }

    @Override
    public MarketCursor nextQuery() {
        final BookLoad load = turns.poll();
        if (load == null) {
            return null;
        }
        turns.add(load);
        return load.query();
    }

    @Override
    public void onPiece(final MarketPiece piece) {
        final int instrumentId = piece.cursor().instrumentId();
        if (piece.cursor().isSame(MarketCursor.orders(instrumentId))) {
            // It may be meant for another gateway, whose subscribers may come here for the updates that they missed.
            load(instrumentId);
        }
        final BookLoad load = loads.get(instrumentId);
        if (load == null) {
            return;
        }
        load.onPiece(piece);
        if (load.isComplete()) {
            loads.remove(instrumentId);
            turns.removeLastOccurrence(load);
            books.put(instrumentId, load.book());
            onLoaded(load.book());
        }
    }

    private void load(final int instrumentId) {
        if (!books.containsKey(instrumentId) && !loads.containsKey(instrumentId)) {
            final BookLoad load = new BookLoad(instrumentId);
            loads.put(instrumentId, load);
            turns.add(load);
        }
    }

    public void onEvent(final DirectBuffer buffer, final int offset) {
        final int templateId = EventFrame.templateId(buffer, offset);
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            final Frame frame = publisher.trade(trade.wrapAndApplyHeader(buffer, offset, header));
            trades.append(trade.instrumentId(), trade.tradeId(), frame.buffer(), frame.length());
        } else if (templateId == AuctionIndicatedDecoder.TEMPLATE_ID) {
            final byte[] frame = publisher.indication(indicated.wrapAndApplyHeader(buffer, offset, header));
            for (final ClientConnection subscriber : subscribers.of(indicated.instrumentId())) {
                subscriber.onAuctionIndication(frame);
            }
        }
        if (templateId == BookDeltaDecoder.TEMPLATE_ID) {
            onBookDelta(delta.wrapAndApplyHeader(buffer, offset, header));
        } else if (templateId == CommandResultDecoder.TEMPLATE_ID) {
            endUpdates();
        } else {
            adapter.onEvent(templateId, buffer, offset);
        }
    }

    public void onEventsLost() {
        trades.clear();
        dropBooks();
    }

    /** Forgets all books, and loads them again for those who follow them. */
    private void dropBooks() {
        final List<Integer> instrumentIds = new ArrayList<>();
        books.keySet().forEach(instrumentIds::add);
        loads.keySet().forEach(instrumentIds::add);
        updates.clear();
        books.clear();
        loads.clear();
        turns.clear();
        changedBooks.clear();
        snapshots.clear();
        instrumentIds.forEach(this::load);
    }

    private void onLoaded(final PublicBook book) {
        book.listener = orderListener;
        pollBestChanged(book);
        updates.onKnown(book.instrumentId, numberAfter(book.updateId) - 1);
        wakeSubscribers(book);
        final List<Request> waiting = awaitingBook.remove(book.instrumentId);
        if (waiting != null) {
            resumedRequests.addAll(waiting);
        }
    }

    private void onOrder(final PublicBook book, final PublicBook.Order order, final BookAction action, final long tradeId) {
        append(book, publisher.order(book.instrumentId, order, action, tradeId));
    }

    /** The totals of the engine verify the derived book, so that a wrong update is never completed. */
    private void onBookDelta(final BookDeltaDecoder event) {
        final PublicBook book = followedBook(event.instrumentId());
        if (book == null) {
            return;
        }
        book.settle();
        final Side side = Side.get(event.sideRaw());
        final long lots = book.levels(side).lots(event.priceTicks());
        final BookLoad load = loads.get(book.instrumentId);
        if (load != null) {
            if (lots != event.quantityLots()) {
                load.onWrongLevel(BookLevels.key(side, event.priceTicks()));
            }
            return;
        }
        if (lots != event.quantityLots()) {
            LOG.error("the orders of a level add up to {} lots, which contradicts {}: loading the books again", lots, event);
            dropBooks();
            return;
        }
        book.changeId = event.updateId();
        book.timeNs = event.header().timestampNs();
        append(book, publisher.change(event));
    }

    private void endUpdates() {
        for (PublicBook book = changedBooks.poll(); book != null; book = changedBooks.poll()) {
            append(book, publisher.bestPrices(book, book.changeId, pollBestChanged(book)));
            book.updateId = book.changeId;
            book.isInUpdate = false;
            wakeSubscribers(book);
        }
    }

    private static boolean pollBestChanged(final PublicBook book) {
        final boolean isBidChanged = book.levels(Side.BUY).pollBestChanged();
        return book.levels(Side.SELL).pollBestChanged() || isBidChanged;
    }

    private void append(final PublicBook book, final Frame frame) {
        if (!book.isInUpdate) {
            changedBooks.add(book);
        }
        updates.append(book.instrumentId, numberAfter(book.updateId) + (book.isInUpdate ? 1 : 0), frame.buffer(), frame.length());
        book.isInUpdate = true;
    }

    private void wakeSubscribers(final PublicBook book) {
        for (final ClientConnection subscriber : subscribers.of(book.instrumentId)) {
            subscriber.wake();
        }
    }

    /** The book that takes the events of an instrument, complete or not; null if there is none. */
    private PublicBook followedBook(final int instrumentId) {
        final BookLoad load = loads.get(instrumentId);
        return load == null ? books.get(instrumentId) : load.book();
    }
}
