package io.bourse.deploy.config;

import io.bourse.deploy.process.StartupException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The settings that no role has any more, but that the files of an earlier release may contain. */
public final class FormerSettings {
    /** The first has become {@code durability}, and the second has no effect. */
    static final List<String> NAMES = List.of("profile", "first-event-format");

    private static final Map<String, String> DURABILITIES = Map.of("dev", "process", "fast", "process", "durable", "power");

    private FormerSettings() {
    }

    /** Rewrites the argument file of a role in a data folder, if it has a former setting. */
    public static void migrate(final Path file) {
        try {
            final List<String> stored = Files.readAllLines(file);
            final List<String> present = withoutFormer(stored);
            if (!present.equals(stored)) {
                DataFolder.writeAtomically(file, String.join("\n", present) + "\n", "rw-------");
            }
        } catch (final IOException e) {
            throw new StartupException("cannot update " + file + ": " + e, e);
        }
    }

    /** The launcher has always stored a profile as a durability. */
    static List<String> withoutFormer(final List<String> arguments) {
        return arguments.stream().filter(argument -> !argument.startsWith("--first-event-format=")).toList();
    }

    /** Whether a line begins a host's configuration as releases up to 0.12.0 wrote it. */
    static boolean isHeader(final String line) {
        return line.contains(". Written by bourse cluster init; yours to edit.");
    }

    /** Translates the values of a host's configuration, which belongs to the operator and may be read-only. */
    static void translate(final Map<String, String> values) {
        final String profile = values.remove("profile");
        if (profile != null) {
            values.putIfAbsent("durability", DURABILITIES.getOrDefault(profile.toLowerCase(Locale.ROOT), profile));
        }
    }
}
