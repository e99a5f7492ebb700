package io.bourse.deploy.admin.doctor;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Stores;
import io.bourse.deploy.status.WalletStatus;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.net.Authorities;
import io.bourse.wallet.WalletFolder;
import io.bourse.wallet.chain.ChainSettings;
import io.bourse.wallet.chain.JsonRpc;
import io.bourse.wallet.chain.Problem;
import tools.jackson.databind.JsonNode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static io.bourse.deploy.admin.doctor.Report.Level.FAILURE;
import static io.bourse.deploy.admin.doctor.Report.Level.WARNING;

/** The services that the roles of this host use, and its certificates. */
final class ServiceChecks {
    private static final Duration RENEWAL = Duration.ofDays(14);

    private final Report report;

    ServiceChecks(final Report report) {
        this.report = report;
    }

    void run(final DataFolder folder) {
        final JsonNode run = RunFile.require(folder);
        final boolean isCluster = "cluster".equals(run.path("mode").asString());
        final int gatewayCount = isCluster ? Settings.ofRunningCluster(folder).gateways() : 1;
        new DatabaseChecks(report).run(() -> Stores.of(folder), true, gatewayCount);
        checkRedis(run.path("redisUrl").asString());
        if (Files.exists(folder.wallet().resolve(WalletFolder.CHAINS))) {
            checkNetworks(new WalletFolder(folder.wallet(), new Secrets(folder.secrets()).walletPassphraseFile()));
        }
        checkWallets(() -> RunFile.connect(folder));
    }

    void run(final HostFile host) {
        if (host.caFile(HostRole.OPERATOR) != null) {
            checkCertificate(host.caFile(HostRole.OPERATOR));
        }
        for (final String option : List.of("http-tls", "binary-tls")) {
            host.value(HostRole.GATEWAY, option)
                .ifPresent(files -> checkCertificate(host.path().resolveSibling(files.split("\\s+")[0])));
        }
        if (Stream.of(HostRole.GATEWAY, HostRole.PERSISTENCE, HostRole.MARKET_DATA).anyMatch(host::has)) {
            new DatabaseChecks(report).run(() -> Stores.of(host), host.has(HostRole.PERSISTENCE),
                host.value(HostRole.OPERATOR, "gateway-urls").orElse("").split(",").length);
            host.value(host.has(HostRole.GATEWAY) ? HostRole.GATEWAY : HostRole.MARKET_DATA, "redis-url")
                .ifPresent(this::checkRedis);
        }
        if (host.has(HostRole.WALLET)) {
            checkNetworks(
                new WalletFolder(host.file(HostRole.WALLET, "wallet-dir"), host.file(HostRole.WALLET, "passphrase-file")));
            if (host.has(HostRole.OPERATOR)) {
                checkWallets(() -> ConfigOption.connect(ConfigOption.operator(host)));
            }
        }
    }

    private void checkCertificate(final Path file) {
        final Instant end = Authorities.read(file).stream().map(X509Certificate::getNotAfter).min(Comparator.naturalOrder())
            .orElseThrow().toInstant();
        report.check(end.isAfter(Instant.now().plus(RENEWAL)), WARNING, "certificate", file + " ends at " + end, "renew it");
    }

    private void checkRedis(final String url) {
        try (MarketDataReader reader = MarketDataReader.connect(url)) {
            reader.awaitResponse();
            final String policy = reader.evictionPolicy();
            report.check(policy.matches("noeviction|volatile-.*"), policy.isEmpty() ? WARNING : FAILURE, "Redis",
                "maxmemory-policy " + (policy.isEmpty() ? "cannot be read" : policy), "it must be noeviction");
        } catch (final MarketDataException e) {
            report.check(false, FAILURE, "Redis", "it does not respond", "check redis-url, its password and ca-file");
        }
    }

    /** Before the exchange runs there is nothing to show. */
    private void checkWallets(final Supplier<ClusterOperator> members) {
        for (final WalletHealth wallet : WalletStatus.read(members).orElse(List.of())) {
            report.check(wallet.isWell(), WARNING, "wallet", WalletStatus.summary(WalletStatus.json(List.of(wallet)).get(0)),
                wallet.problems().isEmpty() ? "see bourse wallet status" : String.join("; ", wallet.problems()));
        }
    }

    private void checkNetworks(final WalletFolder folder) {
        folder.chains().forEach((network, settings) -> {
            checkNode(network, settings);
            report.check(!settings.keepsAllCoinsOnline(), settings.unsafeAllCoinsOnline() ? WARNING : FAILURE, "wallet",
                network + (settings.keepsAllCoinsOnline() ? " keeps all coins online" : " has a cold address"),
                WalletFolder.COLD_ADVICE);
            if (folder.sharesPassphrase(network, settings)) {
                report.check(false, FAILURE, "wallet", "the node of " + network + " receives the passphrase of keys.json",
                    "run bourse wallet encrypt " + network);
            }
        });
    }

    private void checkNode(final String network, final ChainSettings settings) {
        try {
            final JsonRpc node = new JsonRpc(settings.url(), settings.cookieFile());
            final String chain = "evm".equals(settings.kind()) ? Long.decode(node.require("eth_chainId").asString()).toString()
                : node.require("getblockchaininfo").path("chain").asString();
            report.check(chain.equals(settings.chain()), FAILURE, "wallet", "the node of " + network + " is on chain " + chain,
                "chains.json expects " + settings.chain());
        } catch (final Problem | NumberFormatException e) {
            report.check(false, FAILURE, "wallet", network + ": " + e.getMessage(), "check url and cookie_file in chains.json");
        }
    }
}
