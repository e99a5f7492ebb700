package io.bourse.load;

import io.bourse.client.orderflow.OrderFlow;
import io.bourse.testing.GeneratedFlow;
import io.bourse.testing.Seeds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Tests the oracle on generated flows, and on a data set if one is given. */
final class OracleBookTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 40, 5_000})
    void shouldReportWhatAFlatListOfOrdersDoes(final int priceCount) {
        final GeneratedFlow flow = new GeneratedFlow(Seeds.seed(), 10_000, priceCount);

        assertEquals(OrderFlow.sha256(flow.reports().getBytes(StandardCharsets.US_ASCII)),
            Expectation.of(OrderFlow.of("generated", flow.bytes())).sha256());
    }

    static Stream<Path> folders() {
        return GeneratedFlow.dataSet().stream().flatMap(root -> Stream.of(root.resolve("workloads"), root.resolve("edge")));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("folders")
    void shouldReportWhatTheDataSetPublishes(final Path folder) throws IOException {
        final List<Path> files;
        try (Stream<Path> list = Files.list(folder)) {
            files = list.filter(file -> file.toString().matches(".*\\.bin(\\.gz)?")).sorted().toList();
        }
        assertFalse(files.isEmpty());
        for (final Path file : files) {
            final OrderFlow flow = OrderFlow.read(file);
            assertEquals(
                PublishedHash.find(file, flow.name()).orElseThrow(), Expectation.of(flow).sha256(), file.toString());
        }
    }
}
