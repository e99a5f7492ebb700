package io.bourse.system;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

/**
 * A network device that returns each frame after a delay, as netem would in kernels that have it. It is a TAP device, see
 * tuntap.rst of Linux, and lasts as long as this process.
 */
final class DelayLine {
    static final String DEVICE = "delay0";
    static final long DELAY_MS = 30;

    private static final String CLONE_DEVICE = "/dev/net/tun";
    private static final int O_RDWR = 2;
    private static final long TUNSETIFF = 0x400454CAL;
    private static final short IFF_TAP_WITHOUT_INFORMATION = 0x1002;
    private static final int IFREQ_LENGTH = 40;
    private static final int IFREQ_FLAGS_OFFSET = 16;
    private static final int FRAME_LENGTH_MAX = 64 * 1024;
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private final ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    private final MethodHandle read = function("read", TRANSFER);
    private final MethodHandle write = function("write", TRANSFER);
    private final MemorySegment arriving = Arena.global().allocate(FRAME_LENGTH_MAX);
    private final MemorySegment leaving = Arena.global().allocate(FRAME_LENGTH_MAX);
    private final int descriptor;

    DelayLine() {
        descriptor = (int) call(function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT)),
            Arena.global().allocateFrom(CLONE_DEVICE), O_RDWR);
        final MemorySegment request = Arena.global().allocate(IFREQ_LENGTH, Long.BYTES);
        request.setString(0, DEVICE);
        request.set(JAVA_SHORT, IFREQ_FLAGS_OFFSET, IFF_TAP_WITHOUT_INFORMATION);
        final long result = call(function("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
            Linker.Option.firstVariadicArg(2)), descriptor, TUNSETIFF, request);
        if (result < 0) {
            throw new IllegalStateException("cannot create the device " + DEVICE + " with " + CLONE_DEVICE);
        }
        Thread.ofPlatform().daemon().name("delay-line").start(this::run);
    }

    static boolean isPossible() {
        return Files.isWritable(Path.of(CLONE_DEVICE));
    }

    private void run() {
        long length = call(read, descriptor, arriving, arriving.byteSize());
        while (length >= 0) {
            final byte[] frame = arriving.asSlice(0, length).toArray(JAVA_BYTE);
            timer.schedule(() -> send(frame), DELAY_MS, TimeUnit.MILLISECONDS);
            length = call(read, descriptor, arriving, arriving.byteSize());
        }
    }

    private void send(final byte[] frame) {
        call(write, descriptor, leaving.copyFrom(MemorySegment.ofArray(frame)), (long) frame.length);
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(final String name, final FunctionDescriptor signature, final Linker.Option... options) {
        final Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }

    private static long call(final MethodHandle function, final Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (final Throwable failure) {
            throw new IllegalStateException(failure);
        }
    }
}
