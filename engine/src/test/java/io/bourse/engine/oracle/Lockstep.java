package io.bourse.engine.oracle;

import io.bourse.engine.EngineLimits;

/** Executes each command on both engine and oracle and compares their events. */
public final class Lockstep {
    private final NaiveEngine oracle;
    private final EngineDriver driver;

    public Lockstep(final EngineLimits limits) {
        oracle = new NaiveEngine(limits);
        driver = new EngineDriver(limits);
    }

    /** Executes a gateway's next command. Returns a description of the difference, or null if there is none. */
    public String execute(final int gatewayId, final Command command) {
        oracle.execute(gatewayId, command);
        driver.execute(gatewayId, command);
        return driver.recorder.log.isSame(oracle.state.log) ? null
            : command + "\nevents of the engine:\n" + driver.recorder.log + "events of the oracle:\n" + oracle.state.log;
    }

    /** Uses a nonce without a command, if the oracle accepts it. The engine must accept it too. */
    public boolean admitOnce(final Command nonce) {
        final boolean isNew = oracle.admitOnce(nonce);
        if (isNew && !driver.engine.admitOnce(null, nonce.accountId(), nonce.field(0), nonce.field(1))) {
            throw new AssertionError("only the oracle accepts " + nonce);
        }
        return isNew;
    }

    /** Whether the oracle finds a command of this time late. */
    public boolean isLate(final long timestampNs, final long deadlineNs) {
        return deadlineNs < timestampNs || deadlineNs < oracle.state.nowNs;
    }

    /** Whether a client session is connected to a gateway in the oracle. */
    public boolean isConnected(final long accountId, final long sessionId, final int gatewayId) {
        return oracle.state.sessions.stream()
            .anyMatch(it -> it.accountId == accountId && it.id == sessionId && it.gateway == gatewayId);
    }

    /** An order is looked up at a time. */
    public void lookUp(final long timestampNs) {
        if (oracle.state.rules >= 10 && timestampNs > oracle.state.nowNs) {
            oracle.state.nowNs = timestampNs;
        }
        driver.engine.advanceTime(timestampNs);
    }

    /** See {@link io.bourse.engine.Engine#lastInSequence}. */
    public long lastInSequence(final int gatewayId) {
        return driver.engine.lastInSequence(gatewayId);
    }

    /** Returns the engine's state hash. */
    public long stateHash() {
        return driver.engine.stateHash();
    }
}
