package io.bourse.simulator;

import io.bourse.simulator.loader.Run;
import io.bourse.simulator.loader.Simulator;
import io.bourse.simulator.loader.Subject;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.ObjectMapper;

import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/** {@code ./bourse simulate}. */
@Command(name = "bourse simulate", sortOptions = false, description = {
    "Runs an exchange with random faults in one process on a virtual clock, and checks everything that its clients are told. " +
    "The same seed and commit give the same run.",
    "The exit code is 0 without a violation, 1 with one, and 2 if an option is invalid."})
public final class SimulateCommand implements Callable<Integer> {
    private static final int FAULTS_MAX = 20_000;

    @Option(names = "--seed", paramLabel = "S", description = "The seed of the first run. By default it is random.")
    private long seed = ThreadLocalRandom.current().nextLong(1_000_000_000_000L);

    @Option(names = "--faults", paramLabel = "N", defaultValue = "200",
        description = "The number of faults in a run, from 0 to 20,000. Default: ${DEFAULT-VALUE}")
    private int faultCount;

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "0",
        description = "Runs the following seeds too, until this many real minutes have passed or there is a violation.")
    private double minutes;

    @Option(names = "--wallet",
        description = "Tests deposits and withdrawals with the wallet on a simulated chain, instead of orders.")
    private boolean isWallet;

    @Option(names = "--market",
        description = "Tests what perpetuals do to customers in crashes, outages and attacks, instead of the protocols.")
    private boolean isMarket;

    @Option(names = "--json", description = "Prints the result as one JSON object. Progress goes to the standard error.")
    private boolean isJson;

    @Option(names = "--trace", description = "Prints every step of every process to the standard error.")
    private boolean isTracing;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Shows this text.")
    private boolean isHelp;

    @Spec
    private CommandSpec spec;

    /** Runs the command. */
    public static void main(final String[] arguments) {
        System.exit(new CommandLine(new SimulateCommand()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (faultCount < 0 || faultCount > FAULTS_MAX) {
            throw new ParameterException(spec.commandLine(), "--faults must be from 0 to 20,000, not " + faultCount +
                ". For a longer search, use --minutes.");
        }
        if (!(minutes >= 0) || Double.isInfinite(minutes)) {
            throw new ParameterException(spec.commandLine(), "--minutes must be 0 or more, not " + minutes + ".");
        }
        if (isWallet && isMarket) {
            throw new ParameterException(spec.commandLine(), "Give only one of --wallet and --market.");
        }
        final PrintWriter out = spec.commandLine().getOut();
        final PrintWriter err = spec.commandLine().getErr();
        final Subject subject = isWallet ? Subject.WALLET : isMarket ? Subject.MARKET : Subject.PROTOCOLS;
        final Simulator simulator = Simulator.load(subject, Map.of());
        final Campaign campaign = new Campaign(subject, faultCount);
        do {
            final Run run = simulator.run(seed + campaign.runCount(), faultCount, isTracing ? err::println : null);
            campaign.add(run);
            (isJson ? err : out).println(Campaign.line(run));
        } while (campaign.isClean() && campaign.realSeconds() < 60 * minutes);
        out.println(isJson ? new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(campaign.json())
            : campaign.text());
        return campaign.isClean() ? 0 : 1;
    }
}
