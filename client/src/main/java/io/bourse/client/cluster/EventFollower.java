package io.bourse.client.cluster;

import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventStreamReader;
import io.bourse.client.LiveFeed;
import io.bourse.client.MemberEvents;
import io.bourse.client.PieceRequester;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Follows the event stream from its live end. After an error it restarts at the live end. */
final class EventFollower implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(EventFollower.class);
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int POLL_LIMIT = 1_024;

    private final List<ClusterEventListener> listeners = new ArrayList<>();
    private final LiveFeed feed = new LiveFeed();
    private ClientSessionListener sessionListener;
    private long recentLength;
    private final MemberEvents.Source members;

    private final PieceRequester pieces;
    private EventStreamReader reader;
    private boolean hasFollowed;
    private boolean failed;
    private long retryNs;

    EventFollower(final MemberEvents.Source members, final PieceRequester pieces) {
        this.pieces = pieces;
        this.members = members;
    }

    void addListener(final ClusterEventListener listener) {
        listeners.add(listener);
    }

    /** Sets a listener that also receives this many bytes of events from before the start. */
    void sessionListener(final ClientSessionListener listener, final long newRecentLength) {
        sessionListener = listener;
        recentLength = newRecentLength;
    }

    /**
     * Whether the stream has been joined and its past is read, so that every later event will be delivered at once. A gateway
     * that served earlier would go on accepting keys that another has revoked. False again only after a loss of events.
     */
    boolean hasFollowed() {
        return hasFollowed;
    }

    LiveFeed feed() {
        return feed;
    }

    PieceRequester pieces() {
        return pieces;
    }

    boolean isLive() {
        return reader != null && reader.isLive();
    }

    /** Performs work without blocking. Returns the number of events. */
    int poll(final long nowNs) {
        if (reader == null && failed && nowNs - retryNs < 0) {
            return 0;
        }
        try {
            if (reader == null) {
                reader = EventStreamReader.fromRecent(members, recentLength, this::onEvent).preferring(feed);
            }
            final int workCount = reader.poll(POLL_LIMIT);
            if (!hasFollowed && reader.isFollowing() && reader.hasReadPast()) {
                hasFollowed = true;
                failed = false;
                LOGGER.info("following the event stream");
                return workCount + 1;
            }
            return workCount;
        } catch (final RuntimeException loss) {
            if (!failed) {
                LOGGER.error("lost the event stream, resuming at its live position", loss);
            }
            close();
            if (sessionListener != null) {
                sessionListener.onEventsLost();
            }
            pieces.onEventsLost();
            failed = true;
            hasFollowed = false;
            retryNs = nowNs + RETRY_INTERVAL_NS;
            return 1;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(reader);
        reader = null;
    }

    private void onEvent(
        final DirectBuffer buffer, final int offset, final int length, final EventCheckpoint checkpoint) {
        if (sessionListener != null) {
            sessionListener.onStreamEvent(buffer, offset);
        }
        if (reader.isPast()) {
            return;
        }
        for (int i = 0; i < listeners.size(); i++) {
            try {
                listeners.get(i).onEvent(buffer, offset, length);
            } catch (final RuntimeException failure) {
                LOGGER.error("listener failed at eventSequence={}", checkpoint.eventSequence(), failure);
            }
        }
        pieces.onEvent(checkpoint.eventSequence());
    }
}
