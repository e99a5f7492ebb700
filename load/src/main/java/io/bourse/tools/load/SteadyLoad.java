package io.bourse.tools.load;

import io.bourse.client.rest.RestClient;
import org.agrona.collections.LongHashSet;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.UUID;

/**
 * Sends new orders and cancels at a steady rate through the binary protocol on its own thread. No order trades, so that each
 * has a row in PostgreSQL that can be compared with the acknowledgements.
 */
public final class SteadyLoad {
    /**
     * Comparison of the acknowledged orders with those in PostgreSQL.
     *
     * @param acknowledged number of acknowledged orders
     * @param lost         number of acknowledged orders that are missing in PostgreSQL
     * @param doubled      number of orders in PostgreSQL that were not acknowledged
     */
    public record Comparison(int acknowledged, int lost, int doubled) {
    }

    /** Number of users, with one connection each. {@code TradingClient} allows 1,024 pending requests per connection. */
    private static final int USERS = 10;
    /** Percentage of new orders; the remaining requests are cancels. */
    private static final int NEW_ORDERS = 60;
    private static final String ORDERS =
        "select order_id from orders join accounts using (account_id) where external_id = any (?)";

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final ExchangeAddress exchange;
    private final RestClient[] users;
    private final Thread thread;
    private volatile RuntimeException failure;

    private SteadyLoad(final LoadMarket market, final int rate, final long durationNs)
        throws IOException, InterruptedException {
        this.exchange = market.exchange();
        this.users = market.newUsers(USERS);
        final BinaryLoadClient client = new BinaryLoadClient(market, users);
        final OrderMix mix = new OrderMix(NEW_ORDERS, 0, USERS, market.middleTicks(), market.unitLots(), System.nanoTime());
        final LoadGenerator generator = new LoadGenerator(client, mix, acknowledgements::onAnswer);
        thread = Thread.ofPlatform().daemon().name("load").unstarted(() -> {
            try (client) {
                generator.atRate(rate, durationNs);
            } catch (final RuntimeException e) {
                failure = e;
            }
        });
    }

    /**
     * Creates the users and starts sending.
     *
     * @param dataFolder data folder of the running exchange
     * @param market     symbol of a market in which nobody else trades
     * @param rate       requests per second
     * @param durationNs duration of the schedule; the load ends when all requests are answered
     * @throws LoadException if the exchange rejects the users or their logons
     */
    public static SteadyLoad start(final Path dataFolder, final String market, final int rate, final long durationNs)
        throws IOException, InterruptedException {
        final SteadyLoad load = new SteadyLoad(LoadMarket.of(dataFolder, market), rate, durationNs);
        load.thread.start();
        return load;
    }

    /** The acknowledgements so far. The object is updated while the load runs. */
    public Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    /**
     * Whether requests are still to be sent or pending.
     *
     * @throws LoadException if the exchange no longer answers
     */
    public boolean isRunning() {
        final boolean isRunning = thread.isAlive();
        if (failure != null) {
            throw failure;
        }
        return isRunning;
    }

    /** Compares the acknowledged orders with PostgreSQL, which must have stored all events. */
    public Comparison compareWithPostgres() throws IOException, SQLException {
        final LongHashSet missing = acknowledgements.orderIds();
        final int acknowledged = missing.size();
        int doubled = 0;
        try (Connection connection = exchange.connectToPostgres();
            PreparedStatement query = connection.prepareStatement(ORDERS)) {
            query.setArray(1, connection.createArrayOf(
                "uuid", Arrays.stream(users).map(user -> UUID.fromString(user.userId())).toArray()));
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    doubled += missing.remove(rows.getLong(1)) ? 0 : 1;
                }
            }
        }
        return new Comparison(acknowledged, missing.size(), doubled);
    }
}
