package io.bourse.persistence.examples;

import io.bourse.client.AeronConnection;
import io.bourse.client.ClientOptions;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventHandler;
import io.bourse.client.EventStreamReader;
import io.bourse.config.ClusterOptions;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.TradeDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Copies every trade into a second database, exactly once. Rows and checkpoint are committed together, so the program may be
 * killed at any time. It needs only the module {@code client} and a JDBC driver. See docs/operate/history.md.
 */
public final class TradeCopy implements EventHandler {
    private static final int EVENTS_PER_COMMIT = 10_000;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final PreparedStatement insert;

    /** The cluster, the key and the second database. */
    @Command(name = "trade-copy", mixinStandardHelpOptions = true)
    private static final class Options extends ClientOptions {
        @Option(names = "--to", required = true, paramLabel = "URL", description = "JDBC URL of the second database.")
        private String url;

        @Override
        protected void validate() {
            // The driver validates the URL.
        }
    }

    private TradeCopy(final PreparedStatement insert) {
        this.insert = insert;
    }

    /** Runs until it is stopped or fails. A new start continues after the last commit. */
    public static void main(final String[] arguments) throws SQLException {
        final Options options = ClusterOptions.read(new Options(), arguments);
        if (options.isHelp()) {
            return;
        }
        final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.ADMIN.prefix());
        try (Connection database = DriverManager.getConnection(options.url);
            PreparedStatement insert = database.prepareStatement("insert into copied_trades values (?, ?, ?, ?, ?)");
            PreparedStatement move = database.prepareStatement("update copy_checkpoint set epoch = ?, event_sequence = ?," +
                " start_position = ?, next_position = ?, chain_hash = ?");
            AeronConnection aeron = AeronConnection.connect(options.aeronDir(), options.endpoints());
            EventStreamReader events =
                new EventStreamReader(aeron.aeron(), options.endpoints(), key, prepare(database), new TradeCopy(insert))) {
            database.setAutoCommit(false);
            final IdleStrategy idle = aeron.idleStrategy();
            while (!Thread.currentThread().isInterrupted()) {
                final int count = events.poll(EVENTS_PER_COMMIT);
                if (count > 0) {
                    final EventCheckpoint at = events.checkpoint();
                    add(move, at.epoch(), at.eventSequence(), at.startPosition(), at.nextPosition(), at.chainHash());
                    insert.executeBatch();
                    move.executeBatch();
                    database.commit();
                }
                idle.idle(count);
            }
        }
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length, final EventCheckpoint checkpoint) {
        if (header.wrap(buffer, offset).templateId() == TradeDecoder.TEMPLATE_ID) {
            trade.wrapAndApplyHeader(buffer, offset, header);
            add(insert, trade.instrumentId(), trade.tradeId(), trade.priceTicks(), trade.quantityLots(),
                trade.header().timestampNs());
        }
    }

    /** Creates the tables if they are missing, and returns the checkpoint. */
    private static EventCheckpoint prepare(final Connection database) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.execute("create table if not exists copied_trades (instrument_id bigint, trade_id bigint," +
                " price_ticks bigint, quantity_lots bigint, timestamp_ns bigint, primary key (instrument_id, trade_id))");
            statement.execute("create table if not exists copy_checkpoint (epoch bigint, event_sequence bigint," +
                " start_position bigint, next_position bigint, chain_hash bigint)");
            final ResultSet row = statement.executeQuery("select * from copy_checkpoint");
            if (row.next()) {
                return new EventCheckpoint(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5));
            }
            statement.execute("insert into copy_checkpoint values (0, 0, 0, 0, 0)");
            return new EventCheckpoint();
        }
    }

    private static void add(final PreparedStatement statement, final long... values) {
        try {
            for (int i = 0; i < values.length; i++) {
                statement.setLong(i + 1, values[i]);
            }
            statement.addBatch();
        } catch (final SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
