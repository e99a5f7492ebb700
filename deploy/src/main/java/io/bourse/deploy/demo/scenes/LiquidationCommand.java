package io.bourse.deploy.demo.scenes;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.admin.history.ReconcileCommand;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.local.LocalCluster;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** {@code ./bourse demo liquidation}. */
@Command(
    name = "liquidation", mixinStandardHelpOptions = true,
    description = "Starts a cluster of three members in a temporary folder, crashes the price of a perpetual, kills the leader " +
        "in the middle, and charts the liquidations and the insurance fund. Exit code 0 only if all money is conserved.")
public final class LiquidationCommand implements Callable<Integer> {
    private static final int STEPS = 40;
    private static final long STEP_MS = 1_000;
    private static final double FALL_PER_STEP = 0.005;
    /** In one step the price falls past many bankruptcy prices. */
    private static final double GAP = 0.08;
    private static final int CALM_STEPS = 5;

    @Option(names = "--out", defaultValue = "liquidation.svg", paramLabel = "FILE.svg", description =
        "Output file for the chart. Default: ${DEFAULT-VALUE}")
    private Path picture;

    @Mixin
    private DemoPorts ports;

    @Override
    public Integer call() throws Exception {
        return new TemporaryCluster(ports).run("liquidation", picture, this::demonstrate);
    }

    private int demonstrate(final DataFolder folder, final LocalCluster cluster) throws IOException, InterruptedException {
        final RestClient gateway = RestClient.anonymous(RunFile.read(folder).orElseThrow().path("httpUrl").asString());
        final CrashMarket market = new CrashMarket(new DemoSetup(gateway, DemoCredentials.open(folder.credentials())));
        System.out.printf("%n%d traders open leveraged long positions%n", CrashMarket.LONGS);
        market.open();
        final LiquidationChart chart = new LiquidationChart();
        System.out.printf("%n%12s %16s   %s%n", "mark price", "insurance fund", "open positions");
        for (int step = 0; step < STEPS + CALM_STEPS; step++) {
            final double fall = Math.min(step, STEPS) * FALL_PER_STEP + (step >= STEPS / 2 ? GAP : 0);
            market.moveTo(Math.round(DemoMarket.PERPETUAL.startTicks() * (1 - fall)));
            if (step == STEPS / 2) {
                final int leader = cluster.leader().orElseThrow(() -> new StartupException("the cluster has no leader to kill"));
                cluster.role("member-" + leader).process().orElseThrow().destroyForcibly();
                chart.markKill();
                System.out.println("killed member " + leader + ", the leader");
            }
            // The members set one mark price per second.
            Thread.sleep(STEP_MS);
            market.sample().ifPresent(sample -> {
                chart.add(sample);
                System.out.printf(Locale.ROOT, "%,12.1f %,16.2f   %s%n", sample.mark(), sample.fund(),
                    "#".repeat(sample.holders()));
            });
        }
        final BigDecimal held = market.countMoney();
        final List<CrashMarket.Closing> closings = market.closings();
        if (closings.isEmpty()) {
            throw new StartupException("no position was liquidated");
        }
        System.out.println();
        final int reconciled = new CommandLine(new ReconcileCommand()).execute("--data", folder.root().toString());
        final boolean isConserved = held.compareTo(market.paidIn()) == 0 && reconciled == 0;
        final String verdict = isConserved ? "Money is conserved." : "Money is NOT conserved.";
        Files.writeString(picture, chart.svg(closings, verdict));
        System.out.printf(Locale.ROOT, "%n%,.6f USDC were paid in, and the traders and the fund hold %,.6f USDC.%n",
            market.paidIn(), held);
        System.out.println(verdict + " The chart is in " + picture + ".");
        return isConserved ? 0 : 1;
    }
}
