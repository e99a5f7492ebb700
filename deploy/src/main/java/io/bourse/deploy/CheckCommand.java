package io.bourse.deploy;

import io.bourse.deploy.admin.doctor.DoctorCommand;
import io.bourse.deploy.admin.history.HistoryCheckCommand;
import io.bourse.deploy.admin.history.ReconcileCommand;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.VerifyCommand;
import io.bourse.deploy.recovery.members.AuditCommand;
import io.bourse.deploy.servers.RunFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Runs the checks that apply to an exchange, and sums them up. */
@Command(
    name = "check", mixinStandardHelpOptions = true,
    subcommands = {DoctorCommand.class, ReconcileCommand.class, AuditCommand.class, HistoryCheckCommand.class,
        VerifyCommand.class},
    description = "Runs the checks that apply on this host: setup, stores and members, which replays the log from the newest "
        + "snapshot. Trading continues, and nothing is changed. Name one check to run only that, with its own options.",
    footer = "%nThe exit code is 4 if a check has found a difference, 1 if another one has failed, and otherwise 0.")
final class CheckCommand implements Callable<Integer> {
    private static final int DIFFERENT = 4;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Mixin
    private TargetOption target;

    @Option(names = "--thorough", description = "Also runs history, and replays all of the log that the members keep.")
    private boolean isThorough;

    @Option(names = "--store", paramLabel = "DIR|s3://BUCKET/FOLDER", description = "Also runs backups on this store or folder.")
    private String store;

    @Option(names = "--key-file", paramLabel = "FILE", description = "The key of that store.")
    private Path keyFile;

    /** @param obstacle why it does not apply; empty if it does */
    private record Check(String name, List<String> options, Optional<String> obstacle) {
    }

    @Override
    public Integer call() {
        if (keyFile != null && store == null) {
            throw new StartupException("--key-file needs --store");
        }
        final List<String> summary = new ArrayList<>();
        int worst = 0;
        for (final Check check : checks()) {
            final int exitCode = check.obstacle.isPresent() ? 0 : run(check);
            worst = Math.max(worst, exitCode);
            summary.add(String.format("%-8s %s", check.name, check.obstacle.map("skipped: "::concat).orElse(verdict(exitCode))));
        }
        System.out.println("== summary");
        summary.forEach(System.out::println);
        return worst;
    }

    private List<Check> checks() {
        final Optional<HostFile> host = target.host();
        final Optional<String> stopped =
            unless(host.isPresent() || RunFile.read(target.folder()).isPresent(), "the exchange does not run");
        final Optional<String> withoutMember =
            unless(host.isEmpty() || host.get().has(HostRole.MEMBER), "it needs the host of a member");
        final Optional<String> withoutPersistence =
            unless(host.isEmpty() || host.get().has(HostRole.PERSISTENCE), "it needs a host with persistence");
        final Optional<String> withoutRedis = unless(
            host.isEmpty() || host.get().value(HostRole.MARKET_DATA, "redis-url").isPresent(), "it needs the redis-url");
        final List<String> storeOptions = keyFile == null ? List.of("--store=" + store)
            : List.of("--store=" + store, "--key-file=" + keyFile);
        return List.of(
            new Check("setup", List.of(), Optional.empty()),
            new Check("stores", List.of(), stopped.or(() -> withoutMember).or(() -> withoutRedis)),
            new Check("members", isThorough ? List.of() : List.of("--quick"), Optional.empty()),
            new Check("history", List.of(),
                unless(isThorough, "it needs --thorough").or(() -> stopped).or(() -> withoutPersistence)),
            new Check("backups", storeOptions, unless(store != null, "it needs --store")));
    }

    private int run(final Check check) {
        System.out.println("== " + check.name);
        final int exitCode = Bourse.execute(Stream.of(List.of(spec.name(), check.name), target.arguments(), check.options)
            .flatMap(List::stream).toArray(String[]::new));
        System.out.println();
        return exitCode;
    }

    private static Optional<String> unless(final boolean applies, final String obstacle) {
        return applies ? Optional.empty() : Optional.of(obstacle);
    }

    private static String verdict(final int exitCode) {
        return switch (exitCode) {
            case 0 -> "passed";
            case DIFFERENT -> "FOUND A DIFFERENCE";
            default -> "FAILED";
        };
    }
}
