package io.bourse.benchmarks.failover;

import io.bourse.client.Instrument;
import io.bourse.load.LoadMarket;

/** What a maker quotes. Each quote changes both prices, and is too large for the takers to fill. */
final class Quote {
    static final int SET_ID = 1;
    static final int FILLS_PER_SECOND_MAX = 100_000;
    /** All quotes lie within this distance from the middle. */
    static final int REACH_TICKS = 10;
    private static final int UNITS = 1_000;

    private final LoadMarket market;
    private long count;

    Quote(final LoadMarket market) {
        this.market = market;
    }

    Instrument instrument() {
        return market.instrument();
    }

    /** Moves both sides. */
    void next() {
        count++;
    }

    long bidTicks() {
        return market.middleTicks() - distanceTicks();
    }

    long askTicks() {
        return market.middleTicks() + distanceTicks();
    }

    long quantityLots() {
        return UNITS * market.unitLots();
    }

    private long distanceTicks() {
        return 1 + count % REACH_TICKS;
    }
}
