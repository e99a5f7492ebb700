package io.bourse.benchmarks.makers;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.load.LoadException;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.RequestDoneDecoder;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A session of the Java client whose calls block. Any rejection ends the benchmark. */
final class BinaryLine implements TradingListener, AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(20);

    final TradingClient client;
    private boolean hasFill;

    BinaryLine(final String address, final RestClient user, final int sessionId, final long nextReport) {
        client = new TradingClient(
            new TradingClientConfiguration(List.of(address), user.apiKey(), user.apiSecret(), sessionId, nextReport));
        await(client::isLoggedOn);
    }

    /** Sends the prepared request as soon as there is room for it. */
    void send() {
        await(() -> client.send() > 0);
    }

    void awaitResponses() {
        await(() -> client.unanswered() == 0);
    }

    void awaitFill() {
        await(() -> hasFill);
    }

    /** Reads reports until a time of {@link System#nanoTime}. */
    void awaitTime(final long timeNs) {
        await(() -> System.nanoTime() - timeNs >= 0);
    }

    @Override
    public void onFill(final FillDecoder report) {
        hasFill = true;
    }

    @Override
    public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
        if (isOwn && report.code() != 0) {
            onRequestNotExecuted(report.request(), report.code(), 0);
        }
    }

    @Override
    public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
        throw new LoadException("the exchange rejects a request of the binary protocol with the code " + code);
    }

    @Override
    public void close() {
        client.close();
    }

    private void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (client.isClosed() || System.nanoTime() - deadlineNs > 0) {
                throw new LoadException("the gateway does not respond in the binary protocol");
            }
            if (client.poll(this) == 0) {
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }
}
