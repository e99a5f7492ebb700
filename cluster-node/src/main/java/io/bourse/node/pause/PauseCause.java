package io.bourse.node.pause;

import java.util.Locale;

/** What a member was doing while it executed nothing else. */
public enum PauseCause {
    /** It executed a log entry with commands or queries. */
    COMMAND,
    /** It did work that was due, such as expiries, funding or liquidations. */
    TIMER,
    /** It wrote a small snapshot or the placeholder of a large one. */
    SNAPSHOT,
    /** The garbage collector had stopped all threads. */
    COLLECTION;

    /** The value of the metric's label. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
