package io.bourse.config;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.Locale;

/** The option {@code --profile} of release 0.4.0, which {@code --durability} has replaced. */
public final class ProfileOption {
    private enum Profile {
        DEV(Durability.PROCESS), FAST(Durability.PROCESS), DURABLE(Durability.POWER);

        private final Durability durability;

        Profile(final Durability durability) {
            this.durability = durability;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Spec
    private CommandSpec command;

    private Profile profile;

    @Option(names = "--profile", paramLabel = "dev|fast|durable",
        description = "Former name of the members' --durability: dev and fast mean process, durable means power.")
    private void profile(final Profile given) {
        profile = given;
        if (given != null) {
            command.commandLine().getErr().println(
                "--profile " + given + " is the former name of --durability " + given.durability + ", an option of the members");
        }
    }

    /** The name of the profile that corresponds to a durability. */
    public static String nameOf(final Durability durability) {
        return (durability == Durability.POWER ? Profile.DURABLE : Profile.FAST).toString();
    }

    /** The durability of a profile, whose name may be in any case. */
    public static Durability durabilityOf(final String name) {
        return Profile.valueOf(name.toUpperCase(Locale.ROOT)).durability;
    }

    /**
     * The durability that both options ask for.
     *
     * @param option value of {@code --durability}, or its default
     * @throws IllegalArgumentException if both options were given and contradict each other
     */
    public Durability durability(final Durability option) {
        if (profile == null) {
            return option;
        }
        if (option != profile.durability && command.commandLine().getParseResult().hasMatchedOption("--durability")) {
            throw new IllegalArgumentException("--profile " + profile + " means --durability " + profile.durability +
                " and contradicts --durability " + option + ": remove --profile");
        }
        return profile.durability;
    }
}
