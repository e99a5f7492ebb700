package io.bourse.node.election;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The counter through which any process of a member's host asks it to hand over. It holds the outcome of the last request as an
 * ordinal, or a negative number while a request is pending.
 */
public final class HandoverToggle {
    private static final int TYPE_ID = 1_550;
    /** The request for any successor. Those for the members 0, 1 and so on count down from it. */
    private static final long ANY_SUCCESSOR = -1;
    /** Longer than all steps of a {@link Handover} together. */
    private static final long RESPONSE_NS_MAX = 4 * Handover.STEP_NS_MAX;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final AtomicCounter counter;

    HandoverToggle(final Aeron aeron) {
        counter = aeron.addCounter(TYPE_ID, "bourse handover toggle");
    }

    /**
     * Asks the member whose media driver has this directory to hand over, and waits for the outcome.
     *
     * @param successorId empty for the follower that is furthest ahead
     * @param isRunning   whether the member still runs
     */
    public static HandoverOutcome request(
        final Path aeronDirectory, final OptionalInt successorId, final BooleanSupplier isRunning) {
        final File file = aeronDirectory.resolve(CncFileDescriptor.CNC_FILE).toFile();
        if (!file.exists()) {
            return HandoverOutcome.NO_RESPONSE;
        }
        // A mapping of its own stays valid if the member stops meanwhile.
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, "cnc");
        try {
            final DirectBuffer layout = CncFileDescriptor.createMetaDataBuffer(mapped);
            final CountersReader counters = new CountersReader(CncFileDescriptor.createCountersMetaDataBuffer(mapped, layout),
                CncFileDescriptor.createCountersValuesBuffer(mapped, layout));
            return Counters.ofType(counters, TYPE_ID).mapToObj(id -> new AtomicCounter(counters.valuesBuffer(), id)).findFirst()
                .map(toggle -> request(toggle, successorId.orElse(MemberStatus.NOBODY), isRunning))
                .orElse(HandoverOutcome.NO_RESPONSE);
        } finally {
            IoUtil.unmap(mapped);
        }
    }

    boolean isRequested() {
        return counter.get() < 0;
    }

    /** The successor that the pending request names, or {@link MemberStatus#NOBODY}. */
    int wantedId() {
        return (int) (ANY_SUCCESSOR - counter.get()) + MemberStatus.NOBODY;
    }

    void respond(final HandoverOutcome outcome) {
        counter.set(outcome.ordinal());
    }

    private static HandoverOutcome request(final AtomicCounter toggle, final int successorId, final BooleanSupplier isRunning) {
        final long last = toggle.get();
        if (last < 0) {
            return HandoverOutcome.IN_PROGRESS;
        }
        final long request = ANY_SUCCESSOR - (successorId - MemberStatus.NOBODY);
        final boolean isPlaced = toggle.compareAndSet(last, request);
        if (!isPlaced) {
            return HandoverOutcome.IN_PROGRESS;
        }
        final long startNs = System.nanoTime();
        while (toggle.get() < 0 && isRunning.getAsBoolean() && System.nanoTime() - startNs < RESPONSE_NS_MAX) {
            LockSupport.parkNanos(POLL_NS);
        }
        // A member that was only paused must not hand over when nobody expects it any more.
        toggle.compareAndSet(request, HandoverOutcome.NO_RESPONSE.ordinal());
        final long outcome = toggle.get();
        return outcome < 0 ? HandoverOutcome.IN_PROGRESS : HandoverOutcome.values()[(int) outcome];
    }
}
