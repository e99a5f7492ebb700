package io.bourse.node.campaign;

/**
 * A fault that strikes the first member that reaches a step.
 *
 * @param isAfterSending whether the member first finishes its duty cycle, and sends what the step has produced
 * @param peers          a bit for each member whose link to or from the struck one fails
 */
record Trap(Step step, boolean isAfterSending, Fault fault, long durationMs, int peers) {
    static final int ALL_PEERS = -1;

    /** A fault that strikes as soon as the step is reached, and concerns all links. */
    static Trap of(final Step step, final Fault fault, final long durationMs) {
        return new Trap(step, false, fault, durationMs, ALL_PEERS);
    }

    @Override
    public String toString() {
        final boolean hasPeer = peers != ALL_PEERS && fault != Fault.PAUSE && fault != Fault.KILL;
        return fault + (hasPeer ? " with member " + Integer.numberOfTrailingZeros(peers) : "") +
            (isAfterSending ? " after " : " at ") + step + (fault == Fault.KILL ? "" : " for " + durationMs + " ms");
    }
}
