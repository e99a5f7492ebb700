package io.bourse.service;

import io.bourse.engine.Engine;
import io.bourse.schema.AccountsCommandDecoder;
import io.bourse.schema.AmendAndRenameOrderDecoder;
import io.bourse.schema.AmendOrderDecoder;
import io.bourse.schema.BlockAccountDecoder;
import io.bourse.schema.BlockSessionDecoder;
import io.bourse.schema.CancelAllDecoder;
import io.bourse.schema.CancelOrderDecoder;
import io.bourse.schema.CancelOrderListDecoder;
import io.bourse.schema.CancelUnfilledOrderDecoder;
import io.bourse.schema.ChangeInstrumentDecoder;
import io.bourse.schema.ChangeMarginDecoder;
import io.bourse.schema.ChangeMaxPriceDecoder;
import io.bourse.schema.ChangePerpetualTermsDecoder;
import io.bourse.schema.ControlPerpetualDecoder;
import io.bourse.schema.CreateAccountDecoder;
import io.bourse.schema.DeclareExchangeKindDecoder;
import io.bourse.schema.DefineAssetDecoder;
import io.bourse.schema.DefineInstrumentDecoder;
import io.bourse.schema.DepositDecoder;
import io.bourse.schema.DepositPlayMoneyDecoder;
import io.bourse.schema.EndSessionDecoder;
import io.bourse.schema.FinishWithdrawalDecoder;
import io.bourse.schema.GatewayLogonDecoder;
import io.bourse.schema.ListPerpetualDecoder;
import io.bourse.schema.ListPerpetualWithSafeguardsDecoder;
import io.bourse.schema.MassQuoteDecoder;
import io.bourse.schema.NewOrderDecoder;
import io.bourse.schema.NewOrderListDecoder;
import io.bourse.schema.ObserveIndexDecoder;
import io.bourse.schema.ObserveIndexWithKeyDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.PayFundDecoder;
import io.bourse.schema.QueryAccountsDecoder;
import io.bourse.schema.QueryAssetTotalsDecoder;
import io.bourse.schema.QueryAtRiskDecoder;
import io.bourse.schema.QueryBalancesDecoder;
import io.bourse.schema.QueryExchangeKindDecoder;
import io.bourse.schema.QueryLimitDecoder;
import io.bourse.schema.QueryOpenOrdersDecoder;
import io.bourse.schema.QueryOrderDecoder;
import io.bourse.schema.QueryOrderPreviewDecoder;
import io.bourse.schema.QueryPerpetualDecoder;
import io.bourse.schema.QueryPositionsDecoder;
import io.bourse.schema.QueryPriceCheckDecoder;
import io.bourse.schema.QueryProtectionDecoder;
import io.bourse.schema.QueryQuotesDecoder;
import io.bourse.schema.QueryStateHashDecoder;
import io.bourse.schema.RemoveInstrumentDecoder;
import io.bourse.schema.ReplaceOrderDecoder;
import io.bourse.schema.RequestWithdrawalDecoder;
import io.bourse.schema.ResetProtectionDecoder;
import io.bourse.schema.SetAccountSettingsDecoder;
import io.bourse.schema.SetDeadManTimerDecoder;
import io.bourse.schema.SetExitsDecoder;
import io.bourse.schema.SetFeeAssetDecoder;
import io.bourse.schema.SetFeeRatesDecoder;
import io.bourse.schema.SetInstrumentStateDecoder;
import io.bourse.schema.SetLimitDecoder;
import io.bourse.schema.SetPerpetualTermsDecoder;
import io.bourse.schema.SetReferencePriceDecoder;
import io.bourse.schema.SetSelfTradePreventionDecoder;
import io.bourse.schema.SkipWhileConnectedDecoder;
import io.bourse.schema.TransferDecoder;
import io.bourse.schema.UseNonceDecoder;
import io.bourse.schema.WithDeadlineDecoder;
import io.bourse.schema.WithNonceDecoder;

/**
 * Provides the fields that messages of older schema versions lack. A log must remain readable forever, so a missing field
 * gets the value that corresponds to the behaviour before the field existed.
 */
final class SchemaVersions {
    /** Returned instead of a length if the message is not one of a gateway. */
    static final int UNKNOWN = -1;

    private SchemaVersions() {
    }

    /** Minimum length of the block that a gateway with this schema version writes, or {@link #UNKNOWN}. */
    static int blockLength(final int templateId, final int version) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID ->
                version < 1 ? NewOrderDecoder.stopPriceTicksEncodingOffset() :
                version < 2 ? NewOrderDecoder.minimumLotsEncodingOffset() : NewOrderDecoder.BLOCK_LENGTH;
            case CancelAllDecoder.TEMPLATE_ID ->
                version < 1 ? CancelAllDecoder.sessionIdEncodingOffset() : CancelAllDecoder.BLOCK_LENGTH;
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                version < 1 ? ReplaceOrderDecoder.quoteAmountEncodingOffset() :
                version < 2 ? ReplaceOrderDecoder.minimumLotsEncodingOffset() : ReplaceOrderDecoder.BLOCK_LENGTH;
            case DefineInstrumentDecoder.TEMPLATE_ID ->
                version < 1 ? DefineInstrumentDecoder.referencePriceTicksEncodingOffset() :
                version < 2 ? DefineInstrumentDecoder.referenceWindowMsEncodingOffset() : DefineInstrumentDecoder.BLOCK_LENGTH;
            case CreateAccountDecoder.TEMPLATE_ID ->
                version < 2 ? CreateAccountDecoder.masterAccountIdEncodingOffset() : CreateAccountDecoder.BLOCK_LENGTH;
            case CancelOrderDecoder.TEMPLATE_ID -> CancelOrderDecoder.BLOCK_LENGTH;
            case AmendOrderDecoder.TEMPLATE_ID -> AmendOrderDecoder.BLOCK_LENGTH;
            case AmendAndRenameOrderDecoder.TEMPLATE_ID -> AmendAndRenameOrderDecoder.BLOCK_LENGTH;
            case EndSessionDecoder.TEMPLATE_ID -> EndSessionDecoder.BLOCK_LENGTH;
            case SetDeadManTimerDecoder.TEMPLATE_ID -> SetDeadManTimerDecoder.BLOCK_LENGTH;
            case UseNonceDecoder.TEMPLATE_ID -> UseNonceDecoder.BLOCK_LENGTH;
            case WithNonceDecoder.TEMPLATE_ID -> WithNonceDecoder.BLOCK_LENGTH;
            case WithDeadlineDecoder.TEMPLATE_ID -> WithDeadlineDecoder.BLOCK_LENGTH;
            default -> rareBlockLength(templateId);
        };
    }

    /** Whether a message of a gateway is a query. All others but the logon are sequenced. */
    static boolean isQuery(final int templateId) {
        return templateId >= QueryBalancesDecoder.TEMPLATE_ID && templateId <= QueryPriceCheckDecoder.TEMPLATE_ID ||
            templateId >= QueryPositionsDecoder.TEMPLATE_ID && templateId <= QueryAtRiskDecoder.TEMPLATE_ID ||
            templateId == QueryQuotesDecoder.TEMPLATE_ID || templateId == QueryProtectionDecoder.TEMPLATE_ID ||
            templateId == QueryOrderPreviewDecoder.TEMPLATE_ID;
    }

    private static int rareBlockLength(final int templateId) {
        return switch (templateId) {
            case GatewayLogonDecoder.TEMPLATE_ID -> GatewayLogonDecoder.BLOCK_LENGTH;
            case OpenSessionDecoder.TEMPLATE_ID -> OpenSessionDecoder.BLOCK_LENGTH;
            case SkipWhileConnectedDecoder.TEMPLATE_ID -> SkipWhileConnectedDecoder.BLOCK_LENGTH;
            case NewOrderListDecoder.TEMPLATE_ID -> NewOrderListDecoder.BLOCK_LENGTH;
            case CancelUnfilledOrderDecoder.TEMPLATE_ID -> CancelUnfilledOrderDecoder.BLOCK_LENGTH;
            case CancelOrderListDecoder.TEMPLATE_ID -> CancelOrderListDecoder.BLOCK_LENGTH;
            case MassQuoteDecoder.TEMPLATE_ID -> MassQuoteDecoder.BLOCK_LENGTH;
            case ResetProtectionDecoder.TEMPLATE_ID -> ResetProtectionDecoder.BLOCK_LENGTH;
            case DepositDecoder.TEMPLATE_ID -> DepositDecoder.BLOCK_LENGTH;
            case RequestWithdrawalDecoder.TEMPLATE_ID -> RequestWithdrawalDecoder.BLOCK_LENGTH;
            case FinishWithdrawalDecoder.TEMPLATE_ID -> FinishWithdrawalDecoder.BLOCK_LENGTH;
            case TransferDecoder.TEMPLATE_ID -> TransferDecoder.BLOCK_LENGTH;
            case SetFeeAssetDecoder.TEMPLATE_ID -> SetFeeAssetDecoder.BLOCK_LENGTH;
            case SetSelfTradePreventionDecoder.TEMPLATE_ID -> SetSelfTradePreventionDecoder.BLOCK_LENGTH;
            case SetReferencePriceDecoder.TEMPLATE_ID -> SetReferencePriceDecoder.BLOCK_LENGTH;
            case ChangeInstrumentDecoder.TEMPLATE_ID -> ChangeInstrumentDecoder.BLOCK_LENGTH;
            case DefineAssetDecoder.TEMPLATE_ID -> DefineAssetDecoder.BLOCK_LENGTH;
            case SetInstrumentStateDecoder.TEMPLATE_ID -> SetInstrumentStateDecoder.BLOCK_LENGTH;
            case BlockAccountDecoder.TEMPLATE_ID -> BlockAccountDecoder.BLOCK_LENGTH;
            case BlockSessionDecoder.TEMPLATE_ID -> BlockSessionDecoder.BLOCK_LENGTH;
            case SetAccountSettingsDecoder.TEMPLATE_ID -> SetAccountSettingsDecoder.BLOCK_LENGTH;
            case SetFeeRatesDecoder.TEMPLATE_ID -> SetFeeRatesDecoder.BLOCK_LENGTH;
            case QueryBalancesDecoder.TEMPLATE_ID -> QueryBalancesDecoder.BLOCK_LENGTH;
            case QueryOrderDecoder.TEMPLATE_ID -> QueryOrderDecoder.BLOCK_LENGTH;
            case QueryOpenOrdersDecoder.TEMPLATE_ID -> QueryOpenOrdersDecoder.BLOCK_LENGTH;
            case QueryAssetTotalsDecoder.TEMPLATE_ID -> QueryAssetTotalsDecoder.BLOCK_LENGTH;
            case QueryStateHashDecoder.TEMPLATE_ID -> QueryStateHashDecoder.BLOCK_LENGTH;
            case QueryExchangeKindDecoder.TEMPLATE_ID -> QueryExchangeKindDecoder.BLOCK_LENGTH;
            case DeclareExchangeKindDecoder.TEMPLATE_ID -> DeclareExchangeKindDecoder.BLOCK_LENGTH;
            case DepositPlayMoneyDecoder.TEMPLATE_ID -> DepositPlayMoneyDecoder.BLOCK_LENGTH;
            case ChangeMaxPriceDecoder.TEMPLATE_ID -> ChangeMaxPriceDecoder.BLOCK_LENGTH;
            case AccountsCommandDecoder.TEMPLATE_ID -> AccountsCommandDecoder.BLOCK_LENGTH;
            case QueryAccountsDecoder.TEMPLATE_ID -> QueryAccountsDecoder.BLOCK_LENGTH;
            case RemoveInstrumentDecoder.TEMPLATE_ID -> RemoveInstrumentDecoder.BLOCK_LENGTH;
            case SetLimitDecoder.TEMPLATE_ID -> SetLimitDecoder.BLOCK_LENGTH;
            case QueryLimitDecoder.TEMPLATE_ID -> QueryLimitDecoder.BLOCK_LENGTH;
            case QueryPriceCheckDecoder.TEMPLATE_ID -> QueryPriceCheckDecoder.BLOCK_LENGTH;
            case ListPerpetualDecoder.TEMPLATE_ID -> ListPerpetualDecoder.BLOCK_LENGTH;
            case SetPerpetualTermsDecoder.TEMPLATE_ID -> SetPerpetualTermsDecoder.BLOCK_LENGTH;
            case ObserveIndexDecoder.TEMPLATE_ID -> ObserveIndexDecoder.BLOCK_LENGTH;
            case ListPerpetualWithSafeguardsDecoder.TEMPLATE_ID -> ListPerpetualWithSafeguardsDecoder.BLOCK_LENGTH;
            case ChangePerpetualTermsDecoder.TEMPLATE_ID -> ChangePerpetualTermsDecoder.BLOCK_LENGTH;
            case ControlPerpetualDecoder.TEMPLATE_ID -> ControlPerpetualDecoder.BLOCK_LENGTH;
            case ObserveIndexWithKeyDecoder.TEMPLATE_ID -> ObserveIndexWithKeyDecoder.BLOCK_LENGTH;
            case PayFundDecoder.TEMPLATE_ID -> PayFundDecoder.BLOCK_LENGTH;
            case ChangeMarginDecoder.TEMPLATE_ID -> ChangeMarginDecoder.BLOCK_LENGTH;
            case QueryPositionsDecoder.TEMPLATE_ID -> QueryPositionsDecoder.BLOCK_LENGTH;
            case QueryPerpetualDecoder.TEMPLATE_ID -> QueryPerpetualDecoder.BLOCK_LENGTH;
            case QueryAtRiskDecoder.TEMPLATE_ID -> QueryAtRiskDecoder.BLOCK_LENGTH;
            case QueryQuotesDecoder.TEMPLATE_ID -> QueryQuotesDecoder.BLOCK_LENGTH;
            case QueryProtectionDecoder.TEMPLATE_ID -> QueryProtectionDecoder.BLOCK_LENGTH;
            case SetExitsDecoder.TEMPLATE_ID -> SetExitsDecoder.BLOCK_LENGTH;
            case QueryOrderPreviewDecoder.TEMPLATE_ID -> QueryOrderPreviewDecoder.BLOCK_LENGTH;
            default -> UNKNOWN;
        };
    }

    /** Value of a number that was added in version 1; 0 in older messages. The engine validates the values of newer gateways. */
    static long since1(final int version, final long value) {
        return version < 1 ? 0 : value;
    }

    /** Value of a code that was added in version 1; 0 in older messages. */
    static int since1(final int version, final int value) {
        return version < 1 ? 0 : value;
    }

    /** Value of a number that was added in version 2; 0 in older messages. */
    static long since2(final int version, final long value) {
        return version < 2 ? 0 : value;
    }

    /** Value of a code that was added in version 2; 0 in older messages. */
    static int since2(final int version, final int value) {
        return version < 2 ? 0 : value;
    }

    /** Value of a side that was added in version 1; both sides in older messages. */
    static int sideSince1(final int version, final int value) {
        return version < 1 ? Engine.ANY_SIDE : value;
    }
}
