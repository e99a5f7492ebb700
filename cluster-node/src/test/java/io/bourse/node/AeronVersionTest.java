package io.bourse.node;

import io.aeron.AeronVersion;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class AeronVersionTest {
    @Test
    void shouldBeTheOneThatTheGuardsAreWrittenFor() {
        assertEquals("1.51.0", AeronVersion.VERSION, "ConsensusGuard and FailedImages correct exactly Aeron 1.51.0. Run " +
            "RaftRulesTest without the guard, and delete each rule that Aeron now keeps. See docs/reference/aeron.md.");
    }
}
