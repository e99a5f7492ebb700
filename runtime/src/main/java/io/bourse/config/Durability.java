package io.bourse.config;

import java.util.Locale;

/** The failures that committed commands survive. */
public enum Durability {
    /**
     * A command is committed when a majority of members has it in memory. It survives the failure of processes and hosts, but
     * not a simultaneous power loss of a majority.
     */
    PROCESS(0),
    /** A command is committed when a majority of members has it on disk. It survives a power loss of all members. */
    POWER(1);

    private final int fileSyncLevel;

    Durability(final int fileSyncLevel) {
        this.fileSyncLevel = fileSyncLevel;
    }

    /** File sync level for Aeron Archive: 0 leaves written data in the page cache, 1 forces it to disk. */
    public int fileSyncLevel() {
        return fileSyncLevel;
    }

    /** The value of the command-line option: the name in lower case. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
