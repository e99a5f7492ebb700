package io.bourse.service;

import io.bourse.derivatives.MarketView;
import io.bourse.derivatives.PerpetualListener;
import io.bourse.derivatives.PositionChange;
import io.bourse.schema.FundingRoundEncoder;
import io.bourse.schema.MarkSetEncoder;
import io.bourse.schema.PerpetualStateEncoder;
import io.bourse.schema.PositionCause;
import io.bourse.schema.PositionChangedEncoder;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.PositionTail;
import io.bourse.wire.SourceTail;

import java.util.function.Consumer;

/** Encodes the events of perpetuals. */
final class PerpetualEventPublisher implements PerpetualListener {
    private final PositionChangedEncoder position = new PositionChangedEncoder();
    private final MarkSetEncoder mark = new MarkSetEncoder();
    private final FundingRoundEncoder funding = new FundingRoundEncoder();
    private final EventFrames frames;
    private final Consumer<PositionChange> afterChange;

    PerpetualEventPublisher(final EventFrames frames, final Consumer<PositionChange> afterChange) {
        this.frames = frames;
        this.afterChange = afterChange;
    }

    @Override
    public void onPositionChanged(final PositionChange it) {
        frames.head(position.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        final boolean isOffBook = it.orderId != 0 && it.cause.offBookKind() != 0;
        final long referenceId = isOffBook ? OffBookFill.id(it.orderId) : it.referenceId;
        position.accountId(it.accountId).referenceId(referenceId).orderId(it.orderId).filledLots(it.filledLots)
            .priceTicks(it.priceTicks).amount(it.amount).fee(it.fee).walletBalance(it.walletBalance)
            .isolatedBalance(it.isolatedBalance).lots(it.lots).cost(it.cost).markTicks(it.markTicks).maintenance(it.maintenance)
            .assetId(it.assetId).instrumentId(it.instrumentId).leverage(it.leverage).isIsolated(flag(it.isIsolated))
            .cause(PositionCause.get((short) it.cause.ordinal()));
        if (it.realised != 0 || it.breakEvenValue != it.cost) {
            PositionTail.append(position.buffer(), it.realised, it.breakEvenValue);
        }
        frames.publish();
        afterChange.accept(it);
    }

    @Override
    public void onMark(final MarketView market) {
        frames.head(mark.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        encode(market, mark.state());
        SourceTail.append(mark.buffer(), market.sourcesTicks());
        frames.publish();
    }

    @Override
    public void onFundingRound(final int instrumentId, final int round, final long rate, final long markTicks) {
        frames.head(funding.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        funding.rate(rate).markTicks(markTicks).instrumentId(instrumentId).round(round);
        frames.publish();
    }

    static void encode(final MarketView it, final PerpetualStateEncoder state) {
        state.markTicks(it.markTicks()).indexTicks(it.indexTicks()).premium(it.rates().premium()).lastRate(it.rates().lastRate())
            .nextRate(it.rates().nextRate()).nextRoundNs(it.rates().nextRoundNs()).openInterestLots(it.openInterestLots())
            .fundBalance(it.fund().balance()).fundLots(it.fund().lots()).fundEquity(it.fund().equity())
            .instrumentId(it.instrumentId()).holderCount(it.holderCount()).unsafeCount(it.unsafeCount())
            .isStale(flag(it.isStale())).isInDeficit(flag(it.isInDeficit()));
    }

    static short flag(final boolean value) {
        return (short) (value ? 1 : 0);
    }
}
