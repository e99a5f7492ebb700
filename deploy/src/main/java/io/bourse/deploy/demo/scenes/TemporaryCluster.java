package io.bourse.deploy.demo.scenes;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.StartupException;
import io.bourse.load.LoadException;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** An exchange of three members in a temporary folder, which is removed when this process ends. */
final class TemporaryCluster {
    private static final int MEMBERS = 3;
    private static final String HEAP = "1g";
    private static final long STOP_TIMEOUT_MS = 10_000;
    private static final int EXIT_INTERRUPTED = 130;

    private final DemoPorts ports;
    private final CountDownLatch end = new CountDownLatch(1);
    /** If set, the logs are kept. */
    private volatile boolean hasFailed;
    private volatile boolean isInterrupted;

    interface Demonstration {
        int run(DataFolder folder, LocalCluster cluster) throws IOException, InterruptedException, SQLException;
    }

    TemporaryCluster(final DemoPorts ports) {
        this.ports = ports;
    }

    /** Returns the exit code of a demonstration, which will write the picture. */
    int run(final String name, final Path picture, final Demonstration demonstration) throws Exception {
        if (!Files.isWritable(picture.toAbsolutePath().getParent())) {
            throw new StartupException("cannot write to the folder " + picture.toAbsolutePath().getParent()
                + ": choose another location for the chart with --out");
        }
        final DemoPorts.Chosen chosen = ports.choose(MEMBERS);
        final Progress progress = new Progress(System.out);
        final DataFolder folder = DataFolder.at(Files.createTempDirectory("bourse-" + name + "-"));
        final Thread thread = Thread.currentThread();
        // Ctrl-C cleans up in the same way as a normal end.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(folder, thread), name + "-stop"));
        try {
            return demonstration.run(folder, start(folder, chosen, progress));
        } catch (final Exception e) {
            if (isInterrupted) {
                return EXIT_INTERRUPTED;
            }
            hasFailed = true;
            throw e instanceof LoadException ? new StartupException(e.getMessage(), e) : e;
        } finally {
            end.countDown();
        }
    }

    private static LocalCluster start(final DataFolder folder, final DemoPorts.Chosen ports, final Progress progress) {
        progress.step("starting " + MEMBERS + " members and all that belongs to an exchange in " + folder.root());
        folder.prepare(MEMBERS);
        final Settings settings = new Settings(folder, MEMBERS, ports.http(), ports.binary(), ports.clusterBase(), false)
            .with(1, false, true, HEAP, List.of());
        settings.remember();
        final LocalCluster cluster = new LocalCluster(folder, progress);
        cluster.up(settings);
        return cluster;
    }

    /** Runs when this process ends for any reason. */
    private void remove(final DataFolder folder, final Thread demonstration) {
        if (end.getCount() > 0) {
            // Let a start in progress end first, because processes that do not run yet cannot be stopped.
            isInterrupted = true;
            demonstration.interrupt();
            Processes.await(() -> end.getCount() == 0, STOP_TIMEOUT_MS);
        }
        System.out.println("\nstopping the exchange");
        new LocalCluster(folder, new Progress(
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))).down();
        if (hasFailed) {
            System.out.println("its logs are in " + folder.log());
        } else {
            DataFolder.deleteTree(folder.root());
        }
    }
}
