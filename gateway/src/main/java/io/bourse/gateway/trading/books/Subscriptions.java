package io.bourse.gateway.trading.books;

import io.bourse.gateway.trading.reports.Frame;
import io.bourse.gateway.trading.reports.ReportLog;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/** The market data of one connection. Runs on its event loop. */
public final class Subscriptions {
    /** Takes the frames. As an executor it runs tasks on the event loop, unless the connection is closed. */
    public interface Output extends Executor {
        /** Whether it takes another frame now. */
        boolean hasRoom();

        /** The frame to write into. */
        Frame frame();

        /** Takes the first bytes of {@link #frame}. */
        void write(int length);

        /** A subscription has been sent every update that existed when it began. */
        void onCurrent(int instrumentId, long updateId);

        /** A subscription has ended, because the gateway has no room to make its snapshot. */
        void onBusy(int instrumentId);
    }

    /** The position of the connection in the book and the trades of one instrument. */
    private static final class Subscription {
        private int instrumentId;
        private BookDepth depth;
        /** Frames of a snapshot that have not been sent yet; null for none. */
        private BookSnapshot.Reader snapshot;
        /** Null while the subscription waits for its start. */
        private ReportLog.Cursor updates;
        private ReportLog.Cursor trades;
        /** The last complete update that was sent. */
        private long updateId;
        /** The update with which it has caught up; {@link Long#MAX_VALUE} once that was said. */
        private long currentUpdateId;
    }

    /** Subscriptions that wait for their start. */
    private static final int WAITING_MAX = 256;

    private final Int2ObjectHashMap<Subscription> byInstrument = new Int2ObjectHashMap<>();
    /** The subscriptions take turns, so that a busy market does not starve the others. */
    private final ArrayDeque<Subscription> turns = new ArrayDeque<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BestPricesDecoder best = new BestPricesDecoder();
    private final ClientConnection connection;
    private final MarketFeed feed;
    private final Output output;
    private int waitingCount;

    public Subscriptions(final ClientConnection connection, final MarketFeed feed, final Output output) {
        this.connection = connection;
        this.feed = feed;
        this.output = output;
    }

    /** Whether the instrument is subscribed. */
    public boolean contains(final int instrumentId) {
        return byInstrument.containsKey(instrumentId);
    }

    /**
     * Subscribes to an instrument that is not subscribed.
     *
     * @param nextUpdateId 0 to begin with a snapshot
     * @param nextTrade    0 for new trades only
     */
    public void subscribe(final int instrumentId, final BookDepth depth, final long nextUpdateId, final long nextTrade) {
        final Subscription subscription = new Subscription();
        subscription.instrumentId = instrumentId;
        subscription.depth = depth;
        subscription.trades =
            new ReportLog.Cursor(instrumentId, nextTrade == 0 ? feed.trades.newestNumber(instrumentId) + 1 : nextTrade);
        byInstrument.put(instrumentId, subscription);
        turns.add(subscription);
        feed.subscribers.add(instrumentId, connection);
        start(subscription, nextUpdateId);
    }

    /** Ends the subscription to an instrument, if there is one. */
    public void unsubscribe(final int instrumentId) {
        if (turns.remove(byInstrument.remove(instrumentId))) {
            feed.subscribers.remove(instrumentId, connection);
        }
    }

    /** Ends all subscriptions. */
    public void close() {
        turns.forEach(each -> feed.subscribers.remove(each.instrumentId, connection));
    }

    /** Sends market data as long as the connection has room. */
    public void send() {
        for (int i = turns.size(); i > 0 && output.hasRoom(); i--) {
            final Subscription each = turns.remove();
            turns.add(each);
            if (each.updates != null) {
                sendSnapshot(each);
                sendTrades(each);
                sendUpdates(each);
            }
        }
    }

    private void start(final Subscription subscription, final long nextUpdateId) {
        subscription.updates = null;
        if (waitingCount < WAITING_MAX && feed.request(subscription.instrumentId, subscription.depth, nextUpdateId,
            start -> output.execute(() -> onStarted(subscription, start)))) {
            waitingCount++;
        } else {
            unsubscribe(subscription.instrumentId);
            output.onBusy(subscription.instrumentId);
        }
    }

    private void onStarted(final Subscription subscription, final MarketFeed.Start start) {
        waitingCount--;
        subscription.snapshot = start.snapshot() == null ? null : start.snapshot().reader();
        subscription.updates = new ReportLog.Cursor(subscription.instrumentId, MarketFeed.numberAfter(start.updateId()));
        subscription.updateId = start.updateId();
        subscription.currentUpdateId = start.currentUpdateId();
        connection.wake();
    }

    private void sendSnapshot(final Subscription subscription) {
        while (subscription.snapshot != null && output.hasRoom()) {
            final int length = subscription.snapshot.read(output.frame().bytes());
            if (length == 0) {
                subscription.snapshot = null;
                return;
            }
            output.write(length);
        }
    }

    private void sendTrades(final Subscription subscription) {
        while (output.hasRoom()) {
            final int length = feed.trades.read(subscription.trades, output.frame().bytes());
            if (length == ReportLog.NONE) {
                return;
            } else if (length == ReportLog.GONE) {
                subscription.trades =
                    new ReportLog.Cursor(subscription.instrumentId, feed.trades.oldestNumber(subscription.instrumentId));
            } else {
                output.write(length);
            }
        }
    }

    private void sendUpdates(final Subscription subscription) {
        while (output.hasRoom()) {
            if (subscription.updateId >= subscription.currentUpdateId) {
                subscription.currentUpdateId = Long.MAX_VALUE;
                output.onCurrent(subscription.instrumentId, subscription.updateId);
            }
            final int length = feed.updates.read(subscription.updates, output.frame().bytes());
            if (length == ReportLog.GONE) {
                start(subscription, 0);
            }
            if (length <= 0) {
                return;
            }
            // A reader that loses its place within an update needs a snapshot.
            subscription.updates.nextNumber = 0;
            final boolean isWanted = switch (header.wrap(output.frame().buffer(), Frame.BODY).templateId()) {
                case BookOrderDecoder.TEMPLATE_ID -> subscription.depth == BookDepth.ORDERS;
                case BookChangeDecoder.TEMPLATE_ID -> subscription.depth == BookDepth.LEVELS;
                default -> {
                    best.wrapAndApplyHeader(output.frame().buffer(), Frame.BODY, header);
                    subscription.updateId = best.updateId();
                    subscription.updates.nextNumber = MarketFeed.numberAfter(best.updateId());
                    yield subscription.depth != BookDepth.BEST || best.isChanged() == 1;
                }
            };
            if (isWanted) {
                output.write(length);
            }
        }
    }
}
