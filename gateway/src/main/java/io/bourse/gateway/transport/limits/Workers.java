package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs requests and other blocking calls outside of the event loops, each on a virtual thread and within the {@link Budget} of
 * its kind. Password hashes have platform threads, because they would occupy the carriers of all virtual threads.
 */
public final class Workers implements AutoCloseable {
    /** Concurrent password hashes. Each takes a core and 19 MiB. */
    static final int PASSWORD_THREADS = 2;
    /** Queued password hashes; further ones get 429. */
    static final int PASSWORD_QUEUE_MAX = 50;
    /** Queued and running password hashes of one client address; further ones get 429. */
    static final int PASSWORD_QUEUE_PER_ADDRESS_MAX = 10;

    private final ExecutorService executor =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("gateway-worker-", 0).factory());
    private final ThreadPoolExecutor passwords = new ThreadPoolExecutor(
        PASSWORD_THREADS, PASSWORD_THREADS, 10, TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(PASSWORD_QUEUE_MAX),
        Thread.ofPlatform().daemon().name("gateway-password-", 0).factory());
    private final Map<String, Integer> passwordsByNetwork = new ConcurrentHashMap<>();
    private final Map<Work, Budget> budgets = new EnumMap<>(Work.class);

    public Workers() {
        passwords.allowCoreThreadTimeOut(true);
        for (final Work work : Work.values()) {
            budgets.put(work, new Budget());
        }
    }

    /** Runs a read of the gateway itself from PostgreSQL or Redis. The future fails with 503 if the budget is used up. */
    public <T> CompletableFuture<T> submit(final Callable<T> call) {
        return submit(Work.INTERNAL, "", call);
    }

    /**
     * Runs a call for a client; never blocks. The future fails with 429 or 503 if the budget is used up.
     *
     * @param network of the client
     */
    public <T> CompletableFuture<T> submit(final Work work, final String network, final Callable<T> call) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        try {
            final Budget.Share share = budgets.get(work).admit(network);
            executor.execute(() -> run(() -> share.run(call), result));
        } catch (final RequestError refused) {
            result.completeExceptionally(refused);
        } catch (final RejectedExecutionException ex) {
            result.completeExceptionally(ServerCode.STOPPING.error("The gateway is stopping."));
        }
        return result;
    }

    /**
     * Runs a call that hashes a password and waits for it; 429 if too many are queued, of this client or in total.
     *
     * @param network of the client
     */
    public <T> T hashPassword(final String network, final Supplier<T> call) {
        try {
            if (passwordsByNetwork.merge(network, 1, Integer::sum) > PASSWORD_QUEUE_PER_ADDRESS_MAX) {
                throw tooManyLogins();
            }
            return CompletableFuture.supplyAsync(call, passwords).join();
        } catch (final RejectedExecutionException ex) {
            throw tooManyLogins();
        } finally {
            passwordsByNetwork.computeIfPresent(network, (key, count) -> count == 1 ? null : count - 1);
        }
    }

    private static RequestError tooManyLogins() {
        return RateCode.TOO_MANY_LOGINS.error("Too many logins at this moment.");
    }

    @Override
    public void close() {
        passwords.shutdown();
        executor.shutdownNow();
    }

    private static <T> void run(final Callable<T> call, final CompletableFuture<T> result) {
        try {
            result.complete(call.call());
        } catch (final Throwable ex) {
            result.completeExceptionally(ex);
        }
    }
}
