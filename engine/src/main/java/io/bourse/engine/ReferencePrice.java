package io.bourse.engine;

/**
 * The price around which an instrument is protected: the time-weighted average of its trade prices over the last complete
 * window (docs/clients/matching.md#price-protection). It needs no timer, because reading it accounts for the time since the last
 * trade.
 */
final class ReferencePrice {
    /** Longest window. Its square must fit into 63 bits. */
    static final int WINDOW_MAX_MS = 3_600_000;
    static final long NS_PER_MS = 1_000_000;

    /** 0: the reference is the last price. */
    int windowMs;
    /** Newest price that counts; 0: none yet. */
    long lastTicks;
    /** The reference during the window that begins at startMs. */
    long windowTicks;
    long startMs;
    /** The part of the window that is in the sum. */
    long summedMs;
    /** The sum of price x time may exceed 63 bits, so it is kept as sumQuotient x windowMs + sumRemainder. */
    long sumQuotient;
    long sumRemainder;
    private final Expiries clock;

    ReferencePrice(final Expiries clock) {
        this.clock = clock;
    }

    /** The reference at engine time; 0: none. */
    long ticks() {
        final long elapsedMs = elapsedMs();
        if (elapsedMs >= 2L * windowMs) {
            return lastTicks;
        }
        if (elapsedMs < windowMs) {
            return windowTicks;
        }
        final long restMs = windowMs - summedMs;
        return sumQuotient + lastTicks / windowMs * restMs + (sumRemainder + lastTicks % windowMs * restMs) / windowMs;
    }

    /** Sets the reference and forgets all earlier prices. */
    void restart(final long priceTicks) {
        lastTicks = priceTicks;
        beginWindow(clock.nowNs / NS_PER_MS, priceTicks);
    }

    void onTrade(final long priceTicks, final boolean isSelfTrade) {
        if (windowMs == 0) {
            lastTicks = priceTicks;
        } else if (lastTicks == 0) {
            restart(priceTicks);
        } else if (!isSelfTrade) {
            sumUntilNow();
            lastTicks = priceTicks;
        }
    }

    private void sumUntilNow() {
        if (elapsedMs() >= windowMs) {
            beginWindow(startMs + elapsedMs() / windowMs * windowMs, ticks());
        }
        final long durationMs = elapsedMs() - summedMs;
        sumQuotient += lastTicks / windowMs * durationMs;
        sumRemainder += lastTicks % windowMs * durationMs;
        summedMs += durationMs;
    }

    private void beginWindow(final long newStartMs, final long referenceTicks) {
        startMs = newStartMs;
        windowTicks = referenceTicks;
        summedMs = 0;
        sumQuotient = 0;
        sumRemainder = 0;
    }

    private long elapsedMs() {
        return clock.nowNs / NS_PER_MS - startMs;
    }
}
