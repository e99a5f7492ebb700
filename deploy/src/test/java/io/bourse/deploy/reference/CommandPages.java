package io.bourse.deploy.reference;

import io.bourse.deploy.Bourse;
import io.bourse.deploy.config.OperatorOptions;
import io.bourse.deploy.config.StandbyOptions;
import io.bourse.gateway.GatewayOptions;
import io.bourse.index.IndexOptions;
import io.bourse.marketdata.MarketDataOptions;
import io.bourse.node.BackupOptions;
import io.bourse.node.NodeOptions;
import io.bourse.persistence.PersistenceOptions;
import io.bourse.wallet.WalletOptions;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The commands of {@code bourse} and the options of each role, from their picocli annotations. */
final class CommandPages {
    private static final String SOURCE = "the picocli annotations";

    private CommandPages() {
    }

    static String commands() {
        final Page page = new Page("Commands", SOURCE).paragraph("""
            These are the commands of `bourse`, which is `./bourse` in a source tree. `bourse help COMMAND` prints the same text.
            A command exits with 0 on success, 1 on failure and 2 if its command line is invalid. `check`
            exits with 4 if it finds differences. The commands for contributors are in [Testing](../contribute/testing.md).""");
        new CommandLine(new Bourse()).getSubcommands().values().forEach(command -> add(page, command));
        return page.toString();
    }

    static String roles() {
        final Page page = new Page("Options of the roles", SOURCE).paragraph("""
            Each role of an [installation](../operate/install.md) has a section in `/etc/bourse/bourse.conf`. A line of that
            section is an option without its dashes, such as `http-port = 8080`. `bourse run ROLE --options` prints the same
            text.""");
        addRole(page, "member", NodeOptions.class);
        addRole(page, "gateway", GatewayOptions.class);
        addRole(page, "persistence", PersistenceOptions.class);
        addRole(page, "market-data", MarketDataOptions.class);
        addRole(page, "wallet", WalletOptions.class);
        addRole(page, "index", IndexOptions.class);
        addRole(page, "standby", StandbyOptions.class);
        addRole(page, "operator", OperatorOptions.class);
        addRole(page, "io.bourse.node.BackupNode", BackupOptions.class);
        return page.toString();
    }

    private static void add(final Page page, final CommandLine command) {
        final CommandSpec spec = command.getCommandSpec();
        if (spec.helpCommand()) {
            return;
        }
        describe(page.heading(spec.qualifiedName().split(" ").length, spec.qualifiedName()), spec);
        command.getSubcommands().values().stream().distinct().forEach(subcommand -> add(page, subcommand));
    }

    private static void addRole(final Page page, final String name, final Class<?> options) {
        describe(page.heading(2, name), new CommandLine(options).getCommandSpec());
    }

    private static void describe(final Page page, final CommandSpec spec) {
        final List<List<String>> rows = spec.args().stream().filter(CommandPages::isShown)
            .map(argument -> List.of(name(argument), description(argument))).toList();
        page.paragraph(withExamples(spec.usageMessage().description())).table(rows, "Argument", "Description")
            .paragraph(withExamples(spec.usageMessage().footer()));
    }

    private static boolean isShown(final ArgSpec argument) {
        final boolean isHelp = argument instanceof final OptionSpec option && (option.usageHelp() || option.versionHelp());
        return !isHelp && !argument.hidden();
    }

    private static String name(final ArgSpec argument) {
        if (argument instanceof final OptionSpec option) {
            final String value = option.arity().max() == 0 ? "" : " " + option.paramLabel().replaceAll("[<>]", "");
            return Arrays.stream(option.names()).map(name -> Page.code(name + value)).collect(Collectors.joining(", "));
        }
        return Page.code(argument.paramLabel().replaceAll("[<>]", ""));
    }

    private static String description(final ArgSpec argument) {
        final String text = Page.sentence(text(argument.description()));
        final boolean lacksDefault = argument.defaultValue() != null && !text.contains("efault: ");
        final String withDefault = lacksDefault ? text + " Default: " + argument.defaultValue() + "." : text;
        return (argument.required() && argument.group() == null ? "Required. " : "") +
            withDefault.replace("Default: " + System.getProperty("java.io.tmpdir"), "Default: TEMP");
    }

    /** Indented lines of a description or footer are example commands. */
    private static String withExamples(final String[] lines) {
        return (String.join("\n", lines).replace("%n", "\n") + "\n").replaceAll("(?m)(^  .*\n)+", "\n```\n$0```\n\n")
            .replaceAll("(?m)^  ", "").replace("<", "&lt;");
    }

    private static String text(final String[] lines) {
        return String.join(" ", lines).replace("%n", " ").replace("%%", "%").strip();
    }
}
