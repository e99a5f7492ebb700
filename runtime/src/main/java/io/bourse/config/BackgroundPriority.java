package io.bourse.config;

import java.util.List;

/**
 * Lets a process give way to orders on a shared host. Linux may divide the processors between sessions first, so both the
 * process and its session get the lower priority. Linux allows only one change of a session in 100 ms on the whole host.
 */
public final class BackgroundPriority {
    /** This gives a third of the usual share. With much less, a process could not keep up with the log on a saturated host. */
    private static final String NICE = "5";
    private static final String LOWER = """
        if [ "$0" = own-session ] && [ -w /proc/self/autogroup ]; then
          for attempt in 1 2 3 4 5; do
            { echo %1$s > /proc/self/autogroup; } 2> /dev/null && break
            sleep 0.2
          done
        fi
        command -v nice > /dev/null && exec nice -n %1$s "$@"
        exec "$@"
        """.formatted(NICE);
    private static final String DETACH = """
        command -v setsid > /dev/null && exec setsid /bin/sh -c "$0" own-session "$@"
        exec /bin/sh -c "$0" shared-session "$@"
        """;
    private static final String KILL_FIRST = "{ echo 1000 > /proc/self/oom_score_adj; } 2> /dev/null\n";

    private BackgroundPriority() {
    }

    /** The words before a command. The command keeps the process id, and gets a session of its own. */
    public static List<String> prefix() {
        return List.of("/bin/sh", "-c", DETACH, LOWER);
    }

    /** Like {@link #prefix}, for a process that is also the first to be killed if the host runs out of memory. */
    public static List<String> expendablePrefix() {
        return List.of("/bin/sh", "-c", DETACH, KILL_FIRST + LOWER);
    }
}
