package io.bourse.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * What Linux has counted for the whole machine since its start.
 *
 * @param contextSwitches of all processors
 * @param diskFlushes     of the caches of all disks
 */
record MachineCounts(long contextSwitches, long diskFlushes) {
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
        final long switches = Files.readAllLines(Path.of("/proc/stat")).stream().filter(line -> line.startsWith(SWITCHES))
            .mapToLong(line -> Long.parseLong(line.substring(SWITCHES.length()))).sum();
        return new MachineCounts(switches, flushes);
    }
}
