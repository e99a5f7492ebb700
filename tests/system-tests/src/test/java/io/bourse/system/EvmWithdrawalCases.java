package io.bourse.system;

import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static io.bourse.system.WalletRig.withdrawal;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

abstract class EvmWithdrawalCases extends EvmCases {
    private static final String BLOCKED = "0x000000000000000000000000000000000000b10c";

    private final String outside = Anvil.newAddress();

    @Test
    void shouldRefuseWrongAddressesAndQuantitiesAndPayTheRestOnceItIsFinal() throws IOException {
        openWithCoins(anvil.token);
        for (final String wrong : List.of("0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD", "0x" + "0".repeat(40), "0x5aaeb6",
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", bob.depositAddress(gold))) {
            alice.session().post("/api/v1/user/addresses", Map.of("asset", gold, "address", wrong)).refused(400);
        }
        alice.session().post("/api/v1/user/addresses", Map.of("asset", gold, "address", outside, "memo", "7")).refused(400);
        alice.withdraw(gold, alice.save(gold, "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"), "1.9").refused(400);
        final String id = withdraw(alice, gold, outside, "10");
        wallet.work();
        wallet.blocks(2);
        assertEquals("PAYING", status(alice, id));
        wallet.assertBooksAgree();
        // The node forgets it, so the wallet has to send it again.
        anvil.rollBack(2);
        anvil.chain.mine(2);
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertCoins("9", anvil.chain.balance(anvil.token, outside));
        assertCoins("90", alice.balance(gold));
        assertEquals("0x1", anvil.call("eth_getTransactionReceipt", transactionId(id)).get("status").asString());
        wallet.assertBooksAgree();
    }

    @Test
    void shouldRaiseAFeeThatIsTooLowAndSendAMissingNonceAgain() throws IOException {
        openWithCoins(anvil.token);
        final String first = withdraw(alice, ether, outside, "1");
        final String second = withdraw(alice, ether, outside, "2");
        wallet.work();
        final String cheap = transactionId(first);
        anvil.call("anvil_dropTransaction", cheap);
        anvil.chain.mine(2);
        assertCoins("0", anvil.chain.balance(null, outside));
        wallet.until("both payments", () -> status(alice, second).equals("SETTLED") && status(alice, first).equals("SETTLED"));
        assertNotEquals(cheap, transactionId(first));
        assertCoins("2.98", anvil.chain.balance(null, outside));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldStoreOnePaymentForAWithdrawalThatArrivesTwice() throws IOException {
        openWithCoins(anvil.token);
        final String id = withdraw(alice, gold, outside, "10");
        wallet.exchange().lose("/transactions");
        for (int arrival = 0; arrival < 2; arrival++) {
            wallet.assertProblem("the exchange");
            assertEquals("WAITING", status(alice, id));
            assertEquals(0, wallet.slots().size());
        }
        wallet.exchange().lose(null);
        wallet.exchange().loseResponses("/transactions");
        wallet.assertProblem("the exchange");
        assertEquals("PAYING", status(alice, id));
        wallet.exchange().loseResponses(null);
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertEquals(1, wallet.slots().size());
        assertCoins("9", anvil.chain.balance(anvil.token, outside));
    }

    @Test
    void shouldGiveTwoPaymentsTwoNoncesWhileTheNodeKnowsNeither() throws IOException {
        openWithCoins(anvil.token);
        wallet.work();
        wallet.node().refuse("eth_sendRawTransaction");
        final String first = withdraw(alice, gold, outside, "10");
        wallet.assertProblem("limit exceeded");
        wallet.restart();
        final String second = withdraw(alice, gold, outside, "20");
        wallet.assertProblem("limit exceeded");
        assertEquals(2, Set.copyOf(wallet.slots()).size());
        wallet.node().refuse(null);
        wallet.until("both payments", () -> status(alice, first).equals("SETTLED") && status(alice, second).equals("SETTLED"));
        assertCoins("28", anvil.chain.balance(anvil.token, outside));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldUnlockACancelledPaymentOnlyWhenAnotherHasTakenItsNonce() throws IOException {
        openWithCoins(anvil.token);
        final String id = withdraw(alice, gold, outside, "100");
        wallet.work();
        rig.operator().post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "reject")).ok();
        wallet.work();
        wallet.blocks(2);
        assertEquals("CANCELLING", status(alice, id));
        assertEquals("INSUFFICIENT_BALANCE", alice.withdraw(gold, alice.save(gold, outside), "2").text("code"));
        wallet.blocks(1);
        assertEquals("REJECTED", status(alice, id));
        assertCoins("0", anvil.chain.balance(anvil.token, outside));
        assertCoins("100", alice.balance(gold));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldSettleAPaymentThatIsMinedBeforeItsCancellation() throws IOException {
        openWithCoins(anvil.token);
        final String id = withdraw(alice, gold, outside, "100");
        wallet.work();
        anvil.mine();
        rig.operator().post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "reject")).ok();
        wallet.blocks(2);
        assertEquals("SETTLED", status(alice, id));
        assertCoins("0", alice.balance(gold));
    }

    @Test
    void shouldRejectAPaymentThatFailsOnTheChain() throws IOException {
        openWithCoins(anvil.oddToken);
        final String id = withdraw(alice, gold, BLOCKED, "10");
        wallet.blocks(4);
        assertEquals("REJECTED", status(alice, id));
        assertCoins("100", alice.balance(gold));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldMoveTheSurplusAndWaitWhenShortOrAboveItsCap() throws IOException {
        openWithCoins(anvil.token);
        final String cold = Anvil.newAddress();
        wallet.settings().put("cold_address", cold).withObject("/assets/" + gold).put("hot_max", "30").put("per_day", "50");
        wallet.restart();
        wallet.blocks(5);
        assertCoins("70", anvil.chain.balance(anvil.token, cold));
        final String id = withdraw(alice, gold, outside, "41");
        wallet.assertProblem("the hot wallet is short of " + gold);
        anvil.send(anvil.token, wallet.hot(), "30");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        wallet.assertBooksAgree();
        final String tooMuch = withdraw(alice, gold, outside, "12");
        wallet.restoreRecords(new byte[0]);
        wallet.assertProblem("would exceed per_day");
        assertEquals("WAITING", status(alice, tooMuch));
        assertTrue(alice.withdraw(gold, alice.save(gold, outside), "52").refused(400).text("reason").contains("at most 51"));
    }

    @Test
    void shouldPayNothingAfterCoinsHaveLeftWithoutAWithdrawal() throws IOException {
        openWithCoins(anvil.token);
        anvil.call("anvil_impersonateAccount", wallet.hot());
        final String theft = anvil.chain.send(wallet.hot(), anvil.token, outside, "1");
        anvil.mine();
        final String id = withdraw(alice, gold, outside, "10");
        wallet.assertProblem("the transaction " + theft + " has paid");
        assertEquals("WAITING", status(alice, id));
    }

    @Test
    void shouldNotTakeATheftForAWithdrawalWhenTheSumsAgreeByChance() throws IOException {
        openWithCoins(anvil.token);
        final String paidFromElsewhere = withdraw(alice, gold, outside, "10");
        rig.operator().post("/api/v1/admin/withdrawals/" + paidFromElsewhere,
            Map.of("outcome", "settle", "transaction_id", anvil.send(anvil.token, outside, "9"))).ok();
        anvil.call("anvil_impersonateAccount", wallet.hot());
        final String theft = anvil.chain.send(wallet.hot(), anvil.token, Anvil.newAddress(), "9");
        anvil.chain.mine(4);
        wallet.assertProblem("the transaction " + theft + " has paid");

        // A new process cannot tell the theft from a forgotten withdrawal, but the operator can.
        wallet.restart();
        wallet.assertBooksAgree();
        wallet.settings().putArray("accepted").add(theft);
        wallet.settings().withObject("/assets/" + gold).put("adjustment", "1");
        wallet.restart();
        wallet.assertBooksAgree();
    }

    @Test
    void shouldRecogniseAVersionThatNobodyRemembersByItsNonceAndWhatItPays() throws IOException {
        openWithCoins(anvil.token);
        final String id = withdraw(alice, gold, outside, "10");
        wallet.work();
        anvil.call("anvil_dropTransaction", transactionId(id));
        anvil.call("anvil_impersonateAccount", wallet.hot());
        final String forgotten = anvil.chain.send(wallet.hot(), anvil.token, outside, "9");
        wallet.blocks(3);
        assertEquals(List.of("SETTLED", forgotten), List.of(status(alice, id), transactionId(id)));
        wallet.restoreRecords(new byte[0]);
        wallet.assertBooksAgree();
    }

    @Test
    void shouldGoOnWhenAnOperatorHasSettledAPaymentThatNobodyRemembers() throws IOException {
        openWithCoins(anvil.token);
        final String id = withdraw(alice, gold, outside, "10");
        anvil.call("anvil_impersonateAccount", wallet.hot());
        final String forgotten = anvil.chain.send(wallet.hot(), anvil.token, outside, "9");
        anvil.chain.mine(3);
        wallet.assertProblem("the transaction " + forgotten + " has paid");
        rig.operator().post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "settle", "transaction_id", forgotten)).ok();
        wallet.assertBooksAgree();
        assertCoins("9", anvil.chain.balance(anvil.token, outside));
    }

    @Test
    void shouldRecoverWhenTheHistoryAndTheRecordsAreLost() throws IOException, SQLException {
        openWithCoins(anvil.token);
        final String first = withdraw(alice, gold, outside, "10");
        wallet.until("the first payment", () -> status(alice, first).equals("SETTLED"));
        LostDatabase.rebuild(rig.exchange());
        Await.until("the new history", Duration.ofSeconds(60), () -> alice.key().get("/api/v1/user/withdrawals").isOk());
        assertEquals(0, alice.key().get("/api/v1/user/withdrawals?asset=" + gold).ok().json().size());
        wallet.restoreRecords(new byte[0]);
        final String second = withdraw(alice, gold, outside, "10");
        wallet.until("the second payment", () -> status(alice, second).equals("SETTLED"));
        assertCoins("18", anvil.chain.balance(anvil.token, outside));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldServeCcxt() throws IOException {
        openWithCoins(anvil.token);
        alice.save(gold, outside);
        final RestClient.Response key =
            alice.session().post("/api/v1/keys", Map.of("scopes", "READ,WITHDRAW", "password", RegularCustomer.PASSWORD)).ok();
        final Function<String, JsonNode> ccxt = action -> assertDoesNotThrow(() -> RestClient.JSON.readTree(rig.exchange().run(
            List.of("node", Anvil.PACKAGES.folder().resolve("ccxt-wallet.js").toString(), rig.exchange().url(),
                key.text("api_key"), key.text("api_secret"), gold, outside, action)).ok().output()));
        final String id = ccxt.apply("withdraw").get("id").asString();
        wallet.blocks(4);
        assertEquals(RestClient.JSON.readTree("""
            {"network": [true, true, 1, 2], "address": "%s", "deposits": [[100, "ok"]], "withdrawals": [[9, 1, "ok", "%s"]]}"""
            .formatted(alice.depositAddress(gold), transactionId(id))), ccxt.apply("read"));
    }

    private String transactionId(final String withdrawalId) {
        return withdrawal(alice, withdrawalId).get("transaction_id").asString();
    }
}
