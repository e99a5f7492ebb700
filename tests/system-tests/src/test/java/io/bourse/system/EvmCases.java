package io.bourse.system;

import io.bourse.deploy.demo.scenes.Customer;
import org.junit.jupiter.api.AfterEach;

import java.io.IOException;
import java.util.Map;

/** Gives each test a new network on the shared EVM chain. */
abstract class EvmCases {
    final WalletRig rig = WalletSystemTest.rig();
    final Anvil anvil = WalletSystemTest.anvil();
    final Customer alice = rig.alice().loggedIn();
    final Customer bob = rig.bob().loggedIn();
    final String network = "EVM" + WalletRig.nextNumber();
    final String ether = network + "E";
    final String gold = network + "G";
    TestWallet wallet;

    /** Starts the wallet with a contract as its token, and gives it ether for gas. */
    void open(final String contract) throws IOException {
        wallet = new TestWallet(rig, network, anvil.settings(ether, gold, contract), anvil::mine);
        wallet.work();
        anvil.send(null, wallet.hot(), "1");
        anvil.mine();
    }

    /** The same with a contract that causes a problem. */
    void open(final String contract, final String problem) throws IOException {
        wallet = new TestWallet(rig, network, anvil.settings(ether, gold, contract), anvil::mine);
        wallet.assertProblem(problem);
        anvil.send(null, wallet.hot(), "1");
        anvil.mine();
    }

    /** Alice gets 100 tokens and 5 ether, and they are final in the hot wallet. */
    void openWithCoins(final String contract) throws IOException {
        open(contract);
        anvil.send(contract, alice.depositAddress(gold), "100");
        anvil.send(null, alice.depositAddress(ether), "5");
        for (int i = 0; i < 3; i++) {
            anvil.chain.mine(3);
            wallet.work();
        }
        anvil.chain.mine(3);
    }

    @AfterEach
    void close() {
        wallet.close();
        // Otherwise it would count as stale.
        rig.operator().post("/api/v1/admin/networks/" + network + "/pause", Map.of()).ok();
        anvil.call("anvil_dropAllTransactions");
    }
}
