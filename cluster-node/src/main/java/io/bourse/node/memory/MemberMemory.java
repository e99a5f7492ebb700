package io.bourse.node.memory;

import io.aeron.Aeron;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The memory of a member, in bytes, and what it allows.
 *
 * @param heapMax  the size to which its heap can grow
 * @param heapUsed the objects in its heap, including garbage
 * @param heapLive the objects that the last collection of old objects has left
 * @param limit    the memory of its host or container
 * @param room     its share of the memory that is still free there
 */
public record MemberMemory(long heapMax, long heapUsed, long heapLive, long limit, long room) {
    /** From this share of the heap on, an operator should raise it. */
    public static final int HEAP_WARNING_PERCENT = 70;

    private static final long MEGABYTE = 1 << 20;
    /** A member's code, threads and buffers outside its heap, and those of its snapshot writer. */
    private static final long OUTSIDE_HEAPS = 512 * MEGABYTE;
    /** The writer outside its heap, and the growth of the member meanwhile. */
    private static final long WRITER_RESERVE = 160 * MEGABYTE;
    private static final long WRITER_YOUNG_GENERATION = 32 * MEGABYTE;
    private static final int TYPE_ID_BASE = 1_560;
    private static final List<String> LABELS = List.of("heap maximum", "heap used", "heap live", "limit", "room");

    /** Measures this process, which shares the free memory of its host with other members. */
    public static MemberMemory measure(final int membersOnHost) {
        final Runtime runtime = Runtime.getRuntime();
        final long live = ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getCollectionUsage).filter(Objects::nonNull).mapToLong(MemoryUsage::getUsed).sum();
        final HostMemory host = HostMemory.read();
        return new MemberMemory(
            runtime.maxMemory(), runtime.totalMemory() - runtime.freeMemory(), live, host.limit(), host.room() / membersOnHost);
    }

    /** Reads the counters of a member's media driver. A member that is starting has none. */
    public static Optional<MemberMemory> read(final CountersReader counters) {
        final Map<Integer, Long> values = new HashMap<>();
        counters.forEach((id, typeId, key, label) -> values.put(typeId - TYPE_ID_BASE, counters.getCounterValue(id)));
        return IntStream.range(0, LABELS.size()).allMatch(values::containsKey)
            ? Optional.of(new MemberMemory(values.get(0), values.get(1), values.get(2), values.get(3), values.get(4)))
            : Optional.empty();
    }

    /** The memory with which a full heap still leaves room for the snapshot writer. */
    public long limitNeeded() {
        return 2 * heapMax + OUTSIDE_HEAPS;
    }

    /** Whether the heap should be raised. */
    public boolean isHeapLow() {
        return heapLive > heapMax / 100 * HEAP_WARNING_PERCENT;
    }

    /** The heap for a snapshot writer. With it, the writer fails by itself before the kernel has to kill a process. */
    public long writerHeap() {
        return Math.min(heapMax, room - WRITER_RESERVE);
    }

    /** Whether a second copy of the state fits into that heap. A quarter is added, because tables are copied when they grow. */
    public boolean hasRoomForWriter() {
        return writerHeap() >= Math.min(heapMax, heapUsed + heapUsed / 4 + WRITER_YOUNG_GENERATION);
    }

    static List<AtomicCounter> newCounters(final Aeron aeron) {
        return IntStream.range(0, LABELS.size())
            .<AtomicCounter>mapToObj(i -> aeron.addCounter(TYPE_ID_BASE + i, "memory of the process: " + LABELS.get(i))).toList();
    }

    void publish(final List<AtomicCounter> counters) {
        final long[] values = {heapMax, heapUsed, heapLive, limit, room};
        IntStream.range(0, values.length).forEach(i -> counters.get(i).setRelease(values[i]));
    }
}
