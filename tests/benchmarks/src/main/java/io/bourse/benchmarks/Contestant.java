package io.bourse.benchmarks;

import io.bourse.client.orderflow.OrderFlow;

/**
 * Adapter between the harness and a book. Each adapter has its own message loop: a shared loop would have a megamorphic
 * call site, which the compiler cannot inline.
 */
interface Contestant {
    /**
     * Processes the messages {@code from} (inclusive) to {@code to} (exclusive) one at a time and writes their reports to
     * the ring.
     */
    void play(OrderFlow flow, int from, int to);

    /** Clears the book; pools may keep their size. Not timed. */
    void reset();
}
