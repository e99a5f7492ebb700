package io.bourse.gateway.business.custody;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.custody.WalletHealth.State;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class WalletHealthTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Row.Network OPEN = new Row.Network("ETH", "ETH", "evm", false, 3, 1, 1, 0, 1, true, 0);

    @Test
    void shouldCloseANetworkWhoseWalletHasNotReportedForAMinute() {
        assertEquals(State.OPEN, health(report(60), false).state());

        final WalletHealth silent = health(report(61), false);
        assertEquals(State.STALE, silent.state());
        assertFalse(silent.isWell());
        assertFalse(silent.terms().getFirst().isOpen());
        assertTrue(silent.isOverdue(statement(61)));
    }

    @Test
    void shouldExpectNothingOfAPausedNetwork() {
        final WalletHealth retired = health(report(3_600), true);

        assertTrue(retired.isWell());
        assertFalse(retired.terms().getFirst().isOpen());
        assertFalse(retired.isOverdue(statement(3_600)));
    }

    @Test
    void shouldJudgeACustodianThatSendsNoReportsByItsStatements() {
        final WalletHealth outside = health(null, false);

        assertEquals(State.OPEN, outside.state());
        assertFalse(outside.isOverdue(statement(600)));
        assertTrue(outside.isOverdue(statement(1_800)));
    }

    private static WalletHealth health(final Row.WalletReport report, final boolean isPaused) {
        return new WalletHealth("ETH", List.of(OPEN), report, isPaused, NOW);
    }

    private static Row.WalletReport report(final int ageSeconds) {
        return new Row.WalletReport("ETH", 1, 300, List.of(), List.of(), NOW.minusSeconds(ageSeconds));
    }

    private static Row.Statement statement(final int ageSeconds) {
        return new Row.Statement("ETH", "ETH", 1, "0", "0", "0", "0", "0", 0, NOW.minusSeconds(ageSeconds));
    }
}
