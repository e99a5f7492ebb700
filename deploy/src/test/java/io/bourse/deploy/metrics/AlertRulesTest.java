package io.bourse.deploy.metrics;

import io.bourse.deploy.process.Processes;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("tools")
class AlertRulesTest {
    /** Runs promtool if it is installed (Debian, Ubuntu: apt-get install prometheus). */
    @Test
    void shouldFireByFaultsOnly() throws IOException, InterruptedException {
        Assumptions.assumeTrue(Processes.onPath("promtool"), "SKIPPED alert rules: there is no promtool");
        final Process process = new ProcessBuilder("promtool", "test", "rules", "src/test/resources/alerts-test.yml")
            .redirectErrorStream(true).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
    }
}
