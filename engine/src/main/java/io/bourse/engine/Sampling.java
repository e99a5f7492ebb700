package io.bourse.engine;

/**
 * Divides a table among the rounds of {@link Engine#sampleHash}. A round takes every n-th entry, where n is a power of two, so an
 * entry keeps its turn while the table grows.
 */
enum Sampling {
    ACCOUNTS(64),
    ORDERS(128),
    /** Assets, instruments and gateways. */
    DEFINITIONS(16);

    private final int perRound;

    Sampling(final int perRound) {
        this.perRound = perRound;
    }

    /** The distance between the entries of a round, which is also the number of rounds in a cycle. */
    int stride(final int count) {
        return count <= perRound ? 1 : 2 * Integer.highestOneBit((count - 1) / perRound);
    }

    /** The index of the first entry of a round, from 0. */
    int first(final long round, final int count) {
        return (int) round & stride(count) - 1;
    }
}
