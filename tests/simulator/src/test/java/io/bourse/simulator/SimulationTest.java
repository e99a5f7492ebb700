package io.bourse.simulator;

import io.bourse.Figures;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Simulator;
import io.bourse.simulator.loader.Subject;
import io.bourse.simulator.loader.Violation;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A short simulation with the seed of the commit, and the promises of {@code ./bourse simulate}. */
final class SimulationTest {
    private static final int FAULTS = 100;
    private static final int SEEDS = 2;
    private static final int WALLET_FAULTS = 40;
    private static final long EVM_SEED = 6;
    private static final long BITCOIN_SEED = 2;
    private static final long LATE_POSITIONS_SEED = 220_711_642_604_069L;
    private static final long OVERTAKEN_LOGON_SEED = 677_604_245_661L;
    private static final long EARLY_REORGANISATION_SEED = 215_697_135_110_067L;
    private static final Simulator SIMULATOR = Simulator.load(Subject.PROTOCOLS, Map.of());

    @Test
    void shouldFindNoViolation() {
        final Campaign campaign = new Campaign(Subject.PROTOCOLS, FAULTS);
        for (int i = 0; i < SEEDS; i++) {
            final Run run = SIMULATOR.run(Seeds.seed() + i, FAULTS, null);
            campaign.add(run);
            assertTrue(campaign.isClean(), campaign::text);
            assertEquals(FAULTS, run.faults());
            assertTrue(run.counts().get("report FILL") > FAULTS, () -> "the clients hardly traded: " + run.counts());
        }
        Figures.note("simulation: " + campaign.text().lines().findFirst().orElseThrow());
    }

    /** In this run, commands of a gateway's earlier session are executed between its logon and the reply. */
    @Test
    @Tag("simulation")
    void shouldKeepTheSequenceWhenResultsOvertakeALogonReply() {
        assertEquals(List.of(), SIMULATOR.run(OVERTAKEN_LOGON_SEED, 2 * FAULTS, null).violations());
    }

    /** In this run, a FIX client trades while the response to its RequestForPositions is on its way. */
    @Test
    @Tag("simulation")
    void shouldLeaveAClientWithItsNewestPosition() {
        assertEquals(List.of(), SIMULATOR.run(LATE_POSITIONS_SEED, FAULTS, null).violations());
    }

    @Test
    @Tag("gate")
    void shouldFindNoViolationOfCustody() {
        final Campaign campaign = runWallet(Simulator.load(Subject.WALLET, Map.of()), WALLET_FAULTS / 2, Seeds.seed(), EVM_SEED);
        // The faults of an arbitrary seed may prevent every payment.
        assertTrue(((Map<?, ?>) campaign.json().get("counts")).containsKey("payment SETTLED"), campaign::text);
        Figures.note("simulation of the wallet: " + campaign.text().lines().findFirst().orElseThrow());
    }

    @Test
    @Tag("simulation")
    void shouldSimulateBothKindsOfChainRepeatably() {
        final Simulator simulator = Simulator.load(Subject.WALLET, Map.of());
        assertTrue(((Map<?, ?>) runWallet(simulator, WALLET_FAULTS, EVM_SEED, BITCOIN_SEED).json().get("counts")).keySet()
            .containsAll(List.of("chain evm", "chain bitcoin", "payment SETTLED")));
        assertEquals(simulator.run(EVM_SEED, 5, null).traceHash(), simulator.run(EVM_SEED, 5, null).traceHash());
    }

    /** This run chooses a reorganisation that is deeper than the new chain is long. */
    @Test
    @Tag("simulation")
    void shouldKeepTheGenesisBlock() {
        assertEquals(List.of(), Simulator.load(Subject.WALLET, Map.of()).run(EARLY_REORGANISATION_SEED, 2, null).violations());
    }

    private static Campaign runWallet(final Simulator simulator, final int faultCount, final long... seeds) {
        final Campaign campaign = new Campaign(Subject.WALLET, faultCount);
        for (final long seed : seeds) {
            final Run run = simulator.run(seed, faultCount, null);
            campaign.add(run);
            assertTrue(campaign.isClean(), campaign::text);
            assertTrue(run.counts().containsKey("deposit CREDITED"), () -> "nothing was deposited: " + run.counts());
        }
        return campaign;
    }

    /** The other process has other identity hashes and another order of immutable maps, and has run no other seed. */
    @Test
    @Tag("simulation")
    void shouldRepeatARunInAnotherProcess() throws Exception {
        final Process other = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "@../../jvm.options",
            "@jvm.options", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Duser.timezone=Asia/Tokyo", "-Duser.language=de",
            "-cp", System.getProperty("java.class.path"), SimulateCommand.class.getName(),
            "--seed", Long.toString(Seeds.seed()), "--faults", "30", "--json").redirectError(Redirect.DISCARD).start();
        final String otherSeedsHash = SIMULATOR.run(Seeds.seed() + 1, 30, null).traceHash();
        final Run run = SIMULATOR.run(Seeds.seed(), 30, null);
        final JsonNode printed = new ObjectMapper().readTree(other.getInputStream());

        assertEquals(0, other.waitFor(), printed::toString);
        assertEquals("[]", printed.get("violations").toString());
        assertEquals(run.traceHash(), printed.get("trace_hash").asString());
        assertNotEquals(otherSeedsHash, run.traceHash());
    }

    @Test
    void shouldPrintTheCommandAndTheStepsOfAViolation() {
        final Campaign campaign = new Campaign(Subject.PROTOCOLS, 200);
        campaign.add(new Run(7, 12, 30_000, 0, "00", List.of(new Violation("It broke.", 29_500, List.of("a step"))), Map.of()));

        assertFalse(campaign.isClean());
        assertTrue(campaign.text().contains("a step\n\nViolation at 29.500 s: It broke."), campaign::text);
        assertTrue(campaign.text().contains("./bourse simulate --seed 7 --faults 200"), campaign::text);
        assertEquals(1, ((List<?>) campaign.json().get("violations")).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--faults=-1", "--faults=20001", "--minutes=-1", "--minutes=NaN", "--seed=x"})
    void shouldRejectAnInvalidOption(final String option) {
        final StringWriter errors = new StringWriter();

        assertEquals(2, new CommandLine(new SimulateCommand()).setErr(new PrintWriter(errors)).execute(option));
        assertTrue(errors.toString().lines().findFirst().orElseThrow().contains(option.split("=")[0]), errors::toString);
    }
}
