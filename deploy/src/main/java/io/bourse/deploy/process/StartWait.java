package io.bourse.deploy.process;

import io.bourse.gateway.business.users.WrongMasterKeyException;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits for an exchange or one of its roles to start. A busy machine slows a start down, and a role may have hours of events to
 * read, so only time without progress counts.
 */
public final class StartWait {
    /** Checks of the progress per timeout. */
    private static final int CHECKS = 18;
    /** A process that only waits uses processor time too, so that counts as progress only until it is this old. */
    private static final Duration STARTING_AGE_MAX = Duration.ofMinutes(10);

    private final List<Runnable> checks = new ArrayList<>();
    private final Map<String, Long> reached = new HashMap<>();
    private final long timeoutMs;
    private final Consumer<String> progress;
    private int checksLeft;

    /** @param progress receives a line about each advance */
    public StartWait(final long timeoutMs, final Consumer<String> progress) {
        this.timeoutMs = timeoutMs;
        this.progress = progress;
    }

    /** Counts the events of stale consumers as progress. The wait fails if the gateway has the wrong master key. */
    public StartWait watchingConsumers(final Supplier<HealthCheck.Health> health) {
        checks.add(() -> checkConsumers(health.get().json()));
        return this;
    }

    /** Counts each second of processor time that a young process uses as progress. */
    public StartWait watchingProcess(final String name, final Supplier<Optional<ProcessHandle>> process) {
        checks.add(() -> process.get().map(ProcessHandle::info).filter(StartWait::isYoung)
            .flatMap(ProcessHandle.Info::totalCpuDuration).map(Duration::toSeconds)
            .ifPresent(seconds -> note("time of " + name, seconds, name + " has used " + seconds + " s of processor time")));
        return this;
    }

    /** Counts the log position of a member as progress. */
    public StartWait watchingLog(final String name, final LongSupplier logPosition) {
        checks.add(() -> {
            final long position = logPosition.getAsLong();
            note("log of " + name, position, String.format(Locale.ROOT, "%s is catching up: log position %,d", name, position));
        });
        return this;
    }

    /** Waits until a condition holds. Returns false if it does not, and nothing has advanced for the timeout. */
    public boolean until(final BooleanSupplier condition) {
        checksLeft = CHECKS;
        while (checksLeft-- > 0) {
            if (Processes.await(condition, timeoutMs / CHECKS)) {
                return true;
            }
            checks.forEach(Runnable::run);
        }
        return false;
    }

    private void checkConsumers(final JsonNode response) {
        if (response.path("reason").asString().startsWith(WrongMasterKeyException.CAUSE)) {
            throw new StartupException(response.path("reason").asString());
        }
        for (final String consumer : Readiness.CONSUMERS) {
            final long sequence = response.path(consumer).path("event_sequence").asLong();
            if ("stale".equals(response.path(consumer).path("status").asString())) {
                note(consumer, sequence, String.format(Locale.ROOT, "%s is catching up: event %,d of %,d",
                    consumer.replace('_', '-'), sequence, response.path("event_sequence").asLong()));
            }
        }
    }

    private void note(final String measure, final long value, final String line) {
        if (value > reached.getOrDefault(measure, 0L)) {
            reached.put(measure, value);
            checksLeft = CHECKS;
            progress.accept(line);
        }
    }

    private static boolean isYoung(final ProcessHandle.Info process) {
        return process.startInstant().filter(start -> start.plus(STARTING_AGE_MAX).isAfter(Instant.now())).isPresent();
    }
}
