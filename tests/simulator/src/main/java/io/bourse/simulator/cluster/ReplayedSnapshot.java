package io.bourse.simulator.cluster;

import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionCloseEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import io.bourse.service.LogReplay;
import io.bourse.simulator.cluster.ServiceContainer.Snapshot;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Completes a placeholder with the replay of the real snapshot writer, which reads the log in Aeron's encoding. */
final class ReplayedSnapshot {
    private ReplayedSnapshot() {
    }

    static Snapshot of(final Snapshot previous, final ReplicatedLog log, final Snapshot placeholder) {
        final LogReplay replay = LogReplay.forSnapshot();
        if (previous != Snapshot.NONE) {
            final List<DirectBuffer> messages = new ArrayList<>();
            previous.principals().forEach((id, principal) -> messages.add(new ClientSessionEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder()).clusterSessionId(id)
                .responseChannel("").putEncodedPrincipal(bytes(principal), 0, principal.length()).buffer()));
            messages.addAll(previous.messages());
            replay.load(messages);
        }
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        for (int index = previous.entryCount(); index < placeholder.entryCount(); index++) {
            final int length = encode(log.entry(index), buffer);
            if (length > 0) {
                replay.onEntry(buffer, 0, length, ServiceContainer.logPosition(index + 1));
            }
        }
        final List<DirectBuffer> messages =
            ServiceContainer.collect(sink -> replay.completeSnapshot(placeholder.messages(), sink));
        return new Snapshot(placeholder.entryCount(), messages, placeholder.principals(), placeholder.timers());
    }

    /** Returns the length, which is 0 for an entry that changes no state. */
    private static int encode(final LogEntry entry, final ExpandableArrayBuffer buffer) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        return switch (entry) {
            case LogEntry.NewTerm it -> new NewLeadershipTermEventEncoder().wrapAndApplyHeader(buffer, 0, header)
                .timestamp(it.timeNs()).appVersion(it.leaderVersion()).limit();
            case LogEntry.SessionOpened it -> new SessionOpenEventEncoder().wrapAndApplyHeader(buffer, 0, header)
                .clusterSessionId(it.sessionId()).timestamp(it.timeNs()).responseChannel("")
                .putEncodedPrincipal(bytes(it.principal()), 0, it.principal().length()).limit();
            case LogEntry.SessionClosed it -> new SessionCloseEventEncoder().wrapAndApplyHeader(buffer, 0, header)
                .clusterSessionId(it.sessionId()).timestamp(it.timeNs()).limit();
            case LogEntry.TimerFired it -> new TimerEventEncoder().wrapAndApplyHeader(buffer, 0, header)
                .correlationId(it.correlationId()).timestamp(it.timeNs()).limit();
            case LogEntry.SessionMessage it -> {
                final int offset = new SessionMessageHeaderEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .clusterSessionId(it.sessionId()).timestamp(it.timeNs()).limit();
                buffer.putBytes(offset, it.bytes());
                yield offset + it.bytes().length;
            }
            case LogEntry.SnapshotTaken _ -> 0;
        };
    }

    private static byte[] bytes(final String principal) {
        return principal.getBytes(StandardCharsets.US_ASCII);
    }
}
