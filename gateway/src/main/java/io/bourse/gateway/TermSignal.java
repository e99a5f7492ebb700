package io.bourse.gateway;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Handles SIGTERM in place of the JVM, whose shutdown hooks can neither tell it from SIGINT nor see a second signal. It uses
 * {@code sun.misc.Signal} by reflection, because the compiler's warning about that class cannot be suppressed.
 */
final class TermSignal {
    private final AtomicBoolean isReceived = new AtomicBoolean();
    private final Runnable first;
    private final Runnable stop;

    private TermSignal(final Runnable first, final Runnable stop) {
        this.first = first;
        this.stop = stop;
    }

    /** The first signal runs both actions in turn. A later one runs {@code stop} at once, because each has its own thread. */
    static void handle(final Runnable first, final Runnable stop) {
        try {
            final Class<?> signal = Class.forName("sun.misc.Signal");
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            final Object onSignal = MethodHandleProxies.asInterfaceInstance(handler, MethodHandles.dropArguments(
                MethodHandles.lookup().bind(new TermSignal(first, stop), "onSignal", MethodType.methodType(void.class)), 0,
                signal));
            signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance("TERM"), onSignal);
        } catch (final ReflectiveOperationException missing) {
            throw new IllegalStateException("SIGTERM cannot be handled: use a JVM with jdk.unsupported and no -Xrs", missing);
        }
    }

    private void onSignal() {
        final boolean isFirst = isReceived.compareAndSet(false, true);
        try {
            if (isFirst) {
                first.run();
            }
        } finally {
            stop.run();
        }
    }
}
