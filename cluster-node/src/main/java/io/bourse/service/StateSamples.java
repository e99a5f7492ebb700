package io.bourse.service;

import io.bourse.accounts.Accounts;
import io.bourse.engine.Engine;

import java.util.concurrent.TimeUnit;

/**
 * Hashes the live state in small pieces, because hashing a large one at once would pause trading. Engine time selects the piece,
 * so all members hash the same one after the same log entry. They compare the combined hash of each minute.
 */
final class StateSamples {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long ROUNDS_PER_REPORT = TimeUnit.MINUTES.toNanos(1) / ROUND_NS;

    private final Engine engine;
    private final Accounts accounts;
    private final StateAudit audit;
    private long lastRound = -1;
    private long combinedHash;
    /** False in the minute in which this member has started, of whose samples it may have missed some. */
    private boolean hasWholeMinute;

    StateSamples(final Engine engine, final Accounts accounts, final StateAudit audit) {
        this.engine = engine;
        this.accounts = accounts;
        this.audit = audit;
    }

    /** Called after a log entry has been executed. */
    void onApplied(final long logPosition) {
        final long round = round();
        if (round == lastRound) {
            return;
        }
        if (round / ROUNDS_PER_REPORT != lastRound / ROUNDS_PER_REPORT) {
            if (hasWholeMinute) {
                audit.onSamples(logPosition, combinedHash);
            }
            hasWholeMinute = lastRound >= 0;
            combinedHash = 0;
        }
        lastRound = round;
        combinedHash = StateAudit.mix(combinedHash + hash());
    }

    /** The hash of all events, of all users, and of the present piece of the engine's state. */
    long hash() {
        return StateAudit.mix(audit.eventHash() + StateAudit.mix(accounts.stateHash() + engine.sampleHash(round())));
    }

    private long round() {
        return engine.timestampNs() / ROUND_NS;
    }
}
