package io.bourse.gateway.api.fix;

/** The user-defined fields of perpetuals other than {@link FixFlags}, and the messages that may have them. */
enum FuturesField {
    MARGIN_ACTION("MarginAction", "STRING", "MarginChangeRequest"),
    MARGIN_VALUE("MarginValue", "FLOAT", "MarginChangeRequest"),
    LEVERAGE("Leverage", "INT", "PositionReport"),
    ISOLATED_BALANCE("IsolatedBalance", "AMT", "PositionReport"),
    MAINTENANCE_MARGIN("MaintenanceMargin", "AMT", "PositionReport"),
    LIQUIDATION_PX("LiquidationPx", "PRICE", "PositionReport"),
    MARK_PX("MarkPx", "PRICE", "SecurityStatus"),
    INDEX_PX("IndexPx", "PRICE", "SecurityStatus"),
    FUNDING_RATE("FundingRate", "FLOAT", "SecurityStatus"),
    NEXT_FUNDING_TIME("NextFundingTime", "UTCTIMESTAMP", "SecurityStatus"),
    INDEX_STALE("IndexStale", "BOOLEAN", "SecurityStatus");

    private static final int FIRST_TAG = 20_103;

    final String fixName;
    final String type;
    final String messages;

    FuturesField(final String fixName, final String type, final String messages) {
        this.fixName = fixName;
        this.type = type;
        this.messages = messages;
    }

    int tag() {
        return FIRST_TAG + ordinal();
    }
}
