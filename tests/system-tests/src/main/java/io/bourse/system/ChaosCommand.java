package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.config.Durability;
import io.bourse.deploy.config.DataFolder;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command behind {@code ./bourse chaos}. It runs in its own namespaces. */
@Command(
    name = "chaos", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Runs an exchange on ten hosts simulated by network namespaces, trades, injects host and network faults, and " +
        "checks every guarantee. Exit codes: 0 no violations, 1 violations, 2 invalid command line.")
final class ChaosCommand implements Callable<Integer> {
    private static final int SHORTEST_HISTORIES = 3;

    @Spec
    private CommandSpec spec;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed for faults and orders. Default: from the clock")
    private Long seed;

    @Option(names = "--faults", paramLabel = "K", defaultValue = "25", description = "Default: ${DEFAULT-VALUE}")
    private int faults;

    @Option(names = "--procedures", paramLabel = "K", description = "In place of faults, runs this many procedures of the manual "
        + "on an aged installation with two sites, and kills some of their commands. --kinds then selects procedures.")
    private Integer procedures;

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "60",
        description = "Time limit for injecting faults; the run fails if any remain. Default: ${DEFAULT-VALUE}")
    private int minutes;

    @Option(names = "--json", description = "The report as JSON on standard output, everything else on standard error.")
    private boolean isJson;

    @Option(names = "--durability", paramLabel = "power|process", defaultValue = "process",
        description = "Durability mode of the members' log. Default: ${DEFAULT-VALUE}")
    private Durability durability;

    @Option(names = "--kinds", split = ",", paramLabel = "KIND",
        description = "Fault kinds to inject, such as kill-leader; an unknown kind prints the list. Default: all")
    private List<String> kinds = List.of();

    @Option(names = "--anvil", paramLabel = "PROGRAM",
        description = "Foundry's local Ethereum node. With it, the wallet serves a chain, and has its faults too.")
    private String anvil;

    @Option(names = "--perpetual",
        description = "Also trades and liquidates a perpetual. The log is then not replayed through the oracle of spot.")
    private boolean hasPerpetual;

    @Option(names = "--traders", paramLabel = "N", defaultValue = "10", description = "Default: ${DEFAULT-VALUE}")
    private int traders;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "200",
        description = "Requests per second of all traders together. Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--binary", paramLabel = "N", defaultValue = "2",
        description = "Additional traders that use the binary protocol, each over its own session. Default: ${DEFAULT-VALUE}")
    private int binaryTraders;

    @Option(names = "--binary-rate", paramLabel = "N", defaultValue = "300",
        description = "Total requests per second of the binary traders. Default: ${DEFAULT-VALUE}")
    private int binaryRate;

    @Option(names = "--acknowledged", paramLabel = "N", defaultValue = "100",
        description = "Orders that must be acknowledged before each fault; with fewer the run fails. Default: ${DEFAULT-VALUE}")
    private int acknowledgedPerFault;

    @Option(names = "--leader-timeout", paramLabel = "MS", defaultValue = "600",
        description = "Leader timeout of all members; see their --help. Default: ${DEFAULT-VALUE}")
    private int leaderTimeoutMs;

    @Option(names = "--data", paramLabel = "DIR",
        description = "Where logs and report go. Default: below tests/system-tests/target")
    private Path data;

    @Option(names = "--publish", description = "Replace the report in docs/chaos and renew docs/reference/fault-results.md.")
    private boolean isPublished;

    @Option(names = "--fail-fast", description = "End at the first violation, without the remaining faults and checks.")
    private boolean endsAtViolation;

    @Option(names = "--patch", paramLabel = "HOST=DIR", hidden = true,
        description = "Replacement classes for the process of a host; tests use this to plant defects.")
    private Map<String, Path> patches = new HashMap<>();

    /** Runs the command and exits. */
    public static void main(final String[] args) {
        System.setProperty("logback.configurationFile", "bourse-quiet-logback.xml");
        System.exit(new CommandLine(new ChaosCommand()).setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler((failure, command, result) -> {
                command.getErr().println("chaos: " + failure);
                return 1;
            }).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ChaosNetwork.requireOwnNamespaces();
        final PrintStream progress = isJson ? System.err : System.out;
        final long drawn = seed == null ? System.currentTimeMillis() : seed;
        final Path folder = (data == null ? Path.of(System.getProperty("bourse.root", "."), "tests/system-tests/target/chaos",
            "seed-" + drawn) : data).toAbsolutePath().normalize();
        DataFolder.deleteTree(folder);
        Files.createDirectories(folder);
        if (procedures != null) {
            return recover(drawn, folder, progress);
        }
        final List<FaultKind> wanted = wanted();
        final List<FaultKind> possible = wanted.stream().filter(ChaosFaults::isPossible).toList();
        if (!kinds.isEmpty() && possible.size() < wanted.size()) {
            // The only line on standard output in this case, for programs that expect a report.
            System.out.println("SKIPPED chaos: these kinds need tools or permissions that are missing here; available: "
                + text(Arrays.stream(FaultKind.values()).filter(ChaosFaults::isPossible)));
            return 0;
        }
        progress.println("chaos: seed " + drawn + ", " + faults + " faults of " + possible.size() + " kinds, durability " +
            durability + "; logs and report: " + folder);
        final String missing = text(wanted.stream().filter(kind -> !ChaosFaults.isPossible(kind)));
        if (!missing.isEmpty()) {
            progress.println("chaos: left out, because nftables, faketime, fiu-utils, mkfs.ext4 or loop devices are missing: " +
                missing);
        }
        final ChaosCampaign campaign = new ChaosCampaign(new ChaosCampaign.Plan(drawn, faults, minutes, possible,
            durability.toString(), leaderTimeoutMs,
            new ChaosCampaign.Load(traders, rate, binaryTraders, binaryRate, acknowledgedPerFault, hasPerpetual), folder, patches,
            System.getProperty("bourse.commit", "unknown"), endsAtViolation, anvil), progress::println);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> progress.println("chaos: seed " + drawn + " ends")));
        final ChaosReport report = campaign.run();
        tell(campaign, report, progress);
        if (isPublished) {
            new PublishedRuns(Path.of(System.getProperty("bourse.root", "."))).publish(report);
        }
        if (isJson) {
            System.out.println(report.toJson());
        }
        return report.violations().isEmpty() ? 0 : 1;
    }

    private int recover(final long drawn, final Path folder, final PrintStream progress)
        throws IOException, InterruptedException {
        final List<String> others = spec.commandLine().getParseResult().matchedOptions().stream().map(OptionSpec::longestName)
            .filter(name -> !List.of("--procedures", "--seed", "--kinds", "--data", "--json").contains(name)).toList();
        if (!others.isEmpty() || procedures < 1) {
            throw new ParameterException(spec.commandLine(), "--procedures is 1 or more, and goes only with --seed, --kinds, " +
                "--data and --json");
        }
        final List<String> names = Stream.of(Procedure.values()).map(Procedure::text).toList();
        if (!names.containsAll(kinds)) {
            throw new ParameterException(spec.commandLine(), "--kinds: there are " + String.join(", ", names));
        }
        progress.println("chaos: seed " + drawn + ", " + procedures + " procedures; logs: " + folder.resolve("log"));
        final RecoveryCampaign.Result result = new RecoveryCampaign(drawn, folder, progress::println).run(procedures,
            Stream.of(Procedure.values()).filter(each -> kinds.isEmpty() || kinds.contains(each.text())).toList());
        progress.println("chaos: " + result.procedureCount() + " procedures, " + result.killCount() + " killed commands, " +
            result.orderCount() + " acknowledged orders, " + result.violations().size() + " violations");
        result.violations().forEach(text -> progress.println("VIOLATION in " + text + "\nchaos: FAILED; repeat with ./bourse " +
            "chaos --seed " + drawn + " --procedures " + procedures +
            (kinds.isEmpty() ? "" : " --kinds " + String.join(",", kinds))));
        if (isJson) {
            System.out.println(RestClient.JSON.writeValueAsString(result));
        }
        return result.violations().isEmpty() ? 0 : 1;
    }

    /** The requested kinds of fault; by default all that the durability setting must survive. */
    private List<FaultKind> wanted() {
        final List<FaultKind> all = List.of(FaultKind.values());
        if (!all.stream().map(FaultKind::text).toList().containsAll(kinds)) {
            throw new IllegalArgumentException("--kinds: there are " + text(all.stream()));
        }
        if (anvil == null && kinds.stream().map(FaultKind::of).anyMatch(FaultKind::needsChain)) {
            throw new IllegalArgumentException("--kinds: the faults of the wallet need --anvil");
        }
        return all.stream().filter(kind -> anvil != null || !kind.needsChain()).filter(kind -> kinds.isEmpty() ?
            kind != FaultKind.POWER_LOSS || durability == Durability.POWER : kinds.contains(kind.text())).toList();
    }

    private static String text(final Stream<FaultKind> kinds) {
        return kinds.map(FaultKind::text).collect(Collectors.joining(", "));
    }

    private void tell(final ChaosCampaign campaign, final ChaosReport report, final PrintStream progress) {
        report.violations().stream().limit(SHORTEST_HISTORIES).forEach(violation -> {
            final List<String> history = campaign.shortestHistory(violation);
            if (!history.isEmpty()) {
                progress.println("what led to: " + violation);
                history.forEach(progress::println);
            }
        });
        progress.println(String.format("chaos: %d faults, %d orders sent, %d acknowledged, %d rejected, %d unknown, %d trades, " +
            "%d violations", report.faults().size(), report.sent(), report.acknowledged(), report.rejected(), report.unknown(),
            report.trades(), report.violations().size()));
        if (!report.violations().isEmpty()) {
            progress.println("chaos: FAILED; repeat with ./bourse chaos --seed " + report.seed() + " --faults " + faults +
                " --durability " + durability + " --leader-timeout " + leaderTimeoutMs +
                (anvil == null ? "" : " --anvil " + anvil) + (hasPerpetual ? " --perpetual" : "") +
                (kinds.isEmpty() ? "" : " --kinds " + String.join(",", kinds)));
        }
    }
}
