package io.bourse.system;

import io.bourse.Figures;
import io.bourse.deploy.servers.ServerBinaries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import static io.bourse.system.Hosts.ROOT;
import static io.bourse.system.Hosts.TARGET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Executes the commands of a page of the manual on simulated hosts. */
final class Guide {
    static final String INSTALLATION = "docs/operate/install.md";
    static final String RUNBOOKS = "docs/operate/runbooks.md";
    static final String UPGRADE = "## Rolling upgrade";
    static final String AFTER_UPGRADE = "## Add a gateway";
    static final Path RESOURCES = TARGET.resolve("test-classes");

    /** A block of commands with the hosts to run them on, or an action of the test between blocks. */
    private static final Pattern STEP = Pattern.compile("(?s)\n```sh\n# on ([^\n]*)\n(.*?)\n```|<!-- test: ([^>]*) -->");
    private static final Pattern ADDRESS = Pattern.compile("(?:10\\.0\\.0|192\\.0\\.2)\\.(\\d+)");
    private static final List<String> HOSTS = List.of("10.0.0.11", "10.0.0.12", "10.0.0.13");

    private final String text;

    /** A page of a source tree. */
    Guide(final Path tree, final String page) throws IOException {
        text = Files.readString(tree.resolve(page));
    }

    /** The script for all steps of the page. */
    String steps() {
        return script(text);
    }

    /** The script for the steps between two headings. */
    String steps(final String from, final String to) {
        return script(text.substring(text.indexOf("\n" + from + "\n"), text.indexOf("\n" + to + "\n")));
    }

    /** The script for the steps from a heading to the end of the page. */
    String stepsFrom(final String from) {
        return script(text.substring(text.indexOf("\n" + from + "\n")));
    }

    private static String script(final String part) {
        final StringBuilder script = new StringBuilder("\n");
        int count = 0;
        for (final MatchResult step : STEP.matcher(part).results().toList()) {
            if (step.group(3) != null) {
                script.append(step.group(3)).append('\n');
                continue;
            }
            final List<String> hosts = step.group(1).equals("every host") ? HOSTS
                : ADDRESS.matcher(step.group(1)).results().map(address -> "10.0.0." + address.group(1)).toList();
            assertTrue(!hosts.isEmpty(), () -> "which hosts? " + step.group());
            hosts.forEach(host -> script.append("on " + host + " <<'STEP'\n" + step.group(2) + "\nSTEP\n"));
            count++;
        }
        assertEquals(part.split("\n```sh\n", -1).length - 1, count, "a block does not say on which host it is to run");
        return script.toString();
    }

    /**
     * Runs a script in a folder of its own, on hosts that have a Debian package. Returns its output.
     *
     * @param javaOptions empty for the defaults of an installation
     */
    static String follow(final Path folder, final Path debianPackage, final String javaOptions, final String steps)
        throws IOException, InterruptedException {
        final Path work = Files.createDirectories(folder.resolve("work"));
        final String tls = "STORES_TLS=" + (steps.contains("rediss://") ? "on" : "off") + "\n";
        final Path script = Files.writeString(folder.resolve("guide.sh"), tls
            + Files.readString(RESOURCES.resolve("three-hosts.sh")) + Files.readString(RESOURCES.resolve("runbooks.sh")) + steps);
        final ServerBinaries binaries = new ServerBinaries();
        final String said = Hosts.runOnHosts(folder.getFileName().toString(), script, Map.of(
            "WORK", work.toString(), "SPANS", folder.resolve("spans.txt").toString(), "PACKAGE", debianPackage.toString(),
            "THIS_PACKAGE", Packages.file(".deb").toString(), "POSTGRES", binaries.postgres().toString(),
            "REDIS", binaries.redisServer().toString(), "JDK", System.getProperty("java.home"),
            "HAPROXY", ROOT.resolve("deploy/src/package/haproxy.cfg").toString(), "JAVA_OPTIONS", javaOptions,
            "CLIENT_CLASS_PATH", RESOURCES + ":" + ROOT.resolve("deploy/target/lib/*")));
        said.lines().filter(line -> line.startsWith("figure: "))
            .forEach(line -> Figures.note(line.replace("figure:", folder.getFileName() + ",")));
        return said;
    }
}
