package io.bourse.gateway.testing;

import org.junit.jupiter.api.Assumptions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the servers that tests put in front of a gateway. */
public final class Programs {
    private Programs() {
    }

    /** The path of a program. Without it, the test is skipped with a line that says what stays untested. */
    public static String require(final String name, final String subject) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":")).map(directory -> Path.of(directory, name))
            .filter(Files::isExecutable).map(Path::toString).findFirst().orElseGet(() -> {
                System.err.println("SKIPPED: " + subject + " is not tested, because " + name + " is not installed");
                return Assumptions.abort(name + " is not installed");
            });
    }
}
