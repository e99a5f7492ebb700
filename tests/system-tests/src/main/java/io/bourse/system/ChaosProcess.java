package io.bourse.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process of the exchange on its own host. It can be restarted with the same command. */
final class ChaosProcess {
    private final String name;
    private final List<String> command;
    private final Path logFile;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private Process process;
    private boolean isHeld;
    private long endedNs;
    private int startCount;
    private long startedMs;
    private long startedNs;

    ChaosProcess(final String name, final List<String> command, final Path logFile) {
        this(name, name, command, logFile);
    }

    /** One of several processes on a host. */
    ChaosProcess(final String host, final String name, final List<String> command, final Path logFile) {
        this.name = name;
        this.command = new ArrayList<>(ChaosNetwork.prefix(host));
        this.command.addAll(command);
        this.logFile = logFile;
    }

    String name() {
        return name;
    }

    /** Sets an environment variable for subsequent starts. */
    synchronized void environment(final String variable, final String value) {
        environment.put(variable, value);
    }

    synchronized void clearEnvironment() {
        environment.clear();
    }

    /** Kills the process, and keeps the supervisor from starting it. */
    void holdDown() {
        hold(true);
        kill();
    }

    synchronized void start() {
        if (isAlive()) {
            return;
        }
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
        // Environment variables of the user must not affect the server.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("PG") || variable.startsWith("JAVA"));
        builder.environment().put("LC_ALL", "C");
        builder.environment().putAll(environment);
        try {
            process = builder.start();
            startCount++;
            startedMs = System.currentTimeMillis();
            startedNs = System.nanoTime();
            endedNs = 0;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    synchronized boolean isAlive() {
        return process != null && process.isAlive();
    }

    synchronized long pid() {
        return process.pid();
    }

    /** Time of the last start, by the system clock. */
    synchronized long startedMs() {
        return startedMs;
    }

    /** Time of the last start, by the clock that is used for the times of faults. */
    synchronized long startedNs() {
        return startedNs;
    }

    synchronized int startCount() {
        return startCount;
    }

    /** While a process is held, the supervisor does not start it. */
    synchronized void hold(final boolean isToBeHeld) {
        isHeld = isToBeHeld;
    }

    /** Restarts the process if it ended at least {@code delayNs} ago. Returns whether it did. */
    synchronized boolean superviseAt(final long nowNs, final long delayNs) {
        if (isAlive() || isHeld || process == null) {
            return false;
        }
        if (endedNs == 0) {
            endedNs = nowNs;
        }
        if (nowNs - endedNs < delayNs) {
            return false;
        }
        start();
        return true;
    }

    /** Sends SIGKILL and waits for the end of the process. */
    void kill() {
        final Process victim;
        synchronized (this) {
            victim = process;
        }
        if (victim != null) {
            victim.destroyForcibly();
            await(victim, 20);
        }
    }

    /** Stops the process gracefully. Returns whether it ended in time. */
    boolean stop(final String signal) {
        hold(true);
        if (!isAlive()) {
            return true;
        }
        signal(signal);
        // A second SIGTERM spares a gateway its drain.
        final boolean hasEnded = await(process, 1);
        if (!hasEnded) {
            signal(signal);
        }
        if (await(process, 20)) {
            return true;
        }
        kill();
        return false;
    }

    /** Sends a signal to the process and its descendants. */
    void signal(final String signal) {
        final List<Long> pids = new ArrayList<>(List.of(pid()));
        if (signal.equals("STOP") || signal.equals("CONT")) {
            process.descendants().forEach(child -> pids.add(child.pid()));
        }
        pids.forEach(pid -> Shell.attempt("/bin/sh", "-c", "kill -" + signal + " " + pid));
    }

    /** Exit code of the last process; -1 while it is running. */
    synchronized int exitCode() {
        return process == null || process.isAlive() ? -1 : process.exitValue();
    }

    private static boolean await(final Process process, final int seconds) {
        try {
            return process.waitFor(seconds, TimeUnit.SECONDS);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
