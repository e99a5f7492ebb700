package io.bourse.deploy.local;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.LiquidityBot;
import io.bourse.deploy.demo.PlayWallet;
import io.bourse.deploy.demo.SimulatedBars;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.wallet.Wallet;
import io.bourse.wallet.WalletFolder;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;

/** The operator and the wallet of an instance. A demo also gets markets and funded users, and optionally the bot. */
final class Demo implements AutoCloseable {
    private final AutoCloseable wallet;
    private final LiquidityBot bot;

    private Demo(final AutoCloseable wallet, final LiquidityBot bot) {
        this.wallet = wallet;
        this.bot = bot;
    }

    /** Creates what is missing. The gateway must be serving requests. */
    static Demo start(final Settings settings, final ServerAddresses servers, final Progress progress) {
        try {
            final DemoCredentials credentials = DemoCredentials.open(settings.folder().credentials());
            final DemoSetup setup = new DemoSetup(RestClient.anonymous(settings.httpUrl()), credentials);
            DeferredAudit.write(settings);
            OperatorAccount.ensure(credentials, settings);
            final boolean isNew = !credentials.isComplete();
            if (isNew) {
                if (settings.identity() == Identity.DEMO) {
                    setup.run();
                    if (settings.demoBot()) {
                        storePast(DemoMarket.all(), settings, servers);
                    }
                    progress.step("markets, operator and demo users made; their keys: " + settings.folder().credentials());
                } else {
                    credentials.complete();
                    progress.step("operator and custodian made; their keys: " + settings.folder().credentials());
                }
            }
            if (Files.exists(settings.folder().wallet().resolve(WalletFolder.CHAINS))) {
                return new Demo(startWallet(settings, setup, progress), null);
            }
            if (!settings.hasBotAndWallet()) {
                return new Demo(null, null);
            }
            if (isNew) {
                setup.openPerpetual();
                storePast(List.of(DemoMarket.PERPETUAL), settings, servers);
            }
            final PlayWallet wallet = new PlayWallet(settings.playWalletUrl(),
                Secrets.read(new Secrets(settings.folder().secrets()).webhookSecretFile()), setup.client(DemoSetup.CUSTODIAN));
            return new Demo(wallet, newBot(setup, progress).start());
        } catch (final IOException | UncheckedIOException e) {
            throw new StartupException("the demonstration could not be set up: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while the demonstration was set up", e);
        }
    }

    private static void storePast(final List<DemoMarket> markets, final Settings settings, final ServerAddresses servers)
        throws IOException, InterruptedException {
        SimulatedBars.store(markets, servers.postgresUrl(), PostgresServer.USER,
            new Secrets(settings.folder().secrets()).postgresPasswordFile());
    }

    /** An operator may have blocked the users of an older demo, which must start all the same. */
    private static LiquidityBot newBot(final DemoSetup setup, final Progress progress) throws InterruptedException {
        try {
            setup.openPerpetual();
            return new LiquidityBot(setup, DemoMarket.PERPETUAL);
        } catch (final IOException rejected) {
            progress.step("the bot does not quote the perpetual, because " + rejected.getMessage());
            return new LiquidityBot(setup);
        }
    }

    private static Wallet startWallet(final Settings settings, final DemoSetup setup, final Progress progress) {
        if (settings.identity() == Identity.DEMO) {
            throw new StartupException("a demo has play money and no chains: remove " + settings.folder().wallet() +
                ", or use a new folder with --identity signed");
        }
        try {
            final Wallet wallet = Wallet.launch(new WalletFolder(settings.folder().wallet(),
                new Secrets(settings.folder().secrets()).walletPassphraseFile()), setup.client(DemoSetup.CUSTODIAN));
            progress.step("the wallet runs; GET /api/v1/networks shows which networks are open");
            return wallet;
        } catch (final IllegalArgumentException | IllegalStateException e) {
            throw new StartupException("the wallet does not start: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(bot, wallet);
    }
}
