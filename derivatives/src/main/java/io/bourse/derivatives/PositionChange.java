package io.bourse.derivatives;

/**
 * An entry of the futures ledger, with the state after it. The wallet and the isolated wallet together change by the amount less
 * the fee. It is reused.
 */
public final class PositionChange {
    /** The order of the constants gives their codes on the wire. */
    public enum Cause {
        TRANSFER, TRADE, FUNDING, LIQUIDATION, TAKEOVER, DELEVERAGING, SETTLEMENT, INSURANCE, ISOLATED_MARGIN, SETTINGS,
        MARGIN_CALL;

        /** The number by which the order of a fill outside the book shows this cause; 0 if it has no such fills. */
        public int offBookKind() {
            return switch (this) {
                case TAKEOVER -> 1;
                case DELEVERAGING -> 2;
                case SETTLEMENT -> 3;
                case INSURANCE -> 4;
                default -> 0;
            };
        }
    }

    public Cause cause;
    public long accountId;
    public int assetId;
    /** It is 0 for a transfer of a user, and so are the fields of the position. */
    public int instrumentId;
    /** The id of the trade or the number of the funding round; else 0. */
    public long referenceId;
    public long orderId;
    /** The signed lots of a fill, and its price. */
    public long filledLots;
    public long priceTicks;
    /** The realised profit, or the money that was received. */
    public long amount;
    public long fee;
    public long walletBalance;
    public long isolatedBalance;
    public long lots;
    public long cost;
    /** These count from the opening of the position. */
    public long realised;
    public long breakEvenValue;
    public long markTicks;
    public long maintenance;
    public int leverage;
    public boolean isIsolated;

    PositionChange() {
    }
}
