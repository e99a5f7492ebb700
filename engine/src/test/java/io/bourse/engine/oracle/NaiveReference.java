package io.bourse.engine.oracle;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/** The reference price of an instrument, from the whole history of its prices. */
final class NaiveReference {
    long windowMs;
    private final NaiveState state;
    /** Price changes, keyed by time in milliseconds. */
    private final TreeMap<Long, Long> history = new TreeMap<>();
    private long firstPrice;

    NaiveReference(final NaiveState state) {
        this.state = state;
    }

    void restart(final long price) {
        firstPrice = price;
        history.clear();
        history.put(nowMs(), price);
    }

    void onTrade(final long price, final boolean own) {
        if (windowMs == 0 || firstPrice == 0) {
            restart(price);
        } else if (!own) {
            history.put(nowMs(), price);
        }
    }

    /** The mean of the last complete window; 0: there is no price. */
    long price() {
        if (windowMs == 0 || nowMs() - history.firstKey() < windowMs) {
            return firstPrice;
        }
        long untilMs = nowMs() - (nowMs() - history.firstKey()) % windowMs;
        final long beginMs = untilMs - windowMs;
        BigInteger sum = BigInteger.ZERO;
        while (untilMs > beginMs) {
            final Map.Entry<Long, Long> price = history.lowerEntry(untilMs);
            final long fromMs = Math.max(beginMs, price.getKey());
            sum = sum.add(BigInteger.valueOf(price.getValue()).multiply(BigInteger.valueOf(untilMs - fromMs)));
            untilMs = fromMs;
        }
        return sum.divide(BigInteger.valueOf(windowMs)).longValueExact();
    }

    private long nowMs() {
        return state.nowNs / 1_000_000;
    }
}
