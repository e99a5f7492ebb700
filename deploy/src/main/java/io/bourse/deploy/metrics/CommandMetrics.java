package io.bourse.deploy.metrics;

import io.bourse.client.CommandTelemetry;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.ResultCode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Latency and results of the commands of all protocols, and the duration of the transactions that store them. */
final class CommandMetrics implements CommandTelemetry.Listener {
    private static final Duration[] BUCKETS = LongStream.of(
            100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 1_000_000, 5_000_000)
        .mapToObj(us -> Duration.of(us, ChronoUnit.MICROS)).toArray(Duration[]::new);

    /** Owned by the gateway's cluster agent. */
    private final Map<ResultCode, Timer> commands = new EnumMap<>(ResultCode.class);
    private final MeterRegistry registry;
    private volatile long databaseBytes;
    private volatile Backlog backlog;

    private record Backlog(long snapshotAge, long unfrozenAge, long slotBytes) {
    }

    CommandMetrics(final MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void onAnswered(final CommandResultDecoder result, final long latencyNs) {
        final ResultCode code = result.resultCode();
        if (!commands.containsKey(code)) {
            commands.put(code, Timer.builder("bourse.commands").tag("code", code.name()).serviceLevelObjectives(BUCKETS)
                .description("Time from the gateway's queue to the response of the engine").register(registry));
        }
        commands.get(code).record(latencyNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public void onCommitted(final long eventSequence, final long durationNs) {
        Timer.builder("bourse.persistence.transactions").description("Duration of the transactions that store events")
            .register(registry).record(durationNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public void onDatabaseSize(final long bytes) {
        final boolean isFirst = databaseBytes == 0;
        databaseBytes = bytes;
        if (isFirst) {
            Gauge.builder("bourse.database.bytes", this, it -> it.databaseBytes)
                .description("Size of the database, which the writing persistence measures once a minute").register(registry);
        }
    }

    @Override
    public void onDatabaseBacklog(final long snapshotAge, final long unfrozenAge, final long slotBytes) {
        final boolean isFirst = backlog == null;
        backlog = new Backlog(snapshotAge, unfrozenAge, slotBytes);
        if (isFirst) {
            Gauge.builder("bourse.database.snapshot.age", this, it -> it.backlog.snapshotAge)
                .description("Transactions whose old rows a reader or a replica keeps from the vacuum").register(registry);
            Gauge.builder("bourse.database.unfrozen.age", this, it -> it.backlog.unfrozenAge)
                .description("Transactions since the oldest row that no vacuum has frozen").register(registry);
            Gauge.builder("bourse.database.slot.bytes", this, it -> it.backlog.slotBytes)
                .description("Write-ahead log that PostgreSQL keeps for its slowest replication slot").register(registry);
        }
    }
}
