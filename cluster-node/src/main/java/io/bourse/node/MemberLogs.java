package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.bourse.node.recording.ArchiveExtent;
import io.bourse.node.recording.ArchiveExtent.Range;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.stream.IntStream;

/**
 * Finds out from the members' archives which part of the log each member has. A member that was down or slow copies the log
 * that it lacks from the leader, which must not have removed it.
 */
final class MemberLogs {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberLogs.class);
    /** Result for a member that does not answer: it may need the whole log. */
    private static final Range UNKNOWN = new Range(-1, 0);

    private final MemberContexts contexts;

    MemberLogs(final MemberContexts contexts) {
        this.contexts = contexts;
    }

    /** Position up to which every other member has the log; {@link Long#MAX_VALUE} when there is no other. */
    long slowest(final Aeron aeron) {
        long slowest = Long.MAX_VALUE;
        for (final int member : others().toArray()) {
            // The result cannot drop below 0. Stop there instead of waiting for other members that may not answer either.
            slowest = slowest == 0 ? 0 : Math.min(slowest, log(aeron, member).end());
        }
        return slowest;
    }

    /** Whether all other members report that they no longer have the log that follows this member's log. */
    boolean isLeftBehind(final Aeron aeron) {
        final Range own = log(aeron, contexts.memberId());
        return own != UNKNOWN && others().allMatch(member -> log(aeron, member).start() > own.end());
    }

    private IntStream others() {
        return IntStream.range(0, contexts.memberCount()).filter(member -> member != contexts.memberId());
    }

    private Range log(final Aeron aeron, final int member) {
        try (AeronArchive archive = AeronArchive.connect(contexts.archiveClientOf(member).aeron(aeron))) {
            return ArchiveExtent.of(archive).log();
        } catch (final AeronException noResponse) {
            LOGGER.debug("{}: member {} did not report its log position: {}", contexts.name(), member, noResponse.getMessage());
            return UNKNOWN;
        }
    }
}
