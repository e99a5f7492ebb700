package io.bourse.simulator.store;

import io.bourse.client.Asset;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.Instrument;
import io.bourse.client.StoreVersions;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.marketdata.MarketDataView;
import io.bourse.marketdata.MarketMirror;
import io.bourse.marketdata.MarketTopic;
import io.bourse.simulator.cluster.RecordedEvents;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.LongPredicate;

/** The markets and books in Redis, and the updates that are published through it. */
public final class MarketStore {
    private final MarketMirror mirror = new MarketMirror();
    private final EventPacketReader packet = new EventPacketReader();
    private final EventCheckpoint checkpoint = new EventCheckpoint();
    private final List<Reader> subscribers = new ArrayList<>();
    private final RecordedEvents events;
    private final Store store;
    private int writtenCount;

    /** Creates an empty store that follows the events. */
    public MarketStore(final Scheduler scheduler, final RecordedEvents events) {
        this.events = events;
        store = new Store(scheduler, this::write);
    }

    /** Its condition. */
    public Store store() {
        return store;
    }

    /** Stops the server, which also ends all subscriptions. Returns the action that ends this. */
    public Runnable fail() {
        subscribers.forEach(reader -> reader.isSubscribed = false);
        return store.fail();
    }

    /** Connects a gateway. {@code isFresh} says whether data that is current to an event may be served. */
    public MarketDataView reader(final Host host, final LongPredicate isFresh) {
        return new Reader(host, isFresh);
    }

    private void write() {
        subscribers.removeIf(reader -> reader.host.isKilled());
        subscribers.stream().filter(reader -> !reader.isSubscribed).forEach(Reader::resubscribe);
        for (; writtenCount < events.count(); writtenCount++) {
            final RecordedEvents.Packet next = events.packet(writtenCount);
            packet.wrap(next.bytes(), 0, next.bytes().capacity());
            while (packet.next()) {
                checkpoint.set(EventFrame.epoch(packet.frame(), 0), packet.eventSequence(), checkpoint.nextPosition(),
                    next.endPosition(), packet.chainHash());
                mirror.events().onEvent(packet.frame(), 0, packet.length(), checkpoint);
            }
        }
        mirror.publish((stream, data) -> subscribers.forEach(reader -> reader.deliver(stream, data)));
    }

    private final class Reader implements MarketDataView {
        private final Host host;
        private final LongPredicate isFresh;
        private final Executor deliveries;
        private Listener listener;
        private boolean isSubscribed;

        Reader(final Host host, final LongPredicate isFresh) {
            this.host = host;
            this.isFresh = isFresh;
            deliveries = Executors.newFixedThreadPool(1, host.threads().factory());
        }

        void resubscribe() {
            isSubscribed = true;
            deliver(MarketDataReader.RECONNECT, "{\"reason\":\"subscribed\"}");
        }

        void deliver(final String stream, final String data) {
            deliveries.execute(() -> listener.onUpdate(stream, data));
        }

        @Override
        public void subscribe(final Listener newListener) {
            listener = newListener;
            subscribers.add(this);
        }

        @Override
        public boolean isSubscribed() {
            return isSubscribed;
        }

        @Override
        public long appliedEventSequence() {
            call();
            return mirror.eventSequence();
        }

        @Override
        public List<Asset> assets() {
            call();
            return mirror.assets();
        }

        @Override
        public List<Instrument> instruments() {
            call();
            return mirror.instruments();
        }

        @Override
        public String depth(final String symbol, final int limit, final long bidsBelow, final long asksAbove) {
            call();
            if (!isFresh.test(mirror.eventSequence())) {
                throw new MarketDataException("market data is behind the engine, try again in a few seconds");
            }
            return mirror.depth(symbol, limit, bidsBelow, asksAbove);
        }

        @Override
        public List<long[]> bestPrices(final List<Instrument> instruments) {
            throw notSimulated();
        }

        @Override
        public String trades(final String symbol, final int limit, final long beforeTradeId) {
            throw notSimulated();
        }

        @Override
        public String ticker(final String symbol) {
            throw notSimulated();
        }

        @Override
        public String tickers() {
            throw notSimulated();
        }

        @Override
        public CompletableFuture<StoreVersions> versions(final List<MarketTopic> topics) {
            return CompletableFuture.supplyAsync(() -> {
                call();
                return new StoreVersions(mirror.eventSequence(), topics.stream().map(this::version).toList());
            }, host.threads()::start);
        }

        private String version(final MarketTopic topic) {
            if (topic.kind() != MarketTopic.Kind.BOOK) {
                throw notSimulated();
            }
            // Without levels, only the id of the newest update remains.
            return mirror.depth(topic.symbol(), 0, Long.MAX_VALUE, 0);
        }

        private void call() {
            store.call(() -> new MarketDataException("market data is not available: Redis does not answer"));
        }

        private static UnsupportedOperationException notSimulated() {
            return new UnsupportedOperationException("no model client reads statistics, so the simulated Redis has none");
        }
    }
}
