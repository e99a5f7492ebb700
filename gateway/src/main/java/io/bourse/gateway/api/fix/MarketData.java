package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import io.bourse.gateway.api.fix.MarketView.Levels;
import io.bourse.gateway.api.fix.MarketView.Trade;
import io.bourse.gateway.trading.books.Subscriptions;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.Side;
import quickfix.FieldNotFound;
import quickfix.field.AggregatedBook;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoRelatedSym;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The MarketDataRequests of a connection. It keeps a book of each of their instruments, from the market data of the binary
 * protocol. The updates that have arrived together become one message. Runs on the event loop of the connection.
 */
final class MarketData implements Subscriptions.Output {
    /** Values of SubscriptionRequestType. */
    static final char SUBSCRIBE = '1';
    static final char UNSUBSCRIBE = '2';

    /** Pairs of a request and an instrument. */
    private static final int VIEWS_MAX = 200;
    private static final int DEPTH_MAX = 100;
    /** Frames after which other connections get their turn. */
    private static final int FRAMES_OF_ROUND = 1_000;

    private record Change(Side side, long priceTicks, long lots) {
    }

    private static final class Book {
        private final Levels bids = new Levels(MDEntryType.BID, new TreeMap<>(Comparator.reverseOrder()), new TreeSet<>());
        private final Levels asks = new Levels(MDEntryType.OFFER, new TreeMap<>(), new TreeSet<>());
        /** The changes of an update that is not complete yet. */
        private final List<Change> changes = new ArrayList<>();
        private final List<Trade> trades = new ArrayList<>();
        private final List<MarketView> views = new ArrayList<>();
        private boolean isLoaded;
        /** Whether it has caught up since its snapshot, which may be old. */
        private boolean isCurrent;
        /** The time of its last change. */
        private long timeNs;
    }

    private final Map<Integer, Book> books = new HashMap<>();
    private final Deque<Runnable> dueSteps = new ArrayDeque<>();
    private final Frame frame = new Frame();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BookBeginDecoder begin = new BookBeginDecoder();
    private final BookLevelDecoder level = new BookLevelDecoder();
    private final BookChangeDecoder change = new BookChangeDecoder();
    private final BestPricesDecoder best = new BestPricesDecoder();
    private final PublicTradeDecoder trade = new PublicTradeDecoder();
    private final FixSession session;
    private final RequestFields fields;
    private final Subscriptions subscriptions;
    private int frameCount;

    MarketData(final FixSession session, final FixServer server, final ClientConnection connection) {
        this.session = session;
        fields = new RequestFields(server.catalogue());
        subscriptions = server.clients().subscriptions(connection, this);
    }

    /** A request takes the place of an earlier one with its MDReqID. */
    void onRequest(final Incoming request) throws FieldNotFound {
        final String id = request.getString(MDReqID.FIELD);
        if (request.getChar(SubscriptionRequestType.FIELD) == UNSUBSCRIBE) {
            if (!remove(id)) {
                throw RequestCode.UNKNOWN_SUBSCRIPTION.error("No subscription has this MDReqID (262).");
            }
            return;
        }
        final MarketView.Terms terms = terms(request, id);
        final Map<Integer, Instrument> instruments = new LinkedHashMap<>();
        for (final Fields entry : request.getGroups(NoRelatedSym.FIELD)) {
            final Instrument instrument = fields.instrument(entry);
            instruments.put(instrument.instrumentId(), instrument);
        }
        if (instruments.isEmpty() || terms.types().isEmpty()) {
            throw new FieldNotFound(instruments.isEmpty() ? Symbol.FIELD : MDEntryType.FIELD);
        }
        if (instruments.size() + books.values().stream().flatMap(book -> book.views.stream())
            .filter(view -> !view.terms.id().equals(id)).count() > VIEWS_MAX) {
            throw RequestCode.TOO_MANY_SUBSCRIPTIONS.error("A session may have " + VIEWS_MAX + " subscriptions of a symbol.");
        }
        remove(id);
        instruments.forEach((instrumentId, instrument) ->
            books.computeIfAbsent(instrumentId, unknown -> new Book()).views.add(new MarketView(terms, instrument)));
        for (final int instrumentId : instruments.keySet()) {
            if (books.containsKey(instrumentId) && !subscriptions.contains(instrumentId)) {
                subscriptions.subscribe(instrumentId, BookDepth.LEVELS, 0, 0);
            }
        }
        session.wake();
    }

    private static MarketView.Terms terms(final Incoming request, final String id) throws FieldNotFound {
        RequestFields.choice(request, AggregatedBook.FIELD, "Y");
        final boolean isSubscription = request.getChar(SubscriptionRequestType.FIELD) == SUBSCRIBE;
        final boolean isIncremental = "1".equals(RequestFields.choice(request, MDUpdateType.FIELD, "1", "0"));
        final int depth = request.getInt(MarketDepth.FIELD);
        if (depth < (isSubscription && !isIncremental ? 1 : 0) || depth > DEPTH_MAX) {
            throw RequestCode.OUT_OF_RANGE.error(
                "MarketDepth (264) must be 1 to " + DEPTH_MAX + ", or 0 for a snapshot or with MDUpdateType (265) 1.");
        }
        final String types = request.getGroups(NoMDEntryTypes.FIELD).stream()
            .map(entry -> RequestFields.choice(entry, MDEntryType.FIELD, "0", "1", "2")).collect(Collectors.joining());
        return new MarketView.Terms(request, id, types, depth, isSubscription, isIncremental);
    }

    /** Ends a request, and returns whether there was one. */
    private boolean remove(final String id) {
        boolean isFound = false;
        for (final Book book : books.values()) {
            isFound |= book.views.removeIf(view -> view.terms.id().equals(id));
        }
        removeUnusedBooks();
        return isFound;
    }

    private void removeUnusedBooks() {
        books.entrySet().removeIf(book -> {
            if (book.getValue().views.isEmpty()) {
                subscriptions.unsubscribe(book.getKey());
            }
            return book.getValue().views.isEmpty();
        });
    }

    /** Sends every subscription a snapshot again. */
    void repeatBooks() {
        books.values().forEach(book -> book.views.forEach(view -> view.needsSnapshot = true));
    }

    void close() {
        subscriptions.close();
    }

    /** Sends what has changed, unless the client does not read. The books stand still until all their views are up to date. */
    void send() {
        if (books.isEmpty() || !session.hasRoom()) {
            return;
        }
        frameCount = 0;
        final boolean isContinued = !dueSteps.isEmpty();
        if (!isContinued) {
            subscriptions.send();
            books.values().stream().filter(book -> book.isLoaded && book.isCurrent).forEach(this::planUpdates);
        }
        final int roundEnd = frameCount + FRAMES_OF_ROUND;
        while (!dueSteps.isEmpty() && frameCount < roundEnd && session.hasRoom()) {
            dueSteps.remove().run();
        }
        removeUnusedBooks();
        if (isContinued || !hasRoom() || !dueSteps.isEmpty()) {
            // Unlike a task, a timer lets the cluster agent of this thread run first.
            session.schedule(session::wake, 0);
        }
    }

    private void planUpdates(final Book book) {
        final boolean isChanged = !book.bids.changed().isEmpty() || !book.asks.changed().isEmpty() || !book.trades.isEmpty();
        book.views.stream().filter(view -> isChanged || view.needsSnapshot)
            .forEach(view -> dueSteps.add(() -> update(book, view)));
        dueSteps.add(() -> {
            book.views.removeIf(view -> !view.terms.isSubscription() && !view.needsSnapshot);
            book.bids.changed().clear();
            book.asks.changed().clear();
            book.trades.clear();
        });
    }

    /** Each level of a whole book counts as a frame, so that one large snapshot ends the round. */
    private void update(final Book book, final MarketView view) {
        if (book.views.contains(view)) {
            final boolean isWhole = view.terms.depth() == 0 && (view.needsSnapshot || !view.terms.isIncremental());
            frameCount += isWhole ? book.bids.lots().size() + book.asks.lots().size() : 1;
            view.update(List.of(book.bids, book.asks), book.trades, book.timeNs).forEach(session::send);
        }
    }

    // ---- from the subscriptions

    @Override
    public boolean hasRoom() {
        return frameCount < FRAMES_OF_ROUND;
    }

    @Override
    public Frame frame() {
        return frame;
    }

    @Override
    public void write(final int length) {
        frameCount++;
        switch (header.wrap(frame.buffer(), Frame.BODY).templateId()) {
            case BookBeginDecoder.TEMPLATE_ID ->
                reset(books.get(begin.wrapAndApplyHeader(frame.buffer(), Frame.BODY, header).instrumentId()));
            case BookLevelDecoder.TEMPLATE_ID -> {
                final Book book = books.get(level.wrapAndApplyHeader(frame.buffer(), Frame.BODY, header).instrumentId());
                (level.side() == Side.BUY ? book.bids : book.asks).lots().put(level.price(), level.quantity());
            }
            case BookChangeDecoder.TEMPLATE_ID ->
                books.get(change.wrapAndApplyHeader(frame.buffer(), Frame.BODY, header).instrumentId()).changes
                    .add(new Change(change.side(), change.price(), change.quantity()));
            case PublicTradeDecoder.TEMPLATE_ID ->
                books.get(trade.wrapAndApplyHeader(frame.buffer(), Frame.BODY, header).instrumentId()).trades.add(new Trade(
                    trade.tradeId(), trade.timeNs(), trade.price(), trade.quantity(), trade.takerSide().name()));
            default ->
                apply(books.get(best.wrapAndApplyHeader(frame.buffer(), Frame.BODY, header).instrumentId()), best.timeNs());
        }
    }

    @Override
    public void onCurrent(final int instrumentId, final long updateId) {
        books.get(instrumentId).isCurrent = true;
    }

    private static void reset(final Book book) {
        book.isLoaded = false;
        book.isCurrent = false;
        book.changes.clear();
        book.bids.lots().clear();
        book.asks.lots().clear();
        book.views.forEach(view -> view.needsSnapshot = true);
    }

    private static void apply(final Book book, final long timeNs) {
        book.timeNs = timeNs;
        for (final Change each : book.changes) {
            final Levels side = each.side == Side.BUY ? book.bids : book.asks;
            side.lots().compute(each.priceTicks, (ticks, before) -> each.lots == 0 ? null : each.lots);
            side.changed().add(each.priceTicks);
        }
        book.changes.clear();
        book.isLoaded = true;
    }

    /** The requests of the instrument end, with all their instruments. */
    @Override
    public void onBusy(final int instrumentId) {
        final List<MarketView> views = books.remove(instrumentId).views;
        execute(() -> views.forEach(view -> {
            remove(view.terms.id());
            session.send(QueryResponses.refusal(view.terms.request(), ServerCode.BUSY.error("Subscribe again.")));
        }));
    }

    @Override
    public void execute(final Runnable task) {
        session.execute(task);
    }
}
