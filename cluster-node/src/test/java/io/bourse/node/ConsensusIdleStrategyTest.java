package io.bourse.node;

import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ConsensusIdleStrategyTest {
    private final List<Integer> passedOn = new ArrayList<>();
    private final IdleStrategy strategy = new ConsensusIdleStrategy(new IdleStrategy() {
        @Override
        public void idle(final int workCount) {
            passedOn.add(workCount);
        }

        @Override
        public void idle() {
            idle(0);
        }

        @Override
        public void reset() {
            passedOn.clear();
        }
    });

    @Test
    void shouldNotWaitBeforeTheCycleThatCommits() {
        List.of(3, 0, 1, 0, 2).forEach(strategy::idle);
        assertEquals(List.of(3, 1, 2), passedOn);
    }

    @Test
    void shouldWaitAfterEverySecondCycleWithoutWork() {
        List.of(0, 0, 0, 0, 0).forEach(strategy::idle);
        assertEquals(List.of(0, 0), passedOn);
    }
}
