package io.bourse.gateway.http.v3;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.bourse.client.Instrument;
import io.bourse.gateway.http.Json;
import io.bourse.gateway.http.v1.Services;
import io.bourse.persistence.query.History;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The public streams of published client libraries, such as {@code solusdc@trade}, and the streams of bars and best prices of
 * our API. Trades and depth are translated from market-data's updates. All other streams are polled at a fixed interval and
 * published when they have changed. Both are done once for all readers, and only for streams with readers.
 */
public final class CompatibleStreams implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CompatibleStreams.class);
    private static final Pattern TRANSLATED = Pattern.compile("trade|aggTrade|depth(@100ms|@1000ms)?");
    private static final Pattern BOOKS = Pattern.compile("bookTicker|depth(5|10|20)(@100ms|@1000ms)?");
    private static final Pattern STATISTICS = Pattern.compile("ticker|miniTicker|avgPrice|ticker_(1h|4h|1d)");
    private static final Pattern ALL_MARKETS =
        Pattern.compile("!(ticker|miniTicker|ticker_1h|ticker_4h|ticker_1d)@arr(@1000ms)?");
    private static final String BEST = "bookTicker.";
    private static final long BOOKS_MS = 100;
    private static final long BARS_MS = 250;
    private static final long STATISTICS_MS = 1_000;
    private static final int POLLS = 3;

    private final Map<String, Set<String>> namesBySource = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Sample> books = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Sample> statistics = new ConcurrentHashMap<>();
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(
        POLLS, Thread.ofPlatform().daemon().name("gateway-streams-", 0).factory());
    private final Services services;
    private final Predicate<String> hasReaders;
    private final BiConsumer<String, String> publisher;
    private final Samples sampling;
    private final BarStreams bars;

    /**
     * @param hasReaders whether a stream has readers
     * @param publisher  takes the name of a stream and the data of an update
     */
    public CompatibleStreams(
        final Services services, final Predicate<String> hasReaders, final BiConsumer<String, String> publisher) {
        this.services = services;
        this.hasReaders = hasReaders;
        this.publisher = publisher;
        this.sampling = new Samples(services, publisher);
        this.bars = new BarStreams(services.history(), hasReaders, publisher);
    }

    /** Starts to poll the streams that market-data does not publish. Bars do not wait for Redis, nor books for PostgreSQL. */
    public void start() {
        poll("order books", BOOKS_MS, () -> tell(books));
        poll("bars", BARS_MS, bars::tell);
        poll("statistics", STATISTICS_MS, () -> tell(statistics));
    }

    /** Whether a text has the form of such a name. The market is not checked. */
    public boolean isName(final String name) {
        final int at = name.indexOf('@');
        return ALL_MARKETS.matcher(name).matches() || at > 0 && isKind(name.substring(at + 1));
    }

    /** Whether this is {@code kline_} and the name of an interval. */
    public static boolean isBars(final String kind) {
        return kind.startsWith(BarStreams.KIND) && History.INTERVALS.contains(kind.substring(BarStreams.KIND.length()));
    }

    /** The name as it is published; null if the stream or its market is unknown. */
    public String canonical(final String name) {
        if (!isName(name) || name.startsWith("!")) {
            return isName(name) ? name : null;
        }
        final int at = name.indexOf('@');
        return services.catalogue().find(name.substring(0, at)).map(instrument ->
            MarketEndpoints.symbol(instrument).toLowerCase(Locale.ROOT) + name.substring(at)).orElse(null);
    }

    /** A stream has a new reader. Takes its canonical name; names of streams that market-data publishes are ignored. */
    public void onSubscribed(final String name) {
        final int at = name.indexOf('@');
        if (at < 0) {
            onSubscribedToOurs(name);
            return;
        }
        final String kind = name.substring(at + 1);
        if (TRANSLATED.matcher(kind).matches()) {
            final String source = (kind.startsWith("depth") ? "depth." : "trade.") + instrument(name).symbol();
            namesBySource.computeIfAbsent(source, key -> ConcurrentHashMap.newKeySet()).add(name);
            return;
        }
        if (kind.startsWith(BarStreams.KIND)) {
            bars.onSubscribed(instrument(name), kind.substring(BarStreams.KIND.length()));
            return;
        }
        (BOOKS.matcher(kind).matches() ? books : statistics).computeIfAbsent(name, key ->
            name.startsWith("!") ? sampling.ofAllMarkets(name) : sampling.of(name, instrument(name), kind)).request();
    }

    private void onSubscribedToOurs(final String name) {
        final int point = name.indexOf('.');
        final Instrument instrument = services.catalogue().find(name.substring(point + 1)).orElseThrow();
        if (name.startsWith(BarStreams.KIND)) {
            bars.onSubscribed(instrument, name.substring(BarStreams.KIND.length(), point));
        } else if (name.startsWith(BEST)) {
            books.computeIfAbsent(name, key -> sampling.ofBest(name, instrument)).request();
        }
    }

    /** Translates an update of market-data; never blocks. */
    public void onUpdate(final String source, final String data) {
        final Set<String> names = namesBySource.get(source);
        if (names != null) {
            for (final String name : names) {
                if (hasReaders.test(name)) {
                    publisher.accept(name, translated(name, data));
                }
            }
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private static boolean isKind(final String kind) {
        return isBars(kind) || TRANSLATED.matcher(kind).matches() || BOOKS.matcher(kind).matches() ||
            STATISTICS.matcher(kind).matches();
    }

    private Instrument instrument(final String name) {
        return services.catalogue().find(name.substring(0, name.indexOf('@'))).orElseThrow();
    }

    private String translated(final String name, final String data) {
        final Instrument instrument = instrument(name);
        final ObjectNode event = (ObjectNode) Json.tree(data);
        event.put("s", event.path("s").asText().replace("_", ""));
        if (name.contains("@depth")) {
            // Strict client libraries refuse members that they do not know.
            event.remove("c");
            Spelling.levels(instrument, event.path("b"));
            Spelling.levels(instrument, event.path("a"));
            return event.put("e", "depthUpdate").toString();
        }
        event.put("M", true).put("p", Spelling.price(instrument, event.path("p").asText()))
            .put("q", Spelling.quantity(instrument, event.path("q").asText()));
        if (name.endsWith("@aggTrade")) {
            // Trades are not aggregated: each one is published separately.
            event.put("e", "aggTrade").set("a", event.path("t"));
            event.set("f", event.path("t"));
            event.set("l", event.remove("t"));
        }
        return event.toString();
    }

    private void tell(final Map<String, Sample> samples) {
        samples.forEach((name, sample) -> sample.tell(hasReaders.test(name)));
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
