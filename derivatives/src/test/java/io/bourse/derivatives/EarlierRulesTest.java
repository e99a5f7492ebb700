package io.bourse.derivatives;

import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.Limit;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;

import java.util.function.BiFunction;
import java.util.function.Function;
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

    /** These runs also have order lists and controls, and every hundredth state counts. */
    @Test
    void shouldReplayUpgradesAsRelease012Did() {
        assertEquals(4856544451684640993L,
            LongStream.range(0, 100).map(EarlierRulesTest::hashOfUpgrades).reduce(0, (sum, it) -> 31 * sum + it));
    }

    private static long hashOfRuns(final RuleLevel level, final int count) {
        return LongStream.range(0, count).map(seed -> hashOfRun(level, seed)).reduce(0, (sum, hash) -> 31 * sum + hash);
    }

    private static long hashOfRun(final RuleLevel level, final long seed) {
        final RandomFlow flow = new RandomFlow(seed, 1, 1);
        flow.hasExits = level != RuleLevel.V0_10;
        final Desk desk = open(level, flow);
        long hash = 0;
        for (int i = 0; i < 3_000; i++) {
            hash = 31 * hash + step(flow, desk, InterruptedWorkTest::command);
        }
        desk.restart();
        return hash ^ desk.engine.stateHash();
    }

    private static long hashOfUpgrades(final long seed) {
        final RandomFlow flow = new RandomFlow(seed, 1, 1);
        final Desk desk = open(RuleLevel.V0_10, flow);
        long hash = 0;
        for (int i = 0; i < 3_000; i++) {
            if (i % 750 == 749) {
                desk.engine.raiseRuleLevel(i < 1_000 && seed % 4 != 0 ? RuleLevel.V0_11 : RuleLevel.V0_12);
            }
            final boolean isControl = desk.engine.ruleLevel() != RuleLevel.V0_10 && flow.oneIn(40);
            hash = 31 * hash + step(flow, desk, isControl ? InterruptedWorkTest::control :
                flow.oneIn(10) ? InterruptedWorkTest::list : InterruptedWorkTest::command);
            if (flow.oneIn(100)) {
                desk.restart();
                hash ^= desk.engine.stateHash() + desk.engine.sampleHash(i);
            }
        }
        return hash;
    }

    private static Desk open(final RuleLevel level, final RandomFlow flow) {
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
        return desk;
    }

    private static int step(
        final RandomFlow flow, final Desk desk, final BiFunction<RandomFlow, Desk, Function<Desk, RejectReason>> commands) {
        if (flow.oneIn(20)) {
            desk.observe(1, 2 + flow.random.nextInt(2), flow.near(1, 100));
        }
        final RejectReason reason = commands.apply(flow, desk).apply(desk);
        final int hash = (reason + " " + desk.entries + desk.closed).hashCode();
        desk.entries.clear();
        desk.closed.clear();
        return hash;
    }
}
