package io.bourse.client.cluster;

import io.bourse.client.InstrumentRule;
import io.bourse.schema.BlockAccountEncoder;
import io.bourse.schema.ChangeInstrumentEncoder;
import io.bourse.schema.ChangeMaxPriceEncoder;
import io.bourse.schema.DeclareExchangeKindEncoder;
import io.bourse.schema.DefineAssetEncoder;
import io.bourse.schema.DefineInstrumentEncoder;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.Limit;
import io.bourse.schema.RemoveInstrumentEncoder;
import io.bourse.schema.SetAccountSettingsEncoder;
import io.bourse.schema.SetFeeRatesEncoder;
import io.bourse.schema.SetInstrumentStateEncoder;
import io.bourse.schema.SetLimitEncoder;
import io.bourse.schema.SetReferencePriceEncoder;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static io.bourse.client.cluster.ClusterRequests.OPERATOR;

/** Requests that are reserved for operators. Futures complete as described in {@link ClusterRequests}. */
public final class OperatorRequests {
    private final ClusterRequests requests;

    OperatorRequests(final ClusterRequests requests) {
        this.requests = requests;
    }

    /**
     * Declares the exchange to be DEMO or REAL, for ever. The same kind again is OK, the other one WRONG_EXCHANGE_KIND; either
     * way the subject is the code of the kind that it has.
     */
    public CompletableFuture<Outcome> declareExchangeKind(final ExchangeKind kind) {
        return requests.command(OPERATOR, DeclareExchangeKindEncoder.BLOCK_LENGTH,
            new DeclareExchangeKindEncoder()::wrapAndApplyHeader, message -> message.kind(kind));
    }

    /** Defines an asset. The symbol has up to 18 characters. */
    public CompletableFuture<Outcome> defineAsset(final String symbol, final int decimals) {
        final Text text = Text.symbol(symbol);
        return requests.command(OPERATOR, DefineAssetEncoder.BLOCK_LENGTH, new DefineAssetEncoder()::wrapAndApplyHeader,
            message -> {
                text.encode(message.symbol());
                message.decimals(decimals);
            });
    }

    /** Defines an instrument. */
    public CompletableFuture<Outcome> defineInstrument(final InstrumentDefinition definition) {
        final Text text = Text.symbol(definition.symbol());
        return requests.command(OPERATOR, DefineInstrumentEncoder.BLOCK_LENGTH, new DefineInstrumentEncoder()::wrapAndApplyHeader,
            message -> encode(text, definition, message));
    }

    static void encode(final Text text, final InstrumentDefinition definition, final DefineInstrumentEncoder message) {
        text.encode(message.symbol());
        message
            .tickQuoteUnits(definition.tickQuoteUnits()).lotBaseUnits(definition.lotBaseUnits())
            .minQuantityLots(definition.minQuantityLots()).maxQuantityLots(definition.maxQuantityLots())
            .maxPriceTicks(definition.maxPriceTicks())
            .minNotional(definition.minNotional()).maxNotional(definition.maxNotional())
            .baseAssetId(definition.baseAssetId()).quoteAssetId(definition.quoteAssetId())
            .makerFeePpm(definition.makerFeePpm()).takerFeePpm(definition.takerFeePpm())
            .priceRangeBasisPoints(definition.priceRangeBasisPoints())
            .initialState(definition.initialState())
            .referencePriceTicks(definition.band().referencePriceTicks())
            .priceBandBasisPoints(definition.band().basisPoints())
            .priceBandMode((short) (definition.band().isExpiring() ? 1 : 0))
            .referenceWindowMs(definition.band().referenceWindowMs());
    }

    /** Changes the state of an instrument. */
    public CompletableFuture<Outcome> setInstrumentState(final int instrumentId, final InstrumentState state) {
        return requests.command(OPERATOR, SetInstrumentStateEncoder.BLOCK_LENGTH,
            new SetInstrumentStateEncoder()::wrapAndApplyHeader, message -> message.instrumentId(instrumentId).state(state));
    }

    /** Changes the given rules of an instrument at a time, in ns since the epoch; at once if that time has passed. */
    public CompletableFuture<Outcome> changeInstrument(
        final int instrumentId, final long effectiveNs, final Map<InstrumentRule, Long> rules) {
        return requests.command(OPERATOR, ChangeInstrumentEncoder.BLOCK_LENGTH, new ChangeInstrumentEncoder()::wrapAndApplyHeader,
            message -> InstrumentRule.encode(rules, message.instrumentId(instrumentId).effectiveNs(effectiveNs).rules()));
    }

    /** Changes the maximum price of an instrument and the given rules, at once. */
    public CompletableFuture<Outcome> changeMaxPrice(
        final int instrumentId, final long maxPriceTicks, final Map<InstrumentRule, Long> rules) {
        return requests.command(OPERATOR, ChangeMaxPriceEncoder.BLOCK_LENGTH, new ChangeMaxPriceEncoder()::wrapAndApplyHeader,
            message -> InstrumentRule.encode(rules, message.instrumentId(instrumentId).maxPriceTicks(maxPriceTicks).rules()));
    }

    /** Sets the price from which the price band and the price range are measured. */
    public CompletableFuture<Outcome> setReferencePrice(final int instrumentId, final long priceTicks) {
        return requests.command(OPERATOR, SetReferencePriceEncoder.BLOCK_LENGTH,
            new SetReferencePriceEncoder()::wrapAndApplyHeader, message -> {
                message.instrumentId(instrumentId).priceTicks(priceTicks);
            });
    }

    /** Blocks an account and cancels all its orders, or unblocks it. */
    public CompletableFuture<Outcome> blockAccount(final long accountId, final Block block) {
        return requests.command(OPERATOR, BlockAccountEncoder.BLOCK_LENGTH, new BlockAccountEncoder()::wrapAndApplyHeader,
            message -> message.targetAccountId(accountId).blocked((short) block.ordinal()));
    }

    /**
     * Replaces all settings of an account.
     *
     * @param accountId       id of the account
     * @param tradeGroup      self-trade prevention treats accounts with the same group as one owner; 0: none
     * @param feeTier         0 to 7
     * @param maxOpenOrders   0: limit of the engine
     * @param maxOpenNotional per instrument, quote minor units; 0: no limit
     */
    public CompletableFuture<Outcome> setAccountSettings(
        final long accountId, final long tradeGroup, final int feeTier, final int maxOpenOrders, final long maxOpenNotional) {
        return requests.command(OPERATOR, SetAccountSettingsEncoder.BLOCK_LENGTH,
            new SetAccountSettingsEncoder()::wrapAndApplyHeader, message -> {
                message.targetAccountId(accountId).tradeGroup(tradeGroup).maxOpenNotional(maxOpenNotional)
                    .maxOpenOrders(maxOpenOrders).feeTier(feeTier);
            });
    }

    /** Sets the fees of a fee tier on an instrument, in parts per million. A negative maker fee is a rebate. */
    public CompletableFuture<Outcome> setFeeRates(
        final int instrumentId, final int feeTier, final int makerFeePpm, final int takerFeePpm) {
        return requests.command(OPERATOR, SetFeeRatesEncoder.BLOCK_LENGTH, new SetFeeRatesEncoder()::wrapAndApplyHeader,
            message -> message.instrumentId(instrumentId).feeTier(feeTier).makerFeePpm(makerFeePpm).takerFeePpm(takerFeePpm));
    }

    /** Removes an instrument that has never accepted an order; otherwise INVALID_STATE. */
    public CompletableFuture<Outcome> removeInstrument(final int instrumentId) {
        return requests.command(OPERATOR, RemoveInstrumentEncoder.BLOCK_LENGTH, new RemoveInstrumentEncoder()::wrapAndApplyHeader,
            message -> message.instrumentId(instrumentId));
    }

    /** Sets a limit of the engine. INVALID_SETTING if the value is below 1 or what is in use, or above the maximum. */
    public CompletableFuture<Outcome> setLimit(final Limit limit, final int value) {
        return requests.command(OPERATOR, SetLimitEncoder.BLOCK_LENGTH, new SetLimitEncoder()::wrapAndApplyHeader,
            message -> message.which(limit).value(value));
    }

    /** What an account must not do, in the order of the codes of the schema. */
    public enum Block {
        /** Not blocked. */
        NONE,
        /** No orders, withdrawals, transfers out or new sessions. */
        FROZEN,
        /** No orders. */
        TRADING
    }

    /** Definition of an instrument; units as in the schema. */
    public record InstrumentDefinition(
        String symbol, int baseAssetId, int quoteAssetId, long tickQuoteUnits, long lotBaseUnits,
        long minQuantityLots, long maxQuantityLots, long maxPriceTicks, long minNotional, long maxNotional,
        int makerFeePpm, int takerFeePpm, int priceRangeBasisPoints, InstrumentState initialState, PriceBand band) {
    }

    /**
     * Price band: largest distance of a limit price from the reference price.
     *
     * @param basisPoints         width of the band; 0: no band
     * @param isExpiring          whether an order with a limit outside the band trades within the band and its unfilled part
     *                            expires; otherwise it is rejected
     * @param referencePriceTicks reference before the first trade; 0: no band until then
     * @param referenceWindowMs   time over which the reference price is averaged; 0: it is the last trade
     */
    public record PriceBand(int basisPoints, boolean isExpiring, long referencePriceTicks, int referenceWindowMs) {
        /** No band. */
        public static final PriceBand NONE = new PriceBand(0, false, 0, 0);
    }
}
