package io.bourse.system;

import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static io.bourse.client.rest.RestClient.JSON;

/** Reads the commands and options of {@code bourse} and of each role from the jars of a built tree. */
final class CommandOptions {
    private static final List<String> COMMANDS = List.of("io.bourse.deploy.Bourse", "io.bourse.gateway.GatewayOptions",
        "io.bourse.marketdata.MarketDataOptions", "io.bourse.persistence.PersistenceOptions", "io.bourse.node.NodeOptions",
        "io.bourse.node.BackupOptions");

    private CommandOptions() {
    }

    /** By command: what it requires, and of each option the number of values and the default. */
    static JsonNode of(final Path tree) throws IOException, ReflectiveOperationException {
        final List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.walk(tree.resolve("deploy/target"), 2)) {
            for (final Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        final ObjectNode commands = JSON.createObjectNode();
        try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(final String name) throws ClassNotFoundException {
                // The annotations of the tree must be those that this class reads.
                return name.startsWith("picocli.") ? Class.forName(name) : super.findClass(name);
            }
        }) {
            for (final String name : COMMANDS) {
                add(new CommandLine(loader.loadClass(name)).getCommandSpec(), commands);
            }
        }
        return commands;
    }

    private static void add(final CommandSpec spec, final ObjectNode commands) {
        final ObjectNode command = commands.putObject(spec.qualifiedName()).put("requires", String.join(" ", spec.args().stream()
            .filter(ArgSpec::required).map(each -> each instanceof final OptionSpec option ? option.longestName() : "ARGUMENT")
            .sorted().toList()));
        for (final OptionSpec option : spec.options()) {
            for (final String name : option.names()) {
                final ObjectNode description = command.putObject(name).put("values", option.arity().toString());
                if (option.defaultValue() != null) {
                    description.put("default", option.defaultValue().replace(System.getProperty("java.io.tmpdir"), "TEMP"));
                }
            }
        }
        spec.subcommands().values().forEach(subcommand -> add(subcommand.getCommandSpec(), commands));
    }
}
