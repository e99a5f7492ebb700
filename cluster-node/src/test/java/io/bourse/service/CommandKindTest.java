package io.bourse.service;

import io.bourse.engine.oracle.CommandKind;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Checks that the fuzz and bad input tests cover every command and field of the schema. */
class CommandKindTest {
    /** In the schema a replacement has no instrument and no side: they are those of its original. */
    private static final int NOT_IN_A_REPLACE = 2;
    /** The two fields of the quote group's header are read only by the adapter. */
    private static final int ONLY_IN_THE_SCHEMA = 2;

    private static final Map<String, CommandKind> KINDS = Map.ofEntries(
        Map.entry("NewOrder", CommandKind.NEW_ORDER), Map.entry("CancelOrder", CommandKind.CANCEL),
        Map.entry("CancelUnfilledOrder", CommandKind.CANCEL_UNFILLED),
        Map.entry("CancelAll", CommandKind.CANCEL_ALL), Map.entry("NewOrderList", CommandKind.NEW_ORDER_LIST),
        Map.entry("CancelOrderList", CommandKind.CANCEL_ORDER_LIST), Map.entry("MassQuote", CommandKind.MASS_QUOTE),
        Map.entry("ResetProtection", CommandKind.RESET_PROTECTION), Map.entry("ReplaceOrder", CommandKind.REPLACE),
        Map.entry("AmendOrder", CommandKind.AMEND), Map.entry("EndSession", CommandKind.END_SESSION),
        Map.entry("AmendAndRenameOrder", CommandKind.AMEND_AND_RENAME),
        Map.entry("OpenSession", CommandKind.OPEN_SESSION), Map.entry("SetSelfTradePrevention", CommandKind.DEFAULT_PREVENTION),
        Map.entry("SetDeadManTimer", CommandKind.DEAD_MAN_TIMER), Map.entry("Deposit", CommandKind.DEPOSIT),
        Map.entry("RequestWithdrawal", CommandKind.WITHDRAW), Map.entry("FinishWithdrawal", CommandKind.FINISH_WITHDRAWAL),
        Map.entry("CreateAccount", CommandKind.CREATE_ACCOUNT), Map.entry("DefineAsset", CommandKind.DEFINE_ASSET),
        Map.entry("DefineInstrument", CommandKind.DEFINE_INSTRUMENT),
        Map.entry("SetInstrumentState", CommandKind.INSTRUMENT_STATE), Map.entry("Transfer", CommandKind.TRANSFER),
        Map.entry("BlockAccount", CommandKind.BLOCK_ACCOUNT), Map.entry("BlockSession", CommandKind.BLOCK_SESSION),
        Map.entry("UseNonce", CommandKind.USE_NONCE), Map.entry("DepositPlayMoney", CommandKind.PLAY_MONEY),
        Map.entry("DeclareExchangeKind", CommandKind.DECLARE_KIND), Map.entry("ChangeMaxPrice", CommandKind.CHANGE_MAX_PRICE),
        Map.entry("SetFeeAsset", CommandKind.FEE_ASSET), Map.entry("SetReferencePrice", CommandKind.REFERENCE_PRICE),
        Map.entry("ChangeInstrument", CommandKind.CHANGE_INSTRUMENT), Map.entry("SetLimit", CommandKind.SET_LIMIT),
        Map.entry("RemoveInstrument", CommandKind.REMOVE_INSTRUMENT),
        Map.entry("SetAccountSettings", CommandKind.ACCOUNT_SETTINGS), Map.entry("SetFeeRates", CommandKind.FEE_RATES));

    @Test
    void shouldHaveEveryFieldOfEveryCommandOfTheSchema() {
        final Map<String, Integer> schema = new TreeMap<>();
        for (final CommandSchema.Message message : CommandSchema.messages()) {
            if (!SchemaVersions.isQuery(message.templateId()) && !"GatewayLogon".equals(message.name())) {
                schema.put(message.name(), message.fields().size() - message.headerFields());
            }
        }
        // The module derivatives has the oracle of these.
        schema.keySet().removeAll(Set.of("ListPerpetual", "SetPerpetualTerms", "ObserveIndex", "PayFund", "ChangeMargin",
            "ListPerpetualWithSafeguards", "ChangePerpetualTerms", "ControlPerpetual", "ObserveIndexWithKey", "SetExits"));
        // A NetLimit follows its fields.
        schema.merge("ResetProtection", 1, Integer::sum);
        final Map<String, Integer> known = new TreeMap<>();
        KINDS.forEach((name, kind) ->
            known.put(name, kind.fieldCount() - (kind == CommandKind.REPLACE ? NOT_IN_A_REPLACE : 0) +
                (kind == CommandKind.MASS_QUOTE ? ONLY_IN_THE_SCHEMA : 0)));
        assertEquals(schema, known);
    }
}
