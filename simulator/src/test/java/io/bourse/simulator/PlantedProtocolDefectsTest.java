package io.bourse.simulator;

import io.bourse.Figures;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Simulator;
import io.bourse.testing.MutantCompiler;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Puts faults that a release had back into the code, one at a time, and lets random seeds find them. With
 * {@code -Dsearches=N} each is searched for N times, and the figure is the median.
 */
@Tag("slow")
final class PlantedProtocolDefectsTest {
    private static final int FAULTS = 100;
    private static final int SEEDS_MAX = 100;
    private static final int SEARCHES = Integer.getInteger("searches", 1);

    enum Defect {
        LATE_REQUEST_IS_EXECUTED("engine/src/main/java/io/bourse/engine/Engine.java",
            "Math.max(cycle.timestampNs, header.timestampNs) > deadlineNs", "false",
            "after its deadline|was executed twice|was executed, although"),
        FIX_RESET_LOSES_REQUESTS("gateway/src/main/java/io/bourse/gateway/fix/FixSession.java", "numbering++;", "",
            "client fix-. has (had neither a response|no response to request)"),
        FIX_REPORT_WAITS_FOR_POSTGRES("gateway/src/main/java/io/bourse/gateway/fix/ReportFlow.java",
            "session.whenComplete(orders.loadOpen(), (nothing, failure) -> resume());",
            "isLoading = false; oldestOrderId = Long.MAX_VALUE;", "client fix-. has waited .* for report"),
        STARTING_GATEWAY_DENIES_MARKET("gateway/src/main/java/io/bourse/gateway/binary/Queries.java",
            "knowsAllInstruments = server.catalogue().isRead()", "knowsAllInstruments = true",
            "client binary-. has received the rejection UNKNOWN_INSTRUMENT");

        private final Path file;
        private final String original;
        private final String replacement;
        private final Pattern violation;

        Defect(final String file, final String original, final String replacement, final String violation) {
            this.file = Path.of("..", file);
            this.original = original;
            this.replacement = replacement;
            this.violation = Pattern.compile(violation);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeFoundByRandomSeeds(final Defect defect) throws IOException {
        final Simulator simulator = Simulator.load(MutantCompiler.compile(defect.file, defect.original, defect.replacement));
        final int[] needed = IntStream.range(0, SEARCHES)
            .map(search -> seedsNeeded(simulator, defect, Seeds.seed() + (long) search * SEEDS_MAX)).sorted().toArray();
        Figures.note("planted defect " + defect + ": median " + needed[SEARCHES / 2] + " seeds of " + Arrays.toString(needed));
    }

    /** A run that ends with another effect of the defect counts as one that has not found it. */
    private static int seedsNeeded(final Simulator simulator, final Defect defect, final long firstSeed) {
        for (int count = 1; count <= SEEDS_MAX; count++) {
            final Run run = simulator.run(firstSeed + count, FAULTS, null);
            if (run.violations().stream().anyMatch(violation -> defect.violation.matcher(violation.text()).find())) {
                assertFalse(run.violations().getFirst().trace().isEmpty(), "a violation has its steps");
                return count;
            }
        }
        throw new AssertionError(defect + " was not found by " + SEEDS_MAX + " seeds after " + firstSeed);
    }
}
