package io.bourse.gateway.testing;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A {@link TradingClient} polled on the test thread. Subclasses override further callbacks. */
public class PolledClient implements TradingListener, AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(40);

    public final TradingClient client;
    public final List<String> disconnects = new ArrayList<>();
    private final BooleanSupplier hasResponse;
    private long executedCount;
    private long refusedCount;

    public PolledClient(final TradingClientConfiguration configuration) {
        client = new TradingClient(configuration);
        hasResponse = () -> client.isLoggedOn() && client.unanswered() == 0;
    }

    public PolledClient(final RestClient user, final int... ports) {
        this(new TradingClientConfiguration(IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).toList(),
            user.apiKey(), user.apiSecret(), 1, 0, 30_000, 0, null));
    }

    /** Polls until a condition holds. */
    public void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            if (client.isClosed() || System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("waited in vain; disconnects: " + disconnects);
            }
            if (client.poll(this) == 0) {
                LockSupport.parkNanos(1);
            }
        }
    }

    /** Polls until the client is logged on and all its requests have their responses. */
    public void awaitResponses() {
        await(hasResponse);
    }

    /** Sends an order on instrument 1 that expires at once. */
    public long sendOrder() {
        client.newOrder().instrumentId(1).side(Side.BUY).price(100).quantity(1).timeInForce(TimeInForce.IOC);
        return client.send();
    }

    /** Sends orders in batches and waits for their responses. */
    public void exchangeOrders(final int batchCount, final int batchLength) {
        awaitResponses();
        for (int batch = 0; batch < batchCount; batch++) {
            for (int i = 0; i < batchLength; i++) {
                assertTrue(sendOrder() > 0);
            }
            awaitResponses();
        }
    }

    public long executedCount() {
        return executedCount;
    }

    public long refusedCount() {
        return refusedCount;
    }

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        executedCount += report.code() == 0 ? 1 : 0;
    }

    @Override
    public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
        refusedCount++;
    }

    @Override
    public void onDisconnected(final int code, final String reason) {
        disconnects.add(reason);
    }

    @Override
    public void close() {
        client.close();
    }
}
