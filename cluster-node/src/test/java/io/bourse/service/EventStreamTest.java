package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.bourse.schema.GatewayLoggedOnEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.wire.ChainHash;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketWriter;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests event recording across service restarts with a real archive. */
@Timeout(60)
class EventStreamTest {
    private static final long EPOCH = 77;
    private static final SleepingMillisIdleStrategy IDLE = new SleepingMillisIdleStrategy(1);
    private static final String CHANNEL = "aeron:ipc?term-length=64k";

    @TempDir
    private Path folder;
    private MediaDriver driver;
    private Archive archive;
    private Aeron aeron;
    private AeronArchive client;
    private Cluster cluster;
    private final ChainHash chain = new ChainHash();
    private final EventPacketWriter packet = new EventPacketWriter();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private long sequence;
    private int schemaVersion = MessageHeaderEncoder.SCHEMA_VERSION;
    private int hash;
    private long epoch = EPOCH;

    private record Recorded(long recordingId, long start, long stop) {
    }

    @BeforeEach
    void launch() {
        final String aeronDir = folder.resolve("driver").toString();
        driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(aeronDir).dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true).threadingMode(ThreadingMode.SHARED));
        archive = Archive.launch(new Archive.Context().aeronDirectoryName(aeronDir)
            .archiveDir(folder.resolve("archive").toFile()).controlChannelEnabled(false).localControlChannel(CHANNEL)
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel("aeron:udp?endpoint=localhost:0"))
            .replicationChannel("aeron:udp?endpoint=localhost:0").recordingEventsEnabled(false)
            .threadingMode(ArchiveThreadingMode.SHARED).segmentFileLength(4 * EventFrame.TERM_LENGTH)
            .recordChecksum(Checksums.crc32c()).replayChecksum(Checksums.crc32c()));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDir));
        final AeronArchive.Context context = new AeronArchive.Context().aeron(aeron).ownsAeronClient(false)
            .controlRequestChannel(CHANNEL).controlResponseChannel(CHANNEL);
        client = AeronArchive.connect(context.clone());
        final ClusteredServiceContainer.Context container =
            new ClusteredServiceContainer.Context().archiveContext(context);
        cluster = (Cluster) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Cluster.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "aeron" -> aeron;
                case "idleStrategy" -> IDLE;
                case "context" -> container;
                default -> throw new UnsupportedOperationException(method.getName());
            });
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, aeron, archive, driver);
    }

    /** The previous service ended abruptly, so its publication and recording are still active. */
    @Test
    void shouldGoOnBehindARecordingThatStillRuns() {
        try (EventStream former = start(0); EventStream next = new EventStream(ServiceCounters.unpublished())) {
            append(former, 10);
            former.awaitRecorded();
            final long end = former.position();
            beginAnew();
            next.start(recording(), 0);
            append(next, 10);
            assertEquals(end, next.position());
            append(next, 5);
            next.awaitRecorded();
            final Recorded recorded = recordings().getLast();
            assertEquals(1, recordings().size());
            assertEquals(0, recorded.start());
            assertEquals(next.position(), client.getRecordingPosition(recorded.recordingId()));
            assertThrows(AgentTerminationException.class, former::verifyRecording);
            next.verifyRecording();
        }
    }

    /** The events just before the snapshot are lost, so a new recording starts at the snapshot. */
    @Test
    void shouldBeginAnotherRecordingBehindAGap() {
        try (EventStream former = start(0)) {
            append(former, 10);
            former.awaitRecorded();
        }
        final long end = awaitStopped();
        final long statePosition = end + 1_024;
        final long stateSequence = sequence;
        final int stateHash = hash;
        try (EventStream next = start(statePosition)) {
            next.verifyStart(sequence, epoch, hash);
            append(next, 3);
            next.awaitRecorded();
            assertEquals(2, recordings().size());
            assertEquals(end, recordings().getFirst().stop());
            assertEquals(statePosition, recordings().getLast().start());
        }
        // The next start extends the recording after the gap.
        awaitStopped();
        sequence = stateSequence;
        hash = stateHash;
        try (EventStream third = start(statePosition)) {
            append(third, 5);
            third.awaitRecorded();
            assertEquals(2, recordings().size());
        }
    }

    @Test
    void shouldRefuseARecordingOfAnotherEpochAtTheFirstEvent() {
        record(10);
        beginAnew();
        epoch++;
        try (EventStream next = start(0)) {
            final DivergedException refusal = assertThrows(DivergedException.class, () -> append(next, 1));
            assertTrue(refusal.getMessage().contains("epoch=77"), refusal.getMessage());
        }
        assertEquals(1, recordings().size());
    }

    @Test
    void shouldRefuseARecordingThatEndsWithAnotherEvent() {
        record(10);
        beginAnew();
        hash = 5;
        try (EventStream next = start(0)) {
            append(next, 9);
            assertThrows(DivergedException.class, () -> append(next, 1));
        }
        try (EventStream next = start(awaitStopped())) {
            assertThrows(DivergedException.class, () -> next.verifyStart(10, EPOCH, 5));
        }
    }

    @Test
    void shouldRefuseARecordingThatEndsWithinAnEvent() {
        record(10);
        beginAnew();
        try (EventStream next = start(32)) {
            append(next, 9);
            assertThrows(DivergedException.class, () -> append(next, 1));
        }
    }

    @Test
    void shouldContinueTheEventsOfAnOlderVersionOnlyFromASnapshotAtTheirEnd() {
        schemaVersion--;
        record(10);
        schemaVersion++;
        try (EventStream next = start(0)) {
            final String refusal = assertThrowsExactly(IllegalStateException.class, () -> append(next, 1)).getMessage();
            assertTrue(refusal.contains("cluster shutdown"), refusal);
        }
        final long end = awaitStopped();
        try (EventStream next = start(end)) {
            append(next, 1);
            assertTrue(next.position() > end);
        }
    }

    private void record(final int count) {
        try (EventStream stream = start(0)) {
            append(stream, count);
            stream.awaitRecorded();
        }
        awaitStopped();
    }

    private EventStream start(final long statePosition) {
        final EventStream stream = new EventStream(ServiceCounters.unpublished());
        stream.start(recording(), statePosition);
        return stream;
    }

    private EventRecording recording() {
        return new ArchiveRecording(cluster, new EventSync(new Archive.Context().fileSyncLevel(0)));
    }

    private void beginAnew() {
        sequence = 0;
        hash = 0;
    }

    private void append(final EventStream stream, final int count) {
        for (int i = 0; i < count; i++) {
            final GatewayLoggedOnEncoder event =
                new GatewayLoggedOnEncoder().wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder());
            event.header().eventSequence(++sequence).epoch(epoch).timestampNs(3).logPosition(4).indexInCommand(0).reserved(0);
            event.gatewayEpoch(1).lastInSequence(sequence).gatewayId(1);
            packet.add(frame, hash);
            new MessageHeaderEncoder().wrap(new UnsafeBuffer(packet.buffer()), 0).version(schemaVersion);
            hash = chain.next(hash, frame, 0, EventFrame.length(frame, 0) - EventFrame.TRAILER_LENGTH);
            stream.append(packet.buffer(), packet.finish(hash), 1, sequence, epoch, hash);
        }
    }

    private long awaitStopped() {
        final Recorded newest = recordings().getLast();
        while (client.getStopPosition(newest.recordingId()) == AeronArchive.NULL_POSITION) {
            IDLE.idle();
        }
        return client.getStopPosition(newest.recordingId());
    }

    private List<Recorded> recordings() {
        final List<Recorded> recordings = new ArrayList<>();
        client.listRecordingsForUri(0, 10, "alias=" + EventFrame.ALIAS, EventFrame.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                originalChannel, sourceIdentity) -> recordings.add(new Recorded(recordingId, startPosition, stopPosition)));
        return recordings;
    }
}
