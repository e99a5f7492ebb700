package io.bourse.deploy;

import io.bourse.config.Durability;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.ExchangeOptions;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.local.AllInOne;
import io.bourse.deploy.local.FirstMarket;
import io.bourse.deploy.local.FolderKind;
import io.bourse.deploy.local.OperatorAccount;
import io.bourse.deploy.metrics.LocalMetrics;
import io.bourse.deploy.process.PidFile;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.Format2;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.deploy.servers.Servers;
import io.bourse.gateway.transport.identity.Identity;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** Starts the exchange in this process and runs until a signal stops it. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description = "Starts everything in one process; Ctrl-C stops it. A restart resumes from the saved state.")
final class UpCommand implements Callable<Integer> {
    static final String LAST_LINE = "Ctrl-C stops it; ./bourse up goes on from there.";

    @Mixin
    private ExchangeOptions options;

    @Option(names = "--detach", description = "Return when the exchange is ready, and leave it running; ./bourse down stops it.")
    private boolean detach;

    @Option(names = "--durability", paramLabel = "power|process",
        description = "power: a command is acknowledged when it is on disk; process: when it is in memory, so that a power loss "
            + "can lose it. Default: power, and process for a demo")
    private Durability durability;

    @Override
    public Integer call() throws Exception {
        options.requireSane();
        final Progress progress = new Progress(System.out);
        final DataFolder folder = options.folder();
        if (detach) {
            return Detached.start(folder, options, Optional.ofNullable(durability), progress);
        }
        final AutoCloseable lock = prepare(folder, options, progress);
        LocalMetrics.serve(folder);
        folder.pidFile(PidFile.ALL_IN_ONE).write(ProcessHandle.current());
        final Settings settings = settings(folder);
        if (settings.identity() != Identity.DEMO && settings.durability() == Durability.PROCESS) {
            progress.step("with --durability process, a power loss can lose acknowledged orders and payments");
        }
        final AllInOne exchange = new AllInOne(settings, progress);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            progress.say("");
            progress.say("stopping");
            exchange.close();
            folder.pidFile(PidFile.ALL_IN_ONE).delete();
        }, "bourse-stop"));
        exchange.start();
        welcome(settings, exchange.addresses(), progress);
        exchange.makeStartCache();
        // Wait for a signal. The lock is held until this process ends.
        new CountDownLatch(1).await();
        lock.close();
        return 0;
    }

    /** The default durability follows the folder, because only the first start needs {@code --identity}. */
    Settings settings(final DataFolder folder) {
        final Settings settings = options.settings(folder);
        final Durability usual = settings.identity() == Identity.DEMO ? Durability.PROCESS : Durability.POWER;
        return settings.with(Objects.requireNonNullElse(durability, usual));
    }

    /** Checks the data folder and the HTTP port, and locks and migrates the folder. */
    static AutoCloseable prepare(final DataFolder folder, final ExchangeOptions options, final Progress progress) {
        if (options.isReset()) {
            folder.requireResettable();
        }
        RoleProcess.requireNoneRunning(folder);
        if (options.isReset()) {
            Servers.endOrphans(folder);
            folder.reset(progress);
        }
        if (Files.exists(folder.restoring())) {
            throw new StartupException("a restore into " + folder.root() + " was interrupted: run bourse cluster restore again");
        }
        folder.prepare(options.membersFor(folder));
        final AutoCloseable lock = folder.lock();
        // Log to the folder, and show only errors on the console. This must precede the first log statement.
        System.setProperty(Bourse.LOG_FOLDER_PROPERTY, folder.log().toString());
        System.setProperty(Bourse.LOG_CONFIGURATION_PROPERTY, "bourse-up-logback.xml");
        try {
            Ports.requireFreeHttpPort(options.httpPort());
            if (Servers.endOrphans(folder)) {
                progress.step("ended PostgreSQL or Redis of an exchange that was killed");
            }
            final Identity identity = FolderKind.decide(folder, options.identity());
            Format2.migrate(folder, progress);
            folder.markIdentity(Optional.of(identity));
        } catch (final StartupException e) {
            release(lock);
            throw e;
        }
        progress.step(folder.identity().orElseThrow() == Identity.DEMO ? "a demo with play money" : "a production exchange");
        progress.step("data in " + folder.root() + ", log in " + folder.log());
        RunFile.delete(folder);
        return lock;
    }

    /** Releases the lock on the folder. */
    static void release(final AutoCloseable lock) {
        try {
            lock.close();
        } catch (final Exception e) {
            throw new StartupException("cannot release the data folder: " + e, e);
        }
    }

    private static void welcome(final Settings settings, final ServerAddresses servers, final Progress progress)
        throws IOException {
        final String url = settings.httpUrl();
        progress.say(String.format("""

            Bourse is ready after %.1f s.

              open        %s/
              operate     %s
              trade       %s:%d (binary protocol: docs/clients/binary-protocol.md), %s:%d (FIX 4.4: docs/clients/fix.md)
              keys        %s
              PostgreSQL  %s (user %s, password in %s)
              Redis       %s

            %s""",
            progress.elapsedMs() / 1000.0, url, OperatorAccount.howToLogIn(settings),
            Settings.HOST, settings.binaryPort(), Settings.HOST, settings.fixPort(1),
            settings.folder().credentials(), servers.postgresUrl(), PostgresServer.USER,
            new Secrets(settings.folder().secrets()).postgresPasswordFile(), servers.redisUrl(),
            settings.identity() == Identity.DEMO ? trade(settings, url) : FirstMarket.howToList(settings).orElse(signUp(url))));
        progress.say(LAST_LINE);
    }

    private static String trade(final Settings settings, final String url) throws IOException {
        final String userId = DemoCredentials.open(settings.folder().credentials())
            .of(DemoSetup.USERS.getFirst()).orElseThrow().userId();
        return """
            Try:
              curl -s '%1$s/api/v1/depth?symbol=%2$s&limit=5'
              curl -s -X POST %1$s/api/v1/order -H 'Content-Type: application/json' \
            -d '{"user_id":"%3$s","market":"%2$s","side":"BUY","price":"160.00","quantity":"0.5"}'
              curl -s '%1$s/api/v1/trades?symbol=%2$s&limit=3'
            """.formatted(url, DemoMarket.all().getFirst().symbol(), userId);
    }

    /** Shows the sign-up request, which needs no signature. All others do, see docs/clients/rest.md. */
    private static String signUp(final String url) {
        return """
            Try:
              curl -s '%1$s/api/v1/markets'
              curl -s -X POST %1$s/api/v1/users -H 'Content-Type: application/json' \
            -d '{"username":"me@example.org","password":"a long password"}'
            """.formatted(url);
    }
}
