package io.bourse.deploy.metrics;

import io.aeron.cluster.service.Cluster;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.bourse.media.EmbeddedDriver;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import org.agrona.concurrent.status.CountersReader;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Metrics from the counters of this process's media driver: network traffic and errors, and the cluster state of a member. */
final class AeronMetrics {
    private static final String PREFIX = "bourse.aeron.";
    private static final String OWN_LABELS = "bourse ";
    private static final String STATE_HASH = "bourse state hash";
    private static final List<SystemCounterDescriptor> NETWORK = List.of(
        SystemCounterDescriptor.BYTES_SENT, SystemCounterDescriptor.BYTES_RECEIVED, SystemCounterDescriptor.NAK_MESSAGES_SENT,
        SystemCounterDescriptor.NAK_MESSAGES_RECEIVED, SystemCounterDescriptor.RETRANSMITS_SENT, SystemCounterDescriptor.ERRORS);

    private final Map<String, Long> latest = new ConcurrentHashMap<>();
    private final MultiGauge ownCounters;

    AeronMetrics(final MeterRegistry registry, final boolean isMember) {
        for (final SystemCounterDescriptor each : NETWORK) {
            final String name = PREFIX + each.name().toLowerCase(Locale.ROOT).replace('_', '.');
            FunctionCounter.builder(name, latest, values -> values.getOrDefault(name, 0L))
                .description(each.label()).register(registry);
        }
        if (isMember) {
            gauge(registry, "bourse.member.leader", "1 while this member leads");
            gauge(registry, "bourse.member.election", "1 while this member takes part in an election");
            gauge(registry, "bourse.member.term", "Leadership term; increases with each election");
            gauge(registry, "bourse.member.log.position", "Commit position of the Raft log, in bytes");
            gauge(registry, "bourse.member.event.position", "Position of the recorded event stream, in bytes");
            gauge(registry, "bourse.member.snapshot.due.seconds", "Time for which a snapshot has been incomplete; 0 if none is");
            gauge(registry, "bourse.member.memory.short", "1 while the free memory is too little for a snapshot writer");
        }
        ownCounters = MultiGauge.builder("bourse.counter").description("Counters of the clustered service and of authentication")
            .register(registry);
    }

    private void gauge(final MeterRegistry registry, final String name, final String description) {
        Gauge.builder(name, latest, values -> values.getOrDefault(name, 0L)).description(description).register(registry);
    }

    /** Reads all counters. Of several members in one process, counts are added and positions are the highest. */
    void refresh() {
        // A member that has stopped must not be reported as the leader.
        latest.clear();
        final Map<String, Long> own = new HashMap<>();
        for (final String directory : EmbeddedDriver.directories()) {
            DriverCounters.read(Path.of(directory), counters -> {
                NETWORK.forEach(each -> latest.merge(
                    PREFIX + each.name().toLowerCase(Locale.ROOT).replace('_', '.'), counters.getCounterValue(each.id()),
                    Long::sum));
                MemberCounters.read(counters).ifPresent(this::member);
                addOwn(counters, own);
                return Optional.empty();
            });
        }
        ownCounters.register(
            own.entrySet().stream().map(each -> MultiGauge.Row.of(Tags.of("what", each.getKey()), each.getValue())).toList(),
            true);
    }

    private void member(final MemberCounters member) {
        latest.merge("bourse.member.leader", member.role() == Cluster.Role.LEADER && !member.inElection() ? 1L : 0L, Math::max);
        latest.merge("bourse.member.election", member.inElection() ? 1L : 0L, Math::max);
        latest.merge("bourse.member.term", member.leadershipTermId(), Math::max);
        latest.merge("bourse.member.log.position", member.commitPosition(), Math::max);
        latest.merge("bourse.member.event.position", member.eventPosition(), Math::max);
        member.snapshots().ifPresent(snapshots -> latest.merge("bourse.member.snapshot.due.seconds",
            TimeUnit.MILLISECONDS.toSeconds(snapshots.dueMs(System.currentTimeMillis())), Math::max));
        member.memory().ifPresent(
            memory -> latest.merge("bourse.member.memory.short", memory.hasRoomForWriter() ? 0L : 1L, Math::max));
    }

    private static void addOwn(final CountersReader counters, final Map<String, Long> own) {
        counters.forEach((counterId, label) -> {
            if (label.startsWith(OWN_LABELS) && !label.startsWith(STATE_HASH)) {
                own.merge(label.substring(OWN_LABELS.length()), counters.getCounterValue(counterId), Long::sum);
            }
        });
    }
}
