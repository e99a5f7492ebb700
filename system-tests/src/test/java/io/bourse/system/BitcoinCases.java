package io.bourse.system;

import io.bourse.deploy.coins.Customer;
import io.bourse.testing.FreePorts;
import io.bourse.wallet.WalletFolder;
import io.bourse.wallet.chain.JsonRpc;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.deposits;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static io.bourse.system.WalletRig.withdrawal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** With a litecoind on a chain of its own, in which one wallet plays the outside. */
abstract class BitcoinCases {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final WalletRig rig = WalletSystemTest.rig();
    private final Customer alice = rig.alice().loggedIn();
    private final Customer bob = rig.bob().loggedIn();
    private final String coin = "LTC" + WalletRig.nextNumber();
    private Process process;
    private JsonRpc outside;
    private TestWallet wallet;

    @BeforeEach
    void start() throws IOException {
        WalletSystemTest.assumeOnPath("litecoind");
        final Path data = Files.createDirectories(rig.folder().resolve(coin + "-node"));
        final int port = FreePorts.tcp();
        process = new ProcessBuilder("litecoind", "-regtest", "-datadir=" + data, "-listen=0", "-connect=0", "-dnsseed=0",
            "-rpcport=" + port, "-fallbackfee=0.0002", "-keypool=10", "-walletrbf=1", "-mempoolreplacement=1",
            "-vbparams=mweb:-2:0", "-noprinttoconsole").redirectErrorStream(true).redirectOutput(data.resolve("out").toFile())
            .start();
        final Path cookie = data.resolve("regtest/.cookie");
        final URI url = URI.create("http://127.0.0.1:" + port);
        final JsonRpc node = new JsonRpc(url, cookie);
        Await.until("the node", PATIENCE, () -> node.call("getblockcount").isNumber());
        node.call("createwallet", "outside");
        node.call("createwallet", "bourse", false, false, WalletFolder.secret(rig.passphraseFile()));
        outside = new JsonRpc(url.resolve("/wallet/outside"), cookie);
        mine(105);
        wallet = new TestWallet(rig, coin, """
            {"kind": "bitcoin", "url": "%s/wallet/bourse", "cookie_file": "%s", "chain": "regtest", "first_block": 105,
             "address_format": "bitcoin:rltc:111,58", "max_fee_rate": "0.00001", "dust": "0.0000546", "assets": {"%s": {
              "decimals": 8, "min_deposit": "0.01", "min_withdrawal": "0.01", "withdrawal_fee": "0.001", "per_day": "100"}}}"""
            .formatted(url, cookie, coin), () -> mine(1));
        wallet.work();
    }

    @AfterEach
    void stop() {
        CloseHelper.close(wallet);
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void shouldShowPendingDepositsAndCreditEachFinalOutputOnce() {
        final String replaced = outside.call("sendtoaddress", alice.depositAddress(coin), "1").asText();
        work();
        assertEquals(List.of("1 PENDING"), deposits(alice, coin));
        outside.call("bumpfee", replaced);
        outside.call("sendmany", "", Map.of(alice.depositAddress(coin), "2", bob.depositAddress(coin), "0.005"));
        final String block = mine(1);
        work();
        outside.call("invalidateblock", block);
        mine(2);
        work();
        assertCoins("0", alice.balance(coin));
        wallet.blocks(1);
        assertEquals(List.of("1 CREDITED", "1 DROPPED", "2 CREDITED"), deposits(alice, coin));
        assertEquals(List.of("0.005 BELOW_MINIMUM"), deposits(bob, coin));
        assertCoins("3", alice.balance(coin));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldPayOnceThroughReplacementsCancellationsAndLostRecords() throws IOException {
        for (int i = 0; i < 2; i++) {
            outside.call("sendtoaddress", alice.depositAddress(coin), "1");
        }
        wallet.blocks(3);
        final String address = outside.call("getnewaddress", "", "bech32").asText();
        for (final String wrong : List.of(address.substring(0, address.length() - 1), Anvil.newAddress(),
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2")) {
            alice.session().post("/api/v1/user/addresses", Map.of("asset", coin, "address", wrong)).refused(400);
        }
        alice.withdraw(coin, alice.save(coin, outside.call("getnewaddress", "", "legacy").asText()), "0.00100545").refused(400);
        final String cancelled = withdraw(alice, coin, address, "1.5");
        wallet.work();
        rig.operator().post("/api/v1/admin/withdrawals/" + cancelled, Map.of("outcome", "reject")).ok();
        wallet.work();
        wallet.until("the cancellation", () -> status(alice, cancelled).equals("REJECTED"));
        final String id = withdraw(alice, coin, address, "0.5");
        for (int steps = 0; wallet.killAfter(steps); steps++) {
            assertTrue(outside.call("getrawmempool").size() <= 1);
        }
        final String cheap = withdrawal(alice, id).get("transaction_id").asText();
        wallet.restoreRecords(new byte[0]);
        wallet.work();
        for (int i = 0; i < 2; i++) {
            outside.call("generateblock", outside.call("getnewaddress").asText(), List.of());
        }
        wallet.work();
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertNotEquals(cheap, withdrawal(alice, id).get("transaction_id").asText());
        assertCoins("0.499", outside.call("getreceivedbyaddress", address).decimalValue());
        assertEquals(List.of("1 CREDITED", "1 CREDITED"), deposits(alice, coin));
        assertCoins("1.5", alice.balance(coin));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldLeaveChangeThatIsDustToTheFee() {
        outside.call("sendtoaddress", alice.depositAddress(coin), "1");
        outside.call("sendtoaddress", alice.depositAddress(coin), "0.5");
        wallet.blocks(3);
        // The recipient gets 0.99995 of the larger coin.
        final String id = withdraw(alice, coin, outside.call("getnewaddress", "", "p2sh-segwit").asText(), "1.00095");
        wallet.work();
        assertEquals(1,
            outside.call("getrawtransaction", withdrawal(alice, id).get("transaction_id").asText(), true).get("vout").size());
        wallet.blocks(3);
        wallet.assertBooksAgree();
    }

    private void work() {
        outside.call("syncwithvalidationinterfacequeue");
        wallet.work();
    }

    private String mine(final int blocks) {
        return outside.call("generatetoaddress", blocks, outside.call("getnewaddress").asText()).get(0).asText();
    }
}
