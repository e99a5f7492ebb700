package io.bourse.deploy.status;

import io.bourse.deploy.process.Processes;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds a member that has recorded events to which the log does not lead. The state hashes cannot show that, because they come
 * from the log alone.
 */
final class EventPositions {
    /** A member that has committed a command records its events within this time. */
    private static final long PATIENCE_MS = 2_000;

    /**
     * A member that leads or follows the live log.
     *
     * @param commitPosition must not be older than the event position
     */
    record Member(int id, boolean isLeader, long commitPosition, long eventPosition) {
        /** Whether it has committed all that the other one has, and yet has fewer events. */
        private boolean lacksEventsOf(final Member other) {
            return eventPosition < other.eventPosition && (isLeader || commitPosition >= other.commitPosition);
        }
    }

    private EventPositions() {
    }

    /**
     * Returns a sentence for each such member. Members execute at their own pace, so a difference counts only if the member with
     * fewer events stands still.
     *
     * @param first the members at one moment
     * @param later looks at them again
     */
    static List<String> faults(final List<Member> first, final Supplier<List<Member>> later) {
        final List<Member> behind = new ArrayList<>(
            first.stream().filter(each -> first.stream().anyMatch(each::lacksEventsOf)).toList());
        if (!behind.isEmpty()) {
            Processes.await(() -> {
                final List<Member> now = later.get();
                behind.removeIf(each -> now.stream().noneMatch(it -> it.id == each.id && it.eventPosition == each.eventPosition));
                return behind.isEmpty();
            }, PATIENCE_MS);
        }
        return first.stream().flatMap(ahead -> behind.stream().filter(each -> each.lacksEventsOf(ahead)).limit(1)
            .map(each -> "FAULT: member " + ahead.id + " has recorded more events than member " + each.id + ", whose log is "
                + "not behind. If this lasts, acknowledged commands were cut from the log: see "
                + "docs/operate/runbooks.md#conflicting-histories")).toList();
    }
}
