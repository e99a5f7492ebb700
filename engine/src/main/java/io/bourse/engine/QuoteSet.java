package io.bourse.engine;

import io.bourse.engine.collection.IntrusiveList;

/** A quote set of an account: the limits of its protection, and what its quotes have traded in the current window. */
public final class QuoteSet {
    final Account account;
    /** Chosen by the market maker, at least 1. */
    final int quoteSetId;
    /** Length of a window, ns. A window begins with the first fill after the end of the one before. */
    long windowNs;
    /** Quantity per window that triggers the protection, lots; 0: no limit. */
    long maxLots;
    /** Number of fills per window that triggers the protection; 0: no limit. */
    int maxFills;
    /** Difference between the lots bought and sold per window that triggers the protection; 0: no limit. */
    long maxNetLots;
    /** Begin of the current window, engine time; 0 without fills. */
    long startNs;
    long lots;
    long fills;
    /** Negative if more was sold than bought. */
    long netLots;
    /** Whether it accepts quotes: the protection has not been triggered since the last reset. */
    boolean isEnabled;
    /** Engine time at which it was last reset, quoted, or found to have quotes. */
    long usedNs;
    /** Position among the sets of all accounts. */
    final IntrusiveList.Link<QuoteSet> link = new IntrusiveList.Link<>();
    /** Next set of the same account, in the order in which they were created. */
    QuoteSet nextOfAccount;
    QuoteSet nextTriggered;

    QuoteSet(final Account account, final int quoteSetId) {
        this.account = account;
        this.quoteSetId = quoteSetId;
    }

    /** The number that the market maker has chosen. */
    public int quoteSetId() {
        return quoteSetId;
    }

    /** The next set of the same account; null after the last. */
    public QuoteSet next() {
        return nextOfAccount;
    }

    /** The length of a window in ns. */
    public long windowNs() {
        return windowNs;
    }

    /** The limit of traded lots; 0 for none. */
    public long maxLots() {
        return maxLots;
    }

    /** The limit of fills; 0 for none. */
    public int maxFills() {
        return maxFills;
    }

    /** The limit of the difference between bought and sold lots; 0 for none. */
    public long maxNetLots() {
        return maxNetLots;
    }

    /** Whether a fill has reached a limit, so that quotes are rejected until the next reset. */
    public boolean isTriggered() {
        return !isEnabled;
    }

    /** Whether the newest window, to which the three sums belong, still lasts at an engine time. */
    public boolean isInWindow(final long nowNs) {
        return fills != 0 && nowNs - startNs < windowNs;
    }

    /** The lots traded in the newest window. */
    public long lots() {
        return lots;
    }

    /** The number of fills in the newest window. */
    public long fills() {
        return fills;
    }

    /** The lots bought less those sold in the newest window. */
    public long netLots() {
        return netLots;
    }

    void beginWindow(final long nowNs) {
        startNs = nowNs;
        lots = 0;
        fills = 0;
        netLots = 0;
    }

    boolean hasReachedLimit() {
        return reaches(fills, maxFills) || reaches(lots, maxLots) || reaches(Math.abs(netLots), maxNetLots);
    }

    private static boolean reaches(final long sum, final long limit) {
        return limit != 0 && sum >= limit;
    }
}
