package io.bourse.service;

import io.bourse.engine.CommandHeader;
import io.bourse.engine.Engine;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.schema.BlockAccountDecoder;
import io.bourse.schema.BlockSessionDecoder;
import io.bourse.schema.ChangeInstrumentDecoder;
import io.bourse.schema.ChangeMaxPriceDecoder;
import io.bourse.schema.CreateAccountDecoder;
import io.bourse.schema.DeclareExchangeKindDecoder;
import io.bourse.schema.DefineAssetDecoder;
import io.bourse.schema.DefineInstrumentDecoder;
import io.bourse.schema.DepositDecoder;
import io.bourse.schema.DepositPlayMoneyDecoder;
import io.bourse.schema.FinishWithdrawalDecoder;
import io.bourse.schema.Id128Decoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.Packed2Decoder;
import io.bourse.schema.RemoveInstrumentDecoder;
import io.bourse.schema.RequestWithdrawalDecoder;
import io.bourse.schema.SetAccountSettingsDecoder;
import io.bourse.schema.SetFeeAssetDecoder;
import io.bourse.schema.SetFeeRatesDecoder;
import io.bourse.schema.SetInstrumentStateDecoder;
import io.bourse.schema.SetLimitDecoder;
import io.bourse.schema.SetReferencePriceDecoder;
import io.bourse.schema.SetSelfTradePreventionDecoder;
import io.bourse.schema.TransferDecoder;
import io.bourse.schema.UseNonceDecoder;
import org.agrona.DirectBuffer;

import static io.bourse.service.SchemaVersions.since1;
import static io.bourse.service.SchemaVersions.since2;

/**
 * Decodes commands about accounts, balances, assets and instruments, and calls the engine. {@link IngressAdapter} has checked
 * the length of the messages.
 */
final class AccountCommandAdapter {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final DepositDecoder deposit = new DepositDecoder();
    private final DepositPlayMoneyDecoder playMoney = new DepositPlayMoneyDecoder();
    private final DeclareExchangeKindDecoder declareKind = new DeclareExchangeKindDecoder();
    private final RequestWithdrawalDecoder requestWithdrawal = new RequestWithdrawalDecoder();
    private final FinishWithdrawalDecoder finishWithdrawal = new FinishWithdrawalDecoder();
    private final TransferDecoder transfer = new TransferDecoder();
    private final CreateAccountDecoder createAccount = new CreateAccountDecoder();
    private final BlockAccountDecoder blockAccount = new BlockAccountDecoder();
    private final BlockSessionDecoder blockSession = new BlockSessionDecoder();
    private final SetAccountSettingsDecoder setAccountSettings = new SetAccountSettingsDecoder();
    private final SetFeeRatesDecoder setFeeRates = new SetFeeRatesDecoder();
    private final DefineAssetDecoder defineAsset = new DefineAssetDecoder();
    private final DefineInstrumentDecoder defineInstrument = new DefineInstrumentDecoder();
    private final SetInstrumentStateDecoder setInstrumentState = new SetInstrumentStateDecoder();
    private final SetFeeAssetDecoder setFeeAsset = new SetFeeAssetDecoder();
    private final SetSelfTradePreventionDecoder setPrevention = new SetSelfTradePreventionDecoder();
    private final UseNonceDecoder useNonce = new UseNonceDecoder();
    private final SetReferencePriceDecoder setReferencePrice = new SetReferencePriceDecoder();
    private final ChangeInstrumentDecoder changeInstrument = new ChangeInstrumentDecoder();
    private final ChangeMaxPriceDecoder changeMaxPrice = new ChangeMaxPriceDecoder();
    private final RemoveInstrumentDecoder removeInstrument = new RemoveInstrumentDecoder();
    private final SetLimitDecoder setLimit = new SetLimitDecoder();
    private final InstrumentChange change = new InstrumentChange();
    private final Engine engine;

    AccountCommandAdapter(final Engine engine) {
        this.engine = engine;
    }

    /** Returns false if the message is another command. */
    boolean execute(final CommandHeader header, final DirectBuffer message, final int blockLength, final int version) {
        return switch (header.commandTemplateId) {
            case DepositDecoder.TEMPLATE_ID, RequestWithdrawalDecoder.TEMPLATE_ID, FinishWithdrawalDecoder.TEMPLATE_ID,
                TransferDecoder.TEMPLATE_ID, DepositPlayMoneyDecoder.TEMPLATE_ID, DeclareExchangeKindDecoder.TEMPLATE_ID ->
                executeMoney(header, message, blockLength, version);
            case CreateAccountDecoder.TEMPLATE_ID, BlockAccountDecoder.TEMPLATE_ID, BlockSessionDecoder.TEMPLATE_ID,
                SetAccountSettingsDecoder.TEMPLATE_ID, SetFeeAssetDecoder.TEMPLATE_ID, UseNonceDecoder.TEMPLATE_ID,
                SetSelfTradePreventionDecoder.TEMPLATE_ID ->
                executeAccount(header, message, blockLength, version);
            default -> executeDefinition(header, message, blockLength, version);
        };
    }

    private boolean executeMoney(
        final CommandHeader header, final DirectBuffer message, final int blockLength, final int version) {
        switch (header.commandTemplateId) {
            case DepositDecoder.TEMPLATE_ID -> {
                deposit.wrap(message, HEADER_LENGTH, blockLength, version);
                final Id128Decoder id = deposit.idempotencyId();
                engine.accounts().deposit(header, deposit.assetId(), deposit.amount(), id.high(), id.low());
            }
            case DepositPlayMoneyDecoder.TEMPLATE_ID -> {
                final Id128Decoder id = playMoney.wrap(message, HEADER_LENGTH, blockLength, version).idempotencyId();
                engine.accounts().depositPlayMoney(header, playMoney.assetId(), playMoney.amount(), id.high(), id.low());
            }
            case DeclareExchangeKindDecoder.TEMPLATE_ID -> engine.accounts().declareExchangeKind(
                header, declareKind.wrap(message, HEADER_LENGTH, blockLength, version).kindRaw());
            case RequestWithdrawalDecoder.TEMPLATE_ID -> {
                requestWithdrawal.wrap(message, HEADER_LENGTH, blockLength, version);
                final Id128Decoder id = requestWithdrawal.idempotencyId();
                engine.accounts().requestWithdrawal(header, requestWithdrawal.assetId(), requestWithdrawal.amount(), id.high(),
                    id.low(),
                    requestWithdrawal.settleAtOnce() == 1);
            }
            case FinishWithdrawalDecoder.TEMPLATE_ID -> {
                finishWithdrawal.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.accounts().finishWithdrawal(header, finishWithdrawal.withdrawalId(), finishWithdrawal.outcomeRaw());
            }
            default -> {
                transfer.wrap(message, HEADER_LENGTH, blockLength, version);
                final Id128Decoder id = transfer.idempotencyId();
                engine.accounts().transfer(
                    header, transfer.toAccountId(), transfer.assetId(), transfer.amount(), id.high(), id.low());
            }
        }
        return true;
    }

    private boolean executeAccount(
        final CommandHeader header, final DirectBuffer message, final int blockLength, final int version) {
        switch (header.commandTemplateId) {
            case CreateAccountDecoder.TEMPLATE_ID -> {
                final Id128Decoder id = createAccount.wrap(message, HEADER_LENGTH, blockLength, version).externalId();
                engine.accounts().createAccount(header, id.high(), id.low(), since2(version, createAccount.masterAccountId()));
            }
            case SetFeeAssetDecoder.TEMPLATE_ID ->
                engine.accounts().setFeeAsset(header, setFeeAsset.wrap(message, HEADER_LENGTH, blockLength, version).inQuote());
            case SetSelfTradePreventionDecoder.TEMPLATE_ID -> engine.accounts().setSelfTradePrevention(
                header, setPrevention.wrap(message, HEADER_LENGTH, blockLength, version).modeRaw());
            case UseNonceDecoder.TEMPLATE_ID -> {
                useNonce.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.useNonce(header, useNonce.nonce(), useNonce.timestampMs());
            }
            case BlockAccountDecoder.TEMPLATE_ID -> {
                blockAccount.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.accounts().blockAccount(header, blockAccount.targetAccountId(), blockAccount.blocked());
            }
            case BlockSessionDecoder.TEMPLATE_ID -> {
                blockSession.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.accounts().blockSession(
                    header, blockSession.targetAccountId(), blockSession.sessionId(), blockSession.blocked());
            }
            default -> {
                setAccountSettings.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.accounts().setAccountSettings(header, setAccountSettings.targetAccountId(),
                    setAccountSettings.tradeGroup(),
                    setAccountSettings.feeTier(), setAccountSettings.maxOpenOrders(), setAccountSettings.maxOpenNotional());
            }
        }
        return true;
    }

    private boolean executeDefinition(
        final CommandHeader header, final DirectBuffer message, final int blockLength, final int version) {
        switch (header.commandTemplateId) {
            case DefineAssetDecoder.TEMPLATE_ID -> {
                defineAsset.wrap(message, HEADER_LENGTH, blockLength, version);
                final Packed2Decoder symbol = defineAsset.symbol();
                engine.markets().defineAsset(header, symbol.word0(), symbol.word1(), defineAsset.decimals());
            }
            case DefineInstrumentDecoder.TEMPLATE_ID ->
                engine.markets().defineInstrument(header, definition(defineInstrument.wrap(message, HEADER_LENGTH, blockLength,
                version)));
            case SetInstrumentStateDecoder.TEMPLATE_ID -> {
                setInstrumentState.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.markets().setInstrumentState(header, setInstrumentState.instrumentId(), setInstrumentState.stateRaw());
            }
            case SetReferencePriceDecoder.TEMPLATE_ID -> {
                setReferencePrice.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.markets().setReferencePrice(header, setReferencePrice.instrumentId(), setReferencePrice.priceTicks());
            }
            case ChangeInstrumentDecoder.TEMPLATE_ID -> {
                changeInstrument.wrap(message, HEADER_LENGTH, blockLength, version);
                change.instrumentId = changeInstrument.instrumentId();
                change.effectiveNs = changeInstrument.effectiveNs();
                InstrumentRules.decode(changeInstrument.rules(), change);
                engine.markets().changeInstrument(header, change);
            }
            case ChangeMaxPriceDecoder.TEMPLATE_ID -> {
                change.instrumentId = changeMaxPrice.wrap(message, HEADER_LENGTH, blockLength, version).instrumentId();
                change.effectiveNs = 0;
                InstrumentRules.decode(changeMaxPrice.rules(), change);
                engine.markets().changeInstrument(header, change, changeMaxPrice.maxPriceTicks());
            }
            case SetFeeRatesDecoder.TEMPLATE_ID -> {
                setFeeRates.wrap(message, HEADER_LENGTH, blockLength, version);
                engine.markets().setFeeRates(header, setFeeRates.instrumentId(), setFeeRates.feeTier(), setFeeRates.makerFeePpm(),
                    setFeeRates.takerFeePpm());
            }
            case RemoveInstrumentDecoder.TEMPLATE_ID -> engine.markets().removeInstrument(
                header, removeInstrument.wrap(message, HEADER_LENGTH, blockLength, version).instrumentId());
            case SetLimitDecoder.TEMPLATE_ID -> engine.markets().setLimit(
                header, setLimit.wrap(message, HEADER_LENGTH, blockLength, version).whichRaw(), setLimit.value());
            default -> {
                return false;
            }
        }
        return true;
    }

    static InstrumentDefinition definition(final DefineInstrumentDecoder message) {
        final InstrumentDefinition definition = new InstrumentDefinition();
        final int version = message.actingVersion();
        final Packed2Decoder symbol = message.symbol();
        definition.symbol0 = symbol.word0();
        definition.symbol1 = symbol.word1();
        definition.tickQuoteUnits = message.tickQuoteUnits();
        definition.lotBaseUnits = message.lotBaseUnits();
        definition.minQuantityLots = message.minQuantityLots();
        definition.maxQuantityLots = message.maxQuantityLots();
        definition.maxPriceTicks = message.maxPriceTicks();
        definition.minNotional = message.minNotional();
        definition.maxNotional = message.maxNotional();
        definition.baseAssetId = message.baseAssetId();
        definition.quoteAssetId = message.quoteAssetId();
        definition.makerFeePpm = message.makerFeePpm();
        definition.takerFeePpm = message.takerFeePpm();
        definition.priceRangeBasisPoints = message.priceRangeBasisPoints();
        definition.initialState = message.initialStateRaw();
        definition.referencePriceTicks = since1(version, message.referencePriceTicks());
        definition.priceBandBasisPoints = since1(version, message.priceBandBasisPoints());
        definition.priceBandMode = since1(version, message.priceBandMode());
        definition.referenceWindowMs = since2(version, message.referenceWindowMs());
        return definition;
    }
}
