package io.bourse.service;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.RethrowingErrorHandler;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.bourse.accounts.Accounts;
import io.bourse.engine.Engine;
import io.bourse.media.EmbeddedDriver;
import io.bourse.media.Inputs;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.nio.file.Path;

/**
 * Writes a snapshot of an engine to a recording of an archive with checksums, as a member does, and loads it again. It is
 * in this package because the snapshot classes are package-private.
 */
public final class SnapshotRoundTrip implements AutoCloseable {
    private static final String CHANNEL = "aeron:ipc?term-length=1m";
    private static final int STREAM_ID = ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;
    private static final int REPLAY_STREAM_ID = ClusteredServiceContainer.Configuration.REPLAY_STREAM_ID_DEFAULT;
    private static final int SEGMENT_LENGTH = 16 * 1024 * 1024;

    private final EmbeddedDriver driver;
    private final IdleStrategy idleStrategy;
    private final Archive archiveServer;
    private final AeronArchive archive;
    private long recordingId;
    private long length;

    /** Starts a media driver and an archive in an empty folder. */
    public SnapshotRoundTrip(final Path folder) {
        final String aeronDirectory = folder.resolve("aeron").toString();
        final MediaDriver.Context driverContext = new MediaDriver.Context()
            .aeronDirectoryName(aeronDirectory)
            .termBufferSparseFile(true)
            .dirDeleteOnShutdown(true);
        driver = EmbeddedDriver.launch(driverContext);
        idleStrategy = driver.agents().waiter(Inputs.ofAllClients());
        archiveServer = Archive.launch(
            new Archive.Context()
                .aeronDirectoryName(aeronDirectory)
                .archiveDir(folder.resolve("archive").toFile())
                .controlChannelEnabled(false)
                .archiveClientContext(
                    new AeronArchive.Context().controlResponseChannel("aeron:udp?endpoint=localhost:0"))
                .replicationChannel("aeron:udp?endpoint=localhost:0")
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(() -> driver.agents().waiter(Inputs.ofAllClients()))
                .segmentFileLength(SEGMENT_LENGTH)
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c()));
        archive = AeronArchive.connect(new AeronArchive.Context()
            .aeron(Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)))
            .ownsAeronClient(true)
            .controlRequestChannel("aeron:ipc")
            .controlResponseChannel("aeron:ipc"));
    }

    /**
     * Takes a snapshot and waits until it is recorded. Returns the duration in ns, during which a member processes no
     * commands.
     */
    public long take(final Engine engine, final Accounts accounts) {
        try (ExclusivePublication publication = archive.context().aeron().addExclusivePublication(CHANNEL, STREAM_ID)) {
            archive.startRecording(CHANNEL + "|session-id=" + publication.sessionId(), STREAM_ID, SourceLocation.LOCAL);
            final CountersReader counters = archive.context().aeron().countersReader();
            int counterId = CountersReader.NULL_COUNTER_ID;
            while (counterId == CountersReader.NULL_COUNTER_ID) {
                idleStrategy.idle();
                counterId = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
            }
            recordingId = RecordingPos.getRecordingId(counters, counterId);
            final EventStream stream = new EventStream(null);
            final EventFrames events = new EventFrames(stream, new Egress(null));
            final long begun = System.nanoTime();
            new SnapshotPublisher(new PublicationSink(publication, idleStrategy)).publish(engine, accounts, events, stream);
            length = publication.position();
            while (counters.getCounterValue(counterId) < length) {
                idleStrategy.idle();
            }
            if (archiveServer.context().errorCounter().get() != 0) {
                throw new IllegalStateException("the archive had errors, whose time would be measured");
            }
            return System.nanoTime() - begun;
        }
    }

    /** Length of the last snapshot in bytes. */
    public long length() {
        return length;
    }

    /** Loads the snapshot into an empty engine and verifies its hash. Returns the duration in ns. */
    public long restore(final Engine engine, final Accounts accounts) {
        final long begun = System.nanoTime();
        final long sessionId = archive.startReplay(recordingId, 0, length, CHANNEL, REPLAY_STREAM_ID);
        try (Subscription subscription = archive.context().aeron().addSubscription(
            CHANNEL + "|session-id=" + (int) sessionId, REPLAY_STREAM_ID)) {
            while (subscription.imageCount() == 0) {
                idleStrategy.idle();
            }
            new SnapshotLoader(subscription.imageAtIndex(0), idleStrategy).load(engine, accounts);
        }
        return System.nanoTime() - begun;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(archive, archiveServer, driver);
    }
}
