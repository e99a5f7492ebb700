package io.bourse.deploy.roles;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.LogTail;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.RestartPause;
import io.bourse.deploy.process.RoleExit;
import io.bourse.deploy.process.StartupException;
import io.bourse.node.exit.MemberExit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts the roles of a local cluster, each in its own process, and restarts those that end by themselves. Other commands
 * request a role through a file, see {@link RoleProcess#request}.
 */
public final class Supervisor {
    private static final Logger LOGGER = LoggerFactory.getLogger(Supervisor.class);
    private static final long LOOK_INTERVAL_MS = 200;
    private static final long EXIT_CODE_TIMEOUT_MS = 5_000;
    private static final int WRONG_OPTIONS = 2;
    /** Exit codes of a JVM that ended normally or by HUP, INT or TERM. */
    private static final List<Integer> TOLD_TO_STOP = List.of(0, 129, 130, 143);
    private static final int UNKNOWN = -1;
    private static final int LAST_WORDS = 2;
    /** The JVM prints this and exits with 3, which otherwise means that a member is damaged. */
    private static final String OUT_OF_HEAP = "Terminating due to java.lang.OutOfMemoryError";

    private final DataFolder folder;
    private final boolean isRestarting;
    private final Map<String, Child> children = new HashMap<>();

    /**
     * Takes over the processes that are already running.
     *
     * @param isRestarting whether roles that end by themselves are restarted
     */
    public Supervisor(final DataFolder folder, final boolean isRestarting) {
        this.folder = folder;
        this.isRestarting = isRestarting;
    }

    /** Runs until this process ends. */
    public void run() {
        while (Processes.pause(LOOK_INTERVAL_MS)) {
            for (final RoleProcess role : RoleProcess.requested(folder)) {
                try {
                    children.computeIfAbsent(role.name(), name -> new Child(role)).look();
                } catch (final StartupException e) {
                    LOGGER.error("{}: {}", role.name(), e.getMessage());
                }
            }
        }
    }

    /** Whether a restart is not wanted or would fail in the same way. */
    static boolean isLasting(final String role, final int exitCode) {
        return TOLD_TO_STOP.contains(exitCode) || exitCode == WRONG_OPTIONS
            || role.startsWith("member-") && MemberExit.needsOperator(exitCode);
    }

    private final class Child {
        private final RoleProcess role;
        private final RestartPause pause = new RestartPause();
        private String request = "";
        /** Null if another supervisor started the process. */
        private Process process;
        private long startedNs = System.nanoTime();
        private boolean isEndKnown;
        private boolean isLasting;
        private long dueNs;

        private Child(final RoleProcess role) {
            this.role = role;
        }

        private void look() {
            final Optional<String> wanted = role.request();
            if (wanted.isEmpty()) {
                return;
            }
            if (process == null && role.process().isPresent()) {
                request = wanted.get();
            } else if (process != null && process.isAlive()) {
                // The process may be ending with a new request pending. The role is then restarted after the process has
                // ended.
                return;
            } else if (!wanted.get().equals(request)) {
                request = wanted.get();
                start();
            } else if (!isEndKnown) {
                onEnd();
            } else if (!isLasting && System.nanoTime() - dueNs >= 0) {
                start();
            }
        }

        private void start() {
            final Path file = folder.conf().resolve(role.name() + ".conf");
            isEndKnown = false;
            startedNs = System.nanoTime();
            role.forgetEnd();
            process = role.start(role.requestedJava(), RoleConfiguration.commandOf(file));
            LOGGER.info("{} runs as process {}", role.name(), process.pid());
            if (role.request().isEmpty()) {
                // The role was stopped during the start by a command that did not see the new process.
                process.destroyForcibly();
            }
        }

        private void onEnd() {
            final int exitCode = exitCode();
            final long pauseMs = pause.after(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs));
            isEndKnown = true;
            final String lastWords = LogTail.of(role.logFile(), LAST_WORDS);
            final boolean isOutOfHeap = lastWords.contains(OUT_OF_HEAP);
            isLasting = !isRestarting || !isOutOfHeap && isLasting(role.name(), exitCode);
            dueNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
            final String text = role.name() + " ended" + (exitCode == UNKNOWN ? "" : " with exit code " + exitCode)
                + (isLasting ? " and is not restarted automatically" : " and is started again after " + pauseMs + " ms")
                + (isOutOfHeap ? "; its heap is exhausted, so start the exchange with a larger one" : "")
                + "; last output: " + lastWords;
            LOGGER.warn(text);
            role.noteEnd(new RoleExit(pause.ends(), isLasting, text));
        }

        private int exitCode() {
            try {
                return process != null && process.waitFor(EXIT_CODE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    ? process.exitValue() : UNKNOWN;
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return UNKNOWN;
            }
        }
    }
}
