package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.process.LogTail;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Sends the recorded requests of the previous release to this build, and compares the responses with the recorded ones.
 *
 * <p>To record a release, add it to {@link Release}, add its new requests to {@code requests.txt}, and run this test with
 * {@code -Dbourse.record=true}. A recording is never changed afterwards.
 */
@Tag("gate")
final class RecordedProgramsTest {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../.."));
    private static final Path FOLDER = ROOT.resolve("tests/system-tests/src/test/resources/releases");
    private static final String[] OPTIONS = {"--no-demo", "--members", "1"};
    private static final String REQUEST = "> ";
    private static final String RESPONSE = "< ";
    /** The recording sends this order twice and expects two trades, but the second one would be a retry. */
    private static final String REPEATED_ORDER = "\"price\":\"101\",\"quantity\":\"2\",\"client_order_id\":\"first\"";

    @Test
    void shouldRespondToTheRequestsOfThePreviousReleaseAsItDid() throws Exception {
        if (Boolean.getBoolean("bourse.record")) {
            record(Release.previous());
        }
        final List<String> differences = new ArrayList<>();
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("recorded-programs", OPTIONS)) {
            exchange.up();
            replay(Release.previous(), exchange, differences);
        }
        for (final String accepted : lines("accepted-differences.txt")) {
            assertTrue(differences.removeIf(each -> each.matches(accepted)), () -> "no longer a difference: " + accepted);
        }
        assertEquals("", String.join("\n", differences));
    }

    private static void replay(final Release release, final ExchangeProcess exchange, final List<String> differences)
        throws Exception {
        try (Program program = new Program(exchange, ROOT, release, release.ordinal())) {
            final Iterator<String> lines = lines(release + ".txt").iterator();
            boolean isSent = false;
            while (lines.hasNext()) {
                final String request = lines.next().substring(REQUEST.length());
                // Naming the default mode gives it other content and the same effect.
                final String upgraded =
                    isSent ? request.replace(REPEATED_ORDER, REPEATED_ORDER + ",\"stp_mode\":\"NONE\"") : request;
                isSent |= request.contains(REPEATED_ORDER);
                final JsonNode recorded = RestClient.JSON.readTree(lines.next().substring(RESPONSE.length()));
                RecordedResponse.differences(recorded, program.run(upgraded))
                    .forEach(difference -> differences.add(request + " -> " + difference));
            }
        } catch (final AssertionError stuck) {
            // A message usually fails to come because an earlier request was rejected.
            throw new AssertionError(release + ": " + stuck.getMessage() + "\nThe differences so far, newest first:\n"
                + String.join("\n", differences.reversed()) + "\n"
                + LogTail.of(exchange.data().resolve("log/bourse.log"), 20), stuck);
        }
    }

    /** Runs all requests twice, with other users and markets. What differs between the runs is not deterministic. */
    private static void record(final Release release) throws Exception {
        final Path tree = release.tree();
        BinaryProgram.recordLayouts(tree, layoutFile(release));
        final List<String> requests = lines("requests.txt");
        final List<List<JsonNode>> runs = List.of(new ArrayList<>(), new ArrayList<>());
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("recording-" + release)) {
            final List<String> up = new ArrayList<>(List.of("bash", tree.resolve("bourse").toString(), "up", "--detach",
                "--data", exchange.data().toString(), "--http-port", Integer.toString(exchange.httpPort()),
                "--cluster-port-base", Integer.toString(exchange.clusterPortBase())));
            up.addAll(List.of(OPTIONS));
            exchange.run(up).ok();
            exchange.awaitReady();
            for (int run = 0; run < runs.size(); run++) {
                try (Program program = new Program(exchange, tree, release, run)) {
                    for (final String request : requests) {
                        runs.get(run).add(program.run(request));
                    }
                }
            }
        }
        final List<String> lines = new ArrayList<>(List.of("# Recorded with release " + release + " by RecordedProgramsTest."));
        for (int i = 0; i < requests.size(); i++) {
            lines.add(REQUEST + requests.get(i));
            lines.add(RESPONSE +
                RecordedResponse.of(runs.get(0).get(i), runs.get(1).get(i), requests.get(i).endsWith("| types")));
        }
        Files.write(FOLDER.resolve(release + ".txt"), lines);
    }

    /** The file with the messages of the binary protocol of a release. */
    static Path layoutFile(final Release release) {
        return FOLDER.resolve(release + "-binary.txt");
    }

    private static List<String> lines(final String file) throws IOException {
        return Files.readAllLines(FOLDER.resolve(file)).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    }
}
