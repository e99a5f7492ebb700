package io.bourse.benchmarks.interfaces;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class RankingTest {
    @Test
    void shouldCompareWithinEachRunAndBeginWithTheWorstGap() {
        final JsonNode calls = Ranking.of("", Map.of(
            UserCall.FIX, List.of(run(150, 300, 100), run(400, 500, 200), run(100, 400, 400)),
            UserCall.DEPTH, List.of(run(100, 1_000, Double.NaN)))).json();

        assertEquals(List.of("depth", "fix"), List.copyOf(calls.propertyNames()));
        assertEquals(0.5, calls.at("/fix/toReference").asDouble());
        assertEquals(1.5, calls.at("/fix/toRelease").asDouble());
        assertEquals(0.25, calls.at("/fix/toReleaseLowest").asDouble());
        assertEquals(2, calls.at("/fix/toReleaseHighest").asDouble());
        assertEquals(List.of("perSecond", "toReference", "unit", "reference"), List.copyOf(calls.path("depth").propertyNames()));
    }

    private static Ranking.Run run(final double own, final double reference, final double release) {
        return new Ranking.Run(Turn.ofRate(own), reference, Turn.ofRate(release));
    }
}
