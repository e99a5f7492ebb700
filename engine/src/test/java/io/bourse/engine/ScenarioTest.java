package io.bourse.engine;

import io.bourse.Figures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs the files in scenarios/. Each case consists of commands, a line of dashes, the expected events and an empty line. {@code
 * -Dscenarios.rewrite=true} writes the actual events into the files for review as a diff.
 */
class ScenarioTest {
    private static final Path FOLDER = Path.of("src/test/resources/scenarios");
    private static final String DASHES = "----";
    private static final int BLOCKS_MIN = 150;
    private static final Path RULES = Path.of("../docs/contribute/engine.md");
    private static final Path ERRORS = Path.of("../docs/reference/errors.md");

    static Stream<Path> shouldDoExactlyThis() throws IOException {
        final List<Path> files;
        try (Stream<Path> all = Files.list(FOLDER)) {
            files = all.filter(file -> !file.endsWith("README.txt")).sorted().toList();
        }
        assertFalse(files.isEmpty(), "no scenarios in " + FOLDER.toAbsolutePath());
        return files.stream();
    }

    @ParameterizedTest
    @MethodSource
    void shouldDoExactlyThis(final Path file) throws IOException {
        final String expected = Files.readString(file);
        final String actual = run(expected.lines().toList(), false);
        if (Boolean.getBoolean("scenarios.rewrite")) {
            Files.writeString(file, actual);
        } else {
            assertEquals(expected, actual, "see the events that differ in " + file);
        }
        assertEquals(actual, run(expected.lines().toList(), true), "a snapshot between the commands changes the events");
    }

    @Test
    void shouldShowEveryRejectAndEveryEndOfAnOrder() throws IOException {
        final StringBuilder all = new StringBuilder();
        for (final Path file : shouldDoExactlyThis().toList()) {
            all.append(Files.readString(file));
        }
        final List<String> missing = new ArrayList<>();
        for (final RejectReason reason : SpotReasons.REJECTS) {
            if (all.indexOf("\nresult " + reason.name()) < 0) {
                missing.add(reason.name());
            }
        }
        for (final CloseReason reason : SpotReasons.CLOSES) {
            if (all.indexOf(" " + reason.name() + "\n") < 0) {
                missing.add(reason.name());
            }
        }
        assertEquals(List.of(), missing, "no scenario shows these");
        final long blocks = all.toString().lines().filter(DASHES::equals).count();
        Figures.note("scenarios: " + blocks + ", with every reject and close reason");
        assertTrue(blocks >= BLOCKS_MIN, "blocks=" + blocks);
    }

    /** Too many orders for a file. */
    @Test
    void shouldFindThePriceOfAnAuctionWithManyCrossedLevels() {
        final ScenarioDriver driver = new ScenarioDriver();
        driver.execute("given markets");
        driver.execute("state SOL_USD AUCTION");
        for (int price = 1; price <= 139; price++) {
            driver.execute("buy alice SOL_USD 1@" + price);
            driver.execute("sell bob SOL_USD 1@" + price);
        }
        assertEquals("indication SOL_USD 70@70 surplus=0", driver.execute("timer at=1000000000").getFirst());
    }

    /** The reference must list every reject code with a scenario that produces it. */
    @Test
    void shouldShowEveryRejectWhereTheRulesSaySo() throws IOException {
        final String rules = Files.readString(ERRORS);
        final List<String> wrong = new ArrayList<>();
        for (final RejectReason reason : SpotReasons.REJECTS) {
            final Matcher row = Pattern.compile("\\| " + reason.code() + " \\| `" + reason.name() + "` \\| .+ \\| " +
                "\\[[a-z-]+]\\(\\.\\./\\.\\./engine/src/test/resources/scenarios/([a-z-]+\\.txt)\\) \\|").matcher(rules);
            if (!row.find() || !Files.readString(FOLDER.resolve(row.group(1))).contains("\nresult " + reason.name())) {
                wrong.add(reason.code() + " " + reason.name());
            }
        }
        assertEquals(List.of(), wrong, "no such row in " + ERRORS + ", or it links a scenario without that reject");
    }

    @Test
    void shouldBeLinkedFromTheRules() throws IOException {
        final String rules = Files.readString(RULES);
        for (final Path file : shouldDoExactlyThis().toList()) {
            assertTrue(rules.contains("/scenarios/" + file.getFileName() + ")"), RULES + " does not link " + file);
        }
    }

    private static String run(final List<String> lines, final boolean withSnapshots) {
        final ScenarioDriver driver = new ScenarioDriver();
        final List<String> written = new ArrayList<>();
        final List<String> events = new ArrayList<>();
        boolean expecting = false;
        for (final String line : lines) {
            if (line.equals(DASHES)) {
                expecting = true;
                written.add(line);
                written.addAll(events);
                events.clear();
            } else if (line.isBlank()) {
                expecting = false;
                written.add(line);
            } else if (!expecting) {
                written.add(line);
                if (!line.startsWith("#")) {
                    if (withSnapshots) {
                        driver.execute("snapshot");
                    }
                    events.addAll(driver.execute(line));
                    Invariants.check(driver.engine);
                }
            }
        }
        return String.join("\n", written) + "\n";
    }
}
