package io.bourse.deploy;

import io.bourse.deploy.coins.WalletDemoCommand;
import io.bourse.deploy.failover.FailoverCommand;
import io.bourse.deploy.failover.LiquidationCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Demonstrations. Each starts its own exchange and removes it afterwards. */
@Command(
    name = "demo", mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND",
    subcommands = {FailoverCommand.class, LiquidationCommand.class, WalletDemoCommand.class},
    description = "Demonstrations that start an exchange of their own and remove it again.")
final class DemoCommand implements Runnable {
    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a demonstration is missing: failover, liquidation or wallet");
    }
}
