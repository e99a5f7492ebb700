package io.bourse.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The processor time that Linux has counted for the processes of one role.
 *
 * @param totalUs includes the threads and child processes that have ended, such as a vacuum of PostgreSQL
 */
record ProcessorTime(long totalUs, Map<Task, Long> usByThread) {
    private static final long US_PER_TICK = 10_000;
    /** The place of utime among the fields after the name in a file {@code stat}; stime follows it. */
    private static final int USER_TIME_FIELD = 11;
    private static final int CHILDREN_TIME_FIELD = 13;

    /** A thread, of whose name Linux keeps 15 characters. */
    record Task(String id, String name) {
    }

    /** What a role has used for one message. */
    record PerMessage(double totalUs, String busiestThread, double busiestUs) {
    }

    static ProcessorTime read(final List<ProcessHandle> processes) {
        final Map<Task, Long> usByThread = new HashMap<>();
        long totalUs = 0;
        for (final ProcessHandle process : processes) {
            final Path folder = Path.of("/proc", Long.toString(process.pid()));
            for (final int field : List.of(USER_TIME_FIELD, CHILDREN_TIME_FIELD)) {
                totalUs += stat(folder, field).values().stream().mapToLong(Long::longValue).sum();
            }
            threads(folder).forEach(thread -> usByThread.putAll(stat(thread, USER_TIME_FIELD)));
        }
        return new ProcessorTime(totalUs, usByThread);
    }

    PerMessage since(final ProcessorTime before, final long messageCount) {
        final Map.Entry<String, Long> busiest = usByThread.entrySet().stream()
            .map(each -> Map.entry(each.getKey().name(), each.getValue() - before.usByThread.getOrDefault(each.getKey(), 0L)))
            .max(Map.Entry.comparingByValue()).orElse(Map.entry("", 0L));
        return new PerMessage(
            (double) (totalUs - before.totalUs) / messageCount, busiest.getKey(), (double) busiest.getValue() / messageCount);
    }

    private static List<Path> threads(final Path process) {
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            return threads.toList();
        } catch (final IOException | UncheckedIOException ended) {
            return List.of();
        }
    }

    /** The result is empty for a process or thread that has ended. */
    private static Map<Task, Long> stat(final Path folder, final int field) {
        try {
            final String stat = Files.readString(folder.resolve("stat"));
            final int nameEnd = stat.lastIndexOf(')');
            final String[] fields = stat.substring(nameEnd + 2).split(" ");
            return Map.of(new Task(folder.getFileName().toString(), stat.substring(stat.indexOf('(') + 1, nameEnd)),
                (Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1])) * US_PER_TICK);
        } catch (final IOException ended) {
            return Map.of();
        }
    }
}
