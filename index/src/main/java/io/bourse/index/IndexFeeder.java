package io.bourse.index;

import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterOptions;
import io.bourse.schema.ResultCode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.math.MathContext;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The index role. Each address has its own thread, so that a late one delays no other. The members compute the index. */
public final class IndexFeeder implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(IndexFeeder.class);

    private final ExecutorService pollers = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<PriceSource, Optional<String>> problems = new ConcurrentHashMap<>();
    private final Map<PriceSource, SourceHistory> histories = new ConcurrentHashMap<>();
    private final Map<PriceSource, Instant> acceptedTimes = new ConcurrentHashMap<>();
    private final RestClient exchange;
    private final Duration interval;

    IndexFeeder(final List<PriceSource> sources, final RestClient exchange, final Duration interval) {
        this.exchange = exchange;
        this.interval = interval;
        for (final PriceSource source : sources) {
            problems.put(source, Optional.of("it has not been asked yet"));
            Gauge.builder("bourse.index.source.up", () -> problems.get(source).isEmpty() ? 1 : 0)
                .description("Whether the last price of an index source reached the exchange").tags("market", source.market(),
                "source", Integer.toString(source.source())).register(Metrics.globalRegistry);
        }
        for (final List<PriceSource> ofHost : sources.stream().collect(Collectors.groupingBy(PriceSource::host)).values()) {
            final Collection<List<PriceSource>> byUrl = ofHost.stream().collect(Collectors.groupingBy(PriceSource::url)).values();
            final Duration gap = gap(ofHost, interval.dividedBy(byUrl.size()));
            if (gap.multipliedBy(byUrl.size()).compareTo(PriceSource.AGE_MAX) >= 0) {
                LOGGER.warn("the host of {} has too many addresses to keep them fresh; use one for all pairs", ofHost.getFirst());
            }
            final Venue venue = new Venue(gap);
            byUrl.forEach(sharing -> pollers.execute(() -> poll(venue, sharing)));
        }
    }

    /** Runs until the process is told to stop. */
    public static void main(final String[] arguments) {
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
            IndexFeeder _ = ClusterOptions.read(new IndexOptions(), arguments).launch()) {
            barrier.await();
        }
    }

    @Override
    public void close() {
        pollers.shutdownNow();
        pollers.close();
    }

    /** The lowest rate that a source names applies to its host. Without one, the requests are spread over the interval. */
    private static Duration gap(final List<PriceSource> ofHost, final Duration otherwise) {
        return ofHost.stream().map(PriceSource::requestsPerSecond).filter(Objects::nonNull).min(Double::compare)
            .map(rate -> Duration.ofNanos((long) (TimeUnit.SECONDS.toNanos(1) / rate))).orElse(otherwise);
    }

    private void poll(final Venue venue, final List<PriceSource> sharing) {
        try {
            while (true) {
                ask(venue, sharing);
                Thread.sleep(interval);
            }
        } catch (final InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** The sources of one address share its reply. */
    private void ask(final Venue venue, final List<PriceSource> sharing) throws InterruptedException {
        try (ExecutorService reporters = Executors.newVirtualThreadPerTaskExecutor()) {
            final Venue.Reply reply = venue.fetch(sharing.getFirst().url());
            sharing.forEach(source -> reporters.execute(() -> note(source, report(source, reply))));
        } catch (final ConnectException down) {
            sharing.forEach(source -> note(source, Optional.of("its host cannot be reached")));
        } catch (final IOException | RuntimeException failure) {
            sharing.forEach(source -> note(source, problem(failure)));
        }
    }

    private void note(final PriceSource source, final Optional<String> problem) {
        final Optional<String> before = problems.put(source, problem);
        if (!problem.equals(before) && !pollers.isShutdown()) {
            problem.ifPresentOrElse(text -> LOGGER.warn("{} is left out: {}", source, text), () ->
                LOGGER.info("{} works", source));
        }
    }

    /** Returns the problem, if there is one. A price is never sent again, because the next one is newer. */
    private Optional<String> report(final PriceSource source, final Venue.Reply reply) {
        try {
            final PriceSource.Quotation quotation = source.read(reply);
            histories.computeIfAbsent(source, SourceHistory::new).add(source.symbolIn(reply.body()), quotation);
            final RestClient.Response response = exchange.post("/api/v1/admin/index", Map.of("market", source.market(), "source",
                source.source(), "price", quotation.price().round(MathContext.DECIMAL64).toPlainString(), "timestamp",
                quotation.time().toEpochMilli()));
            if (response.isOk()) {
                acceptedTimes.put(source, quotation.time());
            }
            // A source may repeat its last price, and a second feeder may have been faster.
            final boolean isRepeated = ResultCode.INVALID_PRICE_TIME.name().equals(response.text("code")) &&
                acceptedTimes.getOrDefault(source, Instant.EPOCH).plus(PriceSource.AGE_MAX).isAfter(Instant.now());
            return response.isOk() || isRepeated ? Optional.empty() :
                Optional.of("the exchange rejects its price with the status " + response.status() + ". " +
                    response.text("reason"));
        } catch (final IOException | RuntimeException failure) {
            return problem(failure);
        }
    }

    private static Optional<String> problem(final Exception failure) {
        return Optional.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }
}
