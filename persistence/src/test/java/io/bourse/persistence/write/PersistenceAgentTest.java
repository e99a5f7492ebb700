package io.bourse.persistence.write;

import io.bourse.client.EventSource;
import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.query.Consistency;
import io.bourse.persistence.query.History;
import io.bourse.schema.BalanceCause;
import io.bourse.schema.CloseReason;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.testing.FreePorts;
import io.bourse.testing.Seeds;
import io.bourse.wire.EventFrame;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static io.bourse.persistence.database.TestPostgres.count;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PersistenceAgentTest {
    private static final int ACCOUNTS = 7;
    private static final long SEED = Seeds.seed();

    private final EventLog log = new EventLog();
    private Postgres database;

    @BeforeEach
    void newDatabase() throws Exception {
        database = TestPostgres.shared().newDatabase();
    }

    @Test
    void shouldWriteEverythingOnceAndAddUp() {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(10_000);

        AgentSteps.apply(database, log);

        assertComplete(market);
    }

    @Test
    void shouldWriteEverythingOnceWhenConnectionsBreakAroundCommits() {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(6_000);
        final BreakingConnections connections = new BreakingConnections(database, SEED);
        final PersistenceAgent agent = AgentSteps.agent(connections, log);

        AgentSteps.drain(agent, database, log);
        agent.onClose();

        assertTrue(connections.brokenBefore() > 0, "no commit was broken before it happened");
        assertTrue(connections.brokenAfter() > 0, "no commit was broken after it happened");
        assertComplete(market);
    }

    @Test
    void shouldGoOnWhenItsBackendIsKilled() throws Exception {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(3_000);
        final PersistenceAgent agent = AgentSteps.agent(database, log);
        for (int kill = 0; kill < 3; kill++) {
            for (int step = 0; step < 7; step++) {
                agent.doWork();
            }
            TestPostgres.killConnections(database);
            market.run(1_000);
        }

        AgentSteps.drain(agent, database, log);
        agent.onClose();

        assertComplete(market);
    }

    @Test
    @Tag("stores")
    void shouldGoOnWhenPostgresRestarts(@TempDir final Path folder) throws Exception {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(3_000);
        final EmbeddedPostgres first = TestPostgres.start(folder, FreePorts.tcp());
        final int port = first.getPort();
        database = TestPostgres.of(first);
        Migrations.run(database);
        final PersistenceAgent agent = AgentSteps.agent(database, log);
        AgentSteps.drain(agent, database, log);
        market.run(1_000);
        agent.doWork();
        first.close();
        for (int step = 0; step < 50; step++) {
            agent.doWork();
        }
        try (EmbeddedPostgres second = TestPostgres.start(folder, port)) {
            assertEquals(port, second.getPort());
            AgentSteps.drain(agent, database, log);
            assertComplete(market);
            agent.onClose();
        }
    }

    @Test
    void shouldFillTheNextBatchAndNoMoreWhilePostgresWrites() throws Exception {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(10_000);
        final AtomicInteger taken = new AtomicInteger();
        final PersistenceAgent agent = new PersistenceAgent(
            () -> database.open("test"),
            (from, handler) -> log.open(from, (buffer, offset, length, place) -> {
                taken.incrementAndGet();
                handler.onEvent(buffer, offset, length, place);
            }),
            SystemNanoClock.INSTANCE, 500, 0, Layout.LOCK_KEY);
        try (Connection other = TestPostgres.open(database); Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("lock table orders in share mode");

            AgentSteps.awaitWith(agent, () -> taken.get() > 500);

            assertEquals(0, count(database, "select event_sequence from consumer_checkpoint"));
            assertTrue(taken.get() < 1_500, "took " + taken);
            other.rollback();
        }
        AgentSteps.drain(agent, database, log);
        agent.onClose();
        assertComplete(market);
    }

    @Test
    void shouldEndAnOldBatchWithACommandWhoseEventsHaveArrived() {
        new SimulatedMarket(log, SEED, ACCOUNTS).run(3_000);
        final Set<Long> commandEnds = new HashSet<>(Set.of(0L));
        final Set<Long> stored = new HashSet<>();
        final AtomicLong clockNs = new AtomicLong();
        final PersistenceAgent agent = new PersistenceAgent(
            () -> database.open("test"),
            (from, handler) -> log.open(from, (buffer, offset, length, place) -> {
                if (EventFrame.templateId(buffer, offset) == CommandResultDecoder.TEMPLATE_ID) {
                    commandEnds.add(place.eventSequence());
                }
                handler.onEvent(buffer, offset, length, place);
            }),
            () -> clockNs.addAndGet(PersistenceAgent.INCOMPLETE_COMMAND_NS_MAX), 500, 1, Layout.LOCK_KEY);

        try (History history = new History(database, java.time.InstantSource.system())) {
            AgentSteps.awaitWith(agent, () -> {
                stored.add(history.appliedEventSequence());
                return stored.contains(log.eventSequence());
            });
        }
        agent.onClose();

        assertTrue(commandEnds.containsAll(stored), stored::toString);
    }

    @Test
    void shouldStandByWhileAnotherInstanceWritesAndTakeOverWhenItEnds() throws Exception {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(1_000);
        final PersistenceAgent first = AgentSteps.agent(database, log);
        final PersistenceAgent second = AgentSteps.agent(database, log);
        AgentSteps.drain(first, database, log);
        market.run(1_000);
        for (int step = 0; step < 10; step++) {
            assertEquals(0, second.doWork());
        }
        AgentSteps.drain(first, database, log);
        first.onClose();
        market.run(1_000);

        AgentSteps.drain(second, database, log);
        second.onClose();

        assertComplete(market);
    }

    @Test
    void shouldGiveWayToAnInstanceThatHasWrittenPastIt() throws Exception {
        final SimulatedMarket market = new SimulatedMarket(log, SEED, ACCOUNTS).run(1_000);
        final PersistenceAgent first = AgentSteps.agent(database, log);
        AgentSteps.drain(first, database, log);
        market.run(1_000);
        // The second writer gets hold of the lock, as after a partition in which the first one's session was ended.
        final Custody custody = new Custody();
        final EventBatch batch = new EventBatch(custody);
        try (Connection connection = database.open("second")) {
            connection.setAutoCommit(false);
            batch.begin(CheckpointTable.read(Postgres.dsl(connection)));
            custody.load(Postgres.dsl(connection));
            final EventSource source = log.open(batch.from(), batch);
            do {
                source.poll(1);
            } while (batch.size() < 500 || !batch.endsCommand());
            assertTrue(CheckpointTable.move(Postgres.dsl(connection), batch.from(), batch.to(), 0));
            batch.write(connection, Postgres.dsl(connection), new BlockStore());
            connection.commit();
        }

        AgentSteps.drain(first, database, log);
        first.onClose();

        assertComplete(market);
    }

    @Test
    void shouldTellUntilWhenAllEventsAreStored() {
        final long beginMs = log.timeNs() / 1_000_000;
        final AtomicLong quietUntilMs = new AtomicLong();
        final AtomicLong clockNs = new AtomicLong();
        final PersistenceAgent agent = new PersistenceAgent(() -> database.open("test"), (from, handler) -> {
            final EventSource source = log.open(from, handler);
            return new EventSource() {
                @Override
                public int poll(final int limit) {
                    return source.poll(limit);
                }

                @Override
                public long quietUntilNs() {
                    return quietUntilMs.get() * 1_000_000;
                }

                @Override
                public void close() {
                    source.close();
                }
            };
        }, () -> clockNs.addAndGet(10_000_000), 500, 0, Layout.LOCK_KEY);
        try (History history = new History(database, InstantSource.system())) {
            log.asset(1, "SOL", 9).result();
            AgentSteps.awaitWith(agent, () -> history.progress().equals(new History.Progress(2, beginMs)));
            quietUntilMs.set(beginMs + 7_000);
            AgentSteps.awaitWith(agent, () -> history.progress().equals(new History.Progress(2, beginMs + 7_000)));
            quietUntilMs.set(0);
            log.at((beginMs + 9_000) * 1_000_000).asset(2, "USDC", 6).result();
            AgentSteps.awaitWith(agent, () -> history.progress().equals(new History.Progress(4, beginMs + 9_000)));
        }
        agent.onClose();
    }

    @Test
    void shouldNeverShowHalfACommand() throws Exception {
        log.asset(1, "SOL", 9).result();
        log.account(1, new java.util.UUID(1, 1)).result();
        final PersistenceAgent agent = AgentSteps.agent(database, log);
        AgentSteps.drain(agent, database, log);
        log.balance(1, 1, 5, 0, 5, 0, BalanceCause.DEPOSIT);
        for (int step = 0; step < 20; step++) {
            agent.doWork();
        }
        assertEquals(0, count(database, "select count(*) from ledger_entries"));

        log.result();

        AgentSteps.drain(agent, database, log);
        agent.onClose();
        assertEquals(2, count(database, "select count(*) from ledger_entries"));
    }

    @Test
    void shouldStopBeforeRowsThatPostgresRefusesAndKeepEverythingEarlier() throws Exception {
        log.asset(1, "SOL", 9).result();
        log.asset(2, "USDC", 6).result();
        final long lastGood = log.eventSequence();
        log.asset(3, "SOL", 9).result();
        log.asset(4, "BTC", 8).result();
        final PersistenceAgent agent = AgentSteps.agent(database, log);

        final AgentTerminationException stopped = assertThrows(
            AgentTerminationException.class, () -> AgentSteps.drain(agent, database, log));
        agent.onClose();

        assertTrue(stopped.getCause().getMessage().contains("assets_symbol_key"), stopped.getCause().getMessage());
        assertEquals(2, count(database, "select count(*) from assets"));
        assertEquals(lastGood, count(database, "select event_sequence from consumer_checkpoint"));
    }

    @Test
    void shouldStopBeforeEventsThatItDoesNotKnow() throws Exception {
        log.asset(1, "SOL", 9).result();
        final long lastGood = log.eventSequence();
        log.unknown();
        log.asset(2, "USDC", 6).result();
        final PersistenceAgent agent = AgentSteps.agent(database, log);

        final AgentTerminationException stopped = assertThrows(
            AgentTerminationException.class, () -> AgentSteps.drain(agent, database, log));
        agent.onClose();

        assertTrue(stopped.getCause().getMessage().contains("template=199"), stopped.getCause().getMessage());
        assertEquals(lastGood, count(database, "select event_sequence from consumer_checkpoint"));
    }

    @Test
    void shouldStopWhenEventsContradictTheRows() throws Exception {
        log.accepted(1, 1, "", 1, Side.SELL, 1, 10, 0, TimeInForce.GTC).orderResult(1, OrderStatus.NEW);
        log.cancelled(1, 1, 0, CloseReason.REQUESTED).result();
        final long lastGood = log.eventSequence();
        AgentSteps.apply(database, log);
        log.cancelled(1, 1, 0, CloseReason.REQUESTED).result();
        final PersistenceAgent agent = AgentSteps.agent(database, log);

        assertThrows(AgentTerminationException.class, () -> AgentSteps.drain(agent, database, log));
        agent.onClose();

        assertEquals(lastGood, count(database, "select event_sequence from consumer_checkpoint"));
    }

    @Test
    void shouldStopAtAStreamThatIsNotTheOneItKnows() {
        new SimulatedMarket(log, SEED, ACCOUNTS);
        AgentSteps.apply(database, log);
        final EventLog other = new EventLog();
        new SimulatedMarket(other.gatewayLoggedOn(), SEED + 1, ACCOUNTS).run(1_000);
        final PersistenceAgent agent = AgentSteps.agent(database, other);

        assertThrows(AgentTerminationException.class, () -> AgentSteps.drain(agent, database, other));
        agent.onClose();
    }

    private void assertComplete(final SimulatedMarket market) {
        try (History history = new History(database, InstantSource.system())) {
            final Consistency consistency = history.consistency();
            assertTrue(consistency.holds(), consistency + " " + market + " -Dseed=" + SEED);
            assertEquals(log.eventSequence(), consistency.eventSequence());
            assertEquals(market.orderCount(), consistency.orderCount());
            assertEquals(market.tradeCount(), consistency.tradeCount());
            assertTrue(consistency.tradeCount() > 0);
            assertEquals(List.of("SOL", "USDC"), consistency.assets().stream().map(Consistency.AssetMoney::symbol).toList());
            assertEquals(market.tradeCount(), count(database, "select sum(trade_count) from klines_1m"));
        } catch (final SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
