package io.bourse.system;

import io.bourse.client.rest.RestClient;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.DoublePredicate;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gauge of a running process for which {@code optional-alerts.yml} has an alert. {@code AlertRulesTest} has their timing. */
record AlertedGauge(int metricsPort, String name, String label) {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    void await(final String what, final DoublePredicate condition) throws IOException {
        final String rules = Files.readString(Path.of(System.getProperty("bourse.root"), "deploy/src/package/monitoring")
            .resolve("optional-alerts.yml"));
        assertTrue(rules.lines().anyMatch(line -> line.contains("expr: ") && line.contains(name + " ")), name);
        Await.until(name + " to show " + what, LIMIT, () ->
            RestClient.anonymous("http://127.0.0.1:" + metricsPort).get("/metrics").ok().body().lines()
                .filter(line -> line.startsWith(name + "{") && line.contains(label))
                .anyMatch(line -> condition.test(Double.parseDouble(line.substring(line.lastIndexOf(' '))))));
    }
}
