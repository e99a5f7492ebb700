package io.bourse.engine;

import io.bourse.Figures;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.Side;
import io.bourse.testing.GeneratedFlow;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

/** The bare book and the whole engine must be exact on generated flows, and on a data set if one is given. */
class OrderFlowTest {
    private static final Path FOLDER = GeneratedFlow.dataSet().orElse(null);
    private static int exactWorkloads;
    private static int exactEdges;

    @AfterAll
    static void count() {
        if (FOLDER != null) {
            Figures.note("order-flow data set: " + exactWorkloads + " streams and " + exactEdges + " edge cases exact");
        }
    }

    static List<String> workloads() throws IOException {
        if (FOLDER == null) {
            return List.of();
        }
        return Files.readAllLines(FOLDER.resolve("hashes.txt")).stream().filter(line -> !line.startsWith("#")).toList();
    }

    static List<String> edges() throws IOException {
        if (FOLDER == null) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(FOLDER.resolve("edge"))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".bin"))
                .map(name -> name.substring(0, name.length() - ".bin".length())).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40, 5_000})
    void shouldReportExactlyOnAGeneratedFlow(final int priceCount) {
        final GeneratedFlow generated = new GeneratedFlow(Seeds.seed(), 10_000, priceCount);
        for (final OrderFlowReports reports : playOnBoth(new OrderFlow(generated.bytes()))) {
            assertIterableEquals(generated.reports().lines().toList(), reports.text().lines().toList());
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("workloads")
    void shouldReportExactlyOnWorkload(final String line) throws IOException {
        final String[] words = line.split("\\s+");
        final OrderFlow flow = OrderFlow.read(FOLDER.resolve("workloads").resolve(words[1] + ".gz"));
        playOnBoth(flow).forEach(reports -> assertEquals(words[0], reports.sha256()));
        exactWorkloads++;
    }

    private static List<OrderFlowReports> playOnBoth(final OrderFlow flow) {
        final OrderFlowReports ofBook = new OrderFlowReports();
        final OrderFlowOnBook onBook = new OrderFlowOnBook(flow, ofBook);
        final OrderFlowReports ofEngine = new OrderFlowReports();
        final OrderFlowOnEngine onEngine = new OrderFlowOnEngine(flow, ofEngine);
        for (int i = 0; i < flow.count(); i++) {
            onBook.play(i);
            onEngine.play(i);
        }
        Invariants.check(onEngine.engine);
        return List.of(ofBook, ofEngine);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("edges")
    void shouldReportAndRestExactlyOnEdge(final String name) throws IOException {
        final Path edge = FOLDER.resolve("edge");
        final OrderFlow flow = OrderFlow.read(edge.resolve(name + ".bin"));
        final OrderFlowReports ofBook = new OrderFlowReports();
        final OrderFlowOnBook onBook = new OrderFlowOnBook(flow, ofBook);
        final OrderFlowReports ofEngine = new OrderFlowReports();
        final OrderFlowOnEngine onEngine = new OrderFlowOnEngine(flow, ofEngine);
        final List<String> states = Files.readAllLines(edge.resolve(name + ".state.csv"));
        assertEquals(flow.count() + 1, states.size());
        for (int i = 0; i < flow.count(); i++) {
            onBook.play(i);
            onEngine.play(i);
            assertEquals(states.get(i + 1), state(onBook.book, flow, i));
            assertEquals(states.get(i + 1), state(onEngine.book(), flow, i));
        }
        final String expected = Files.readString(edge.resolve(name + ".reports.txt"));
        assertEquals(expected, ofBook.text());
        assertEquals(expected, ofEngine.text());
        exactEdges++;
    }

    private static String state(
        final OrderBook book, final OrderFlow flow, final int message) {
        final int bid = book.best(Side.BUY);
        final int ask = book.best(Side.SELL);
        final int own = book.level(flow.side(message), flow.price(message));
        return message + "," + (bid == OrderBook.NONE ? Long.MIN_VALUE : book.priceTicks(bid)) + "," +
            (ask == OrderBook.NONE ? Long.MAX_VALUE : book.priceTicks(ask)) + "," +
            (own == OrderBook.NONE ? 0 : book.totalLots(own));
    }
}
