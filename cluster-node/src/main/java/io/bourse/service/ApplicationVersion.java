package io.bourse.service;

import io.bourse.config.Version;
import org.agrona.SemanticVersion;

/**
 * Version of the rules by which a member executes the log. The leader writes its version into the log with each term. A
 * change of the major or minor number changes the effect of old or new entries. Such versions do not run side by side: a
 * member terminates when the leader is newer than itself, instead of executing entries that it does not know. The third
 * number is for changes that no other member can notice.
 */
public final class ApplicationVersion {
    /** Version of this program. */
    public static final int CURRENT = parse(Version.TEXT);

    private static final int FIRST_WITH_PACKETS = SemanticVersion.compose(0, 5, 0);
    private static final int FIRST_WITH_KEPT_RULES = SemanticVersion.compose(0, 8, 0);

    private ApplicationVersion() {
    }

    private static int parse(final String text) {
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

    /** Formats a version as text. */
    static String text(final int version) {
        return SemanticVersion.toString(version);
    }
}
