package io.bourse.client.perpetual;

import java.util.Locale;

/** The numbers with which an operator configures a perpetual, in their order on the wire. */
public enum PerpetualTerm {
    MAX_POSITION_NOTIONAL, MAX_OPEN_INTEREST, MARK_CLAMP_BPS, MIN_SOURCES, RESUME_MS, FUNDING_HOURS, IMPACT_NOTIONAL,
    LIQUIDATION_FEE_PPM, FUND_MAX_QUANTITY, FUND_SALE_PPM, FUND_SALE_MAX_QUANTITY, FUND_SALE_ALL_QUANTITY, FUND_SALE_BPS;

    /** Its name in {@code /api/v1}. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }
}
