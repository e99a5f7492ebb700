package io.bourse.gateway.binary;

import io.bourse.gateway.http.Catalogue;
import io.bourse.schema.ResultCode;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.SubscribeDecoder;
import org.agrona.collections.Int2ObjectHashMap;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;

/** The market data of one connection. Runs on its event loop. */
final class Subscriptions {
    /** The position of the connection in the book and the trades of one instrument. */
    private static final class Subscription {
        private int instrumentId;
        private BookDepth depth;
        /** Frames of a snapshot that have not been sent yet; null for none. */
        private ByteBuffer snapshot;
        /** Null while the subscription waits for its start. */
        private ReportLog.Cursor updates;
        private ReportLog.Cursor trades;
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
    private final Catalogue catalogue;
    private final RequestGate gate;
    private final AnswerPublisher answers;
    private int waitingCount;

    Subscriptions(
        final ClientConnection connection, final BinaryServer server, final RequestGate gate, final AnswerPublisher answers) {
        this.connection = connection;
        feed = server.clients().markets();
        catalogue = server.catalogue();
        this.gate = gate;
        this.answers = answers;
    }

    boolean contains(final int instrumentId) {
        return byInstrument.containsKey(instrumentId);
    }

    void subscribe(final SubscribeDecoder request) {
        final int instrumentId = request.instrumentId();
        final boolean isOld = request.actingVersion() < SubscribeDecoder.depthSinceVersion();
        final BookDepth depth = isOld ? BookDepth.LEVELS : request.depth();
        final long nextUpdateId = isOld ? 0 : request.nextUpdateId();
        unsubscribe(instrumentId);
        if (catalogue.instrument(instrumentId) == null) {
            answers.noBook(instrumentId, ResultCode.UNKNOWN_INSTRUMENT.value());
        } else if (request.nextTrade() < 0 || nextUpdateId < 0 || depth == BookDepth.NULL_VAL || depth == BookDepth.SBE_UNKNOWN) {
            answers.noBook(instrumentId, SessionCode.INVALID_FIELD.value());
        } else if (!gate.mayQuery()) {
            answers.noBook(instrumentId, SessionCode.THROTTLED.value());
        } else {
            final Subscription subscription = new Subscription();
            subscription.instrumentId = instrumentId;
            subscription.depth = depth;
            subscription.trades = new ReportLog.Cursor(
                instrumentId, request.nextTrade() == 0 ? feed.trades.newestNumber(instrumentId) + 1 : request.nextTrade());
            byInstrument.put(instrumentId, subscription);
            turns.add(subscription);
            feed.subscribers.add(instrumentId, connection);
            start(subscription, nextUpdateId);
        }
    }

    void unsubscribe(final int instrumentId) {
        if (turns.remove(byInstrument.remove(instrumentId))) {
            feed.subscribers.remove(instrumentId, connection);
        }
    }

    void close() {
        turns.forEach(each -> feed.subscribers.remove(each.instrumentId, connection));
    }

    /** Sends market data as long as the connection has room. */
    void send() {
        for (int i = turns.size(); i > 0 && answers.hasRoom(); i--) {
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
            snapshot -> answers.execute(() -> onStarted(subscription, snapshot)))) {
            waitingCount++;
        } else {
            unsubscribe(subscription.instrumentId);
            answers.noBook(subscription.instrumentId, SessionCode.BUSY.value());
        }
    }

    private void onStarted(final Subscription subscription, final MarketFeed.Snapshot snapshot) {
        waitingCount--;
        subscription.snapshot = ByteBuffer.wrap(snapshot.frames()).order(ByteOrder.LITTLE_ENDIAN);
        subscription.updates = new ReportLog.Cursor(subscription.instrumentId, MarketFeed.numberAfter(snapshot.updateId()));
        connection.wake();
    }

    private void sendSnapshot(final Subscription subscription) {
        while (subscription.snapshot != null && answers.hasRoom()) {
            final ByteBuffer frames = subscription.snapshot;
            if (!frames.hasRemaining()) {
                subscription.snapshot = null;
                return;
            }
            final int length = Frame.BODY + frames.getShort(frames.position());
            frames.get(answers.frame().bytes(), 0, length);
            answers.write(length);
        }
    }

    private void sendTrades(final Subscription subscription) {
        while (answers.hasRoom()) {
            final int length = feed.trades.read(subscription.trades, answers.frame().bytes());
            if (length == ReportLog.NONE) {
                return;
            } else if (length == ReportLog.GONE) {
                subscription.trades =
                    new ReportLog.Cursor(subscription.instrumentId, feed.trades.oldestNumber(subscription.instrumentId));
            } else {
                answers.write(length);
            }
        }
    }

    private void sendUpdates(final Subscription subscription) {
        while (answers.hasRoom()) {
            final int length = feed.updates.read(subscription.updates, answers.frame().bytes());
            if (length == ReportLog.GONE) {
                start(subscription, 0);
            }
            if (length <= 0) {
                return;
            }
            // A reader that loses its place within an update needs a snapshot.
            subscription.updates.nextNumber = 0;
            final boolean isWanted = switch (header.wrap(answers.frame().buffer(), Frame.BODY).templateId()) {
                case BookOrderDecoder.TEMPLATE_ID -> subscription.depth == BookDepth.ORDERS;
                case BookChangeDecoder.TEMPLATE_ID -> subscription.depth == BookDepth.LEVELS;
                default -> {
                    best.wrapAndApplyHeader(answers.frame().buffer(), Frame.BODY, header);
                    subscription.updates.nextNumber = MarketFeed.numberAfter(best.updateId());
                    yield subscription.depth != BookDepth.BEST || best.isChanged() == 1;
                }
            };
            if (isWanted) {
                answers.write(length);
            }
        }
    }
}
