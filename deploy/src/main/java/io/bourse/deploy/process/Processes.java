package io.bourse.deploy.process;

import com.sun.security.auth.module.UnixSystem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Operating system functions of the launcher: signals, memory use and sessions of processes. */
public final class Processes {
    /** Polling interval while waiting for a condition. */
    static final long POLL_INTERVAL_MS = 20;
    /** Maximum time from SIGKILL to the end of a process. */
    public static final long KILL_TIMEOUT_MS = 5_000;
    /** The system merges a signal with an equal one that is still pending. */
    private static final long SECOND_SIGNAL_MS = 50;

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    /** Fields of /proc/PID/stat after the program name: the state, and the start time in clock ticks since boot. */
    private static final int STATE_FIELD = 0;
    private static final int START_FIELD = 19;
    /** False on macOS. */
    private static final boolean HAS_PROC = Files.exists(Path.of("/proc/self"));
    private static final boolean HAS_SETSID = onPath("setsid");

    private Processes() {
    }

    /**
     * Command prefix that runs a process in its own session. Otherwise Ctrl-C in a terminal would reach PostgreSQL and Redis
     * at the same time as this process, and they would stop before their clients have disconnected.
     */
    public static List<String> ownSession() {
        return HAS_SETSID ? List.of("setsid") : List.of();
    }

    /** Id of the current user. Names are unreliable: in a container the user may have none. */
    public static int userId() {
        return HAS_PROC ? ownerId(Path.of("/proc/self")) : (int) new UnixSystem().getUid();
    }

    /** Whether the current user has an entry in the user database; if not, Java returns "?" as the name. */
    public static boolean hasUserName() {
        return !"?".equals(System.getProperty("user.name"));
    }

    /** User id of the owner of a file. */
    public static int ownerId(final Path path) {
        try {
            return (Integer) Files.getAttribute(path, "unix:uid");
        } catch (final IOException e) {
            throw new StartupException("cannot read the owner of " + path + ": " + e, e);
        }
    }

    /** Whether a program is on the PATH. */
    public static boolean onPath(final String program) {
        final String path = System.getenv().getOrDefault("PATH", "");
        return Stream.of(path.split(":")).anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** Sends a signal such as {@code INT} or {@code KILL}. Does nothing if the process has ended. */
    public static void signal(final ProcessHandle process, final String name) {
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
        } catch (final IOException e) {
            throw new StartupException("cannot send " + name + " to process " + process.pid() + ": " + e, e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Ends a process: sends the signal, then KILL if the process has not ended in time.
     *
     * @return false if KILL was needed
     */
    public static boolean end(final ProcessHandle process, final String signalName, final long timeoutMs) {
        signal(process, signalName);
        if (await(() -> !isAlive(process), timeoutMs)) {
            return true;
        }
        process.destroyForcibly();
        await(() -> !isAlive(process), KILL_TIMEOUT_MS);
        return false;
    }

    /** Ends a gateway with a second SIGTERM. SIGINT would not do, because a process that a script has started may ignore it. */
    public static boolean endWithoutDrain(final ProcessHandle process, final long timeoutMs) {
        process.destroy();
        pause(SECOND_SIGNAL_MS);
        return end(process, "TERM", timeoutMs);
    }

    /** Whether a process is running. A zombie process is not. */
    public static boolean isAlive(final ProcessHandle process) {
        return process.isAlive() && identity(process.pid()).isPresent();
    }

    /**
     * Distinguishes a process from all others that have or had the same id: its start time in clock ticks since boot, and
     * the boot id of the machine. It does not depend on the wall clock. On macOS it is the start time that the kernel has stored.
     *
     * @return empty if no process with this id is running
     */
    static Optional<String> identity(final long pid) {
        if (!HAS_PROC) {
            return ProcessHandle.of(pid).flatMap(process -> process.info().startInstant()).map(Instant::toString);
        }
        try {
            final String status = Files.readString(Path.of("/proc/" + pid + "/stat"));
            final String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ");
            return fields[STATE_FIELD].equals("Z") ? Optional.empty()
                : Optional.of(fields[START_FIELD] + " " + Files.readString(BOOT_ID).trim());
        } catch (final IOException e) {
            return Optional.empty();
        }
    }

    /** The command line of a process; empty if it has ended or belongs to another user. */
    public static String commandLine(final ProcessHandle process) {
        try {
            return HAS_PROC ? Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                : process.info().commandLine().orElse("");
        } catch (final IOException e) {
            return "";
        }
    }

    /** Waits for a condition. Returns false after the timeout or if interrupted. */
    public static boolean await(final BooleanSupplier condition, final long timeoutMs) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                return condition.getAsBoolean();
            }
            if (!pause(POLL_INTERVAL_MS)) {
                return false;
            }
        }
        return true;
    }

    /** Sleeps. Returns false if interrupted. */
    public static boolean pause(final long ms) {
        try {
            Thread.sleep(ms);
            return true;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Resident memory of a process and its descendants, in bytes; 0 if unknown. */
    public static long treeResidentBytes(final ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants()).mapToLong(Processes::residentBytes).sum();
    }

    /** Resident memory of a process, in bytes; shared pages are counted proportionally if possible. 0 if unknown. */
    public static long residentBytes(final ProcessHandle process) {
        final long proportional = kilobytes(Path.of("/proc/" + process.pid() + "/smaps_rollup"), "Pss:");
        return 1024 * (proportional > 0 ? proportional : kilobytes(Path.of("/proc/" + process.pid() + "/status"), "VmRSS:"));
    }

    /** A field of a file in /proc; 0 if it is unknown. */
    public static long kilobytes(final Path file, final String field) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .findFirst().orElse(0);
        } catch (final IOException | java.io.UncheckedIOException e) {
            return 0;
        }
    }
}
