package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.bourse.media.EmbeddedDriver;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.StorageReportEncoder;
import io.bourse.service.HousekeepingView;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;

/**
 * Monitors the free space on a member's disk, and the events that wait there for persistence. Members differ in these, so none
 * acts on its own values: they are reported through the log, and the engine acts on the reports.
 */
final class DiskSpaceMonitor {
    private static final Logger LOGGER = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final int PERCENT = 100;
    /** Percentage points above a threshold at which its warning or refusal ends. */
    private static final int RELIEF_PERCENT = 1;
    private static final int OFFERS_MAX = 100;

    private final HousekeepingOptions options;
    private final DataFolder folder;
    private final MemberContexts contexts;
    private final EmbeddedDriver driver;
    private final HousekeepingView view;
    private boolean isWarned;
    private boolean isLow;
    private boolean isBacklogFull;
    /** Until persistence reports, its backlog counts from the position at which this member first missed a report. */
    private long unreportedFrom = HousekeepingView.UNKNOWN;

    DiskSpaceMonitor(
        final HousekeepingOptions options, final DataFolder folder, final MemberContexts contexts, final EmbeddedDriver driver,
        final HousekeepingView view) {
        this.options = options;
        this.folder = folder;
        this.contexts = contexts;
        this.driver = driver;
        this.view = view;
    }

    /**
     * Checks the storage, and reports it if the log has another status for this member.
     *
     * @param isFollowing whether the member has replayed its log, so that it knows the present position of persistence
     */
    void look(final boolean isFollowing) throws IOException {
        final FileStore store = Files.getFileStore(folder.path());
        final long total = store.getTotalSpace();
        final long free = store.getUsableSpace();
        final boolean isWarning = isBelow(free, total, options.storageWarningPercent(), isWarned);
        if (isWarning != isWarned) {
            isWarned = isWarning;
            LOGGER.warn("{}: {} of {} bytes are free on the disk of {}, {} the {} percent of --storage-warning", contexts.name(),
                free, total, folder.path(), isWarning ? "less than" : "more than", options.storageWarningPercent());
        }
        final boolean wasLow = isLow;
        isLow = isBelow(free, total, options.storageRefusalPercent(), isLow);
        if (isLow != wasLow) {
            LOGGER.warn("{}: {} the {} percent of --storage-refusal: {}", contexts.name(), isLow ? "less than" : "more than",
                options.storageRefusalPercent(), isLow ? "unless a majority of the members has free space, new orders are refused"
                    : "this member accepts orders again");
        }
        if (isFollowing) {
            checkBacklog();
        }
        if ((isLow || isBacklogFull) != view.isStorageLow(contexts.memberId())) {
            report((int) (PERCENT * free / total));
        }
    }

    private void checkBacklog() {
        final long end = view.eventPosition();
        final long stored = view.storedPosition();
        if (stored != HousekeepingView.UNKNOWN) {
            unreportedFrom = HousekeepingView.UNKNOWN;
        } else if (unreportedFrom == HousekeepingView.UNKNOWN) {
            unreportedFrom = end;
        }
        final long backlog = end - Math.max(stored, unreportedFrom);
        final boolean wasFull = isBacklogFull;
        // Events are removed in whole segments, so a smaller limit would save no space.
        isBacklogFull = backlog > Math.max(options.eventHistoryMax(), options.segmentLength());
        if (isBacklogFull != wasFull) {
            LOGGER.warn("{}: {} bytes of events wait for persistence, {}", contexts.name(), backlog, isBacklogFull
                ? "more than --event-history-max: new orders are refused until it has caught up" : "so orders are accepted");
        }
    }

    private static boolean isBelow(final long free, final long total, final int percent, final boolean wasBelow) {
        return percent > 0 && free < total / PERCENT * (wasBelow ? percent + RELIEF_PERCENT : percent);
    }

    /** Sends one report; the next check shows whether it has reached the log. */
    private void report(final int freePercent) {
        try (Aeron aeron = Aeron.connect(contexts.client(driver));
            AeronCluster cluster = AeronCluster.connect(contexts.clusterClient().aeron(aeron))) {
            final UnsafeBuffer buffer = new UnsafeBuffer(
                new byte[MessageHeaderEncoder.ENCODED_LENGTH + StorageReportEncoder.BLOCK_LENGTH]);
            new StorageReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .memberCount(contexts.memberCount()).freePercent(freePercent).isLow((short) (isLow || isBacklogFull ? 1 : 0));
            for (int i = 0; i < OFFERS_MAX && cluster.offer(buffer, 0, buffer.capacity()) < 0; i++) {
                cluster.context().idleStrategy().idle();
            }
        }
    }
}
