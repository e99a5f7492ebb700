package io.bourse.simulator.host;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Interrupts its threads in the order of their start. The executor of the JDK does that in the order of identity hashes. */
final class ThreadPerTask extends AbstractExecutorService {
    private final Set<Thread> threads = new LinkedHashSet<>();
    private final ThreadFactory factory;
    private boolean isShutdown;

    ThreadPerTask(final ThreadFactory factory) {
        this.factory = factory;
    }

    @Override
    public void execute(final Runnable action) {
        if (isShutdown) {
            throw new RejectedExecutionException();
        }
        final Thread thread = factory.newThread(() -> {
            try {
                action.run();
            } finally {
                threads.remove(Thread.currentThread());
            }
        });
        threads.add(thread);
        thread.start();
    }

    @Override
    public void shutdown() {
        isShutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        threads.forEach(Thread::interrupt);
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown && threads.isEmpty();
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit) {
        return JdkCalls.poll(this::isTerminated, unit.toNanos(timeout));
    }
}
