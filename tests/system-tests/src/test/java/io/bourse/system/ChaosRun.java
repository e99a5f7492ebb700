package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A run of {@code ./bourse chaos --json}: its exit code, report and progress output. */
record ChaosRun(int exitCode, JsonNode report, String progress) {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final Path TARGET = Path.of(System.getProperty("bourse.target", "target")).toAbsolutePath().normalize();

    /** Folder for the logs and the report of a run. */
    static Path folder(final String name) {
        return TARGET.resolve("chaos").resolve(name);
    }

    /** Executes a run. If that is not possible here, the test is skipped with a message. */
    static ChaosRun of(final String name, final int minutesLimit, final String... options)
        throws IOException, InterruptedException {
        final Path folder = Files.createDirectories(TARGET.resolve("chaos"));
        final Path output = folder.resolve(name + ".json");
        final Path progress = folder.resolve(name + ".log");
        final List<String> command = new ArrayList<>(List.of("bash", "./bourse", "chaos", "--json", "--data",
            folder(name).toString()));
        command.addAll(List.of(options));
        final ProcessBuilder builder = new ProcessBuilder(command).directory(ROOT.toFile())
            .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(output.toFile()).redirectError(progress.toFile());
        QuickStarts.configure(builder.environment());
        QuickStarts.makeCache();
        final Process process = builder.start();
        try {
            final boolean isEnded = process.waitFor(minutesLimit, TimeUnit.MINUTES);
            assertTrue(isEnded, () -> command + " did not end within " + minutesLimit + " minutes; see " + progress);
        } finally {
            // The namespaces and all processes in them end with this process.
            process.destroyForcibly();
        }
        final String said = Files.readString(output, StandardCharsets.UTF_8);
        if (said.startsWith("SKIPPED")) {
            skip(said);
        }
        final ChaosRun run =
            new ChaosRun(process.exitValue(), RestClient.JSON.readTree(said), Files.readString(progress, StandardCharsets.UTF_8));
        Figures.note("chaos " + name + ": " + run.report());
        return run;
    }

    private static void skip(final String why) {
        System.out.println(why);
        Figures.note(why);
        Assumptions.abort(why);
    }

    List<String> violations() {
        final List<String> violations = new ArrayList<>();
        report.path("violations").forEach(violation -> violations.add(violation.asString()));
        return violations;
    }
}
