package io.bourse.node.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The memory that this process may use: that of the host, or less if a control group limits it. The JVM's own figure for free
 * memory does not serve, because it counts the page cache as used, and a member's log soon fills that.
 *
 * @param limit the bytes for all processes of the host or group
 * @param room  the bytes that they can still take before the kernel kills or throttles one
 */
public record HostMemory(long limit, long room) {
    /** On a system other than Linux. */
    public static final HostMemory UNKNOWN = new HostMemory(Long.MAX_VALUE, Long.MAX_VALUE);

    private static final long KILOBYTE = 1024;
    /** Version 1 shows a number above this for a group without a limit. */
    private static final long UNLIMITED = 1L << 62;

    /** The names in the two versions of control groups. The kernel cannot reclaim the two kinds of memory. */
    private enum Groups {
        VERSION_1("sys/fs/cgroup/memory", "\\d+:(.*,)?memory(,.*)?:.*", List.of("memory.limit_in_bytes"),
            "total_rss", "total_shmem"),
        VERSION_2("sys/fs/cgroup", "0::.*", List.of("memory.max", "memory.high"), "anon", "shmem");

        private final String mount;
        private final String membership;
        private final List<String> limitFiles;
        private final String anonymous;
        private final String shared;

        Groups(
            final String mount, final String membership, final List<String> limitFiles, final String anonymous,
            final String shared) {
            this.mount = mount;
            this.membership = membership;
            this.limitFiles = limitFiles;
            this.anonymous = anonymous;
            this.shared = shared;
        }

        /** The own group and all above it. A container may see its group as the root, although its name is longer. */
        Stream<HostMemory> read(final Path root) {
            final Path top = root.resolve(mount);
            return lines(root.resolve("proc/self/cgroup")).stream().filter(line -> line.matches(membership))
                .map(line -> top.resolve(line.split(":", 3)[2].substring(1)))
                .flatMap(own -> Stream.iterate(own, group -> group.startsWith(top), Path::getParent))
                .flatMap(this::readGroup);
        }

        /** In version 1, the statistics also have the limit of the groups above, which a container does not see. */
        private Stream<HostMemory> readGroup(final Path group) {
            final List<String> statistics = lines(group.resolve("memory.stat"));
            final long used = number(statistics, anonymous).orElse(0L) + number(statistics, shared).orElse(0L);
            final Stream<Long> own = limitFiles.stream().flatMap(file -> lines(group.resolve(file)).stream())
                .filter(line -> line.matches("\\d{1,18}")).map(Long::parseLong);
            return Stream.concat(own, number(statistics, "hierarchical_memory_limit").filter(limit -> limit < UNLIMITED).stream())
                .map(limit -> new HostMemory(limit, Math.max(0, limit - used)));
        }
    }

    /** Reads the present figures. */
    public static HostMemory read() {
        return read(Path.of("/"));
    }

    static HostMemory read(final Path root) {
        final List<String> host = lines(root.resolve("proc/meminfo"));
        final HostMemory whole = number(host, "MemTotal:").flatMap(total -> number(host, "MemAvailable:")
            .map(available -> new HostMemory(total * KILOBYTE, available * KILOBYTE))).orElse(UNKNOWN);
        return Stream.of(Groups.values()).flatMap(groups -> groups.read(root))
            .reduce(whole, (one, other) -> new HostMemory(Math.min(one.limit, other.limit), Math.min(one.room, other.room)));
    }

    private static Optional<Long> number(final List<String> lines, final String name) {
        return lines.stream().filter(line -> line.startsWith(name + " ")).findFirst()
            .map(line -> Long.parseLong(line.split(" +")[1]));
    }

    private static List<String> lines(final Path file) {
        try {
            return Files.readAllLines(file);
        } catch (final IOException absent) {
            return List.of();
        }
    }
}
