package io.bourse.derivatives;

import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.Limit;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Random commands under the rules of a release have the results, entries and states that the code of those rules gave them. */
class EarlierRulesTest {
    @Test
    void shouldReplayAsRelease010Did() {
        assertEquals(-4533884679324282331L, hashOfRuns(RuleLevel.V0_10, 30));
    }

    @Test
    void shouldReplayAsRelease011Did() {
        assertEquals(-1876953466168530934L, hashOfRuns(RuleLevel.V0_11, 100));
    }

    private static long hashOfRuns(final RuleLevel level, final int count) {
        return LongStream.range(0, count).map(seed -> hashOfRun(level, seed)).reduce(0, (sum, hash) -> 31 * sum + hash);
    }

    private static long hashOfRun(final RuleLevel level, final long seed) {
        final RandomFlow flow = new RandomFlow(seed, 1, 1);
        flow.hasExits = level != RuleLevel.V0_10;
        final Desk desk = new Desk(level);
        desk.drains = false;
        final int budget = (int) flow.pick(2, 5, 1_000);
        desk.run(0, it -> desk.engine.markets().setLimit(it, Limit.EXPIRIES_PER_COMMAND.code(), budget));
        for (int market = 1; market <= 2; market++) {
            final InstrumentDefinition definition = flow.definition(desk);
            definition.priceBandBasisPoints = (int) flow.pick(0, 500);
            definition.priceBandMode = (int) flow.pick(0, 1);
            Desk.ok(desk.list(definition, flow.terms()));
        }
        long hash = 0;
        for (int i = 0; i < 3_000; i++) {
            if (flow.oneIn(20)) {
                desk.observe(1, 2 + flow.random.nextInt(2), flow.near(1, 100));
            }
            final RejectReason reason = InterruptedWorkTest.command(flow, desk).apply(desk);
            hash = 31 * hash + (reason + " " + desk.entries + desk.closed).hashCode();
            desk.entries.clear();
            desk.closed.clear();
        }
        desk.restart();
        return hash ^ desk.engine.stateHash();
    }
}
