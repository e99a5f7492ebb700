package io.bourse.engine;

import io.bourse.engine.collection.IntrusiveList;

/** A quote set of an account: the limits of its protection, and what its quotes have traded in the current window. */
final class QuoteSet {
    final Account account;
    /** Chosen by the market maker, at least 1. */
    final int quoteSetId;
    /** Length of a window, ns. A window begins with the first fill after the end of the one before. */
    long windowNs;
    /** Quantity per window that triggers the protection, lots; 0: no limit. */
    long maxLots;
    /** Number of fills per window that triggers the protection; 0: no limit. */
    int maxFills;
    /** Begin of the current window, engine time; 0 without fills. */
    long startNs;
    long lots;
    long fills;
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
}
