package io.bourse.node.snapshot;

import io.bourse.node.memory.MemberMemory;
import io.bourse.node.memory.MemoryMonitor;
import io.bourse.service.DeferredSnapshots;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Decides whether a member may risk a snapshot writer, and when. Without one, the member writes its snapshots itself. */
public final class WriterPermit {
    private static final Logger LOGGER = LoggerFactory.getLogger(WriterPermit.class);
    /** A turn is about as long as a writer needs to load the state, after which its memory hardly grows. */
    private static final Duration TURN_MIN = Duration.ofSeconds(2);
    private static final Duration TURN_PER_RECORD = Duration.ofNanos(20_000);
    private static final Duration TURN_MAX = Duration.ofMinutes(2);

    final WriterDeaths deaths;
    final MemoryMonitor memory;

    private final String name;
    private final int memberId;
    private final DeferredSnapshots deferred;
    private boolean isGiven = true;

    /** Decides at once, so create it before the member replays its log. */
    public WriterPermit(
        final String name, final int memberId, final Path folder, final MemoryMonitor memory, final DeferredSnapshots deferred) {
        this.name = name;
        this.memberId = memberId;
        this.memory = memory;
        this.deferred = deferred;
        deaths = new WriterDeaths(folder, memory.latest().limit());
        review(memory.latest());
    }

    /** Returns whether a writer may start, and tells the service. */
    boolean review(final MemberMemory now) {
        final boolean hasDied = deaths.areTooMany(Instant.now());
        final boolean wasGiven = isGiven;
        isGiven = !hasDied && now.hasRoomForWriter();
        deferred.allowWriter(isGiven);
        if (wasGiven && hasDied) {
            LOGGER.warn("{}: it has died twice while its snapshot writer ran. It writes its snapshots itself, and pauses for "
                + "them, for a day or until its memory limit changes.", name);
        } else if (wasGiven && !isGiven) {
            LOGGER.warn("{}: {} MB of memory are free, which is too little for a snapshot writer. It writes its snapshots "
                + "itself, and pauses for them, until there is more.", name, now.room() >> 20);
        }
        return isGiven;
    }

    /** The time that this member lets pass before it starts a writer. If writers kill their members, those die one at a time. */
    Duration delay() {
        final Duration turn = TURN_MIN.plus(TURN_PER_RECORD.multipliedBy(deferred.recordCount()));
        return (turn.compareTo(TURN_MAX) < 0 ? turn : TURN_MAX).multipliedBy(memberId);
    }
}
