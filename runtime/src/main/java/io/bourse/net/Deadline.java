package io.bourse.net;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Limits the time of a whole network call. The timeouts of libraries are for one read, or end with the headers of a response. */
public final class Deadline {
    private Deadline() {
    }

    /**
     * Makes the call on a virtual thread, whose interruption closes the socket that it waits for.
     *
     * @throws SocketTimeoutException if the call is not complete within the limit
     * @throws InterruptedIOException if this thread is interrupted, which it remains
     * @throws IOException            if the call throws it, or another checked exception, which is then the cause
     */
    public static <T> T of(final Duration limit, final Callable<T> call) throws IOException {
        return of(limit, () -> false, call);
    }

    /**
     * Like {@link #of(Duration, Callable)}, but the limit begins again while the call makes progress.
     *
     * @param hasProgressed tells whether it has made some since the last question
     */
    public static <T> T of(final Duration limit, final BooleanSupplier hasProgressed, final Callable<T> call) throws IOException {
        final FutureTask<T> task = new FutureTask<>(call);
        Thread.startVirtualThread(task);
        try {
            return await(task, limit, hasProgressed);
        } catch (final ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw failure.getCause() instanceof IOException known ? known : new IOException(failure.getCause());
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            task.cancel(true);
        }
    }

    private static <T> T await(final FutureTask<T> task, final Duration limit, final BooleanSupplier hasProgressed)
        throws SocketTimeoutException, ExecutionException, InterruptedException {
        while (true) {
            try {
                return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            } catch (final TimeoutException late) {
                if (!hasProgressed.getAsBoolean()) {
                    throw new SocketTimeoutException("no complete response within " + limit.toSeconds() + " s");
                }
            }
        }
    }
}
