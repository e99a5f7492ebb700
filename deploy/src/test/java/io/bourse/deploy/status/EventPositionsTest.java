package io.bourse.deploy.status;

import io.bourse.deploy.status.EventPositions.Member;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EventPositionsTest {
    private static final Member LEADER = new Member(0, true, 1_000, 500);

    @Test
    void shouldReportEachFollowerThatHasMoreEventsThanALeaderThatStandsStill() {
        final List<Member> members = List.of(LEADER, new Member(1, false, 1_000, 800), new Member(2, false, 1_200, 800));

        assertEquals(List.of("FAULT: member 1 has recorded more events than member 0",
            "FAULT: member 2 has recorded more events than member 0"), beginnings(members, members));
    }

    @Test
    void shouldReportALeaderThatHasMoreEventsThanAFollowerWithTheSameLog() {
        final List<Member> members = List.of(LEADER, new Member(1, false, 1_000, 300));

        assertEquals(List.of("FAULT: member 0 has recorded more events than member 1"), beginnings(members, members));
    }

    @Test
    void shouldAcceptMembersThatAreOnlyBehind() {
        final Member faster = new Member(1, false, 1_000, 800);
        final Member withLessLog = new Member(2, false, 900, 300);

        assertEquals(List.of(),
            beginnings(List.of(LEADER, faster, withLessLog), List.of(new Member(0, true, 1_000, 600), faster, withLessLog)));
    }

    private static List<String> beginnings(final List<Member> first, final List<Member> later) {
        return EventPositions.faults(first, () -> later).stream().map(fault -> fault.split(",")[0]).toList();
    }
}
