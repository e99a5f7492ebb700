package io.bourse.deploy.index;

import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterOptions;
import io.bourse.gateway.request.TradingCode;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The index role. Each source has its own thread, so that a late one delays no other. The members compute the index. */
public final class IndexFeeder implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(IndexFeeder.class);

    private final ExecutorService pollers = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<PriceSource, Optional<String>> problems = new ConcurrentHashMap<>();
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
            pollers.execute(() -> poll(source));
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

    private void poll(final PriceSource source) {
        try {
            while (true) {
                final Optional<String> problem = report(source);
                final Optional<String> before = problems.put(source, problem);
                if (!problem.equals(before) && !pollers.isShutdown()) {
                    problem.ifPresentOrElse(text -> LOGGER.warn("{} is left out: {}", source, text),
                        () -> LOGGER.info("{} works", source));
                }
                Thread.sleep(interval);
            }
        } catch (final InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the problem, if there is one. A price is never sent again, because the next one is newer. */
    private Optional<String> report(final PriceSource source) {
        try {
            final PriceSource.Quotation quotation = source.fetch();
            final RestClient.Answer answer = exchange.post("/api/v1/admin/index", Map.of("market", source.market(), "source",
                source.source(), "price", quotation.price().round(MathContext.DECIMAL64).toPlainString(), "timestamp",
                quotation.time().toEpochMilli()));
            if (answer.isOk()) {
                acceptedTimes.put(source, quotation.time());
            }
            // A source may repeat its last price, and a second feeder may have been faster.
            final boolean isRepeated = TradingCode.INVALID_PRICE_TIME.name().equals(answer.text("code")) &&
                acceptedTimes.getOrDefault(source, Instant.EPOCH).plus(PriceSource.AGE_MAX).isAfter(Instant.now());
            return answer.isOk() || isRepeated ? Optional.empty() :
                Optional.of("the exchange rejects its price with the status " + answer.status() + ". " + answer.text("reason"));
        } catch (final ConnectException down) {
            return Optional.of("its host cannot be reached");
        } catch (final IOException | RuntimeException failure) {
            return Optional.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
    }
}
