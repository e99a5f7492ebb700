package io.bourse.persistence.write;

import io.bourse.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the write rate with that of COPY. It needs an idle machine, and runs only when it is named. */
@Tag("benchmarks")
class WriteRateBenchmark {
    private static final int EVENTS = 250_000;
    /** The first one warms the JVM up. */
    private static final int ROUNDS = 4;
    private static final double SHARE_OF_COPY_MIN = 0.5;

    @Test
    void shouldWriteAnOrderFlowAtAGoodShareOfTheRateOfCopy() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            final WriteRate.Result result = WriteRate.measure(EVENTS);

            Figures.note(result.toString());
            if (round > 0) {
                assertTrue(result.rowsPerSecond() >= SHARE_OF_COPY_MIN * result.copyRowsPerSecond(), result::toString);
            }
        }
    }
}
