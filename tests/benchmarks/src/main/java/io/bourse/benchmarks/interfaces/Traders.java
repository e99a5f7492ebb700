package io.bourse.benchmarks.interfaces;

import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.client.rest.RestClient;
import io.bourse.load.LoadClient;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.load.LoadMarket;
import io.bourse.load.OrderMix;
import io.bourse.load.OrderProtocol;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** New users who send resting orders, cancels, and one order in ten that trades. They leave no order behind. */
final class Traders implements AutoCloseable {
    static final int STEADY_RATE = 1_000;
    private static final int USERS = 10;
    /** Even a demo takes only 500 orders in ten seconds from an account at /api/v3. */
    private static final int BINANCE_USERS = 50;
    private static final int RESTING_PERCENT = 50;
    private static final int TAKING_PERCENT = 10;

    final RestClient[] users;
    final LoadGenerator load;
    private final LoadClient client;
    private Thread steady;

    Traders(final LoadMarket market, final OrderProtocol protocol, final int pendingMax)
        throws IOException, InterruptedException {
        users = market.newUsers(protocol == OrderProtocol.BINANCE || protocol == OrderProtocol.WEBSOCKET ? BINANCE_USERS : USERS);
        client = protocol.connect(market, users, pendingMax);
        load = new LoadGenerator(client,
            new OrderMix(RESTING_PERCENT, TAKING_PERCENT, users.length, market.middleTicks(), market.unitLots(), 1));
    }

    /** Sends at the steady rate on another thread until it is closed. */
    void tradeSteadily() {
        steady = Thread.ofPlatform().daemon().start(() -> load.atRate(STEADY_RATE, TimeUnit.HOURS.toNanos(1)));
    }

    void requireTrading() {
        if (!steady.isAlive()) {
            throw new LoadException("the market has stopped trading during a measurement");
        }
    }

    @Override
    public void close() {
        load.stop();
        if (steady != null) {
            MeasuredExchange.await("the traders stop", () -> !steady.isAlive());
        }
        client.close();
        for (final RestClient user : users) {
            user.delete("/api/v1/orders").ok();
        }
    }
}
