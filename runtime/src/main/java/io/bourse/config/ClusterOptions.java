package io.bourse.config;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

import java.util.List;

/** Command-line options of every process of the exchange. Arguments can also be read from a file, with {@code @file}. */
public abstract class ClusterOptions {
    @Option(
        names = "--cluster-hosts", split = ",", defaultValue = "localhost", paramLabel = "HOST",
        description = "Hosts of all members, by member id, separated by commas (default: ${DEFAULT-VALUE}).")
    private List<String> clusterHosts;

    @Option(
        names = "--cluster-port-base", defaultValue = "9000", paramLabel = "PORT",
        description = "First UDP port of member 0; member n starts at this port + 100 * n (default: ${DEFAULT-VALUE}).")
    private int clusterPortBase;

    private boolean isHelp;

    /** The addresses of all members. */
    public final ClusterEndpoints endpoints() {
        return new ClusterEndpoints(clusterHosts, clusterPortBase);
    }

    /** Whether help was requested. It has already been printed, and the process should exit. */
    public final boolean isHelp() {
        return isHelp;
    }

    /**
     * Parses arguments and validates the options.
     *
     * @return the options
     * @throws IllegalArgumentException if an argument is unknown, missing or invalid; the message names it
     */
    public static <T extends ClusterOptions> T read(final T options, final String... arguments) {
        final ClusterOptions common = options;
        try {
            // A value may begin like a short option, as the API key -hoMl4PO0-DotYEEXSWf7A does.
            final ParseResult parsed = new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true)
                .setAllowOptionsAsOptionParameters(true).parseArgs(arguments);
            parsed.matchedOptions().forEach(ClusterOptions::requireValue);
            common.isHelp = CommandLine.printHelpIfRequested(parsed);
        } catch (final CommandLine.ParameterException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
        if (!common.isHelp) {
            common.endpoints();
            common.validate();
        }
        return options;
    }

    /** An option whose value was forgotten would otherwise take the next option as its value. */
    private static void requireValue(final OptionSpec option) {
        for (final String value : option.originalStringValues()) {
            if (option.command().optionsMap().containsKey(value.split("=", 2)[0])) {
                throw new IllegalArgumentException(option.longestName() + " needs a value, but is followed by " + value);
            }
        }
    }

    /**
     * Checks that a number is in its range.
     *
     * @param option name of the option, for the message
     * @param unit   plural of the unit with a leading blank, or empty
     * @throws IllegalArgumentException if it is less than {@code min} or more than {@code max}
     */
    public static void requireRange(
        final String option, final long value, final long min, final long max, final String unit) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(option + " must be " + min + " to " + max + unit + ", not " + value);
        }
    }

    /**
     * Validates what the types of the options do not ensure.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names it
     */
    protected abstract void validate();
}
