package io.bourse.node;

import io.bourse.client.AeronConnection;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventStreamReader;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.schema.DepositAppliedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A test consumer that stores every event it receives. */
final class EventLog implements AutoCloseable {
    final List<UnsafeBuffer> frames = new ArrayList<>();
    final List<Long> sequences = new ArrayList<>();
    final List<Long> positions = new ArrayList<>();
    EventCheckpoint checkpoint = new EventCheckpoint();
    EventStreamReader reader;
    private final AeronConnection connection;
    private final ClusterEndpoints endpoints;
    private final PrincipalKey key;

    EventLog(final AeronConnection connection, final ClusterEndpoints endpoints, final PrincipalKey key) {
        this.key = key;
        this.connection = connection;
        this.endpoints = endpoints;
        reopen();
    }

    /** Simulates a consumer restart from its stored checkpoint. */
    void reopen() {
        if (reader != null) {
            reader.close();
        }
        reader = new EventStreamReader(connection.aeron(), endpoints, key, checkpoint, (buffer, offset, length, at) -> {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            frames.add(new UnsafeBuffer(copy));
            sequences.add(at.eventSequence());
            positions.add(at.startPosition());
            checkpoint = at.copy();
        });
    }

    void awaitCount(final int count) {
        TestCluster.await(count + " events, has " + frames.size(), () -> {
            while (reader.poll(100) > 0) {
                continue;
            }
            return frames.size() >= count;
        });
    }

    /** Returns whether the sequence numbers start at 1 and have no gaps or duplicates. */
    boolean isContiguous() {
        for (int i = 0; i < sequences.size(); i++) {
            if (sequences.get(i) != i + 1) {
                return false;
            }
        }
        return true;
    }

    /** Returns the idempotency ids of the deposits. {@link TestGateway} uses its sequence numbers as ids. */
    List<Long> depositIds() {
        return frames.stream().filter(frame -> EventFrame.templateId(frame, 0) == DepositAppliedDecoder.TEMPLATE_ID)
            .map(frame -> new DepositAppliedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder())
                .idempotencyId().low()).toList();
    }

    /** Returns the position and content of each event, one per line. */
    List<String> describe() {
        final List<String> lines = new ArrayList<>();
        for (int i = 0; i < frames.size(); i++) {
            lines.add(positions.get(i) + " " + HexFormat.of().formatHex(frames.get(i).byteArray()));
        }
        return lines;
    }

    @Override
    public void close() {
        reader.close();
    }
}
