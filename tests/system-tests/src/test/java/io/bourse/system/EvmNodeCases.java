package io.bourse.system;

import org.junit.jupiter.api.Test;
import org.web3j.crypto.SignedRawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static io.bourse.system.FaultyProxy.error;
import static io.bourse.system.FaultyProxy.result;
import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.deposits;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes that prune, throttle or lose things, rollups, and settings that change. */
abstract class EvmNodeCases extends EvmCases {
    /** Calls itself with all its gas until that is used up. */
    private static final String RECURSION = "0x60006000600060006000305af100";
    private static final BigInteger ETHER = BigInteger.TEN.pow(18);

    private final String outside = Anvil.newAddress();

    @Test
    void shouldKeepADepositOfAContractWhenTheSettingsChange() throws IOException {
        open(anvil.token);
        anvil.invoke(anvil.payer, 2, "forward(address)", alice.depositAddress(ether));
        wallet.blocks(4);
        wallet.settings().put("traces", false).put("first_block", anvil.chain.height());
        wallet.restart();
        wallet.blocks(2);
        assertEquals(List.of("2 CREDITED"), deposits(alice, ether));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldFindWhatNoBlockShowedAndCreditItOnceAfterARescan() throws IOException {
        open(anvil.token);
        final String address = alice.depositAddress(gold);
        wallet.node().intercept("eth_getLogs", parameters -> result("[]"));
        anvil.send(anvil.token, address, "20");
        wallet.blocks(1);
        wallet.node().stopIntercepting();
        anvil.call("anvil_setBalance", address, Numeric.encodeQuantity(ETHER));
        wallet.until("the differences", () -> wallet.round().differences().values().stream().allMatch(it -> it.signum() > 0));
        wallet.assertProblem("bourse wallet rescan");
        anvil.chain.mine(3);
        rig.exchange().command("wallet", "rescan", network).ok();
        wallet.until("both credits", () -> alice.balance(gold).signum() > 0 && alice.balance(ether).signum() > 0);
        wallet.restoreRecords(new byte[0]);
        wallet.until("the same end", () -> wallet.round().problems().isEmpty());
        wallet.blocks(12);
        assertCoins("20", alice.balance(gold));
        assertCoins("1", alice.balance(ether));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldSweepAndPayOnARollupThatNeedsMoreGasAndAFeeThatItDoesNotTell() throws IOException {
        open(anvil.token);
        wallet.node().intercept("eth_estimateGas", parameters -> result('"' + Numeric.encodeQuantity(
            Numeric.toBigInt(anvil.call("eth_estimateGas", parameters.get(0)).asString()).add(BigInteger.valueOf(200_000))) +
                '"'));
        wallet.node().intercept("eth_sendRawTransaction", this::chargeLikeARollup);
        anvil.send(null, alice.depositAddress(ether), "5");
        wallet.until("the sweep", () -> anvil.chain.balance(null, wallet.hot()).intValue() == 5);
        final String id = withdraw(alice, ether, outside, "3");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldSweepAMinuteAfterAnEstimateHasFailed() throws IOException, InterruptedException {
        open(anvil.token);
        wallet.node().intercept("eth_estimateGas", parameters -> error("execution reverted"));
        anvil.send(null, alice.depositAddress(ether), "5");
        wallet.blocks(6);
        assertCoins("5", anvil.chain.balance(null, alice.depositAddress(ether)));
        wallet.node().stopIntercepting();
        // The wallet measures its pause after a failed estimate on the real clock.
        Thread.sleep(Duration.ofMinutes(1));
        wallet.until("the sweep", () -> anvil.chain.balance(null, wallet.hot()).intValue() == 5);
        wallet.assertBooksAgree();
    }

    @Test
    void shouldSweepAgainWhenAForgottenSweepLeavesTheChainBeforeTheNextIsMined() throws IOException {
        open(anvil.token);
        for (final String coins : List.of("5", "3")) {
            anvil.send(null, alice.depositAddress(ether), coins);
            wallet.blocks(1);
        }
        wallet.blocks(3);
        wallet.restoreRecords(new byte[0]);
        wallet.blocks(1);
        assertEquals("0x2", anvil.call("eth_getTransactionCount", alice.depositAddress(ether), "pending").asString());

        anvil.call("anvil_dropAllTransactions");
        assertEquals(1, anvil.rollBack(3).size());
        anvil.chain.mine(4);

        wallet.until("the sweep of both", () -> anvil.chain.balance(null, wallet.hot()).intValue() == 8);
        wallet.assertBooksAgree();
    }

    @Test
    void shouldPayWhileSweepsAreStuck() throws IOException {
        openWithCoins(anvil.token);
        final String hot = wallet.hot();
        wallet.node().intercept("eth_sendRawTransaction", parameters ->
            sender(decode(parameters)).equalsIgnoreCase(hot) ? Optional.empty() : error("no sweeps today"));
        anvil.send(null, bob.depositAddress(ether), "1");
        anvil.chain.mine(3);
        wallet.assertProblem("no sweeps today");
        final String id = withdraw(alice, gold, outside, "10");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
    }

    @Test
    void shouldListATokenAfterATypingErrorOnAPrunedNodeAndDelistIt() throws IOException {
        open(Anvil.newAddress(), "is not listed");
        anvil.send(anvil.token, alice.depositAddress(ether), "20");
        anvil.invoke(anvil.payer, 2, "forward(address)", alice.depositAddress(ether));
        wallet.until("the ether", () -> alice.balance(ether).signum() > 0);
        final List<String> newest = List.of(blockHash(0), blockHash(1));
        wallet.node().intercept("debug_traceBlockByHash",
            parameters -> newest.contains(parameters.get(0).asString()) ? Optional.empty() : error("missing trie node"));
        wallet.settings().withObject("/assets/" + gold).put("contract", anvil.token);
        wallet.restart();
        wallet.work();
        assertCoins("20", alice.balance(gold));
        assertTrue(wallet.isOpen());

        wallet.node().stopIntercepting();
        final String addressId = alice.save(gold, outside);
        final String waiting = alice.withdraw(gold, addressId, "5").ok().text("withdrawal_id");
        ((ObjectNode) wallet.settings().get("assets")).remove(gold);
        wallet.restart();
        wallet.blocks(4);
        assertEquals("REJECTED", status(alice, waiting));
        assertTrue(alice.withdraw(gold, addressId, "5").refused(400).text("reason").contains("no longer listed"));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldReadADeepTraceAndGoOnWithoutOneThatIsMissing() throws IOException {
        open(anvil.token);
        final String contract = Anvil.newAddress();
        anvil.call("anvil_setCode", contract, RECURSION);
        anvil.call("eth_sendTransaction", Map.of("from", anvil.owner, "to", contract, "gas", "0x1c00000"));
        wallet.blocks(1);
        assertTrue(anvil.call("debug_traceBlockByHash", blockHash(0), Map.of("tracer", "callTracer")).findValues("calls")
            .size() > 0);

        anvil.send(null, outside, "1");
        anvil.mine();
        final String untraceable = blockHash(0);
        final String height = Long.toString(anvil.chain.height());
        wallet.node().intercept("debug_traceBlockByHash",
            parameters -> untraceable.equals(parameters.get(0).asString()) ? error("execution timeout") : Optional.empty());
        anvil.send(anvil.token, alice.depositAddress(gold), "20");
        wallet.until("the credit", () -> alice.balance(gold).signum() > 0);
        final ExchangeProcess.CommandResult status = rig.exchange().command("wallet", "status");
        assertEquals(1, status.exitCode());
        assertTrue(status.output().contains(network + " is DEGRADED"), status.output());
        assertTrue(status.output().contains("block " + height + " has no trace"), status.output());
        rig.exchange().command("wallet", "pass", network, height).ok();
        wallet.work();
    }

    @Test
    void shouldStayClosedUntilTheNodeTracesAndWhileItIsPaused() throws IOException {
        open(anvil.token);
        wallet.node().refuse("debug_traceBlockByHash");
        wallet.restart();
        wallet.assertProblem("does not trace blocks");
        assertFalse(wallet.isOpen());
        wallet.node().refuse(null);
        rig.exchange().command("wallet", "pause", network).ok();
        anvil.send(anvil.token, alice.depositAddress(gold), "20");
        wallet.blocks(3);
        assertCoins("0", alice.balance(gold));
        rig.exchange().command("wallet", "resume", network).ok();
        wallet.work();
        assertCoins("20", alice.balance(gold));
    }

    @Test
    void shouldCreditAMultipleOfTheTransferStep() throws IOException {
        open(anvil.token);
        rig.operator().post("/api/v1/admin/assets/" + gold + "/withdrawal-limit", Map.of("transfer_step", "0.000001")).ok();
        anvil.send(anvil.token, alice.depositAddress(gold), "100.12345678");
        wallet.blocks(3);
        assertCoins("100.123456", alice.balance(gold));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldStopPayingATokenWhoseCoinsAreMissingAndNoOther() throws IOException {
        openWithCoins(anvil.token);
        wallet.settings().withObject("/assets/" + gold).put("adjustment", "1");
        wallet.restart();
        final String ofGold = withdraw(alice, gold, outside, "10");
        final String ofEther = withdraw(alice, ether, outside, "1");
        wallet.until("the payment of ether", () -> status(alice, ofEther).equals("SETTLED"));
        wallet.assertProblem("1 " + gold + " are missing");
        assertEquals("WAITING", status(alice, ofGold));
    }

    private Optional<String> chargeLikeARollup(final JsonNode parameters) {
        final SignedRawTransaction it = decode(parameters);
        final BigInteger cost =
            it.getGasLimit().multiply(it.getGasPrice()).add(it.getValue()).add(ETHER.divide(BigInteger.valueOf(500)));
        if (it.getGasLimit().longValue() < 221_000) {
            return error("intrinsic gas too low");
        }
        return Numeric.toBigInt(anvil.call("eth_getBalance", sender(it), "latest").asString()).compareTo(cost) < 0
            ? error("insufficient funds for l1fee + gas * price + value") : Optional.empty();
    }

    private String blockHash(final int depth) {
        return anvil.call("eth_getBlockByNumber", "0x" + Long.toHexString(anvil.chain.height() - depth), false).get("hash")
            .asString();
    }

    private static SignedRawTransaction decode(final JsonNode parameters) {
        return (SignedRawTransaction) TransactionDecoder.decode(parameters.get(0).asString());
    }

    private static String sender(final SignedRawTransaction transaction) {
        return assertDoesNotThrow(transaction::getFrom);
    }
}
