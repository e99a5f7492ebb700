package io.bourse.node.snapshot;

import java.util.List;

/** Starts a process that gives way to orders, and that is the first to be killed if the host runs out of memory. */
final class BackgroundPriority {
    /**
     * Linux may share the processors between sessions first, so the process needs a session with a priority of its own. It allows
     * one such change in 100 ms on the whole host. The nice value 5 gives it a third of the usual share. With much less, it
     * could not keep up with the log on a saturated host.
     */
    private static final String LOWER = """
        { echo 1000 > /proc/self/oom_score_adj; } 2> /dev/null
        if [ "$0" = own-session ] && [ -w /proc/self/autogroup ]; then
          for attempt in 1 2 3 4 5; do
            { echo 5 > /proc/self/autogroup; } 2> /dev/null && break
            sleep 0.2
          done
        fi
        command -v nice > /dev/null && exec nice -n 5 "$@"
        exec "$@"
        """;
    private static final String DETACH = """
        command -v setsid > /dev/null && exec setsid /bin/sh -c "$0" own-session "$@"
        exec /bin/sh -c "$0" shared-session "$@"
        """;

    private BackgroundPriority() {
    }

    /** The words before a command. The command keeps the process id. */
    static List<String> prefix() {
        return List.of("/bin/sh", "-c", DETACH, LOWER);
    }
}
