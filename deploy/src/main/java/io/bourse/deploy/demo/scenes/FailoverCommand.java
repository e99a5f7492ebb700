package io.bourse.deploy.demo.scenes;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.status.ReaderPositions;
import io.bourse.tools.load.Acknowledgements;
import io.bourse.tools.load.SteadyLoad;
import io.bourse.tools.load.SteadyLoad.Comparison;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

import static io.bourse.config.ClusterOptions.requireRange;

/** {@code ./bourse demo failover}. */
@Command(
    name = "failover", mixinStandardHelpOptions = true,
    description = "Starts a cluster of three members in a temporary folder, sends orders, and lets the leader hand over " +
        "and crash in turn. It charts the effect on clients, and looks up every acknowledged order in PostgreSQL. The exit " +
        "code is 1 if one is lost or duplicated.")
public final class FailoverCommand implements Callable<Integer> {
    private static final String MARKET = "SOL_USDC";
    private static final int KILLS_MAX = 20;
    private static final int INTERVAL_SECONDS_MIN = 10;
    private static final int INTERVAL_SECONDS_MAX = 120;
    private static final int RATE_MAX = 2_000;
    /** Excluded from the picture: the JIT compilers are still busy. */
    private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOOK_INTERVAL_MS = 20;
    private static final long STORED_TIMEOUT_MS = 60_000;
    /** The last kill happens at least this long before the end, so that requests are still due after it. */
    private static final long LAST_KILL_NS = TimeUnit.SECONDS.toNanos(3);

    @Option(names = "--kills", defaultValue = "3", paramLabel = "N",
        description = "Number of leader kills, each after a handover, 1 to " + KILLS_MAX + ". Default: ${DEFAULT-VALUE}")
    private int kills;

    @Option(names = "--interval", defaultValue = "20", paramLabel = "SECONDS", description = "Time between kills, "
        + INTERVAL_SECONDS_MIN + " to " + INTERVAL_SECONDS_MAX + ". Default: ${DEFAULT-VALUE}")
    private int intervalSeconds;

    @Option(names = "--rate", defaultValue = "500", paramLabel = "N",
        description = "Requests per second, 1 to " + RATE_MAX + ". Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--out", defaultValue = "failover.svg", paramLabel = "FILE.svg",
        description = "Output file for the chart. Default: ${DEFAULT-VALUE}")
    private Path picture;

    @Mixin
    private DemoPorts ports;

    @Override
    public Integer call() throws Exception {
        requireSane();
        return new TemporaryCluster(ports).run("failover", picture, this::demonstrate);
    }

    private int demonstrate(final DataFolder folder, final LocalCluster cluster)
        throws IOException, InterruptedException, SQLException {
        final SteadyLoad load = SteadyLoad.start(
            folder.root(), MARKET, rate, WARM_UP_NS + kills * TimeUnit.SECONDS.toNanos(intervalSeconds));
        final FailoverView view = new FailoverView(
            load.acknowledgements(), System.nanoTime() + WARM_UP_NS, kills * intervalSeconds, rate);
        final LeaderKills leaders = new LeaderKills(folder, cluster, load.acknowledgements(), view::event);
        final Handovers handovers = new Handovers(folder, cluster, load.acknowledgements(), view::event);
        while (load.isRunning()) {
            leaders.look();
            handovers.look();
            final boolean isHandoverNext = handovers.all().size() == leaders.kills().size();
            if (leaders.areAllWell() && handovers.isOver() && isDue(leaders.kills().size(), isHandoverNext, view.elapsedNs())) {
                if (isHandoverNext) {
                    handovers.handOver(leaders.leader());
                } else {
                    leaders.kill();
                }
            }
            view.show(leaders.leader());
            Thread.sleep(LOOK_INTERVAL_MS);
        }
        final boolean isStored = Processes.await(() -> {
            leaders.look();
            return leaders.leader() != LeaderKills.NOBODY && isStored(folder, leaders.leader());
        }, STORED_TIMEOUT_MS);
        if (!isStored || leaders.kills().isEmpty()) {
            throw new StartupException(isStored ? "no leader was killed, since the members were never healthy"
                : "PostgreSQL does not have all events after " + STORED_TIMEOUT_MS / 1000 + " s");
        }
        return report(view, leaders, handovers.all(), load);
    }

    private void requireSane() {
        try {
            requireRange("--kills", kills, 1, KILLS_MAX, "");
            requireRange("--interval", intervalSeconds, INTERVAL_SECONDS_MIN, INTERVAL_SECONDS_MAX, " seconds");
            requireRange("--rate", rate, 1, RATE_MAX, "");
        } catch (final IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        }
    }

    /** Each interval has a handover after its first quarter, and a kill after its half. */
    private boolean isDue(final int interval, final boolean isHandover, final long elapsedNs) {
        final long intervalNs = TimeUnit.SECONDS.toNanos(intervalSeconds);
        final long dueNs = intervalNs * interval + intervalNs / (isHandover ? 4 : 2);
        return interval < kills && elapsedNs >= dueNs && elapsedNs < intervalNs * kills - LAST_KILL_NS;
    }

    /** Whether PostgreSQL has stored all events of the leader. It lags slightly behind the members. */
    private static boolean isStored(final DataFolder folder, final int leader) {
        final long stored = ReaderPositions.of(folder).getOrDefault("persistence", -1L);
        return MemberCounters.read(folder.aeron("member-" + leader)).filter(it -> it.eventPosition() <= stored).isPresent();
    }

    private int report(
        final FailoverView view, final LeaderKills leaders, final List<Handovers.Handover> handovers, final SteadyLoad load)
        throws IOException, SQLException {
        final Comparison orders = load.compareWithPostgres();
        final Acknowledgements.Summary all = view.whole();
        final String verdict = String.format(Locale.ROOT, "%,d orders acknowledged: %d lost, %d doubled", orders.acknowledged(),
            orders.lost(), orders.doubled());
        System.out.printf(Locale.ROOT, "%nleader killed %s, while %,d requests per second were due%n",
            FailoverChart.times(leaders.kills().size()), rate);
        System.out.println("  next leader after                " + times(leaders, LeaderKills.Kill::electionNs));
        System.out.println("  orders acknowledged again after  " + times(leaders, LeaderKills.Kill::gapNs));
        System.out.println("  pause of a handover instead      " +
            handovers.stream().map(it -> LeaderKills.seconds(it.pauseNs())).collect(Collectors.joining("  ")));
        System.out.println("  longest time without any         " + LeaderKills.seconds(view.longestGapNs()));
        System.out.printf(Locale.ROOT, "  answers after                    %.1f ms (median)%n", all.medianNs() / 1e6);
        System.out.printf("  requests refused                 %d%n", load.acknowledgements().refused());
        System.out.println("  in PostgreSQL                    " + verdict);
        Files.writeString(picture, FailoverChart.svg(view, leaders.kills(), handovers, verdict));
        System.out.println("  picture                          " + picture);
        return orders.lost() == 0 && orders.doubled() == 0 ? 0 : 1;
    }

    private static String times(final LeaderKills leaders, final ToLongFunction<LeaderKills.Kill> time) {
        return leaders.kills().stream().map(kill -> LeaderKills.seconds(time.applyAsLong(kill)))
            .collect(Collectors.joining("  "));
    }
}
