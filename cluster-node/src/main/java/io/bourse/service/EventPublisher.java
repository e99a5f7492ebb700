package io.bourse.service;

import io.bourse.engine.Account;
import io.bourse.engine.Asset;
import io.bourse.engine.BalanceCause;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentRule;
import io.bourse.engine.book.Side;
import io.bourse.schema.AccountChangedEncoder;
import io.bourse.schema.AccountCreatedEncoder;
import io.bourse.schema.AssetDefinedEncoder;
import io.bourse.schema.AssetRemovedEncoder;
import io.bourse.schema.AuctionIndicatedEncoder;
import io.bourse.schema.BalanceChangedEncoder;
import io.bourse.schema.BookDeltaEncoder;
import io.bourse.schema.CommandResultEncoder;
import io.bourse.schema.DeadManTimerSetEncoder;
import io.bourse.schema.DepositAppliedEncoder;
import io.bourse.schema.FeeRatesChangedEncoder;
import io.bourse.schema.GatewayLoggedOnEncoder;
import io.bourse.schema.InstrumentChangedEncoder;
import io.bourse.schema.InstrumentDefinedEncoder;
import io.bourse.schema.InstrumentRemovedEncoder;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.InstrumentStateChangedEncoder;
import io.bourse.schema.MaxPriceChangedEncoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.SelfTradePreventionSetEncoder;
import io.bourse.schema.SessionBlockedEncoder;
import io.bourse.schema.TransferAppliedEncoder;
import io.bourse.schema.WithdrawalFinishedEncoder;
import io.bourse.schema.WithdrawalOutcome;
import io.bourse.schema.WithdrawalRequestedEncoder;

/** Encodes the engine's events as frames of the event stream; the state of {@link EventFrames} is part of the snapshot. */
final class EventPublisher extends OrderEventPublisher {
    private final GatewayLoggedOnEncoder gatewayLoggedOn = new GatewayLoggedOnEncoder();
    private final AssetDefinedEncoder assetDefined = new AssetDefinedEncoder();
    private final InstrumentDefinedEncoder instrumentDefined = new InstrumentDefinedEncoder();
    private final InstrumentStateChangedEncoder instrumentStateChanged = new InstrumentStateChangedEncoder();
    private final AccountCreatedEncoder accountCreated = new AccountCreatedEncoder();
    private final BalanceChangedEncoder balanceChanged = new BalanceChangedEncoder();
    private final BookDeltaEncoder bookDelta = new BookDeltaEncoder();
    private final DepositAppliedEncoder depositApplied = new DepositAppliedEncoder();
    private final WithdrawalRequestedEncoder withdrawalRequested = new WithdrawalRequestedEncoder();
    private final WithdrawalFinishedEncoder withdrawalFinished = new WithdrawalFinishedEncoder();
    private final CommandResultEncoder commandResult = new CommandResultEncoder();
    private final AccountChangedEncoder accountChanged = new AccountChangedEncoder();
    private final SelfTradePreventionSetEncoder preventionSet = new SelfTradePreventionSetEncoder();
    private final SessionBlockedEncoder sessionBlocked = new SessionBlockedEncoder();
    private final DeadManTimerSetEncoder deadManTimerSet = new DeadManTimerSetEncoder();
    private final FeeRatesChangedEncoder feeRatesChanged = new FeeRatesChangedEncoder();
    private final MaxPriceChangedEncoder maxPriceChanged = new MaxPriceChangedEncoder();
    private final TransferAppliedEncoder transferApplied = new TransferAppliedEncoder();
    private final InstrumentChangedEncoder instrumentChanged = new InstrumentChangedEncoder();
    private final AuctionIndicatedEncoder auctionIndicated = new AuctionIndicatedEncoder();
    private final AssetRemovedEncoder assetRemoved = new AssetRemovedEncoder();
    private final InstrumentRemovedEncoder instrumentRemoved = new InstrumentRemovedEncoder();

    EventPublisher(final EventFrames frames) {
        super(frames);
    }

    @Override
    public void onGatewayLoggedOn(final int gatewayId, final long gatewayEpoch, final long lastInSequence) {
        frames.head(gatewayLoggedOn.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        gatewayLoggedOn.gatewayEpoch(gatewayEpoch).lastInSequence(lastInSequence).gatewayId(gatewayId);
        frames.publish();
    }

    @Override
    public void onAssetDefined(final Asset asset) {
        frames.head(assetDefined.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        assetDefined.symbol().word0(asset.symbol0()).word1(asset.symbol1());
        assetDefined.assetId(asset.assetId()).decimals(asset.decimals());
        frames.publish();
    }

    @Override
    public void onInstrumentDefined(final Instrument instrument) {
        frames.head(instrumentDefined.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        instrumentDefined.symbol().word0(instrument.symbol0()).word1(instrument.symbol1());
        instrumentDefined
            .tickQuoteUnits(instrument.tickQuoteUnits())
            .lotBaseUnits(instrument.lotBaseUnits())
            .quoteUnitsPerTickLot(instrument.quoteUnitsPerTickLot())
            .minQuantityLots(instrument.minQuantityLots())
            .maxQuantityLots(instrument.maxQuantityLots())
            .maxPriceTicks(instrument.maxPriceTicks())
            .minNotional(instrument.minNotional())
            .maxNotional(instrument.maxNotional())
            .instrumentId(instrument.instrumentId())
            .baseAssetId(instrument.baseAssetId())
            .quoteAssetId(instrument.quoteAssetId())
            .makerFeePpm(instrument.makerFeePpm())
            .takerFeePpm(instrument.takerFeePpm())
            .priceRangeBasisPoints(instrument.priceRangeBasisPoints())
            .state(InstrumentState.get((short) instrument.state().code()))
            .referencePriceTicks(instrument.referencePriceTicks())
            .priceBandBasisPoints(instrument.priceBandBasisPoints())
            .priceBandMode((short) instrument.priceBandMode())
            .referenceWindowMs((int) instrument.rule(InstrumentRule.REFERENCE_WINDOW_MS));
        frames.publish();
    }

    @Override
    public void onAssetRemoved(final Asset asset) {
        frames.head(assetRemoved.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        assetRemoved.assetId(asset.assetId());
        frames.publish();
    }

    @Override
    public void onInstrumentRemoved(final Instrument instrument) {
        frames.head(instrumentRemoved.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        instrumentRemoved.instrumentId(instrument.instrumentId());
        frames.publish();
    }

    @Override
    public void onInstrumentStateChanged(final Instrument instrument) {
        frames.head(instrumentStateChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        instrumentStateChanged
            .instrumentId(instrument.instrumentId())
            .state(InstrumentState.get((short) instrument.state().code()));
        frames.publish();
    }

    @Override
    public void onInstrumentChanged(final InstrumentChange change, final boolean isEffective) {
        frames.head(instrumentChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        InstrumentRules.encode(change::get, instrumentChanged.rules());
        instrumentChanged
            .effectiveNs(change.effectiveNs).instrumentId(change.instrumentId).isEffective((short) (isEffective ? 1 : 0));
        frames.publish();
    }

    @Override
    public void onAuctionIndicated(
        final Instrument instrument, final long priceTicks, final long quantityLots, final long surplusLots) {
        frames.head(auctionIndicated.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        auctionIndicated
            .priceTicks(priceTicks).quantityLots(quantityLots).surplusLots(surplusLots)
            .endNs(instrument.auctionEndNs()).instrumentId(instrument.instrumentId());
        frames.publish();
    }

    @Override
    public void onAccountCreated(final Account account) {
        frames.head(accountCreated.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        accountCreated.externalId().high(account.externalIdHigh()).low(account.externalIdLow());
        accountCreated.accountId(account.accountId()).masterAccountId(account.masterAccountId());
        frames.publish();
    }

    @Override
    public void onAccountChanged(final Account account) {
        frames.head(accountChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        accountChanged
            .accountId(account.accountId())
            .tradeGroup(account.tradeGroup())
            .maxOpenNotional(account.maxOpenNotional())
            .maxOpenOrders(account.maxOpenOrders())
            .feeTier(account.feeTier())
            .blocked((short) account.block().code())
            .paysFeesInQuote((short) (account.paysFeesInQuote() ? 1 : 0));
        frames.publish();
    }

    @Override
    public void onSelfTradePreventionSet(final Account account) {
        frames.head(preventionSet.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        preventionSet.accountId(account.accountId()).mode(SelfTradePrevention.get((short) account.selfTradePrevention().code()));
        frames.publish();
    }

    @Override
    public void onSessionBlocked(final long accountId, final long sessionId, final boolean blocked) {
        frames.head(sessionBlocked.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        sessionBlocked.accountId(accountId).sessionId(sessionId).blocked((short) (blocked ? 1 : 0));
        frames.publish();
    }

    @Override
    public void onDeadManTimerSet(final long accountId, final long deadlineNs) {
        frames.head(deadManTimerSet.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        deadManTimerSet.accountId(accountId).deadlineNs(deadlineNs);
        frames.publish();
    }

    @Override
    public void onMaxPriceChanged(final Instrument instrument) {
        frames.head(maxPriceChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        maxPriceChanged.maxPriceTicks(instrument.maxPriceTicks()).instrumentId(instrument.instrumentId());
        frames.publish();
    }

    @Override
    public void onFeeRatesChanged(
        final int instrumentId, final int feeTier, final int makerFeePpm, final int takerFeePpm) {
        frames.head(feeRatesChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        feeRatesChanged
            .instrumentId(instrumentId).feeTier(feeTier).makerFeePpm(makerFeePpm).takerFeePpm(takerFeePpm);
        frames.publish();
    }

    @Override
    public void onBalanceChanged(
        final long accountId, final int assetId, final long available, final long locked, final long availableDelta,
        final long lockedDelta, final BalanceCause cause, final long referenceId, final int instrumentId) {
        final io.bourse.schema.BalanceCause encodedCause = io.bourse.schema.BalanceCause.get((short) cause.code());
        if (records.fitsReservation(accountId, availableDelta + lockedDelta, referenceId, instrumentId)) {
            records.reservation().available(available).locked(locked).lockedDelta(lockedDelta).assetId(assetId)
                .cause(encodedCause);
            return;
        }
        if (records.fitsPosting(accountId, referenceId, instrumentId)) {
            records.posting(accountId).available(available).locked(locked).availableDelta(availableDelta)
                .lockedDelta(lockedDelta).assetId(assetId).cause(encodedCause);
            return;
        }
        frames.head(balanceChanged.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        balanceChanged
            .accountId(accountId)
            .available(available)
            .locked(locked)
            .availableDelta(availableDelta)
            .lockedDelta(lockedDelta)
            .referenceId(referenceId)
            .assetId(assetId)
            .instrumentId(instrumentId)
            .cause(encodedCause);
        frames.publish();
    }

    @Override
    public void onBookDelta(
        final int instrumentId, final Side side, final long priceTicks, final long quantityLots, final int orderCount,
        final long updateId) {
        if (records.fitsLevel(instrumentId, side, priceTicks)) {
            records.level(updateId, quantityLots, orderCount);
            return;
        }
        frames.head(bookDelta.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        bookDelta
            .updateId(updateId)
            .priceTicks(priceTicks)
            .quantityLots(quantityLots)
            .orderCount(orderCount)
            .instrumentId(instrumentId)
            .side(OrderEventPublisher.side(side));
        frames.publish();
    }

    @Override
    public void onDepositApplied(
        final long accountId, final int assetId, final long amount, final long idempotencyHigh, final long idempotencyLow) {
        frames.head(depositApplied.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        depositApplied.idempotencyId().high(idempotencyHigh).low(idempotencyLow);
        depositApplied.accountId(accountId).amount(amount).assetId(assetId);
        frames.publish();
    }

    @Override
    public void onTransferApplied(
        final long accountId, final long toAccountId, final int assetId, final long amount, final long idempotencyHigh,
        final long idempotencyLow) {
        frames.head(transferApplied.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        transferApplied.idempotencyId().high(idempotencyHigh).low(idempotencyLow);
        transferApplied.accountId(accountId).toAccountId(toAccountId).amount(amount).assetId(assetId);
        frames.publish();
    }

    @Override
    public void onWithdrawalRequested(
        final long withdrawalId, final long accountId, final int assetId, final long amount, final long idempotencyHigh,
        final long idempotencyLow) {
        frames.head(withdrawalRequested.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        withdrawalRequested.idempotencyId().high(idempotencyHigh).low(idempotencyLow);
        withdrawalRequested.withdrawalId(withdrawalId).accountId(accountId).amount(amount).assetId(assetId);
        frames.publish();
    }

    @Override
    public void onWithdrawalFinished(
        final long withdrawalId, final long accountId, final int assetId, final long amount, final boolean settled) {
        frames.head(withdrawalFinished.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        withdrawalFinished
            .withdrawalId(withdrawalId).accountId(accountId).amount(amount).assetId(assetId)
            .outcome(settled ? WithdrawalOutcome.SETTLED : WithdrawalOutcome.REJECTED);
        frames.publish();
    }

    @Override
    public void onCommandResult(final CommandHeader header, final CommandResult result) {
        frames.countResult();
        if (records.fitsResult(header, result)) {
            records.result(header, result);
            return;
        }
        frames.head(commandResult.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        ClientOrderIds.encode(result.clientOrderId, commandResult.clientOrderId());
        commandResult
            .correlationId(header.correlationId)
            .inSequence(header.inSequence)
            .accountId(header.accountId)
            .subjectId(result.subjectId)
            .executedLots(result.executedLots)
            .executedQuote(result.executedQuote)
            .remainingLots(result.remainingLots)
            .available(result.available)
            .locked(result.locked)
            .gatewayId(header.gatewayId)
            .clientSessionId(header.clientSessionId)
            .count(result.count)
            .commandTemplateId(header.commandTemplateId)
            .resultCode(result.rejectReason == null ? ResultCode.OK : ResultCode.get(result.rejectReason.code()))
            .orderStatus(OrderStatus.get((short) result.orderStatus))
            .reportNumber(result.reportNumber);
        frames.publish();
    }
}
