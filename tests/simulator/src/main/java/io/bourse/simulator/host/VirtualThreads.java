package io.bourse.simulator.host;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Creates virtual threads that the simulator runs itself, for which the JDK has no public interface. Threads of the JVM, such as
 * the one that cleans up after the garbage collector, sometimes hold a monitor that a simulated thread needs. The whole
 * simulation then waits for that monitor, so that the run does not depend on their timing.
 */
final class VirtualThreads {
    private static final int MONITOR_WAIT_SECONDS = 10;
    private static final Constructor<?> BUILDER;
    private static final Field STATE;
    private static final int BLOCKED;
    private static final int UNBLOCKED;
    /** The JDK resumes a thread with a lambda, whose only field is that thread. */
    private static final ClassValue<Field> THREAD = new ClassValue<>() {
        @Override
        protected Field computeValue(final Class<?> lambda) {
            return opened(lambda.getDeclaredFields()[0]);
        }
    };

    static {
        try {
            BUILDER = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder").getDeclaredConstructor(Executor.class);
            BUILDER.setAccessible(true);
            final Class<?> thread = Class.forName("java.lang.VirtualThread");
            STATE = opened(thread.getDeclaredField("state"));
            BLOCKED = opened(thread.getDeclaredField("BLOCKED")).getInt(null);
            UNBLOCKED = opened(thread.getDeclaredField("UNBLOCKED")).getInt(null);
        } catch (final ReflectiveOperationException | InaccessibleObjectException closed) {
            throw new IllegalStateException("The simulator cannot schedule virtual threads. Start the JVM with the options " +
                "in tests/simulator/jvm.options.", closed);
        }
    }

    private final BlockingQueue<Runnable> unblocked = new ArrayBlockingQueue<>(1);
    private final Executor scheduler;
    private volatile Runnable running;

    /** The scheduler gets a task whenever one of the threads can go on. */
    VirtualThreads(final Executor scheduler) {
        this.scheduler = scheduler;
    }

    Thread.Builder.OfVirtual builder() {
        try {
            return (Thread.Builder.OfVirtual) BUILDER.newInstance((Executor) this::onRunnable);
        } catch (final ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void onRunnable(final Runnable continuation) {
        if (continuation == running && state(continuation) == UNBLOCKED) {
            unblocked.add(continuation);
        } else {
            scheduler.execute(() -> run(continuation));
        }
    }

    private void run(final Runnable continuation) {
        running = continuation;
        continuation.run();
        for (int state = state(continuation); state == BLOCKED || state == UNBLOCKED; state = state(continuation)) {
            awaitMonitor();
            continuation.run();
        }
        running = null;
    }

    private void awaitMonitor() {
        final Runnable continuation;
        try {
            continuation = unblocked.poll(MONITOR_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
        if (continuation == null) {
            throw new IllegalStateException("a thread waits for a monitor whose owner is blocked");
        }
    }

    private static int state(final Runnable continuation) {
        try {
            return STATE.getInt(THREAD.get(continuation.getClass()).get(continuation));
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Field opened(final Field field) {
        field.setAccessible(true);
        return field;
    }
}
