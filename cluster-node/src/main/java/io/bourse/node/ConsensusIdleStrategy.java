package io.bourse.node;

import org.agrona.concurrent.IdleStrategy;

/**
 * Lets the consensus module wait only after two duty cycles without work. Aeron calculates the quorum before it notes how far the
 * leader itself has recorded the log, and does not count that note as work. If the leader's own recording completes the quorum,
 * only the following cycle commits, and nothing would wake the thread for it.
 */
final class ConsensusIdleStrategy implements IdleStrategy {
    private final IdleStrategy waiting;
    private boolean isSecondCycle;

    ConsensusIdleStrategy(final IdleStrategy waiting) {
        this.waiting = waiting;
    }

    @Override
    public void idle(final int workCount) {
        isSecondCycle = workCount <= 0 && !isSecondCycle;
        if (!isSecondCycle) {
            waiting.idle(workCount);
        }
    }

    @Override
    public void idle() {
        waiting.idle();
    }

    @Override
    public void reset() {
        waiting.reset();
    }
}
