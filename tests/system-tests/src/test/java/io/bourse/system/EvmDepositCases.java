package io.bourse.system;

import io.bourse.deploy.demo.scenes.Customer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.deposits;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

abstract class EvmDepositCases extends EvmCases {
    @Test
    void shouldCreditAtTheDepthAndSweepWithoutCreditingItsOwnGas() throws IOException {
        open(anvil.token);
        final String address = alice.depositAddress(gold);
        assertEquals(address, alice.depositAddress(ether));
        assertNotEquals(address, bob.depositAddress(gold));
        final String id = anvil.send(anvil.token, address, "100.123456789012345678");
        wallet.blocks(2);
        final JsonNode pending = alice.key().get("/api/v1/user/deposits?asset=" + gold).ok().json().get(0);
        assertEquals(List.of("PENDING", "2", id),
            Stream.of("deposit_status", "confirmations", "transaction_id").map(name -> pending.get(name).asString()).toList());
        assertCoins("0", alice.balance(gold));
        wallet.blocks(1);
        assertCoins("100.12345678", alice.balance(gold));
        wallet.blocks(7);
        assertCoins("100.123456789012345678", anvil.chain.balance(anvil.token, wallet.hot()));
        assertEquals(List.of(), deposits(alice, ether));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldCreditEachLogAndInnerCallThatWasExecutedAndNothingElse() throws IOException {
        open(anvil.token);
        final String ofAlice = alice.depositAddress(gold);
        final String ofBob = bob.depositAddress(gold);
        anvil.invoke(anvil.payer, 0, "thrice(address,address,address,uint256)", anvil.token, ofAlice, ofBob, 7);
        anvil.invoke(anvil.payer, 2, "forward(address)", ofAlice);
        anvil.invoke(anvil.payer, 3, "regret(address)", ofAlice);
        anvil.invoke(anvil.payer, 4, "pretend(address)", ofAlice);
        anvil.send(anvil.oddToken, ofAlice, "50");
        anvil.send(anvil.token, ofBob, "0");
        anvil.send(anvil.token, ofBob, "0.5");
        wallet.blocks(3);
        assertEquals(List.of("7 CREDITED", "7 CREDITED"), deposits(alice, gold));
        assertEquals(List.of("0.5 BELOW_MINIMUM", "7 CREDITED"), deposits(bob, gold));
        assertCoins("14", alice.balance(gold));
        assertCoins("7", bob.balance(gold));
        assertCoins("2", alice.balance(ether));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldStateNoDifferenceWhileACreditIsUnanswered() throws IOException {
        open(anvil.token);
        anvil.send(anvil.token, alice.depositAddress(gold), "20");
        wallet.blocks(2);
        anvil.mine();
        wallet.exchange().loseResponses("/deposits");
        assertCoins("0", wallet.round().differences().get(gold));
        assertCoins("20", alice.balance(gold));
        wallet.exchange().loseResponses(null);
        wallet.assertBooksAgree();
    }

    @Test
    void shouldNotCreditATransferThatReturnsFalse() throws IOException {
        open(anvil.oddToken);
        final String id = anvil.send(anvil.oddToken, alice.depositAddress(gold), "2000000000");
        wallet.blocks(3);
        assertEquals("0x1", anvil.call("eth_getTransactionReceipt", id).get("status").asString());
        assertEquals(List.of(), deposits(alice, gold));
    }

    @Test
    void shouldNotCreditATokenThatTakesAFee() throws IOException {
        open(anvil.taxToken);
        anvil.send(anvil.taxToken, alice.depositAddress(gold), "100");
        anvil.chain.mine(3);
        wallet.assertProblem("takes a fee");
        assertCoins("0", alice.balance(gold));
        assertCoins("-10", wallet.round().differences().get(gold));
    }

    @Test
    void shouldCreditOnceWhatReturnsInAnotherBlockAtAnotherPosition() throws IOException {
        open(anvil.token);
        anvil.chain.send(anvil.owner, anvil.token, anvil.chain.account(1), "10");
        anvil.mine();
        anvil.chain.send(anvil.chain.account(1), anvil.token, bob.depositAddress(gold), "10");
        anvil.mine();
        final List<String> ofBob = anvil.rollBack(1);
        anvil.resend(ofBob);
        anvil.send(anvil.token, alice.depositAddress(gold), "20");
        wallet.blocks(2);
        assertEquals(List.of("10 PENDING"), deposits(bob, gold));
        final List<String> both = anvil.rollBack(2);
        anvil.chain.mine(3);
        wallet.restart();
        wallet.work();
        assertEquals(List.of("20 DROPPED"), deposits(alice, gold));
        anvil.resend(both.stream().filter(each -> !ofBob.contains(each)).toList());
        wallet.blocks(4);
        assertEquals(List.of("20 CREDITED"), deposits(alice, gold));
        assertEquals(List.of("10 DROPPED"), deposits(bob, gold));
        assertCoins("20", alice.balance(gold));
        assertCoins("0", bob.balance(gold));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldStopAndFreezeWhenACreditedDepositLeavesTheChain() throws IOException {
        open(anvil.token);
        final Customer carol = Customer.signUp(rig.exchange().url(), "carol");
        final String id = anvil.send(anvil.token, carol.depositAddress(gold), "20");
        wallet.blocks(3);
        final String addressId = carol.save(gold, Anvil.newAddress());
        anvil.call("anvil_dropAllTransactions");
        anvil.rollBack(3);
        anvil.send(anvil.token, alice.depositAddress(gold), "30");
        anvil.chain.mine(4);
        wallet.assertProblem("the credited deposit in " + id + " has left the chain");
        assertFalse(wallet.isOpen());
        assertCoins("0", alice.balance(gold));
        carol.withdraw(gold, addressId, "20").refused(401);
        assertCoins("-20", wallet.round().differences().get(gold));
        wallet.settings().putArray("accepted").add(id);
        wallet.restart();
        wallet.assertProblem("20 " + gold + " are missing");
        wallet.settings().withObject("/assets/" + gold).put("adjustment", "-20");
        wallet.restart();
        wallet.assertBooksAgree();
        assertCoins("30", alice.balance(gold));
        assertEquals(List.of("20 REVERSED"), rig.exchange().database()
            .texts("select amount / 100000000 || ' ' || status from deposits where transaction_id = '" + id + "'"));
    }

    @Test
    void shouldStopForANodeThatIsDownBehindOrOnAnotherChainAndGoOnWithOneThatLimitsLogs() throws IOException {
        open(anvil.token);
        wallet.blocks(1);
        wallet.node().refuse("eth_chainId");
        wallet.assertProblem("limit exceeded");
        assertFalse(wallet.isOpen());
        wallet.node().refuse("eth_getLogs");
        anvil.send(anvil.token, alice.depositAddress(gold), "20");
        wallet.blocks(2);
        assertTrue(wallet.isOpen());
        anvil.rollBack(1);
        wallet.assertProblem("the node is behind");
        anvil.call("anvil_setChainId", 1);
        wallet.assertProblem("the node is on chain 1, not on 31337");
        anvil.call("anvil_setChainId", 31_337);
        wallet.blocks(2);
        assertCoins("20", alice.balance(gold));
        wallet.node().close();
        wallet.assertProblem("the node does not respond");
    }
}
