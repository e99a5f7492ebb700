package io.bourse.client.perpetual;

import java.util.Locale;

/** The terms that protect the customers of a perpetual in a crash, in their order on the wire. */
public enum PerpetualSafeguard {
    INDEX_TOLERANCE_BPS, INDEX_JUMP_BPS, REOPEN_MS, LIQUIDATION_SLIPPAGE_BPS, LIQUIDATION_WAIT_MS, LIQUIDATION_STEP_NOTIONAL,
    FUND_RANGE_BPS, ISOLATED_ONLY;

    /** Its name in {@code /api/v1}. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }
}
