package io.bourse.deploy.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.gateway.business.users.WrongMasterKeyException;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits for an exchange to start. A consumer may have hours of events to read, so only time without progress counts. */
public final class StartWait {
    /** Checks of the progress per timeout. */
    private static final int CHECKS = 18;

    private StartWait() {
    }

    /**
     * Waits until a condition holds. Returns false if it does not, and no stale consumer has advanced for {@code timeoutMs}.
     *
     * @param progress receives a line about each consumer that is catching up
     */
    public static boolean await(
        final BooleanSupplier condition, final Supplier<HealthCheck.Health> health, final long timeoutMs,
        final Consumer<String> progress) {
        final Map<String, Long> reached = new HashMap<>();
        int checksLeft = CHECKS;
        while (checksLeft-- > 0) {
            if (Processes.await(condition, timeoutMs / CHECKS)) {
                return true;
            }
            final JsonNode answer = health.get().json();
            if (answer.path("reason").asText().startsWith(WrongMasterKeyException.CAUSE)) {
                throw new StartupException(answer.path("reason").asText());
            }
            for (final String consumer : Readiness.CONSUMERS) {
                final long sequence = answer.path(consumer).path("event_sequence").asLong();
                final boolean isStale = "stale".equals(answer.path(consumer).path("status").asText());
                if (isStale && sequence > reached.getOrDefault(consumer, 0L)) {
                    reached.put(consumer, sequence);
                    checksLeft = CHECKS;
                    progress.accept(String.format(Locale.ROOT, "%s is catching up: event %,d of %,d", consumer.replace('_', '-'),
                        sequence, answer.path("event_sequence").asLong()));
                }
            }
        }
        return false;
    }
}
