package io.bourse.engine.oracle;

import io.bourse.engine.EngineLimits;
import io.bourse.engine.RejectReason;

import java.lang.reflect.RecordComponent;
import java.util.Map;

/** Changes limits. Their codes count the components of {@link EngineLimits}, then client sessions and quote sets, twice. */
final class NaiveLimits {
    static final int COUNT = 26;

    private static final Map<Integer, Integer> MAXIMA = Map.of(2, 380, 3, 16_384, 7, 1_024, 25, 256, 26, 256);

    private NaiveLimits() {
    }

    static RejectReason set(final NaiveEngine oracle, final int gateways, final int code, final int value) {
        final NaiveState state = oracle.state;
        final Map<Integer, Integer> used = Map.of(1, state.accounts.size() - 1, 2, oracle.assetCount(),
            3, state.instruments.size(), 4, state.open.size(), 7, gateways, 12, oracle.transfers.pending.size(),
            13, state.blockedSessions.size(), 23, state.sessions.size(), 24, state.quoteSets.size());
        if (code < 1 || code > COUNT || value < Math.max(1, used.getOrDefault(code, 1)) ||
            value > MAXIMA.getOrDefault(code, 50_000_000)) {
            return RejectReason.INVALID_SETTING;
        }
        switch (code) {
            case 23 -> state.sessionsMax = value;
            case 24 -> state.quoteSetsMax = value;
            case 25 -> state.sessionsOfAccountMax = value;
            case 26 -> state.quoteSetsOfAccountMax = value;
            default -> state.limits = with(state.limits, code, value);
        }
        return null;
    }

    private static EngineLimits with(final EngineLimits limits, final int code, final int value) {
        final RecordComponent[] components = EngineLimits.class.getRecordComponents();
        final Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = i + 1 == code ? value : components[i].getAccessor().invoke(limits);
            }
            return (EngineLimits) EngineLimits.class.getConstructors()[0].newInstance(values);
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
