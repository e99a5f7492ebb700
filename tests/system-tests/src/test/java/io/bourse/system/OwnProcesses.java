package io.bourse.system;

import io.bourse.deploy.process.Processes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All processes of one exchange under test, regardless of their parent: those that inherited its mark in the environment,
 * and servers that cleared their environment but have the data folder in their command line or as working directory.
 * Without {@code /proc}, they are those with the data folder in their command line, and their descendants.
 */
final class OwnProcesses {
    /** Environment variable that contains the mark. */
    static final String MARK_NAME = "BOURSE_TEST_MARK";

    private static final boolean HAS_PROC = Files.exists(Path.of("/proc/self"));

    private final String mark;
    private final String dataFolder;

    OwnProcesses(final String mark, final Path dataFolder) {
        this.mark = MARK_NAME + "=" + mark;
        this.dataFolder = dataFolder.toString();
    }

    /** The running processes. */
    List<ProcessHandle> alive() {
        if (!HAS_PROC) {
            final Pattern folder = Pattern.compile(Pattern.quote(dataFolder) + "(?![\\w.-])");
            return ProcessHandle.allProcesses().filter(process -> folder.matcher(Processes.commandLine(process)).find())
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants())).distinct().toList();
        }
        return ProcessHandle.allProcesses().filter(this::isOurs).toList();
    }

    /** One line per running process. */
    List<String> descriptions() {
        return alive().stream().map(process -> {
            final String commandLine = Processes.commandLine(process).replace('\0', ' ');
            return process.pid() + " " + commandLine.substring(0, Math.min(160, commandLine.length()));
        }).toList();
    }

    /**
     * Sends SIGKILL to all processes at once and waits for their end: a dying process can no longer be identified by its
     * mark.
     */
    void killAll() {
        final List<ProcessHandle> killed = alive();
        killed.forEach(ProcessHandle::destroyForcibly);
        Await.until("the end of all processes", Duration.ofSeconds(20),
            () -> killed.stream().noneMatch(ProcessHandle::isAlive));
    }

    /** CPU time of the running processes in ms, by thread name. */
    Map<String, Long> cpuMsByThread() {
        final Map<String, Long> cpuMs = new TreeMap<>();
        for (final ProcessHandle process : alive()) {
            final String[] threads = Path.of("/proc/" + process.pid() + "/task").toFile().list();
            for (final String thread : threads == null ? new String[0] : threads) {
                final String name = read(process.pid(), "task/" + thread + "/comm").trim();
                cpuMs.merge(name, cpuMs(read(process.pid(), "task/" + thread + "/stat")), Long::sum);
            }
        }
        return cpuMs;
    }

    /** CPU time of the running processes in ms. */
    long cpuMs() {
        return alive().stream().mapToLong(process -> cpuMs(read(process.pid(), "stat"))).sum();
    }

    /** Memory of the running processes in bytes. Shared pages are counted once. */
    long residentBytes() {
        return alive().stream().mapToLong(process -> proportionalKilobytes(process.pid()) * 1024).sum();
    }

    private boolean isOurs(final ProcessHandle process) {
        final long pid = process.pid();
        return pid != ProcessHandle.current().pid() && !isZombie(pid) &&
            (read(pid, "environ").contains(mark) || read(pid, "cmdline").contains(dataFolder + "/") ||
                workingFolder(pid).startsWith(dataFolder));
    }

    /**
     * Whether a process has ended but has not been reaped. A killed process becomes a zombie only when all its threads have
     * ended.
     */
    private static boolean isZombie(final long pid) {
        final String stat = read(pid, "stat");
        if (stat.isEmpty()) {
            return true;
        }
        final String[] threads = Path.of("/proc/" + pid + "/task").toFile().list();
        return stat.charAt(stat.lastIndexOf(')') + 2) == 'Z' && (threads == null || threads.length <= 1);
    }

    /** CPU time from the stat line of a process or thread. */
    private static long cpuMs(final String stat) {
        if (stat.isEmpty()) {
            return 0;
        }
        // After the name in parentheses the state is field 3, utime is 14 and stime 15, in ticks of 10 ms.
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return 10 * (Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
    }

    private static long proportionalKilobytes(final long pid) {
        try (Stream<String> lines = read(pid, "smaps_rollup").lines()) {
            return lines.filter(line -> line.startsWith("Pss:")).mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst().orElse(0);
        }
    }

    private static String workingFolder(final long pid) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + pid + "/cwd")).toString();
        } catch (final IOException ex) {
            return "";
        }
    }

    private static String read(final long pid, final String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/" + file), StandardCharsets.ISO_8859_1);
        } catch (final IOException ex) {
            return "";
        }
    }
}
