package io.bourse.media;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The cores of {@code --cores}. Each has one thread of the order path, and all other threads of the process are kept off them.
 * Linux only.
 */
public final class DedicatedCores implements AutoCloseable {
    /** A thread inherits the core of the thread that starts it. It is moved away within this time, in ns. */
    private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Path TASKS = Path.of("/proc/self/task");
    /** The length of cpu_set_t, in bytes. */
    private static final int MASK_LENGTH = 128;

    private final List<Integer> numbers;
    private final Map<Integer, Integer> taskByCore = new HashMap<>();
    private volatile boolean isClosed;

    private DedicatedCores(final List<Integer> numbers) {
        this.numbers = List.copyOf(numbers);
    }

    /** Dedicates cores that {@link #validate} has accepted; none for an empty list. */
    public static DedicatedCores of(final List<Integer> numbers) {
        final DedicatedCores cores = new DedicatedCores(numbers);
        if (!numbers.isEmpty()) {
            Thread.ofPlatform().name("core-sweeper").daemon().start(cores::run);
        }
        return cores;
    }

    /**
     * Checks the value of {@code --cores}.
     *
     * @throws IllegalArgumentException if it has too many cores, one twice, or one that this process may not use
     */
    public static void validate(final List<Integer> numbers, final int countMax) {
        if (numbers.isEmpty()) {
            return;
        }
        if (!Files.isDirectory(TASKS)) {
            throw new IllegalArgumentException("--cores needs Linux");
        }
        final long usableCount = numbers.stream().distinct().filter(n -> n >= 0 && Native.ALLOWED.get(n)).count();
        if (numbers.size() > countMax || usableCount < numbers.size()) {
            throw new IllegalArgumentException(
                "--cores must name up to " + countMax + " different ones of the cores " + Native.ALLOWED + ", not " + numbers);
        }
    }

    /** The core at an index of the list; {@link Core#SHARED} beyond its end. Each is for one agent. */
    public Core at(final int index) {
        return index < numbers.size() ? new Core(this, numbers.get(index)) : Core.SHARED;
    }

    /** Number of cores. */
    public int count() {
        return numbers.size();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (!numbers.isEmpty()) {
            sweep();
        }
    }

    /** Gives a core to the calling thread. A thread that had it before loses it. */
    synchronized void pin(final int number) {
        try {
            final Path task = Files.readSymbolicLink(Path.of("/proc/thread-self"));
            taskByCore.put(number, Integer.valueOf(task.getFileName().toString()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        sweep();
    }

    private void run() {
        while (!isClosed) {
            sweep();
            LockSupport.parkNanos(SWEEP_INTERVAL_NS);
        }
    }

    private synchronized void sweep() {
        final BitSet others = (BitSet) Native.ALLOWED.clone();
        numbers.forEach(others::clear);
        for (final File task : TASKS.toFile().listFiles()) {
            final int id = Integer.parseInt(task.getName());
            final BitSet own = new BitSet();
            taskByCore.forEach((number, owner) -> own.set(number, owner == id));
            // It fails only for a thread that has just ended.
            Native.call(Native.SET, id, isClosed || own.isEmpty() && others.isEmpty() ? Native.ALLOWED :
                own.isEmpty() ? others : own);
        }
    }

    /** Linked at the first use, which takes a tenth of a second. */
    private static final class Native {
        private static final MethodHandle SET = link("sched_setaffinity");
        private static final BitSet ALLOWED = call(link("sched_getaffinity"), 0, new BitSet());

        @SuppressWarnings("restricted")
        private static MethodHandle link(final String name) {
            final Linker linker = Linker.nativeLinker();
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS));
        }

        /** Returns the mask after the call. */
        private static BitSet call(final MethodHandle function, final int taskId, final BitSet cores) {
            try (Arena arena = Arena.ofConfined()) {
                final MemorySegment mask =
                    arena.allocate(MASK_LENGTH, Long.BYTES).copyFrom(MemorySegment.ofArray(cores.toLongArray()));
                function.invokeExact(taskId, (long) MASK_LENGTH, mask);
                return BitSet.valueOf(mask.toArray(ValueLayout.JAVA_LONG));
            } catch (final Throwable impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }
}
