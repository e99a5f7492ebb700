package io.bourse.deploy.metrics;

import io.bourse.node.pause.PauseCause;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;

/** The histograms of a member's pauses. All exist from the start, because an alert cannot see the first value of a new series. */
final class PauseMetrics implements ObjLongConsumer<PauseCause> {
    private static final Duration[] BUCKETS =
        LongStream.of(2, 5, 10, 25, 50, 100, 250, 1_000, 5_000).mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    private final Map<PauseCause, Timer> timers = new EnumMap<>(PauseCause.class);

    PauseMetrics(final MeterRegistry registry) {
        for (final PauseCause cause : PauseCause.values()) {
            timers.put(cause, Timer.builder("bourse.member.pauses").tag("cause", cause.text()).serviceLevelObjectives(BUCKETS)
                .description("Garbage collections, and steps of the service that took at least 1 ms").register(registry));
        }
    }

    @Override
    public void accept(final PauseCause cause, final long durationNs) {
        timers.get(cause).record(durationNs, TimeUnit.NANOSECONDS);
    }
}
