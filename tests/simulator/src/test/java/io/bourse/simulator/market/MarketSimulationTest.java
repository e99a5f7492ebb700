package io.bourse.simulator.market;

import io.bourse.engine.RuleLevel;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Simulator;
import io.bourse.simulator.loader.Subject;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A short run of {@code ./bourse simulate --market}. {@code -Dmarket.exchanges} sets its length. */
final class MarketSimulationTest {
    @Test
    void shouldKeepEveryPromise() {
        assertEquals(Map.of(), findings(RuleLevel.newest(), Seeds.seed(), Integer.getInteger("market.exchanges", 60)));
    }

    @Test
    @Tag("simulation")
    void shouldFindWhatTheRulesOfRelease011DoInATrueCrash() {
        final Set<Finding> missed = EnumSet.of(Finding.MARK_LEFT_BEHIND, Finding.NEWCOMER_PAID, Finding.ENTRY_UNPROTECTED,
            Finding.STOP_MET_ITS_OWNER, Finding.STOP_GAVE_AWAY, Finding.STOP_NOT_TRIGGERED, Finding.FUND_SOLD_CHEAPLY,
            Finding.LIQUIDATION_LATE, Finding.LIQUIDATED_AT_FALSE_PRICE, Finding.STALE_MARGIN_LEFT);
        missed.removeAll(findings(RuleLevel.V0_11, 0, 200).keySet());
        assertEquals(Set.of(), missed);
    }

    @Test
    @Tag("simulation")
    void shouldRepeatARunThatReachesEveryKindOfLiquidation() {
        final Simulator simulator = Simulator.load(Subject.MARKET, Map.of());
        final Run run = simulator.run(1, 400, null);
        assertEquals(List.of(), run.violations());
        assertTrue(run.counts().keySet().containsAll(List.of("forced LIQUIDATION", "forced TAKEOVER", "forced DELEVERAGING",
            "backstop", "trade with the maker")));
        assertEquals(run.traceHash(), simulator.run(1, 400, null).traceHash());
    }

    /** The first example of each finding. */
    private static Map<Finding, String> findings(final RuleLevel level, final long firstSeed, final int count) {
        final Map<Finding, String> found = new EnumMap<>(Finding.class);
        LongStream.range(firstSeed, firstSeed + count).forEach(seed -> new MarketSimulation(new Scheduler(seed), level,
            (finding, text) -> found.putIfAbsent(finding, "seed " + seed + ": " + text))
                .run(MarketSimulation.FAULTS_OF_EXCHANGE));
        return found;
    }
}
