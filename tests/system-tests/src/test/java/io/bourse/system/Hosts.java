package io.bourse.system;

import io.bourse.Figures;
import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Runs the scripts of the tests that install Bourse. */
final class Hosts {
    static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    static final Path TARGET = Path.of(System.getProperty("bourse.target", "target")).toAbsolutePath().normalize();
    static final int MINUTES_MAX = 30;

    private Hosts() {
    }

    /** Skips the test with a message if the hosts cannot be created here. */
    static void requireHosts(final String... programs) {
        final Shell.Result possible = Shell.attempt("unshare", "--net", "--mount", "--pid", "--fork", "sh", "-ec",
            "[ \"$(id -u)\" = 0 ]; for p in dpkg openssl setpriv nsenter " + String.join(" ", programs)
                + "; do type $p; done; ip link add br0 type bridge; d=$(mktemp -d); "
                + "mount -t tmpfs t $d; mkdir $d/u $d/w $d/r; mount -t overlay o -o lowerdir=/,upperdir=$d/u,workdir=$d/w $d/r");
        if (possible.exitCode() != 0) {
            final String why = "SKIPPED a test on simulated hosts: needs root, namespaces, overlay file systems, and the "
                + "packages that .ci/release installs: " + possible.output();
            Figures.note(why);
            Assumptions.abort(why);
        }
    }

    /** Runs a script that simulates hosts. They and their processes end with the first process in its namespace. */
    static String runOnHosts(final String name, final Path script, final Map<String, String> environment)
        throws IOException, InterruptedException {
        return run(name, script.getParent(), environment, "unshare", "--net", "--mount", "--pid", "--fork", "--kill-child=KILL",
            "--mount-proc", "bash", script.toString());
    }

    /** Runs a command that must succeed. Returns its output, which is also stored in {@code target}. */
    static String run(
        final String name, final Path folder, final Map<String, String> environment, final String... command)
        throws IOException, InterruptedException {
        final Path output = Files.createDirectories(TARGET.resolve("installation")).resolve(name + ".log");
        final ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        final Process process = builder.start();
        try {
            process.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
        } finally {
            process.destroyForcibly();
        }
        final String said = Files.readString(output);
        assertEquals(0, process.waitFor(), () -> List.of(command) + ": " + said);
        return said;
    }
}
