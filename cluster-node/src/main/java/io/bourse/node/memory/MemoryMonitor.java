package io.bourse.node.memory;

import io.aeron.Aeron;
import org.agrona.concurrent.status.AtomicCounter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;

/** Publishes the memory of a member for operators, and warns when its heap becomes small. Any thread may use it. */
public final class MemoryMonitor {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemoryMonitor.class);

    private final String name;
    private final int membersOnHost;
    private final List<AtomicCounter> counters;
    private boolean isWarned;
    private volatile MemberMemory latest;

    /** Takes the first measurement. */
    public MemoryMonitor(final String name, final int membersOnHost, final Aeron aeron) {
        this.name = name;
        this.membersOnHost = membersOnHost;
        counters = MemberMemory.newCounters(aeron);
        look();
    }

    /** Measures now. */
    public synchronized MemberMemory look() {
        final MemberMemory memory = MemberMemory.measure(membersOnHost);
        memory.publish(counters);
        if (memory.isHeapLow() && !isWarned) {
            LOGGER.warn("{}: its state fills {} MB of a heap of {} MB, and it exits when that is full. Raise the heap of all "
                + "members, and restart them in turn.", name, memory.heapLive() >> 20, memory.heapMax() >> 20);
        }
        isWarned = memory.isHeapLow();
        latest = memory;
        return memory;
    }

    /** The last measurement. */
    public MemberMemory latest() {
        return latest;
    }
}
