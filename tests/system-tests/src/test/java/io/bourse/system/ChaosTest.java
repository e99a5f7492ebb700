package io.bourse.system;

import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Short campaigns on real processes. They need root, iproute2 and nftables. {@code ./bourse chaos} runs longer ones. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
final class ChaosTest {
    private static final int FAULTS = 9;
    private static final int POWER_LOSSES = 2;
    /** This seed draws one power loss of the members alone and one of all hosts. */
    private static final long POWER_SEED = 1;
    private static final String SHORT_KINDS =
        "kill-leader,kill-gateway,kill-in-transaction,torn-tail,redis-flush,kill-in-snapshot,postgres-failover," +
            "postgres-restore,postgres-drop";

    @Test
    @Tag("chaos")
    void shouldKeepEveryPromiseUnderAFewFaults() throws IOException, InterruptedException {
        if (WalletSystemTest.isOnPath("npm")) {
            check("short", Seeds.seed(), FAULTS + 1, "--kinds", SHORT_KINDS + ",kill-wallet", "--anvil", Anvil.program());
        } else {
            check("short", Seeds.seed(), FAULTS, "--kinds", SHORT_KINDS);
        }
    }

    /** Cuts the power of all members, once alone and once together with all other hosts. Unsynced data is lost. */
    @Test
    @Tag("chaos")
    void shouldLoseNothingWithAllPower() throws IOException, InterruptedException {
        check("power-loss", POWER_SEED, POWER_LOSSES, "--durability", "power", "--kinds", "power-loss");
    }

    /** A campaign draws every one of its kinds before it repeats one. */
    @Test
    @Tag("gate")
    void shouldKeepEveryPromiseUnderKillsAPartitionAPauseAHandoverAndAPowerLoss() throws IOException, InterruptedException {
        final List<String> kinds = List.of("kill-leader", "kill-gateway", "kill-persistence", "isolate-leader", "pause-gateway",
            "stop-leader", "power-loss");
        check("gate", Seeds.seed(), kinds.size(), "--durability", "power", "--kinds", String.join(",", kinds));
    }

    @Test
    @Tag("elections")
    void shouldKeepEveryPromiseWhenHandoversAreDisturbed() throws IOException, InterruptedException {
        final List<String> kinds = List.of("stop-leader", "kill-in-handover", "isolate-in-handover", "delayed-handover");
        check("handovers", Seeds.seed(), kinds.size(), "--kinds", String.join(",", kinds));
    }

    @Test
    @Tag("chaos")
    void shouldKeepEveryPromiseUnderFaultsOfAllKinds() throws IOException, InterruptedException {
        check("all-kinds", Seeds.seed(), 12);
    }

    @Test
    @Tag("chaos")
    void shouldKeepTheMoneyOfAPerpetual() throws IOException, InterruptedException {
        check("perpetual", Seeds.seed(), 2, "--perpetual", "--kinds", "kill-leader,kill-in-snapshot");
    }

    /** The other procedures take longer, and {@link ThreeHostsSystemTest} follows their runbooks. */
    @Test
    @Timeout(value = Hosts.MINUTES_MAX + 3, unit = TimeUnit.MINUTES)
    @Tag("recovery")
    void shouldRecoverAnAgedExchangeSeveralTimes() throws IOException, InterruptedException {
        final ChaosRun run = ChaosRun.of("recovery", Hosts.MINUTES_MAX, "--seed", Long.toString(Seeds.seed()),
            "--procedures", "8", "--kinds", "backup,repair-store,restore-to-time,rotate-key,standby-away,promote");
        assertEquals(List.of(), run.violations(), run::progress);
        assertEquals(8, run.report().path("procedureCount").asInt());
    }

    private static void check(final String name, final long seed, final int faults, final String... more)
        throws IOException, InterruptedException {
        final List<String> options = new ArrayList<>(List.of("--seed", Long.toString(seed), "--faults",
            Integer.toString(faults), "--rate", "60", "--traders", "6", "--binary-rate", "60"));
        options.addAll(List.of(more));
        final ChaosRun run = ChaosRun.of(name, 14, options.toArray(String[]::new));
        // The summary of a build shows only the first line of a message.
        assertEquals(List.of(), run.violations(), () -> run.violations() + "\n" + run.progress());
        assertEquals(0, run.exitCode(), run::progress);
        assertEquals(faults, run.report().path("faultCount").asInt());
    }
}
