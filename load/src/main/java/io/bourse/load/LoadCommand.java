package io.bourse.load;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Sends generated or recorded order flow through a running exchange. */
@Command(
    name = "load",
    description = "Send order flow through the running exchange: generated at a rate (run), or recorded and then checked "
        + "(replay, verify).",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {RunCommand.class, ReplayCommand.class, VerifyCommand.class, FillCommand.class})
public final class LoadCommand implements Runnable {
    @Option(names = {"-h", "--help"}, usageHelp = true, scope = CommandLine.ScopeType.INHERIT,
        description = "Show this help message and exit.")
    private boolean isHelpWanted;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "run, replay, verify or fill?");
    }
}
