package io.bourse.deploy;

import io.bourse.config.Version;
import io.bourse.deploy.admin.ApiCommand;
import io.bourse.deploy.admin.CommandAudit;
import io.bourse.deploy.admin.EventsCommand;
import io.bourse.deploy.admin.OperatorCommand;
import io.bourse.deploy.admin.StressCommand;
import io.bourse.deploy.admin.WalletCommand;
import io.bourse.deploy.admin.history.ArchiveCommand;
import io.bourse.deploy.admin.history.BookCommand;
import io.bourse.deploy.admin.history.ExportCommand;
import io.bourse.deploy.admin.history.RebuildCommand;
import io.bourse.deploy.admin.history.ReservesCommand;
import io.bourse.deploy.admin.history.SqlCommand;
import io.bourse.deploy.admin.importing.ImportCommand;
import io.bourse.deploy.demo.scenes.DemoCommand;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.recovery.members.SnapshotCommand;
import io.bourse.deploy.status.StatusCommand;
import io.bourse.deploy.status.TopCommand;
import io.bourse.load.LoadCommand;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.Optional;

/** The commands behind {@code ./bourse}. Exit codes: 0 success, 1 failure with a message, 2 invalid command line. */
@Command(
    name = "bourse",
    description = "Runs and manages a Bourse exchange.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {UpCommand.class, DownCommand.class, StatusCommand.class, TopCommand.class, ClusterCommand.class,
        LoadCommand.class, SnapshotCommand.class, SqlCommand.class, CheckCommand.class, RebuildCommand.class,
        ExportCommand.class, ImportCommand.class, BookCommand.class, RunCommand.class, OperatorCommand.class, ApiCommand.class,
        DemoCommand.class, ArchiveCommand.class, WalletCommand.class, ReservesCommand.class, StressCommand.class,
        EventsCommand.class, HelpCommand.class})
public final class Bourse implements Runnable {
    /** System property that selects the Logback configuration; must be set before the first log statement. */
    static final String LOG_CONFIGURATION_PROPERTY = "logback.configurationFile";
    /** System property that this configuration reads: the folder of the log files. */
    static final String LOG_FOLDER_PROPERTY = "bourse.log.folder";

    @Spec
    private CommandLine.Model.CommandSpec spec;

    /** Runs a command and exits with its exit code. */
    public static void main(final String[] args) {
        if (System.getProperty(LOG_CONFIGURATION_PROPERTY) == null) {
            final boolean isRole = args.length > 0 && args[0].equals(RunCommand.NAME);
            System.setProperty(LOG_CONFIGURATION_PROPERTY, isRole ? "bourse-role-logback.xml" : "bourse-quiet-logback.xml");
        }
        System.exit(execute(args));
    }

    /** Runs a command and returns its exit code. */
    static int execute(final String... args) {
        return withVersion(commandLine(args.length == 0 ? "" : args[0]))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionStrategy(Bourse::execute)
            .setExecutionExceptionHandler((failure, command, result) -> report(failure, command))
            .execute(args);
    }

    /** An option before the name of a subcommand would have no effect. */
    private static int execute(final CommandLine.ParseResult parsed) {
        for (CommandLine.ParseResult level = parsed; level.hasSubcommand(); level = level.subcommand()) {
            final Optional<CommandLine.Model.OptionSpec> early = level.matchedOptions().stream().findFirst();
            if (early.isPresent() && level.commandSpec().userObject() instanceof CheckCommand) {
                throw new ParameterException(level.commandSpec().commandLine(),
                    "write " + early.get().longestName() + " after " + level.subcommand().commandSpec().name());
            }
        }
        return new CommandAudit().execute(parsed);
    }

    /** Has only the command of this name, if there is one, because reading the options of all takes half a second. */
    private static CommandLine commandLine(final String name) {
        final Command root = Bourse.class.getAnnotation(Command.class);
        for (final Class<?> command : root.subcommands()) {
            if (command != HelpCommand.class && command.getAnnotation(Command.class).name().equals(name)) {
                return new CommandLine(CommandLine.Model.CommandSpec.create().name(root.name())).addSubcommand(command);
            }
        }
        return new CommandLine(new Bourse());
    }

    /** Every command has the option {@code --version}. */
    private static CommandLine withVersion(final CommandLine command) {
        command.getCommandSpec().version("Bourse " + Version.TEXT);
        command.getSubcommands().values().forEach(Bourse::withVersion);
        return command;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    private static int report(final Exception failure, final CommandLine command) {
        command.getErr().println("bourse: " + (failure instanceof StartupException ? failure.getMessage() : failure));
        command.getErr().flush();
        if (!(failure instanceof StartupException)) {
            LoggerFactory.getLogger(Bourse.class).error("unexpected", failure);
        }
        return 1;
    }
}
