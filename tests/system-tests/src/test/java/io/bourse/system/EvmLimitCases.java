package io.bourse.system;

import io.bourse.deploy.demo.scenes.Customer;
import io.bourse.simulator.chain.EvmNode;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The permanent limits of public chains and full nodes. They run on the simulator's node, because anvil lacks them. */
abstract class EvmLimitCases {
    private final WalletRig rig = WalletSystemTest.rig();
    private final Customer alice = rig.alice().loggedIn();
    private final String ether = "ETH" + WalletRig.nextNumber();
    private final String gold = "GOLD" + WalletRig.nextNumber();
    private final EvmNode node = new EvmNode(() -> Instant.now().getEpochSecond(), EvmNode.Rollup.NONE);
    private ServedNode served;
    private TestWallet wallet;

    @BeforeEach
    void start() throws IOException {
        node.chargeForState();
        node.keepStates(128);
        node.mine();
        served = new ServedNode(node);
        wallet = new TestWallet(rig, ether, WalletSystemTest.anvil().settings(ether, gold, EvmNode.TOKEN_CONTRACT)
            .replace(WalletSystemTest.anvil().chain.url().toString(), served.url().toString()), node::mine);
        wallet.settings().put("first_block", 1).put("finalized", true);
        wallet.restart();
        wallet.work();
        node.pay(EvmNode.ETHER, wallet.hot(), BigDecimal.ONE);
        node.pay(EvmNode.TOKEN, alice.depositAddress(gold), BigDecimal.valueOf(100));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(wallet, served);
        rig.operator().post("/api/v1/admin/networks/" + ether + "/pause", Map.of()).ok();
    }

    @Test
    void shouldPayNewAddressesButNoContractOfAToken() {
        wallet.until("the sweep", () -> node.balance(EvmNode.TOKEN, wallet.hot()).signum() > 0);
        node.pay(EvmNode.ETHER, alice.depositAddress(ether), BigDecimal.TEN);
        wallet.blocks(7);
        final List<String> ids = List.of(withdraw(alice, gold, node.newOutsideAddress(), "10"),
            withdraw(alice, ether, node.newOutsideAddress(), "1"), withdraw(alice, gold, EvmNode.TOKEN_CONTRACT, "10"),
            withdraw(alice, ether, EvmNode.TOKEN_CONTRACT, "1"), withdraw(alice, ether, "0x" + "0".repeat(37) + "100", "1"));
        wallet.blocks(4);
        assertEquals(List.of("SETTLED", "SETTLED", "REJECTED", "REJECTED", "REJECTED"),
            ids.stream().map(id -> status(alice, id)).toList());
        wallet.assertBooksAgree();
    }

    @Test
    void shouldGoOnAfterAnOutageAndRescanWithoutPrunedTraces() {
        node.payByContract(alice.depositAddress(ether), BigDecimal.TWO, 1);
        for (int i = 0; i < 240; i++) {
            node.pay(EvmNode.ETHER, node.newOutsideAddress(), BigDecimal.ONE);
            node.mine();
        }
        wallet.node().intercept("eth_getLogs", parameters -> FaultyProxy.result("[]"));
        wallet.round();
        wallet.node().stopIntercepting();
        assertTrue(wallet.isOpen());
        assertCoins("0", alice.balance(gold));
        rescan();
        wallet.until("the token", () -> alice.balance(gold).signum() > 0);
        wallet.until("the advice", () -> wallet.round().problems().toString().contains("set url to an archive node"));

        node.keepStates(Integer.MAX_VALUE);
        rescan();
        wallet.until("the end of the rescan", () -> wallet.round().problems().isEmpty());
        assertCoins("2", alice.balance(ether));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldCreditOnlyWhatTheChainHasFinalized() {
        node.finalizeUpTo(1);
        wallet.blocks(5);
        assertEquals(List.of("100 PENDING"), WalletRig.deposits(alice, gold));
        node.finalizeUpTo(2);
        wallet.work();
        assertCoins("100", alice.balance(gold));
    }

    private void rescan() {
        rig.operator().post("/api/v1/admin/networks/" + ether + "/rescan", Map.of()).ok();
    }
}
