package io.bourse.system;

import io.bourse.accounts.data.WaitReason;
import io.bourse.config.SecretFile;
import io.bourse.deploy.demo.scenes.Customer;
import io.bourse.simulator.chain.LitecoinAddresses;
import io.bourse.wallet.chain.JsonRpc;
import io.bourse.wallet.chain.Problem;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.deposits;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static io.bourse.system.WalletRig.withdrawal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** With a litecoind of its own for each test. */
abstract class BitcoinCases {
    private final WalletRig rig = WalletSystemTest.rig();
    private final Customer alice = rig.alice().loggedIn();
    private final Customer bob = rig.bob().loggedIn();
    private final String coin = "LTC" + WalletRig.nextNumber();
    private final Path backup = rig.folder().resolve(coin + "-backup.dat");
    private Litecoind node;
    private JsonRpc outside;
    private TestWallet wallet;
    private Path passphraseFile;

    @BeforeEach
    void start() throws IOException {
        WalletSystemTest.assumeOnPath("litecoind");
        node = new Litecoind(rig.folder().resolve(coin + "-node"), "");
        outside = node.outside;
        wallet = new TestWallet(rig, coin, """
            {"kind": "bitcoin", "url": "%s", "cookie_file": "%s", "chain": "regtest", "first_block": 105,
             "address_format": "bitcoin:rltc:111,58,196", "max_fee_rate": "0.00001", "dust": "0.0000546", "assets": {"%s": {
              "decimals": 8, "min_deposit": "0.01", "min_withdrawal": "0.01", "withdrawal_fee": "0.001", "per_day": "100"}}}"""
            .formatted(node.walletUrl, node.cookie, coin), () -> mine(1));
        passphraseFile = wallet.folder().encryptNode(coin);
        node.own.call("backupwallet", backup.toString());
        wallet.work();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(wallet, node);
        // Otherwise it would count as stale.
        rig.operator().post("/api/v1/admin/networks/" + coin + "/pause", Map.of());
    }

    @Test
    void shouldShowPendingDepositsAndCreditEachFinalOutputOnce() {
        final String replaced = outside.call("sendtoaddress", alice.depositAddress(coin), "1").asString();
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
        final String address = outside.call("getnewaddress", "", "bech32").asString();
        for (final String wrong : List.of(address.substring(0, address.length() - 1), Anvil.newAddress(),
            "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2")) {
            alice.session().post("/api/v1/user/addresses", Map.of("asset", coin, "address", wrong)).refused(400);
        }
        alice.withdraw(coin, alice.save(coin, outside.call("getnewaddress", "", "legacy").asString()), "0.00100545").refused(400);
        final String cancelled = withdraw(alice, coin, address, "1.5");
        wallet.work();
        rig.operator().post("/api/v1/admin/withdrawals/" + cancelled, Map.of("outcome", "reject")).ok();
        wallet.work();
        wallet.until("the cancellation", () -> status(alice, cancelled).equals("REJECTED"));
        final String id = withdraw(alice, coin, address, "0.5");
        for (int steps = 0; wallet.killAfter(steps); steps++) {
            assertTrue(outside.call("getrawmempool").size() <= 1);
        }
        final String cheap = withdrawal(alice, id).get("transaction_id").asString();
        wallet.restoreRecords(new byte[0]);
        wallet.work();
        for (int i = 0; i < 2; i++) {
            outside.call("generateblock", outside.call("getnewaddress").asString(), List.of());
        }
        wallet.work();
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertNotEquals(cheap, withdrawal(alice, id).get("transaction_id").asString());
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
        final String id = withdraw(alice, coin, outside.call("getnewaddress", "", "p2sh-segwit").asString(), "1.00095");
        wallet.work();
        assertEquals(1,
            outside.call("getrawtransaction", withdrawal(alice, id).get("transaction_id").asString(), true).get("vout").size());
        wallet.blocks(3);
        wallet.assertBooksAgree();
    }

    @Test
    void shouldSettleAPaymentToAnOlderSpellingOnceAndRejectOneThatIsTooLarge() {
        outside.call("sendtoaddress", alice.depositAddress(coin), "10");
        wallet.blocks(3);
        final String older = LitecoinAddresses.olderScriptHash("ab".repeat(32));
        final String addressId = alice.save(coin, older);
        alice.session()
            .post("/api/v1/user/addresses", Map.of("asset", coin, "address", LitecoinAddresses.badlyPadded("ab".repeat(32))))
            .refused(400);
        assertTrue(alice.withdraw(coin, addressId, "150").refused(400).text("reason").contains("at most 100.001"));
        final String id = alice.withdraw(coin, addressId, "10").ok().text("withdrawal_id");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertEquals("INSUFFICIENT_BALANCE", alice.withdraw(coin, addressId, "10").text("code"));
        assertCoins("9.999", outside.call("scantxoutset", "start", List.of("addr(" + older + ")")).get("total_amount")
            .decimalValue());
        wallet.assertBooksAgree();
    }

    @Test
    void shouldBatchPaymentsAndLeaveOutOneThatIsCancelled() {
        outside.call("sendtoaddress", alice.depositAddress(coin), "100");
        wallet.blocks(3);
        final List<String> ids =
            Stream.generate(() -> withdraw(alice, coin, outside.call("getnewaddress").asString(), "1")).limit(5).toList();
        wallet.work();
        rig.operator().post("/api/v1/admin/withdrawals/" + ids.getLast(), Map.of("outcome", "reject")).ok();
        wallet.work();
        assertEquals(1, outside.call("getrawmempool").size());
        wallet.blocks(3);
        assertEquals(List.of("SETTLED", "SETTLED", "SETTLED", "SETTLED", "REJECTED"), ids.stream().map(id -> status(alice, id))
            .toList());
        assertCoins("96", alice.balance(coin));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldConsolidateSmallCoinsForALargePayment() {
        final String address = alice.depositAddress(coin);
        for (int i = 0; i < 140; i++) {
            outside.call("sendtoaddress", address, "0.1");
        }
        mine(3);
        wallet.work();
        final String id = withdraw(alice, coin, outside.call("getnewaddress").asString(), "12");
        assertEquals(WaitReason.MOVING_COINS, wallet.round().waits().get(id));
        wallet.blocks(6);
        assertEquals("SETTLED", status(alice, id));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldCreditAMiningPayoutOnceItIsMatureAndSpendIt() throws IOException {
        outside.call("generatetoaddress", 1, alice.depositAddress(coin));
        mine(98);
        for (int i = 0; i < 4; i++) {
            assertCoins("0", alice.balance(coin));
            mine(1);
            wallet.assertBooksAgree();
        }
        wallet.restoreRecords(new byte[0]);
        final String id = withdraw(alice, coin, outside.call("getnewaddress").asString(), "1");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertCoins("49", alice.balance(coin));
        wallet.assertBooksAgree();
    }

    @Test
    void shouldOutbidWhatARecipientHasBuiltOnAPaymentOrSayWhyNot() {
        outside.call("sendtoaddress", alice.depositAddress(coin), "10");
        wallet.blocks(3);
        final String id = withdraw(alice, coin, outside.call("getnewaddress").asString(), "1.001");
        wallet.work();
        spendUnconfirmed(withdrawal(alice, id).get("transaction_id").asString(), "0.9995");
        wallet.work();
        final String second = withdrawal(alice, id).get("transaction_id").asString();
        assertEquals("[\"" + second + "\"]", outside.call("getrawmempool").toString());

        spendUnconfirmed(second, "0.99");
        wallet.assertProblem("a recipient has spent its output");
        rig.operator().post("/api/v1/admin/withdrawals/" + id, Map.of("outcome", "reject")).ok();
        wallet.assertProblem("would reject the replacement");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertEquals(second, withdrawal(alice, id).get("transaction_id").asString());
        wallet.assertBooksAgree();
    }

    @Test
    void shouldGiveTheNodeAPassphraseOfItsOwn() throws IOException {
        wallet.settings().put("passphrase_file", rig.passphraseFile().toString());
        assertTrue(assertThrows(IllegalArgumentException.class, wallet::restart).getMessage().contains("must not learn"));
        final Path file = Files.writeString(Files.createTempFile(rig.folder(), coin, ""), "only for the node");
        node.own.call("walletpassphrasechange", SecretFile.readTyped(passphraseFile), "only for the node");
        wallet.settings().put("passphrase_file", file.toString());
        wallet.restart();
        wallet.assertBooksAgree();
    }

    @Test
    void shouldWorkWithThePassphraseOfTheKeysFromAnEarlierReleaseAndChangeIt() throws IOException {
        final String ofKeys = SecretFile.readTyped(rig.passphraseFile());
        node.own.call("walletpassphrasechange", SecretFile.readTyped(passphraseFile), ofKeys);
        Files.delete(passphraseFile);
        wallet.restart();
        wallet.assertBooksAgree();

        wallet.folder().encryptNode(coin);
        wallet.restart();
        wallet.assertBooksAgree();
        assertThrows(Problem.Refused.class, () -> node.own.call("walletpassphrase", ofKeys, 1));
    }

    /** The recipient passes on a part of its one coin and leaves the rest as the fee. Two empty blocks follow. */
    private void spendUnconfirmed(final String transactionId, final String part) {
        final String address = outside.call("getnewaddress").asString();
        final String child = outside.call("createrawtransaction", List.of(Map.of("txid", transactionId, "vout", 0)),
            Map.of(address, part)).asString();
        outside.call("sendrawtransaction", outside.call("signrawtransactionwithwallet", child).get("hex").asString(), 0);
        for (int i = 0; i < 2; i++) {
            outside.call("generateblock", address, List.of());
        }
    }

    /** The runbook for a lost host: the node's wallet comes from the backup that was made before its first address. */
    @Test
    void shouldOpenOnlyWithItsPassphraseAndSpendFromAnOldBackupOfTheNodesWallet() throws IOException {
        outside.call("sendtoaddress", alice.depositAddress(coin), "2");
        wallet.blocks(3);
        node.own.call("unloadwallet");
        Files.copy(backup, node.walletFile(), StandardCopyOption.REPLACE_EXISTING);
        outside.call("loadwallet", "bourse");
        final String passphrase = SecretFile.readTyped(passphraseFile);
        node.own.call("walletpassphrasechange", passphrase, "another passphrase");
        wallet.restoreRecords(new byte[0]);
        wallet.assertProblem("the passphrase does not unlock");
        assertFalse(wallet.isOpen());
        node.own.call("walletpassphrasechange", "another passphrase", passphrase);
        final String id = withdraw(alice, coin, outside.call("getnewaddress").asString(), "1");
        wallet.until("the payment", () -> status(alice, id).equals("SETTLED"));
        assertNotEquals(alice.depositAddress(coin), bob.depositAddress(coin));
        wallet.assertBooksAgree();
    }

    private void work() {
        outside.call("syncwithvalidationinterfacequeue");
        wallet.work();
    }

    private String mine(final int blocks) {
        return node.mine(blocks);
    }
}
