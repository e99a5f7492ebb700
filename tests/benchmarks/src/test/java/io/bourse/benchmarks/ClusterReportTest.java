package io.bourse.benchmarks;

import io.bourse.benchmarks.ClusterMeasurement.Results;
import io.bourse.benchmarks.ProcessorTime.PerMessage;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class ClusterReportTest {
    @Test
    void shouldCompareWithTheReleaseWithinEachRun() {
        final JsonNode ratios = new ClusterReport(Map.of(
            ClusterSubject.BINARY, List.of(run(150, 30, 20), run(400, 15, 10), run(100, 15, 10)),
            ClusterSubject.RELEASE, List.of(run(100, 30, 10), run(200, 15, 5), run(400, 30, 10)))).json().get("binaryToRelease");

        assertEquals("{\"median\":1.5,\"lowest\":0.25,\"highest\":2.0}", ratios.get("rate until stored").toString());
        assertEquals(1, ratios.at("/CPU of members/median").asDouble());
        assertEquals(0.5, ratios.at("/CPU of members to the load's/median").asDouble());
    }

    private static Results run(final double rate, final double membersUs, final double loadUs) {
        return new Results(Map.of(Figure.STORED_RATE, rate, Figure.P50, 1.0), Map.of("members", new PerMessage(membersUs, "a", 1),
            ClusterProcesses.LOAD_GENERATOR, new PerMessage(loadUs, "b", 1)), null);
    }
}
