package io.bourse.node;

import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.ArchiveExtent;
import io.bourse.node.recording.MemberArchives;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The wait until a backup has everything that the members had acknowledged when the wait began. */
final class CatchUp {
    /** The wait fails when the part that is missing has not grown for this long. */
    private static final long STALL_NS_MAX = TimeUnit.SECONDS.toNanos(60);
    /** An election may discard the end of a log, so the members are asked again while the copy stands still. */
    private static final long QUESTION_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int ERRORS_MAX = 30;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private long wantedLogPosition = UNKNOWN;
    private long wantedEventPosition = UNKNOWN;
    private long lastPosition = -1;
    private long progressNs = System.nanoTime();
    private long nextQuestionNs = progressNs;
    private int errorCount;

    CompletableFuture<Void> done() {
        return done;
    }

    /** Runs on any thread. */
    synchronized void onError(final Throwable error) {
        errorCount++;
        if (errorCount == ERRORS_MAX) {
            done.completeExceptionally(new NodeException("the members cannot be copied: " + error.getMessage(), error));
        }
    }

    /** The backup does not follow the log yet. Aeron limits the time for which the copy of a snapshot may stand still. */
    void onStarting(final boolean isCopyingSnapshot) {
        if (isCopyingSnapshot) {
            progressNs = System.nanoTime();
        }
        failIfStalled("no member serves its log");
    }

    /** The backup has its snapshot, and follows the log. Positions that are asked for now are not below that snapshot. */
    void onFollowing(final long logPosition, final long eventPosition, final MemberArchives members) {
        if (System.nanoTime() - nextQuestionNs >= 0) {
            lowerWanted(members.extents(), members.endpoints().memberCount());
            nextQuestionNs = System.nanoTime() + QUESTION_INTERVAL_NS;
        }
        final boolean lacksLog = logPosition < wantedLogPosition;
        if (!lacksLog && eventPosition >= wantedEventPosition) {
            done.complete(null);
            return;
        }
        if (wantedLogPosition == UNKNOWN) {
            failIfStalled("no majority of the members responds");
            return;
        }
        final long position = lacksLog ? logPosition : eventPosition;
        if (position != lastPosition) {
            lastPosition = position;
            progressNs = System.nanoTime();
            nextQuestionNs = progressNs + QUESTION_INTERVAL_NS;
        }
        failIfStalled(lacksLog ? "the member that serves the log is behind" : "no member serves the newest events");
    }

    /** A majority has recorded what was acknowledged, and the members that have not responded may belong to it. */
    private void lowerWanted(final List<ArchiveExtent> extents, final int memberCount) {
        final int silentCount = memberCount - extents.size();
        final int index = memberCount / 2 - silentCount;
        if (index < 0) {
            return;
        }
        final List<Long> ends = extents.stream().map(each -> each.log().end()).sorted(Comparator.reverseOrder()).toList();
        wantedLogPosition = Math.min(wantedLogPosition, ends.get(index));
        wantedEventPosition =
            Math.min(wantedEventPosition, extents.stream().mapToLong(each -> each.events().end()).max().orElseThrow());
    }

    private void failIfStalled(final String reason) {
        if (System.nanoTime() - progressNs > STALL_NS_MAX) {
            done.completeExceptionally(new NodeException(
                "the copy has made no progress for " + TimeUnit.NANOSECONDS.toSeconds(STALL_NS_MAX) + " s: " + reason));
        }
    }
}
