package io.bourse.benchmarks;

/** Parameters of generated streams. */
enum Shape {
    /**
     * Thousands of orders near the touch and many trades. Cancels and modifies refer to random orders; some arrive too
     * late.
     */
    OVERLAP(5_000, 200, 3, 24, 2, 0),
    /** 100,000 orders on 60,000 prices. */
    WIDE(100_000, 30_000, 1, 8, 3, 0),
    /** 300,000 orders on 1,000 prices. */
    DEEP(300_000, 500, 1, 8, 3, 0),
    /** 20,000 orders; occasionally an order that matches hundreds of them. */
    SWEEP(20_000, 2_000, 2, 6, 3, 8);

    /** Number of resting orders in the full book. */
    final int resting;
    /** Maximum distance of resting orders from the middle, in ticks. */
    final int reachTicks;
    /**
     * Number of random distances of which the smallest is used: 1 gives an even distribution, higher values concentrate
     * orders at the touch.
     */
    final int crowding;
    /** Percentage of new orders that cross the spread. */
    final int crossingPercent;
    /** Number of modifies out of 10 that go to the touch. */
    final int touchOfTen;
    /** Number of sweeps per 1,000 messages once the book is full. */
    final int sweepsPerMille;

    Shape(
        final int resting, final int reachTicks, final int crowding, final int crossingPercent, final int touchOfTen,
        final int sweepsPerMille) {
        this.resting = resting;
        this.reachTicks = reachTicks;
        this.crowding = crowding;
        this.crossingPercent = crossingPercent;
        this.touchOfTen = touchOfTen;
        this.sweepsPerMille = sweepsPerMille;
    }
}
