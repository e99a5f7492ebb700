package io.bourse.gateway.trading.reports;

import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;

/** One of the two orders of a trade or of a prevented match. Valid until the listener returns. */
public final class Party {
    private boolean isMaker;
    private Side side;
    private long accountId;
    private long reportNumber;
    private long orderId;
    private long remainingLots;

    Party of(final TradeDecoder event, final boolean isMaker) {
        role(isMaker, event.takerSide());
        accountId = isMaker ? event.makerAccountId() : event.takerAccountId();
        reportNumber = isMaker ? event.makerReportNumber() : event.takerReportNumber();
        orderId = isMaker ? event.makerOrderId() : event.takerOrderId();
        remainingLots = isMaker ? event.makerRemainingLots() : event.takerRemainingLots();
        return this;
    }

    Party of(final PreventedMatchDecoder event, final boolean isMaker) {
        role(isMaker, event.takerSide());
        accountId = isMaker ? event.makerAccountId() : event.takerAccountId();
        reportNumber = isMaker ? event.makerReportNumber() : event.takerReportNumber();
        orderId = isMaker ? event.makerOrderId() : event.takerOrderId();
        remainingLots = isMaker ? event.makerRemainingLots() : event.takerRemainingLots();
        return this;
    }

    private void role(final boolean isMaker, final Side takerSide) {
        this.isMaker = isMaker;
        side = (takerSide == Side.BUY) != isMaker ? Side.BUY : Side.SELL;
    }

    /** Whether this order was resting. */
    public boolean isMaker() {
        return isMaker;
    }

    /** The side of this order. */
    public Side side() {
        return side;
    }

    /** The owner of this order. */
    public long accountId() {
        return accountId;
    }

    /** The number of this report among those of the account. */
    public long reportNumber() {
        return reportNumber;
    }

    /** The id of this order. */
    public long orderId() {
        return orderId;
    }

    /** What is left of this order after the event. */
    public long remainingLots() {
        return remainingLots;
    }

    /** This party's fee, in atoms of its {@link #feeAssetId fee asset}. */
    public long fee(final TradeDecoder event) {
        return isMaker ? event.makerFee() : event.takerFee();
    }

    /** The asset of this party's fee, as {@link io.bourse.client.Instrument#feeAsset} takes it. */
    public int feeAssetId(final TradeDecoder event) {
        return isMaker ? event.makerFeeAssetId() : event.takerFeeAssetId();
    }

    /** What this order lost instead of trading. */
    public long preventedLots(final PreventedMatchDecoder event) {
        return isMaker ? event.makerPreventedLots() : event.takerPreventedLots();
    }
}
