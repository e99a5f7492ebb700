package io.bourse.deploy.demo.scenes;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Demonstrations. Each starts its own exchange and removes it afterwards. */
@Command(
    name = "demo", mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND",
    subcommands = {LiquidationCommand.class, WalletDemoCommand.class},
    description = "Demonstrations that start an exchange of their own and remove it again. In a source tree, demo failover "
        + "is a short run of bench failover.")
public final class DemoCommand implements Runnable {
    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a demonstration is missing: failover, liquidation or wallet");
    }
}
