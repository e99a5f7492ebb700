package io.bourse.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What Linux has counted for the whole machine since its start.
 *
 * @param contextSwitches of all processors
 * @param diskFlushes     of the caches of all disks
 * @param idleNs          of the average processor, including the waits for a disk. Linux only samples the busy times
 * @param timeNs          of {@link System#nanoTime}
 */
record MachineCounts(long contextSwitches, long diskFlushes, long idleNs, long timeNs) {
    /** Indexes among the words of the first line of /proc/stat. */
    private static final int IDLE_TIME = 4;
    private static final int DISK_WAIT_TIME = 5;
    private static final long NS_PER_TICK = 10_000_000;
    private static final String SWITCHES = "ctxt ";
    /** Index in the file {@code stat} of a block device, see Documentation/block/stat.rst of Linux. */
    private static final int FLUSHES_FIELD = 15;

    static MachineCounts read() throws IOException {
        long flushes = 0;
        try (Stream<Path> devices = Files.list(Path.of("/sys/block"))) {
            for (final Path device : devices.toList()) {
                final String[] fields = Files.readString(device.resolve("stat")).strip().split("\\s+");
                flushes += fields.length > FLUSHES_FIELD ? Long.parseLong(fields[FLUSHES_FIELD]) : 0;
            }
        }
        final List<String> lines = Files.readAllLines(Path.of("/proc/stat"));
        final String[] times = lines.getFirst().split("\\s+");
        final long idleTicks = Long.parseLong(times[IDLE_TIME]) + Long.parseLong(times[DISK_WAIT_TIME]);
        final long processorCount = lines.stream().filter(line -> line.matches("cpu\\d.*")).count();
        final long switches = lines.stream().filter(line -> line.startsWith(SWITCHES))
            .mapToLong(line -> Long.parseLong(line.substring(SWITCHES.length()))).sum();
        return new MachineCounts(switches, flushes, idleTicks * NS_PER_TICK / processorCount, System.nanoTime());
    }

    double idlePercentSince(final MachineCounts before) {
        return 100.0 * (idleNs - before.idleNs) / (timeNs - before.timeNs);
    }
}
