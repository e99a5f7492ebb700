package io.bourse.service;

import io.bourse.config.Version;
import io.bourse.engine.RuleLevel;
import org.agrona.SemanticVersion;

/**
 * Version of the rules by which a member executes the log. The leader writes its version into the log with each term. A
 * term is executed by the rules of that version, so a newer member can follow an older leader and replay its log. A member
 * terminates when the major or minor number of the leader is higher than its own, instead of executing entries by rules that it
 * does not know: the leader is upgraded last. The third number is for changes that no other member can notice.
 */
public final class ApplicationVersion {
    /** Version of this program. */
    public static final int CURRENT = parse(Version.TEXT);

    private static final int FIRST_WITH_PACKETS = SemanticVersion.compose(0, 5, 0);
    private static final int FIRST_WITH_KEPT_RULES = SemanticVersion.compose(0, 8, 0);

    private ApplicationVersion() {
    }

    /** The version of a text such as 0.9.0. */
    public static int parse(final String text) {
        final String[] numbers = text.split("[.-]");
        return SemanticVersion.compose(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2]));
    }

    /** Whether a version recorded {@link io.bourse.wire.UnpackedEvent}s, at positions that no replay of its log leads to. */
    static boolean hasUnpackedEvents(final int version) {
        return version < FIRST_WITH_PACKETS;
    }

    /** Whether this program can execute a log that was written by a version. */
    static boolean isKnown(final int version) {
        return SemanticVersion.major(version) == SemanticVersion.major(CURRENT) &&
            SemanticVersion.minor(version) <= SemanticVersion.minor(CURRENT);
    }

    /** Whether a version executed its log by earlier rules, so that this program cannot reproduce its events. */
    public static boolean hasEarlierRules(final int version) {
        return version < FIRST_WITH_KEPT_RULES;
    }

    /** The rules by which the terms of a known version are executed. The code of a level is its second number. */
    static RuleLevel ruleLevel(final int version) {
        return RuleLevel.of(Math.clamp(SemanticVersion.minor(version), RuleLevel.oldest().code(), RuleLevel.newest().code()));
    }

    /** Whether a member of this program can follow a leader of a version. */
    public static boolean canFollow(final int version) {
        return isKnown(version) && !isOutdated(version);
    }

    /** Whether a version is older than the previous release, from which alone a rolling upgrade may start. */
    public static boolean isOutdated(final int version) {
        return version < SemanticVersion.compose(SemanticVersion.major(CURRENT), SemanticVersion.minor(CURRENT) - 1, 0);
    }

    /** Tells an operator what to do about processes of an {@link #isOutdated} version. */
    public static String outdatedAdvice(final int version) {
        return "version " + text(version) + ", which cannot run beside " + text(CURRENT) + ", because a rolling upgrade starts "
            + "from the previous release. Stop all roles, and start them with this release; see docs/operate/upgrade.md";
    }

    /** Whether a member of a version would terminate under a leader of this program. */
    public static boolean isBehind(final int version) {
        return version < SemanticVersion.compose(SemanticVersion.major(CURRENT), SemanticVersion.minor(CURRENT), 0);
    }

    /** Formats a version as text. */
    static String text(final int version) {
        return SemanticVersion.toString(version);
    }
}
