package io.bourse.config;

import java.nio.charset.StandardCharsets;

/**
 * The kinds of principals that connect to cluster members. A name consists of a kind and a number, such as {@code gw-1}. It
 * identifies the principal of a session in the Raft log.
 */
public enum Principal {
    /** A gateway, {@code gw-1} and up: sends commands and queries, reads the event stream. */
    GATEWAY("gw-"),
    /** A market-data process: reads the event stream. */
    MARKET_DATA("md-"),
    /** A persistence process: reads the event stream. */
    PERSISTENCE("persist-"),
    /** An operator's tool. */
    ADMIN("admin-"),
    /** A member of the cluster, {@code member-0} and up. */
    MEMBER("member-");

    private static final Principal[] KINDS = values();
    private static final int DIGITS_MAX = 9;

    private final String prefix;
    private final byte[] encodedPrefix;

    Principal(final String prefix) {
        this.prefix = prefix;
        this.encodedPrefix = prefix.getBytes(StandardCharsets.US_ASCII);
    }

    /** The prefix of the names of this kind, such as {@code gw-}. */
    public String prefix() {
        return prefix;
    }

    /** The name of this kind with the given number. */
    public String named(final int number) {
        return prefix + number;
    }

    /**
     * Returns the kind of principal that a name belongs to.
     *
     * @param name ASCII; may be null or invalid
     * @return the kind; null if the name is invalid. Numbers are 1 to 999,999,999, for members also 0, without leading zeros
     */
    public static Principal kindOf(final byte[] name) {
        for (final Principal kind : KINDS) {
            if (kind.isKindOf(name)) {
                return kind;
            }
        }
        return null;
    }

    /** The number in a name of this kind, or 0 for any other name and for null. */
    public int numberIn(final byte[] name) {
        if (!isKindOf(name)) {
            return 0;
        }
        int number = 0;
        for (int i = encodedPrefix.length; i < name.length; i++) {
            number = 10 * number + name[i] - '0';
        }
        return number;
    }

    private boolean isKindOf(final byte[] name) {
        if (name == null) {
            return false;
        }
        final int digits = name.length - encodedPrefix.length;
        if (digits < 1 || digits > DIGITS_MAX) {
            return false;
        }
        for (int i = 0; i < encodedPrefix.length; i++) {
            if (name[i] != encodedPrefix[i]) {
                return false;
            }
        }
        for (int i = encodedPrefix.length; i < name.length; i++) {
            if (name[i] < '0' || name[i] > '9') {
                return false;
            }
        }
        return name[encodedPrefix.length] != '0' || this == MEMBER && digits == 1;
    }
}
