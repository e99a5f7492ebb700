package io.bourse.node.campaign;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.bourse.client.cluster.MemberProcesses;
import org.agrona.IoUtil;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Runs random {@link Episode}s on new clusters, one after the other, until the members have held enough elections. */
@Command(
    name = "./bourse chaos elections", sortOptions = false, showDefaultValues = true,
    description = "Strikes real members at the steps of their elections. It checks that no committed entry changes or " +
        "vanishes, and that trading resumes within ten seconds of the last fault.")
public final class ElectionCampaign implements Callable<Integer> {
    /** A cluster is replaced after so many, so that its log stays short and a failure is quick to repeat. */
    private static final int ELECTIONS_PER_CLUSTER = 50;

    @Option(names = "--elections", paramLabel = "N", description = "The number of elections that are won before it ends.")
    private long wantedCount = 300;

    @Option(names = "--members", split = ",", paramLabel = "3|5", description = "The sizes of the clusters, which take turns.")
    private List<Integer> memberCounts = List.of(3, 5);

    @Option(names = "--faults", split = ",", paramLabel = "FAULT", description = "The faults from which it chooses.")
    private List<Fault> faults = List.of(Fault.values());

    @Option(names = "--sessions", paramLabel = "N", description = "The most cluster sessions that a program abandons at once.")
    private int sessionsMax = 100;

    @Option(names = "--busy-threads", paramLabel = "N", description = "The threads per core that saturate the host.")
    private int busyThreadCount;

    @Option(names = "--seed", paramLabel = "S", description = "The seed of the first cluster. Each further one adds 1.")
    private long seed = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

    @Option(names = "--release", paramLabel = "DIR", description = "A built source tree whose members run instead of this one's.")
    private Path release;

    @Option(names = "--folder", paramLabel = "DIR", description = "Where the data and the logs of a failed cluster are kept.")
    private Path folder = Path.of("target", "elections");

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Shows this help.")
    private boolean isHelp;

    private long electionCount;
    private long faultCount;
    private long orderCount;
    private long longestRecoveryMs;
    private int ownRestartCount;

    public static void main(final String[] args) {
        // The trader's client would report every election.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR);
        System.exit(new CommandLine(new ElectionCampaign()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
    }

    static ElectionCampaign of(final String... args) {
        return CommandLine.populateCommand(new ElectionCampaign(), args);
    }

    @Override
    public Integer call() throws IOException {
        try {
            System.out.println(run());
            return 0;
        } catch (final AssertionError violation) {
            System.out.println("VIOLATION: " + violation.getMessage());
            return 1;
        }
    }

    /**
     * Returns a summary.
     *
     * @throws AssertionError at the first violation
     */
    String run() throws IOException {
        final long startNs = System.nanoTime();
        for (int i = 0; electionCount < wantedCount; i++) {
            runCluster(seed + i, memberCounts.get(i % memberCounts.size()));
        }
        return ("No violation in %,d elections, %,d faults and %,d orders, in %d s. The longest recovery took %,d ms. " +
            "Members restarted themselves %d times.").formatted(electionCount, faultCount, orderCount,
                Duration.ofNanos(System.nanoTime() - startNs).toSeconds(), longestRecoveryMs, ownRestartCount);
    }

    private void runCluster(final long clusterSeed, final int memberCount) throws IOException {
        final Path clusterFolder = folder.resolve("seed-" + clusterSeed).toAbsolutePath();
        IoUtil.delete(clusterFolder.toFile(), false);
        Files.createDirectories(clusterFolder);
        // Neighbouring seeds would begin with nearly the same values.
        final Random random = new Random(Long.reverse(new Random(clusterSeed).nextLong()));
        try (ProbedCluster cluster = new ProbedCluster(clusterFolder, memberCount, classPath())) {
            cluster.start();
            while (cluster.board.electionCount() < Math.min(ELECTIONS_PER_CLUSTER, wantedCount - electionCount)) {
                play(cluster, Episode.random(random, memberCount, faults, sessionsMax), memberCount);
            }
            electionCount += cluster.board.electionCount();
            orderCount += cluster.acknowledgedCount();
            longestRecoveryMs = Math.max(longestRecoveryMs, cluster.longestRecoveryMs());
            ownRestartCount += cluster.ownRestartCount();
        } catch (final AssertionError violation) {
            throw new AssertionError(("%s. The data and the logs are in %s. To repeat the faults, but not their timing, run " +
                "./bourse chaos elections --members %d --seed %d --sessions %d --busy-threads %d --faults %s").formatted(
                    violation.getMessage(), clusterFolder, memberCount, clusterSeed, sessionsMax, busyThreadCount,
                    String.join(",", faults.stream().map(Fault::name).toList())), violation);
        }
        IoUtil.delete(clusterFolder.toFile(), false);
    }

    private void play(final ProbedCluster cluster, final Episode episode, final int memberCount) {
        System.out.printf("%tT %d of %d elections, %d members: %s%n", LocalTime.now(),
            electionCount + cluster.board.electionCount(), wantedCount, memberCount, episode);
        if (episode.sessionCount() > 0) {
            cluster.abandonSessions("admin-1", episode.sessionCount());
        }
        if (episode.hasSnapshot()) {
            cluster.snapshot();
        }
        try (BusyCores _ = new BusyCores(busyThreadCount)) {
            cluster.board.arm(episode.traps());
            if (episode.isHandover()) {
                final CompletableFuture<?> handover = cluster.handOver(OptionalInt.empty());
                cluster.await("the end of the handover", handover::isDone);
            } else {
                cluster.await("the first fault", () -> cluster.board.struckCount() > 0);
            }
            faultCount += cluster.awaitRecovery();
        }
    }

    private String classPath() {
        return release == null ? MemberProcesses.classPath() : release.resolve("deploy/target/lib/*") + File.pathSeparator +
            Saboteur.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    }
}
