package io.bourse.deploy.local;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.ExchangeOptions;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.Supervisor;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Servers;
import org.agrona.CloseHelper;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/**
 * The process of a local cluster that runs PostgreSQL and Redis, supervises the processes of all roles, creates the
 * demonstration data when the gateway serves requests, and runs the bot. It holds the lock on the data folder, so that no
 * other exchange can start there.
 */
@Command(
    name = "infra", mixinStandardHelpOptions = true,
    description = "PostgreSQL, Redis and the demonstration of a local cluster.")
public final class Infra implements Callable<Integer> {
    private static final long SERVING_TIMEOUT_MS = 180_000;
    private static final long SETUP_PAUSE_MS = 5_000;

    @Mixin
    private ExchangeOptions options;

    @Option(names = "--no-restart", description = "Do not restart processes that exit.")
    private boolean noRestart;

    private volatile Servers servers;
    private volatile Demo demo;
    private volatile AutoCloseable cache = () -> { };

    /** Runs until it receives a signal. */
    public static void main(final String[] args) {
        System.exit(new CommandLine(new Infra()).setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler((failure, command, result) -> {
                command.getErr().println("infra: " + failure.getMessage());
                return 1;
            }).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        final DataFolder folder = options.folder();
        final Progress progress = new Progress(System.out);
        final AutoCloseable lock = folder.lock();
        // Do not check whether the cluster ports are free: running members may be using them.
        final Settings settings = new Settings(
            folder, options.membersFor(folder), options.httpPort(), options.binaryPort(),
            options.clusterPortBase(), options.demoBot())
            .with(options.identity().orElseThrow());
        servers = new Servers(folder);
        final Thread supervisor = new Thread(new Supervisor(folder, !noRestart)::run, "supervisor");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            supervisor.interrupt();
            RunFile.delete(folder);
            if (demo != null) {
                demo.close();
            }
            servers.close();
            CloseHelper.quietClose(cache);
        }, "infra-stop"));
        supervisor.start();
        servers.startPostgres();
        servers.startRedis();
        servers.rememberPorts();
        servers.keepRunning();
        progress.step("PostgreSQL and Redis run");
        while (demo == null) {
            demo = startDemo(settings, progress);
        }
        RunFile.write(settings, servers.addresses(), "cluster");
        progress.step("ready");
        cache = StartCache.begin();
        new CountDownLatch(1).await();
        lock.close();
        return 0;
    }

    /** Returns null if it must be retried. This process keeps running, since the other roles need its servers. */
    private Demo startDemo(final Settings settings, final Progress progress) {
        try {
            if (Processes.await(() -> HealthCheck.of(settings.httpUrl()).isServing(), SERVING_TIMEOUT_MS)) {
                return Demo.start(settings, servers.addresses(), progress);
            }
            progress.step("the gateway does not serve yet: " + HealthCheck.of(settings.httpUrl()).text());
        } catch (final StartupException e) {
            progress.step(e.getMessage() + "; retrying");
            Processes.pause(SETUP_PAUSE_MS);
        }
        return null;
    }
}
