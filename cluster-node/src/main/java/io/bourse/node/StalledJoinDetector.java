package io.bourse.node;

import io.aeron.cluster.ElectionState;

import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Detects that a member cannot join the leader's log. This happens to a member that has counted an entry of its own short
 * leadership as committed, if the next leader then had that entry truncated. The member keeps requesting the log after that
 * entry, its archive refuses each time, and Aeron retries forever. Only a restart reads the position from the log itself. A
 * single refusal may be a race and resolves by itself.
 *
 * <p>It also happens when the leader's stream ends after the consensus module has joined it and before the service has. Aeron
 * then lets both wait forever, without a warning.
 */
final class StalledJoinDetector {
    /** This many refusals at the same position are not a race. */
    static final int REFUSALS_MAX = 3;

    /** Three times the longest leader timeout, after which Aeron warns of a log that does not come. */
    static final long SILENT_WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(30);

    private static final Pattern REFUSAL =
        Pattern.compile("cannot extend recording \\d+ image\\.joinPosition=\\d+ != rec\\.stopPosition=\\d+");

    /** The service and the consensus module disagree on their position, and each would wait for the other for ever. */
    private static final Pattern OUT_OF_STEP = Pattern.compile("Cluster log must be contiguous|ack out of sequence");

    private static final String NO_LOG = "failed to join catchup log";

    private String last = "";
    private int count;
    private boolean isWithoutLog;
    private boolean isWaiting;
    private long waitingSinceNs;
    private long waitingPosition;

    /** Whether the service has lost step, or this is at least the {@link #REFUSALS_MAX}th refusal in a row at one position. */
    synchronized boolean isStuck(final Throwable error) {
        if (OUT_OF_STEP.matcher(String.valueOf(error.getMessage())).find()) {
            return true;
        }
        final var matcher = REFUSAL.matcher(String.valueOf(error.getMessage()));
        if (!matcher.find()) {
            return false;
        }
        count = matcher.group().equals(last) ? count + 1 : 1;
        last = matcher.group();
        return count >= REFUSALS_MAX;
    }

    /** Whether the member has waited for the leader's log too long, without a warning and without progress of its service. */
    synchronized boolean isStuck(final ElectionState state, final long eventPosition, final long nowNs) {
        if (!isWaiting || eventPosition != waitingPosition) {
            waitingSinceNs = nowNs;
            waitingPosition = eventPosition;
        }
        isWaiting = state == ElectionState.FOLLOWER_CATCHUP_AWAIT || state == ElectionState.FOLLOWER_LOG_AWAIT;
        return isWaiting && nowNs - waitingSinceNs >= SILENT_WAIT_NS_MAX;
    }

    /** Notes a warning of Aeron that the leader does not send the log that this member lacks. */
    synchronized void onWarning(final Throwable warning) {
        isWaiting = false;
        isWithoutLog |= String.valueOf(warning.getMessage()).contains(NO_LOG);
    }

    /** Whether there was such a warning since the last call. The leader may be busy, or may have removed that log. */
    synchronized boolean pollWithoutLog() {
        final boolean was = isWithoutLog;
        isWithoutLog = false;
        return was;
    }
}
