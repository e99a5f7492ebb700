package io.bourse.client.cluster;

import io.bourse.client.perpetual.ControlledPerpetual;
import io.bourse.client.perpetual.DetailedAccount;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.MarginsAtRisk;
import io.bourse.client.perpetual.OrderPreview;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.client.perpetual.PerpetualSafeguards;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.schema.ChangeMarginEncoder;
import io.bourse.schema.ChangePerpetualTermsEncoder;
import io.bourse.schema.ControlPerpetualEncoder;
import io.bourse.schema.DefineInstrumentEncoder;
import io.bourse.schema.ListPerpetualWithSafeguardsEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.ObserveIndexWithKeyEncoder;
import io.bourse.schema.PayFundEncoder;
import io.bourse.schema.PerpetualAction;
import io.bourse.schema.PerpetualSafeguardsEncoder;
import io.bourse.schema.PerpetualTermsEncoder;
import io.bourse.schema.QueryAtRiskEncoder;
import io.bourse.schema.QueryOrderPreviewEncoder;
import io.bourse.schema.QueryPerpetualEncoder;
import io.bourse.schema.QueryPositionsEncoder;
import io.bourse.schema.SetExitsEncoder;
import io.bourse.schema.Side;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import static io.bourse.client.cluster.ClusterRequests.OPERATOR;

/** The commands and queries of perpetual futures. Their orders are sent like those of spot. */
public final class PerpetualRequests {
    private final ClusterRequests requests;

    PerpetualRequests(final ClusterRequests requests) {
        this.requests = requests;
    }

    /** Lists a perpetual, whose symbol ends with {@link Instrument#PERPETUAL_SUFFIX}. The subject of the outcome is its id. */
    public CompletableFuture<Outcome> list(
        final OperatorRequests.InstrumentDefinition definition, final PerpetualTerms terms,
        final PerpetualSafeguards safeguards) {
        final Text symbol = Text.symbol(definition.symbol());
        return requests.command(OPERATOR, ListPerpetualWithSafeguardsEncoder.BLOCK_LENGTH,
            new ListPerpetualWithSafeguardsEncoder()::wrapAndApplyHeader, message -> {
                final int offset = message.offset() + ListPerpetualWithSafeguardsEncoder.definitionEncodingOffset();
                OperatorRequests.encode(symbol, definition, new DefineInstrumentEncoder().wrap(message.buffer(), offset));
                terms.encode(message.terms());
                safeguards.encode(message.safeguards());
            });
    }

    /** Replaces the terms at their time, or at once if that has passed. It cancels an earlier announcement. */
    public CompletableFuture<Outcome> changeTerms(final int instrumentId, final PerpetualControls.Change change) {
        return requests.command(OPERATOR, ChangePerpetualTermsEncoder.BLOCK_LENGTH,
            new ChangePerpetualTermsEncoder()::wrapAndApplyHeader, message -> encode(instrumentId, change, message));
    }

    /** The same, unless the terms or the safeguards have changed since they were read. The outcome is then INVALID_STATE. */
    public CompletableFuture<Outcome> changeTerms(
        final int instrumentId, final PerpetualControls.Change change, final ControlledPerpetual read) {
        final int blockLength = ChangePerpetualTermsEncoder.BLOCK_LENGTH + PerpetualTermsEncoder.ENCODED_LENGTH +
            PerpetualSafeguardsEncoder.ENCODED_LENGTH;
        return requests.command(OPERATOR, blockLength, new ChangePerpetualTermsEncoder()::wrapAndApplyHeader, message -> {
            encode(instrumentId, change, message);
            new MessageHeaderEncoder().wrap(message.buffer(), message.offset() - MessageHeaderEncoder.ENCODED_LENGTH)
                .blockLength(blockLength);
            read.market().terms().encode(new PerpetualTermsEncoder().wrap(message.buffer(), message.limit()));
            read.controls().safeguards().encode(
                new PerpetualSafeguardsEncoder().wrap(message.buffer(), message.limit() + PerpetualTermsEncoder.ENCODED_LENGTH));
        });
    }

    private static void encode(
        final int instrumentId, final PerpetualControls.Change change, final ChangePerpetualTermsEncoder message) {
        change.terms().encode(message.terms());
        change.safeguards().encode(message.safeguards());
        message.effectiveNs(change.effectiveNs()).instrumentId(instrumentId);
    }

    /** Records the price of an index source, from 0 to 7, at a time in ns since the epoch, with the id of the feeder's key. */
    public CompletableFuture<Outcome> observe(
        final int instrumentId, final int source, final long keyId, final long priceTicks, final long timeNs) {
        return requests.command(OPERATOR, ObserveIndexWithKeyEncoder.BLOCK_LENGTH,
            new ObserveIndexWithKeyEncoder()::wrapAndApplyHeader, message -> {
                message.priceTicks(priceTicks).timeNs(timeNs).keyId(keyId).instrumentId(instrumentId).source(source);
            });
    }

    /** Forbids or allows fills that enlarge a position. */
    public CompletableFuture<Outcome> setReduceOnly(final int instrumentId, final boolean isReduceOnly) {
        return control(instrumentId, isReduceOnly ? PerpetualAction.REDUCE_ONLY : PerpetualAction.ALLOW_OPENING, 0, 0);
    }

    /** Delists a perpetual at a time in ns since the epoch, at a price or for 0 at the mean index. The time 0 cancels that. */
    public CompletableFuture<Outcome> scheduleDelisting(final int instrumentId, final long timeNs, final long priceTicks) {
        return control(instrumentId, PerpetualAction.SCHEDULE_DELISTING, timeNs, priceTicks);
    }

    /** Caps the notional of an account and its family, in minor units. The value 0 lifts the cap. */
    public CompletableFuture<Outcome> limitCustomer(final int instrumentId, final long accountId, final long notionalMax) {
        return control(instrumentId, PerpetualAction.LIMIT_CUSTOMER, accountId, notionalMax);
    }

    /** Lets an account take liquidated lots while its position stays within a notional in minor units. The value 0 ends that. */
    public CompletableFuture<Outcome> offerBackstop(final long accountId, final int instrumentId, final long notionalMax) {
        return control(accountId, instrumentId, PerpetualAction.OFFER_BACKSTOP, 0, notionalMax);
    }

    /** Cancels an account's orders in a perpetual, except its stops, unless this is repeated in time. 0 ends the countdown. */
    public CompletableFuture<Outcome> setCountdown(final long accountId, final int instrumentId, final long durationNs) {
        return control(accountId, instrumentId, PerpetualAction.SET_COUNTDOWN, 0, durationNs);
    }

    /** Pays into an insurance fund from an account, or from the fees for account 0. A negative amount pays out. */
    public CompletableFuture<Outcome> payFund(final int instrumentId, final long accountId, final long amount, final UUID id) {
        return requests.command(OPERATOR, PayFundEncoder.BLOCK_LENGTH, new PayFundEncoder()::wrapAndApplyHeader, message -> {
            ClusterRequests.encode(id, message.idempotencyId());
            message.otherAccountId(accountId).amount(amount).instrumentId(instrumentId);
        });
    }

    /** Changes a futures wallet or the settings of a position. */
    public CompletableFuture<Outcome> change(final long accountId, final MarginChange change) {
        return requests.command(accountId, ChangeMarginEncoder.BLOCK_LENGTH, new ChangeMarginEncoder()::wrapAndApplyHeader,
            change::encode);
    }

    /**
     * Sets the take profit and the stop loss of a whole position. A price is 0 for none, or {@link ClusterRequests#UNCHANGED}.
     * The outcome is INVALID_STATE if the position has not the signed lots that were seen, unless these are UNCHANGED too.
     */
    public CompletableFuture<Outcome> setExits(
        final long accountId, final int instrumentId, final long seenLots, final long takeProfitTicks, final long stopLossTicks) {
        return requests.command(accountId, SetExitsEncoder.BLOCK_LENGTH, new SetExitsEncoder()::wrapAndApplyHeader, message ->
            message.positionLots(seenLots).takeProfitTicks(takeProfitTicks).stopLossTicks(stopLossTicks)
                .instrumentId(instrumentId));
    }

    /** What an order would cost, and how large it can be. A price, a quantity or an amount that it does not have is 0. */
    public CompletableFuture<OrderPreview> preview(
        final long accountId, final int instrumentId, final Side side, final long priceTicks, final long stopPriceTicks,
        final long lots, final long quoteAmount, final boolean isReduceOnly) {
        return requests.query(accountId, OrderPreview.class, QueryOrderPreviewEncoder.BLOCK_LENGTH,
            new QueryOrderPreviewEncoder()::wrapAndApplyHeader, message -> message.priceTicks(priceTicks)
                .stopPriceTicks(stopPriceTicks).quantityLots(lots).quoteAmount(quoteAmount).instrumentId(instrumentId).side(side)
                .isReduceOnly((short) (isReduceOnly ? 1 : 0)));
    }

    /** The futures wallets and positions of an account. The deleveraging quantiles cost the members more work. */
    public CompletableFuture<FuturesAccount> account(final long accountId, final boolean withQuantiles) {
        return detailedAccount(accountId, withQuantiles).thenApply(DetailedAccount::account);
    }

    /** The same with the course of each position. */
    public CompletableFuture<DetailedAccount> detailedAccount(final long accountId, final boolean withQuantiles) {
        return requests.query(accountId, DetailedAccount.class, QueryPositionsEncoder.BLOCK_LENGTH,
            new QueryPositionsEncoder()::wrapAndApplyHeader, message -> message.withQuantiles((short) (withQuantiles ? 1 : 0)));
    }

    /** The terms and the state of a perpetual. */
    public CompletableFuture<Perpetual> market(final int instrumentId) {
        return controlled(instrumentId).thenApply(ControlledPerpetual::market);
    }

    /** The same with its controls. */
    public CompletableFuture<ControlledPerpetual> controlled(final int instrumentId) {
        return requests.query(OPERATOR, ControlledPerpetual.class, QueryPerpetualEncoder.BLOCK_LENGTH,
            new QueryPerpetualEncoder()::wrapAndApplyHeader, message -> message.instrumentId(instrumentId));
    }

    /** The margins that have had a margin call. */
    public CompletableFuture<MarginsAtRisk> atRisk() {
        return requests.query(OPERATOR, MarginsAtRisk.class, QueryAtRiskEncoder.BLOCK_LENGTH,
            new QueryAtRiskEncoder()::wrapAndApplyHeader);
    }

    private CompletableFuture<Outcome> control(
        final int instrumentId, final PerpetualAction action, final long subject, final long value) {
        return control(OPERATOR, instrumentId, action, subject, value);
    }

    private CompletableFuture<Outcome> control(
        final long senderId, final int instrumentId, final PerpetualAction action, final long subject, final long value) {
        return requests.command(senderId, ControlPerpetualEncoder.BLOCK_LENGTH, new ControlPerpetualEncoder()::wrapAndApplyHeader,
            message -> message.subject(subject).value(value).instrumentId(instrumentId).action(action));
    }
}
