package io.bourse.gateway.api.binary;

import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Holding;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.trading.FuturesWalletEncoder;
import io.bourse.trading.MarkPriceEncoder;
import io.bourse.trading.PositionCause;
import io.bourse.trading.PositionEncoder;
import io.bourse.trading.PositionUpdateEncoder;

/** Encodes wallets, positions and mark prices for one connection. */
final class FuturesPublisher {
    private static final int MICRO = 1_000_000;

    private final Frame frame;
    private final ResponsePublisher responses;

    FuturesPublisher(final ResponsePublisher responses) {
        this.responses = responses;
        frame = responses.frame();
    }

    void wallet(final long queryId, final long eventSequence, final FuturesAccount.Wallet it) {
        new FuturesWalletEncoder().wrapAndApplyHeader(frame.begin(FuturesWalletEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId).eventSequence(eventSequence).balance(it.balance()).equity(it.equity()).available(it.available())
            .withdrawable(it.withdrawable()).assetId(it.assetId());
        responses.write(frame.length());
    }

    void position(final long queryId, final long eventSequence, final FuturesAccount.Position it) {
        final Holding held = it.holding();
        new PositionEncoder().wrapAndApplyHeader(frame.begin(PositionEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .queryId(queryId).eventSequence(eventSequence).quantity(held.lots()).cost(held.cost()).markPrice(held.markTicks())
            .liquidationPrice(it.liquidationMicroTicks() / MICRO).isolatedBalance(held.isolatedBalance())
            .initialMargin(it.positionMargin() + it.orderMargin()).maintenanceMargin(held.maintenance())
            .instrumentId(held.instrumentId()).leverage(held.leverage()).isIsolated((short) (held.isIsolated() ? 1 : 0));
        responses.write(frame.length());
    }

    void update(final FuturesEntry it) {
        final Holding held = it.after();
        new PositionUpdateEncoder().wrapAndApplyHeader(frame.begin(PositionUpdateEncoder.BLOCK_LENGTH), Frame.BODY,
            frame.header())
            .eventSequence(it.eventSequence()).timeNs(it.timestampNs()).orderId(it.fill().orderId())
            .filledQuantity(it.fill().lots()).price(it.fill().priceTicks()).amount(it.amount()).fee(it.fee())
            .walletBalance(it.walletBalance()).isolatedBalance(held.isolatedBalance()).quantity(held.lots()).cost(held.cost())
            .maintenanceMargin(held.maintenance()).assetId(it.assetId()).instrumentId(held.instrumentId()).leverage(
            held.leverage()).isIsolated((short) (held.isIsolated() ? 1 : 0)).cause(PositionCause.get(it.cause().value()));
        responses.write(frame.length());
    }

    void mark(final Mark it) {
        new MarkPriceEncoder().wrapAndApplyHeader(frame.begin(MarkPriceEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .timeNs(it.timestampNs()).markPrice(it.markTicks()).indexPrice(it.indexTicks()).fundingRate(it.nextRate())
            .nextFundingTimeNs(it.nextRoundNs()).openInterest(it.openInterestLots()).instrumentId(it.instrumentId())
            .isStale((short) (it.isStale() ? 1 : 0));
        responses.write(frame.length());
    }
}
