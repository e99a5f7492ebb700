package io.bourse.media;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

/**
 * Gives the threads of the order path a short time slice. A thread that wakes on a busy core otherwise waits some milliseconds
 * for the end of the running slice, for example that of PostgreSQL or of a compiler. From Linux 6.12 on, the thread with the
 * shorter slice runs first. Its share of the processor stays the same, so this needs no privilege. Earlier kernels ignore it.
 */
public final class ShortSlices {
    private static final long SLICE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    /** The number of sched_setattr, which most C libraries do not offer. That of sched_getattr follows it. */
    private static final Map<String, Long> SET_BY_PLATFORM = Map.of("Linux amd64", 314L, "Linux aarch64", 274L);
    /** The length of a struct sched_attr, and the offset of its sched_runtime. */
    private static final long ATTRIBUTES_LENGTH = 48;
    private static final long RUNTIME_OFFSET = 24;

    private ShortSlices() {
    }

    /** Makes the threads of a factory shorten their slice before they run their task. */
    public static ThreadFactory of(final ThreadFactory threads) {
        return task -> threads.newThread(() -> {
            shorten();
            task.run();
        });
    }

    private static void shorten() {
        final Long set = SET_BY_PLATFORM.get(System.getProperty("os.name") + " " + System.getProperty("os.arch"));
        if (set == null) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment attributes = arena.allocate(ATTRIBUTES_LENGTH, Long.BYTES);
            call(set + 1, attributes, ATTRIBUTES_LENGTH);
            attributes.set(JAVA_LONG, RUNTIME_OFFSET, SLICE_NS);
            call(set, attributes, 0);
        } catch (final Throwable refused) {
            // A sandbox may forbid the call. The thread then keeps the usual slice, which only costs latency.
        }
    }

    private static void call(final long number, final MemorySegment attributes, final long length) throws Throwable {
        final long result = (long) Native.SYSCALL.invokeExact(number, 0L, attributes, length, 0L);
        if (result != 0) {
            throw new IllegalStateException("system call " + number + " has failed");
        }
    }

    /** It is loaded only on Linux. */
    private static final class Native {
        @SuppressWarnings("restricted")
        static final MethodHandle SYSCALL = Linker.nativeLinker().downcallHandle(
            Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    }
}
