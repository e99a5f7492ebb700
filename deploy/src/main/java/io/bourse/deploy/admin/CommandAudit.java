package io.bourse.deploy.admin;

import io.bourse.client.ClusterOperator;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.local.DeferredAudit;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.Registry;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs a command, and records it in the audit log if it changes a running exchange or copies its users. These commands repair an
 * exchange, so they also run without a leader.
 */
public final class CommandAudit implements IExecutionStrategy {
    private static final Set<String> AUDITED = Set.of("snapshot", "rebuild", "archive", "import", "export", "kill-leader", "kill",
        "start", "restart", "replace", "backup", "restore", "promote");

    /** The caller of a command. Its address is the user of the operating system and, in an installation, the host. */
    static AuditLog.Actor actor(final TargetOption target) {
        return new AuditLog.Actor(null, null, "shell of " + System.getProperty("user.name")
            + target.host().flatMap(host -> host.value(HostRole.OPERATOR, "host")).map(name -> " on " + name).orElse(""));
    }

    @Override
    public int execute(final ParseResult parsed) {
        final List<CommandLine> commands = parsed.asCommandLineList();
        final CommandLine command = commands.getLast();
        if (command.isUsageHelpRequested() || command.isVersionHelpRequested() || !isAudited(command)
            || command.getCommandName().equals("promote") && command.getParseResult().hasMatchedOption("--dry-run")) {
            return new RunLast().execute(parsed);
        }
        final TargetOption target = CommandLine.populateCommand(new TargetOption(), command.getParseResult().matchedOptions()
            .stream().filter(option -> List.of("--data", "--config").contains(option.longestName()))
            .map(option -> option.longestName() + "=" + option.getValue()).toArray(String[]::new));
        // A restore replaces the log, so its entry is written only after it has succeeded.
        final boolean isRestore = command.getCommandName().matches("restore|promote|resolve");
        final Optional<Long> early = isRestore ? Optional.empty() : write(target, log -> begin(log, target, parsed));
        int exitCode = CommandLine.ExitCode.SOFTWARE;
        try {
            exitCode = new RunLast().execute(parsed);
            return exitCode;
        } finally {
            final boolean isDone = exitCode == CommandLine.ExitCode.OK;
            if (early.isPresent()) {
                write(target, log -> end(log, early.get(), isDone));
            } else if (isDone && isRestore && target.host().isEmpty()) {
                DeferredAudit.add(DataFolder.at(target.path()), actor(target), action(parsed), request(parsed));
            } else if (isDone && write(target, log -> end(log, begin(log, target, parsed), true)).isEmpty()) {
                command.getErr().println("bourse: this command is not in the audit log, because no leader responds");
                command.getErr().flush();
            }
        }
    }

    private static boolean isAudited(final CommandLine command) {
        return AUDITED.contains(command.getCommandName())
            || command.getCommandName().equals("down") && command.getParseResult().hasMatchedOption("--snapshot")
            || command.getCommandName().equals("resolve") && command.getParseResult().hasMatchedOption("--keep")
            || command.getCommand() instanceof final WalletCommand wallet && wallet.isInstruction();
    }

    private static long end(final AuditLog log, final long entryId, final boolean isDone) {
        log.end(entryId, isDone ? "OK" : "FAILED", null);
        return entryId;
    }

    private static long begin(final AuditLog log, final TargetOption target, final ParseResult parsed) {
        return log.begin(actor(target), action(parsed), null, request(parsed).toString());
    }

    private static String action(final ParseResult parsed) {
        return parsed.asCommandLineList().getLast().getCommandSpec().qualifiedName();
    }

    private static ObjectNode request(final ParseResult parsed) {
        return JsonNodeFactory.instance.objectNode().put("arguments", String.join(" ", parsed.originalArgs()));
    }

    /** Returns the id of the entry; empty if it was not written. */
    private static Optional<Long> write(final TargetOption target, final Function<AuditLog, Long> work) {
        try (ClusterOperator members = RunFile.connect(target)) {
            return Optional.of(work.apply(new AuditLog(Registry.of(members))));
        } catch (final RuntimeException unavailable) {
            return Optional.empty();
        }
    }
}
