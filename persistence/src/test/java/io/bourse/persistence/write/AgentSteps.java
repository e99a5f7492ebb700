package io.bourse.persistence.write;

import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.fail;

/** Steps agents on the thread of the test. */
public final class AgentSteps {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int BATCH_EVENTS = 500;

    private AgentSteps() {
    }

    public static PersistenceAgent agent(final Postgres database, final EventLog log) {
        return agent(() -> database.open("test"), log);
    }

    public static PersistenceAgent agent(final PersistenceAgent.Connector connector, final EventLog log) {
        return new PersistenceAgent(connector, log::open, SystemNanoClock.INSTANCE, BATCH_EVENTS, 0,
            Layout.LOCK_KEY);
    }

    /** Steps an agent until the database has the whole log. */
    public static void drain(final PersistenceAgent agent, final Postgres database, final EventLog log) {
        try (History history = new History(database, java.time.InstantSource.system())) {
            awaitWith(agent, () -> history.appliedEventSequence() == log.eventSequence());
        }
    }

    /** Writes the whole log with a new agent. */
    public static void apply(final Postgres database, final EventLog log) {
        final PersistenceAgent agent = agent(database, log);
        drain(agent, database, log);
        agent.onClose();
    }

    /** Steps an agent until the condition holds. The condition is checked whenever the agent is idle. */
    static void awaitWith(final PersistenceAgent agent, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (true) {
            if (agent.doWork() == 0) {
                if (condition.getAsBoolean()) {
                    return;
                }
                LockSupport.parkNanos(1_000_000);
            }
            if (System.nanoTime() > deadlineNs) {
                fail("nothing came of it within " + TimeUnit.NANOSECONDS.toSeconds(DEADLINE_NS) + " s");
            }
        }
    }
}
