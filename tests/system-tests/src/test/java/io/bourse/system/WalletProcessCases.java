package io.bourse.system;

import io.bourse.config.SecretFile;
import io.bourse.deploy.demo.scenes.Customer;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.web3j.utils.Numeric;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static io.bourse.system.WalletRig.assertCoins;
import static io.bourse.system.WalletRig.status;
import static io.bourse.system.WalletRig.withdraw;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The wallet as operators run it, with the runbook for a lost host. */
abstract class WalletProcessCases {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final WalletRig rig = WalletSystemTest.rig();
    private final Anvil anvil = WalletSystemTest.anvil();
    private final ExchangeProcess exchange = rig.exchange();
    private final Customer alice = rig.alice().loggedIn();
    private FaultyProxy node;

    @BeforeEach
    void openProxy() throws IOException {
        node = new FaultyProxy(URI.create(anvil.chain.url().toString()), new AtomicLong(Long.MAX_VALUE));
    }

    @AfterEach
    void closeProxy() {
        node.close();
    }

    @Test
    void shouldGoOnFromItsWordsAloneAfterItsHostIsLost() throws Exception {
        Stream.of("HOSTE", "HOSTG").forEach(asset -> rig.exchange().operators().listWithoutApprovals(asset, 8));
        final String chains = "{\"HOST\": " + anvil.settings("HOSTE", "HOSTG", anvil.token)
            .replace(anvil.chain.url().toString(), node.url())
                .replace("\"kind\"", "\"poll_ms\": 100, \"statement_seconds\": 0, \"kind\"") + "}";
        final Path host = Files.createDirectory(rig.folder().resolve("host"));
        final int metricsPort = FreePorts.tcp();
        final String config = configure(host, metricsPort);
        final String words =
            exchange.bourse("wallet", "init", "--config", config).ok().output().lines().findFirst().orElseThrow();
        Files.writeString(host.resolve("wallet/chains.json"), chains);
        exchange.run(
            List.of("bash", "-c", "./bourse run wallet --config \"$1\" > \"$2\" 2>&1 & echo $! > \"$2.pid\"", "-", config,
            host.resolve("log").toString())).ok();
        awaitMining("the network", () -> rig.operator().get("/api/v1/networks").ok().json().valueStream()
            .anyMatch(it -> it.get("network").asString().equals("HOST") && it.get("is_open").asBoolean()));
        anvil.send(null, alice.depositAddress("HOSTE"), "5");
        awaitMining("the deposit", () -> alice.balance("HOSTE").signum() > 0);
        final String outside = Anvil.newAddress();
        final String first = withdraw(alice, "HOSTE", outside, "1");
        awaitMining("the payment", () -> !status(alice, first).equals("WAITING"));
        assertAlertsOnFaults(metricsPort);
        final ProcessHandle wallet =
            ProcessHandle.of(Long.parseLong(Files.readString(host.resolve("log.pid")).strip())).orElseThrow();
        wallet.destroyForcibly();
        wallet.onExit().get();
        for (final String file : List.of("log", "wallet/keys.json", "wallet/HOST.sqlite")) {
            assertFalse(Files.readString(host.resolve(file), StandardCharsets.ISO_8859_1).contains(words.substring(0, 20)), file);
        }

        final String second = withdraw(alice, "HOSTE", outside, "2");
        exchange.run(
            List.of("bash", "-c", "./bourse wallet restore --data \"$1\" <<< \"$2\"", "-", exchange.data().toString(), words))
            .ok();
        final Path settings = Files.writeString(exchange.data().resolve("wallet/chains.json"), chains);
        exchange.down();
        exchange.up();
        awaitMining("both payments", () -> status(alice, first).equals("SETTLED") && status(alice, second).equals("SETTLED"));
        assertCoins("2.98", anvil.chain.balance(null, outside));
        assertCoins("2", alice.balance("HOSTE"));
        Files.delete(settings);
        exchange.down();
        exchange.up();
        final String report = exchange.command("check", "stores").output();
        assertTrue(report.contains("coins: chains = ledger"), report);
        assertFalse(report.contains(" on HOST "), report);
    }

    /** Ether that appears without a transaction, and a node that refuses. */
    private void assertAlertsOnFaults(final int metricsPort) throws IOException {
        final AlertedGauge difference = new AlertedGauge(metricsPort, "bourse_wallet_difference", "HOSTE");
        final AlertedGauge problems = new AlertedGauge(metricsPort, "bourse_wallet_problems", "HOST");
        difference.await("agreement", value -> value == 0);
        problems.await("no problem", value -> value == 0);
        final String hot = rig.custodian().get("/api/v1/admin/networks/HOST/addresses").ok().json().at("/0/address").asString();
        addWei(hot, BigInteger.TEN.pow(18));
        difference.await("one ether", value -> Math.abs(value) == 1);
        assertEquals(4, exchange.command("check", "stores").exitCode());
        addWei(hot, BigInteger.TEN.pow(18).negate());
        difference.await("agreement again", value -> value == 0);
        node.refuse("eth_chainId");
        problems.await("the refusal", value -> value > 0);
        node.refuse(null);
        problems.await("the recovery", value -> value == 0);
    }

    private void addWei(final String address, final BigInteger wei) {
        anvil.call("anvil_setBalance", address,
            "0x" + Numeric.toBigInt(anvil.call("eth_getBalance", address, "latest").asString()).add(wei).toString(16));
        anvil.mine();
    }

    private String configure(final Path host, final int metricsPort) throws IOException {
        SecretFile.createIfAbsent(host.resolve("passphrase"), "a long passphrase\n".getBytes(StandardCharsets.UTF_8));
        SecretFile.createIfAbsent(host.resolve("secret"), rig.custodian().apiSecret().getBytes(StandardCharsets.UTF_8));
        return Files.writeString(host.resolve("bourse.conf"), """
            [wallet]
            wallet-dir = wallet
            passphrase-file = passphrase
            exchange-url = %s
            api-key = %s
            api-secret-file = secret
            metrics-port = %d
            """.formatted(exchange.url(), rig.custodian().apiKey(), metricsPort)).toString();
    }

    private void awaitMining(final String what, final BooleanSupplier condition) {
        Await.until(what, LIMIT, () -> {
            anvil.mine();
            return condition.getAsBoolean();
        });
    }
}
