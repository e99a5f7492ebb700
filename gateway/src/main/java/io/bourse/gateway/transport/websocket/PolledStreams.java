package io.bourse.gateway.transport.websocket;

import io.bourse.client.Instrument;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.History;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The public streams that market-data does not publish. They are polled at a fixed interval and published when they have
 * changed: once for all readers, and only while they have readers.
 */
public final class PolledStreams implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PolledStreams.class);
    private static final long BOOKS_MS = 100;
    private static final long BARS_MS = 250;
    private static final long STATISTICS_MS = 1_000;
    private static final int POLLS = 3;

    private final Map<String, Sample> books = new ConcurrentHashMap<>();
    private final Map<String, Sample> statistics = new ConcurrentHashMap<>();
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(
        POLLS, Thread.ofPlatform().daemon().name("gateway-streams-", 0).factory());
    private final StreamHub hub;
    private final BarStreams bars;

    /** Publishes to a hub, and reads bars from the history. */
    public PolledStreams(final StreamHub hub, final History history) {
        this.hub = hub;
        bars = new BarStreams(history, hub);
    }

    /** Starts to poll. Bars do not wait for Redis, nor books for PostgreSQL. */
    public void start() {
        poll("order books", BOOKS_MS, () -> tell(books));
        poll("bars", BARS_MS, bars::tell);
        poll("statistics", STATISTICS_MS, () -> tell(statistics));
    }

    /** Whether this is {@code kline_} and the name of an interval. */
    public static boolean isBars(final String kind) {
        return kind.startsWith(BarStreams.KIND) && History.INTERVALS.contains(kind.substring(BarStreams.KIND.length()));
    }

    /** A stream of an order book has a new reader. */
    public void followBook(final String name, final Supplier<Sample> sample) {
        books.computeIfAbsent(name, key -> sample.get()).request();
    }

    /** A stream of statistics has a new reader. */
    public void followStatistics(final String name, final Supplier<Sample> sample) {
        statistics.computeIfAbsent(name, key -> sample.get()).request();
    }

    /** A stream of a kind that {@link #isBars} has a new reader. */
    public void followBars(final String name, final Instrument instrument, final String kind, final BarFormat format) {
        bars.follow(name, instrument, kind.substring(BarStreams.KIND.length()), format);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void tell(final Map<String, Sample> samples) {
        samples.forEach((name, sample) -> sample.tell(hub.hasReaders(name), update -> hub.onUpdate(name, Json.text(update))));
    }

    private void poll(final String what, final long intervalMs, final Runnable telling) {
        final AtomicBoolean isFailing = new AtomicBoolean();
        executor.scheduleWithFixedDelay(() -> {
            try {
                telling.run();
                isFailing.set(false);
            } catch (final RuntimeException failure) {
                if (!isFailing.getAndSet(true)) {
                    LOG.warn("streams of {} pause: {}", what, failure.toString());
                }
            }
        }, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }
}
