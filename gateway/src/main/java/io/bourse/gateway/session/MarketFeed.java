package io.bourse.gateway.session;

import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MarketSnapshotBeginDecoder;
import io.bourse.schema.MarketSnapshotEndDecoder;
import io.bourse.schema.MarketSnapshotInstrumentDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.Side;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Market data for all subscribers. Each message is encoded once into a {@link ReportLog} whose keys are instruments. The books
 * begin with a market snapshot in the event stream, which is requested for the first subscriber. Runs on the cluster agent's
 * thread, except where noted.
 */
final class MarketFeed {
    /** The frames with which a subscription begins, and the update that they end with. */
    record Snapshot(long updateId, byte[] frames, long createdNs) {
    }

    private record View(int instrumentId, BookDepth depth) {
    }

    private record Request(View view, long nextUpdateId, Consumer<Snapshot> answer) {
    }

    private enum State { NO_BOOKS, LOADING, BETWEEN_COMMANDS, IN_COMMAND }

    private static final Logger LOG = LoggerFactory.getLogger(MarketFeed.class);
    /** Bytes for the newest updates, and for the newest trades, of all instruments. */
    private static final int UPDATE_MEMORY = 16 * 1024 * 1024;
    private static final int TRADE_MEMORY = 4 * 1024 * 1024;
    private static final int REQUESTS_MAX = 8_192;
    /** Subscribers share a snapshot for this time, so that they cannot keep the thread busy. */
    private static final long SNAPSHOT_AGE_NS_MAX = TimeUnit.SECONDS.toNanos(1);

    final ReportLog updates;
    final ReportLog trades;
    final SessionTable subscribers = new SessionTable();

    private final Queue<Request> requests = new ManyToOneConcurrentArrayQueue<>(REQUESTS_MAX);
    private final Map<View, Snapshot> snapshots = new HashMap<>();
    private final Int2ObjectHashMap<PublicBook> books = new Int2ObjectHashMap<>();
    private final ArrayDeque<PublicBook> changedBooks = new ArrayDeque<>();
    private final BookAdapter adapter = new BookAdapter(this::book);
    private final MarketPublisher publisher = new MarketPublisher();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BookDeltaDecoder delta = new BookDeltaDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final AuctionIndicatedDecoder indicated = new AuctionIndicatedDecoder();
    private final Runnable wakeAgent;
    private State state = State.NO_BOOKS;
    private boolean isUsed;

    /** Neither log gets more than {@code memoryMax} bytes. */
    MarketFeed(final Runnable wakeAgent, final int memoryMax) {
        updates = new ReportLog(Math.min(UPDATE_MEMORY, memoryMax));
        trades = new ReportLog(Math.min(TRADE_MEMORY, memoryMax));
        this.wakeAgent = wakeAgent;
    }

    /** Number in the log of the first message after an update. The other messages of the next update share the next number. */
    static long numberAfter(final long updateId) {
        return 2 * (updateId + 1);
    }

    /**
     * Requests the start of a subscription, from any thread. The answer has no frames if the subscriber can try to continue at
     * {@code nextUpdateId}. Returns false if too many requests wait.
     */
    boolean request(final int instrumentId, final BookDepth depth, final long nextUpdateId, final Consumer<Snapshot> answer) {
        final boolean isQueued = requests.offer(new Request(new View(instrumentId, depth), nextUpdateId, answer));
        wakeAgent.run();
        return isQueued;
    }

    boolean wantsSnapshot() {
        return state == State.NO_BOOKS && (isUsed || !requests.isEmpty());
    }

    /** Answers one request. */
    int doWork(final long nowNs) {
        final Request request = state == State.BETWEEN_COMMANDS ? requests.poll() : null;
        if (request == null) {
            return 0;
        }
        isUsed = true;
        final PublicBook book = book(request.view.instrumentId);
        Snapshot snapshot = snapshots.get(request.view);
        if (request.nextUpdateId > 0 && request.nextUpdateId <= book.updateId + 1) {
            snapshot = new Snapshot(request.nextUpdateId - 1, new byte[0], nowNs);
        } else if (snapshot == null || snapshot.updateId != book.updateId && nowNs - snapshot.createdNs > SNAPSHOT_AGE_NS_MAX) {
            snapshot = new Snapshot(book.updateId, publisher.snapshot(book, request.view.depth), nowNs);
            snapshots.put(request.view, snapshot);
        }
        request.answer.accept(snapshot);
        return 1;
    }

    void onEvent(final DirectBuffer buffer, final int offset) {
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
        if (state == State.NO_BOOKS) {
            // The snapshot for another gateway is taken, too: its subscribers may come here for the updates that they missed.
            // Snapshots from before an upgrade to schema version 2 have no orders.
            if (templateId == MarketSnapshotBeginDecoder.TEMPLATE_ID &&
                header.wrap(buffer, offset).version() >= MarketSnapshotInstrumentDecoder.rulesSinceVersion()) {
                state = State.LOADING;
            }
        } else if (state == State.LOADING) {
            adapter.onSnapshotEvent(templateId, buffer, offset);
            if (templateId == MarketSnapshotEndDecoder.TEMPLATE_ID) {
                onLoaded();
            }
        } else if (templateId == BookDeltaDecoder.TEMPLATE_ID) {
            onBookDelta(delta.wrapAndApplyHeader(buffer, offset, header));
        } else if (templateId == CommandResultDecoder.TEMPLATE_ID) {
            endUpdates();
        } else {
            adapter.onEvent(templateId, buffer, offset);
        }
    }

    void onEventsLost() {
        trades.clear();
        dropBooks();
    }

    private void dropBooks() {
        state = State.NO_BOOKS;
        updates.clear();
        books.clear();
        changedBooks.clear();
        snapshots.clear();
    }

    private void onLoaded() {
        state = State.BETWEEN_COMMANDS;
        for (final PublicBook book : books.values()) {
            pollBestChanged(book);
            updates.onKnown(book.instrumentId, numberAfter(book.updateId) - 1);
            wakeSubscribers(book);
        }
    }

    /** The totals of the engine verify the derived book, so that a wrong update is never completed. */
    private void onBookDelta(final BookDeltaDecoder event) {
        final PublicBook book = book(event.instrumentId());
        book.settle();
        final long lots = book.levels(Side.get(event.sideRaw())).lots(event.priceTicks());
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
        state = State.BETWEEN_COMMANDS;
    }

    private static boolean pollBestChanged(final PublicBook book) {
        final boolean isBidChanged = book.levels(Side.BUY).pollBestChanged();
        return book.levels(Side.SELL).pollBestChanged() || isBidChanged;
    }

    private void append(final PublicBook book, final Frame frame) {
        if (!book.isInUpdate) {
            changedBooks.add(book);
            state = State.IN_COMMAND;
        }
        updates.append(book.instrumentId, numberAfter(book.updateId) + (book.isInUpdate ? 1 : 0), frame.buffer(), frame.length());
        book.isInUpdate = true;
    }

    private void wakeSubscribers(final PublicBook book) {
        for (final ClientConnection subscriber : subscribers.of(book.instrumentId)) {
            subscriber.wake();
        }
    }

    private PublicBook book(final int instrumentId) {
        PublicBook book = books.get(instrumentId);
        if (book == null) {
            book = new PublicBook(
                instrumentId, (of, order, action, tradeId) -> append(of, publisher.order(of, order, action, tradeId)));
            books.put(instrumentId, book);
        }
        return book;
    }
}
