package io.bourse.engine;

/**
 * The rules of a release. A log must be replayed by the rules with which it was first executed, so the engine keeps those of
 * earlier releases. The differences are in docs/reference/earlier-rules.md.
 */
public enum RuleLevel {
    /** Release 0.8. */
    V0_8(8, 8),
    /** Release 0.9. */
    V0_9(9, 11),
    /** Release 0.10. */
    V0_10(10, 12),
    /** Release 0.11. */
    V0_11(11, 13),
    /** Release 0.12. */
    V0_12(12, 14),
    /** Release 0.13. */
    V0_13(13, 15);

    private static final RuleLevel[] ALL = values();

    /** The format of the release's snapshots. It is written while its rules are in force. */
    final long formatVersion;
    private final int code;

    RuleLevel(final int code, final long formatVersion) {
        this.formatVersion = formatVersion;
        this.code = code;
    }

    /** The level at which an exchange without a snapshot begins to replay its log. */
    public static RuleLevel oldest() {
        return ALL[0];
    }

    /** The rules of this release. */
    public static RuleLevel newest() {
        return ALL[ALL.length - 1];
    }

    static boolean isFormat(final long version) {
        for (final RuleLevel level : ALL) {
            if (level.formatVersion == version) {
                return true;
            }
        }
        return false;
    }

    /** Stable code, as in snapshots; it rises with the level. */
    public int code() {
        return code;
    }

    /** The value of a code; null when there is none. */
    public static RuleLevel of(final int code) {
        for (final RuleLevel level : ALL) {
            if (level.code == code) {
                return level;
            }
        }
        return null;
    }
}
