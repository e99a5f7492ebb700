package io.bourse.deploy.process;

import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A part of this process that is restarted after it ends unexpectedly, with the delay of {@link RestartPause}. */
public final class RestartedPart implements AutoCloseable {
    /** Starts the part and returns a handle that closes it. */
    @FunctionalInterface
    public interface Starter {
        /** @param onEnd receives the reason if the part ends unexpectedly */
        AutoCloseable start(Consumer<Throwable> onEnd);
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(RestartedPart.class);

    private final String name;
    private final Starter starter;
    private final Executor executor;
    private final Progress progress;
    private final RestartPause pause = new RestartPause();
    private AutoCloseable running;
    private volatile int starts;
    private long startedNs;
    private volatile boolean isClosed;

    private RestartedPart(final String name, final Starter starter, final Executor executor, final Progress progress) {
        this.name = name;
        this.starter = starter;
        this.executor = executor;
        this.progress = progress;
    }

    /**
     * Starts a part.
     *
     * @param executor runs the restarts
     * @throws RuntimeException if the first start fails
     */
    public static RestartedPart start(
        final String name, final Starter starter, final Executor executor, final Progress progress) {
        final RestartedPart part = new RestartedPart(name, starter, executor, progress);
        part.start();
        progress.step(name + " runs");
        return part;
    }

    @Override
    public void close() {
        isClosed = true;
        synchronized (this) {
            CloseHelper.close(running);
        }
    }

    private synchronized void start() {
        if (isClosed) {
            return;
        }
        final int start = starts + 1;
        starts = start;
        startedNs = System.nanoTime();
        running = null;
        running = starter.start(failure -> executor.execute(() -> onEnd(start, failure)));
    }

    private void onEnd(final int ended, final Throwable failure) {
        final long pauseMs;
        synchronized (this) {
            if (isClosed || ended != starts) {
                return;
            }
            // Ignore further notifications about the same run, such as those caused by closing it.
            starts = ended + 1;
            CloseHelper.quietClose(running);
            running = null;
            pauseMs = pause.after(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs));
        }
        final boolean isLasting = failure instanceof NodeException known && MemberExit.needsOperator(known.exit().code());
        LOGGER.error("{} has ended", name, failure);
        progress.step(name + " has ended: " + failure + (isLasting ? "; it is not restarted automatically"
            : "; it is started again after " + pauseMs + " ms"));
        if (isLasting || Processes.await(() -> isClosed, pauseMs)) {
            return;
        }
        try {
            start();
        } catch (final RuntimeException refused) {
            final int start = starts;
            executor.execute(() -> onEnd(start, refused));
        }
    }
}
