package io.bourse.node.election;

import io.aeron.Aeron;
import io.bourse.schema.members.Activity;
import org.agrona.SemanticVersion;

/**
 * What a member tells the others about itself.
 *
 * @param commitPosition end of the committed log that it has recorded
 * @param successorId    the member to which it hands over, or {@link #NOBODY}
 * @param isLeaving      whether it is about to stop
 */
record MemberStatus(
    int memberId, int applicationVersion, long leadershipTermId, long commitPosition, Activity activity, int successorId,
    boolean isLeaving) {
    static final int NOBODY = Aeron.NULL_VALUE;

    /** A member stops under a leader of a later release, whose rules it does not know. */
    boolean canFollow(final MemberStatus leader) {
        return release() >= leader.release();
    }

    /** Whether it leads or follows, outside of an election. */
    boolean isSettled() {
        return activity == Activity.LEADING || activity == Activity.FOLLOWING;
    }

    /** The version without its third number. */
    int release() {
        return applicationVersion - SemanticVersion.patch(applicationVersion);
    }
}
