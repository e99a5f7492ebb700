package io.bourse.service;

import io.bourse.engine.RuleLevel;
import io.bourse.engine.Rules;
import io.bourse.schema.EventFormat;
import io.bourse.wire.EventPacketWriter;
import org.agrona.SemanticVersion;

import java.util.List;

/** Until release 0.12, an operator chose the format of events. The logs of that time must replay to the same bytes. */
final class EarlierEventFormats {
    private static final int FIRST_WITHOUT_CHOICE = SemanticVersion.compose(0, 13, 0);
    /** The two highest bits of a leader's third number are an index into the formats of a new exchange. */
    private static final int CHOICE_SHIFT = 6;
    private static final List<EventFormat> CHOICES =
        List.of(EventFormat.NULL_VAL, EventFormat.EXPANDED, EventFormat.COMPACT, EventFormat.PACKED);

    private EarlierEventFormats() {
    }

    /** Whether the leader of a version left the format to the operator. */
    static boolean isChosenUnder(final int leaderVersion) {
        return leaderVersion < FIRST_WITHOUT_CHOICE;
    }

    /** The format in which such a leader began a new exchange. */
    static EventFormat first(final int leaderVersion, final Rules rules) {
        final EventFormat chosen = CHOICES.get(SemanticVersion.patch(leaderVersion) >> CHOICE_SHIFT);
        return chosen == EventFormat.NULL_VAL ? newest(rules) : chosen;
    }

    /** The newest format that existed under some rules. */
    static EventFormat newest(final Rules rules) {
        return rules.since(RuleLevel.V0_12) ? EventFormat.PACKED :
            rules.since(RuleLevel.V0_10) ? EventFormat.COMPACT : EventFormat.EXPANDED;
    }

    static boolean hasDescriptions(final Rules rules) {
        return rules.since(RuleLevel.V0_12);
    }

    static int expandedPacketLengthMax(final Rules rules) {
        return rules.since(RuleLevel.V0_9) ? EventPacketWriter.TUNNEL_LENGTH : EventPacketWriter.MAX_LENGTH;
    }
}
