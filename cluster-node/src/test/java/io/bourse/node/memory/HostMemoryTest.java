package io.bourse.node.memory;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HostMemoryTest {
    private static final long GIGABYTE = 1 << 30;

    @TempDir
    private Path root;

    @BeforeEach
    void describeHost() throws IOException {
        write("proc/meminfo", "MemTotal:       16777216 kB\nMemFree:          1000 kB\nMemAvailable:    8388608 kB\n");
    }

    @Test
    void shouldTakeTheLowestLimitOfTheGroupsAboveAndIgnoreThePageCache() throws IOException {
        write("proc/self/cgroup", "0::/pods/member\n");
        write("sys/fs/cgroup/pods/member/memory.max", "max\n");
        write("sys/fs/cgroup/pods/memory.max", 4 * GIGABYTE + "\n");
        write("sys/fs/cgroup/pods/memory.stat", "anon " + GIGABYTE + "\nfile " + 3 * GIGABYTE + "\nshmem 5\nanon_thp 9\n");

        assertEquals(new HostMemory(4 * GIGABYTE, 3 * GIGABYTE - 5), HostMemory.read(root));
    }

    @Test
    void shouldFindTheGroupOfAContainerAtTheRoot() throws IOException {
        write("proc/self/cgroup", "5:cpu:/\n4:memory:/docker/3f2a\n0::/\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", 2 * GIGABYTE + "\n");
        write("sys/fs/cgroup/memory/memory.stat", "rss 1\ntotal_rss " + GIGABYTE + "\ntotal_shmem 0\n");

        assertEquals(new HostMemory(2 * GIGABYTE, GIGABYTE), HostMemory.read(root));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pods/member", "pods"})
    void shouldCountTheLimitAtWhichTheKernelThrottles(final String group) throws IOException {
        write("proc/self/cgroup", "0::/pods/member\n");
        write("sys/fs/cgroup/" + group + "/memory.max", 6 * GIGABYTE + "\n");
        write("sys/fs/cgroup/" + group + "/memory.high", 4 * GIGABYTE + "\n");
        write("sys/fs/cgroup/" + group + "/memory.stat", "anon " + 7 * GIGABYTE / 2 + "\n");

        assertEquals(new HostMemory(4 * GIGABYTE, GIGABYTE / 2), HostMemory.read(root));
    }

    @Test
    void shouldCountTheLimitOfAGroupThatAContainerDoesNotSee() throws IOException {
        write("proc/self/cgroup", "4:memory:/pods/member\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
        write("sys/fs/cgroup/memory/memory.stat",
            "hierarchical_memory_limit " + 4 * GIGABYTE + "\ntotal_rss " + 7 * GIGABYTE / 2 + "\n");

        assertEquals(new HostMemory(4 * GIGABYTE, GIGABYTE / 2), HostMemory.read(root));
    }

    @Test
    void shouldTakeTheHostWithoutALimit() throws IOException {
        write("proc/self/cgroup", "4:memory:/\n");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
        write("sys/fs/cgroup/memory/memory.stat", "hierarchical_memory_limit 9223372036854771712\n");

        assertEquals(new HostMemory(16 * GIGABYTE, 8 * GIGABYTE), HostMemory.read(root));
        assertEquals(HostMemory.UNKNOWN, HostMemory.read(root.resolve("another-system")));
    }

    private void write(final String name, final String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }
}
