package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.config.Version;
import io.bourse.deploy.servers.ServerBinaries;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.system.QuickStarts.FIRST_COMPILER_ONLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the packages that {@code ./bourse package} builds under the conditions of other machines. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("slow")
final class InstallationSystemTest {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "..")).toAbsolutePath().normalize();
    private static final Path TARGET = Path.of(System.getProperty("bourse.target", "target")).toAbsolutePath().normalize();
    private static final Path COMPOSE = ROOT.resolve("deploy/src/package/containers/compose.yaml");
    private static final int COMMAND_MINUTES_MAX = 5;
    private static final int GUIDE_MINUTES_MAX = 25;
    /** A user without an entry in /etc/passwd. */
    private static final String NOBODY = "54321";

    private static final Pattern GUIDE = Pattern.compile("(?s)\n## Three hosts\n.*?\n## Runbooks\n.*?(?=\n## )");
    /** A block of commands with the hosts to run them on, or an action of the test between blocks. */
    private static final Pattern STEP = Pattern.compile("(?s)\n```sh\n# on ([^\n]*)\n(.*?)\n```|<!-- test: ([^>]*) -->");
    private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");
    /** The first fields of an OTLP span in hexadecimal: trace id, span id, optional parent id, and the start of the name. */
    private static final Pattern SPAN = Pattern.compile("0a10(.{32})1208(.{16})(?:2208(.{16}))?2a..(.{14})");
    private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.\\d+");
    private static final List<String> HOSTS = List.of("10.0.0.11", "10.0.0.12", "10.0.0.13");

    /**
     * Runs with a user id without a name or home, a locale that is not installed, blanks and non-ASCII characters in paths,
     * the 64 MB of shared memory of a container, and programs that belong to another user.
     */
    @Test
    void shouldRunAndBeUpgradedOnAnOddMachine() throws IOException, InterruptedException {
        final boolean isRoot = Shell.run("id", "-u").equals("0");
        final Path folder = Files.createTempDirectory("bourse-installation");
        final int metricsPort = FreePorts.clusterBlock(1);
        final List<String> asSomebody = new ArrayList<>(List.of(
            "env", "-i", "PATH=/usr/bin:/bin", "LANG=xx_XX.UTF-8", "BOURSE_JAVA_OPTS=" + FIRST_COMPILER_ONLY,
            "BOURSE_METRICS_PORT=" + metricsPort));
        if (isRoot) {
            if (Shell.run("sh", "-c", "unshare --mount true 2> /dev/null; echo $?").equals("0")) {
                asSomebody.addAll(
                    List.of("unshare", "--mount", "sh", "-c", "mount -t tmpfs -o size=64m shm /dev/shm && exec \"$@\"", "sh"));
            }
            asSomebody.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
            Shell.run("chmod", "755", folder.toString());
        }
        final Path data = Files.createDirectories(folder.resolve("dätä"));
        final Path old = Files.createDirectories(folder.resolve("an older vërsion"));
        final Path newer = folder.resolve("newer");
        Shell.run("tar", "-xzf", Packages.file(".tar.gz").toString(), "--strip-components=1", "-C", old.toString());
        Shell.run("cp", "-al", old.toString(), newer.toString());
        if (isRoot) {
            Shell.run("chown", NOBODY, data.toString());
        }
        try {
            final String[] start = {"cluster", "up", "--data", data + "/1", "--members", "1", "--no-demo", "--http-port",
                Integer.toString(FreePorts.http()), "--cluster-port-base", Integer.toString(FreePorts.clusterBlock(1))};
            run("odd-up", data, Map.of(), command(asSomebody, old, start));
            assertEquals(List.of(5L, 0L), List.of(processesOf(old), processesOf(newer)));
            // A rolling upgrade: the restart command uses its own program version.
            run("odd-restart", data, Map.of(), command(asSomebody, newer, "cluster", "restart", "--all", "--data", data + "/1"));
            assertEquals(List.of(0L, 5L), List.of(processesOf(old), processesOf(newer)));
            run("odd-status", data, Map.of(), command(asSomebody, newer, "status", "--data", data + "/1"));
            final List<String> roles = List.of("member", "gateway", "persistence", "market-data");
            for (int i = 0; i < roles.size(); i++) {
                final String metrics = RestClient.anonymous("http://127.0.0.1:" + (metricsPort + i)).get("/metrics").ok().body();
                assertTrue(metrics.contains("bourse_aeron_bytes_sent_total{role=\"" + roles.get(i)), metrics);
            }
        } finally {
            run("odd-down", data, Map.of(), command(asSomebody, newer, "cluster", "down", "--data", data + "/1"));
            assertEquals(0, processesOf(folder));
            Shell.run("rm", "-r", folder.toString());
        }
    }

    /** Runs every command of the guide and the runbooks in docs/OPERATIONS.md, in order, on the specified hosts. */
    @Test
    @Timeout(value = GUIDE_MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
    void shouldDoWhatTheGuideOfThreeHostsSays() throws IOException, InterruptedException {
        requireHosts("curl", "jq", "nft", "prometheus", "promtool", "prometheus-node-exporter");
        final String document = Files.readString(ROOT.resolve("docs/OPERATIONS.md"));
        final Path folder = Files.createDirectories(TARGET.resolve("three-hosts"));
        final Path resources = TARGET.resolve("test-classes");
        final Path script = Files.writeString(folder.resolve("guide.sh"), Files.readString(resources.resolve("three-hosts.sh"))
            + Files.readString(resources.resolve("runbooks.sh")) + steps(document));
        final ServerBinaries binaries = new ServerBinaries();
        final Path spans = folder.resolve("spans.txt");
        final Map<String, String> environment = Map.of(
            "WORK", Files.createDirectories(folder.resolve("work")).toString(), "SPANS", spans.toString(),
            "PACKAGE", Packages.file(".deb").toString(), "POSTGRES", binaries.postgres().toString(),
            "REDIS", binaries.redisServer().toString(), "JDK", System.getProperty("java.home"),
            "CLIENT_CLASS_PATH", resources + ":" + ROOT.resolve("deploy/target/lib/*"));
        final String said = runOnHosts("three-hosts", script, environment);
        said.lines().filter(line -> line.startsWith("figure: "))
            .forEach(line -> Figures.note(line.replace("figure:", "three hosts,")));
        assertTrue(said.contains("\"order_status\" : \"NEW\""), said);
        ALERT.matcher(Files.readString(ROOT.resolve("deploy/src/package/monitoring/bourse-alerts.yml"))).results()
            .map(match -> match.group(1)).forEach(alert -> {
                final int firedAt = said.indexOf("== fired " + alert + ",");
                assertTrue(firedAt >= 0 && said.indexOf("== cleared " + alert + ",") > firedAt, alert + " was not tested");
                assertTrue(document.contains("| `" + alert + "` |"), alert + " is not documented");
            });
        assertTraced(Files.readString(spans));
    }

    /** Runs the services of compose.yaml with their commands and volumes, without a container engine. */
    @Test
    void shouldRunInContainers() throws IOException, InterruptedException {
        requireHosts();
        final Path folder = Files.createDirectories(TARGET.resolve("containers"));
        final StringBuilder script = new StringBuilder();
        final Map<String, Map<String, Map<String, Object>>> compose = new Yaml().load(Files.readString(COMPOSE));
        compose.get("services").forEach((name, service) -> {
            if (service.get("image").equals("bourse:" + Version.TEXT)) {
                script.append("service_").append(name).append("() {\n  container ").append(name).append(" '")
                    .append(String.join(" ", words(service, "volumes"))).append('\'');
                final List<String> program = service.containsKey("entrypoint") ? words(service, "entrypoint") : List.of("bourse");
                Stream.of(program, words(service, "command")).flatMap(List::stream)
                    .forEach(word -> script.append(" '").append(word.replace("'", "'\\''")).append('\''));
                script.append("\n}\n");
            }
        });
        try (var engine = getClass().getResourceAsStream("/containers.sh")) {
            script.append(new String(engine.readAllBytes(), StandardCharsets.UTF_8));
        }
        final Path file = Files.writeString(folder.resolve("containers.sh"), script);
        final ServerBinaries binaries = new ServerBinaries();
        final Map<String, String> environment = Map.of(
            "WORK", Files.createDirectories(folder.resolve("work")).toString(),
            "ARCHIVE", Packages.file(".tar.gz").toString(),
            "POSTGRES", binaries.postgres().toString(), "REDIS", binaries.redisServer().toString());
        final String said = runOnHosts("containers", file, environment);
        Figures.note("containers of compose.yaml: " + said.lines().filter(line -> line.startsWith("== ")).toList());
    }

    /** Renders the chart with the output of {@code cluster init} and validates it, see ChartCheck.java. */
    @Test
    void shouldBeAChartThatKubernetesTakes() throws Exception {
        final Path chart = Files.createDirectories(TARGET.resolve("installation")).resolve("chart");
        Shell.run("rm", "-rf", chart.toString());
        Shell.run("cp", "-r", ROOT.resolve("deploy/src/package/chart").toString(), chart.toString());
        final Path password = Files.writeString(TARGET.resolve("installation/password"), "secret");
        run("chart-hosts", ROOT, Map.of("BOURSE_SKIP_BUILD", "1"), "bash", "./bourse", "cluster", "init",
            "--members", pods("member", 3), "--gateways", pods("gateway", 2), "--consumers", pods("consumer", 2),
            "--postgres-url", "jdbc:postgresql://postgres.example/bourse", "--postgres-password-file", password.toString(),
            "--redis-url", "rediss://redis.example", "--out", chart.resolve("hosts").toString());
        final Path check = TARGET.resolve("test-classes/chart");
        final Path jars = check.resolve("jars");
        final Shell.Result fetched = Shell.attempt("mvn", "-q", "-f", check.resolve("pom.xml").toString(),
            "dependency:copy-dependencies", "-DoutputDirectory=" + jars);
        if (fetched.exitCode() != 0) {
            final String why = "SKIPPED chart: Maven cannot fetch Helm and the model of Kubernetes: " + fetched.output();
            Figures.note(why);
            Assumptions.abort(why);
        }
        final String said = run("chart", ROOT, Map.of(), Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp", jars + "/*", check.resolve("ChartCheck.java").toString(), chart.toString());
        assertTrue(said.contains("kinds {NetworkPolicy=3, PodDisruptionBudget=3, Secret=3, Service=4, StatefulSet=3}"), said);
    }

    /** Host names of the pods of a StatefulSet. */
    private static String pods(final String kind, final int count) {
        return IntStream.range(0, count).mapToObj(i -> "bourse-" + kind + "-" + i + ".bourse-" + kind)
            .collect(Collectors.joining(","));
    }

    private static List<String> words(final Map<String, Object> service, final String field) {
        return service.get(field) instanceof List<?> words ? words.stream().map(Object::toString).toList() : List.of();
    }

    /** Checks that the spans of gateway and persistence form traces. Processes that are stopped lose their last spans. */
    private static void assertTraced(final String requests) {
        final List<MatchResult> spans = SPAN.matcher(requests).results().toList();
        final Map<String, MatchResult> byId =
            spans.stream().collect(Collectors.toMap(span -> span.group(1) + span.group(2), span -> span, (one, other) -> one));
        final Map<String, Long> paths = spans.stream().map(leaf ->
            Stream.iterate(leaf, Objects::nonNull, span -> byId.get(span.group(1) + span.group(3)))
                .map(span -> new String(HexFormat.of().parseHex(span.group(4)), StandardCharsets.UTF_8))
                .collect(Collectors.joining(" in "))).collect(Collectors.groupingBy(path -> path, Collectors.counting()));
        assertTrue(2 * paths.getOrDefault("transac in persist in command", 0L) > paths.getOrDefault("command", 0L),
            paths::toString);
    }

    private static String steps(final String document) {
        final String guide = GUIDE.matcher(document).results().map(MatchResult::group).findFirst().orElseThrow();
        final StringBuilder script = new StringBuilder("\n");
        int count = 0;
        for (final MatchResult step : STEP.matcher(guide).results().toList()) {
            if (step.group(3) != null) {
                script.append(step.group(3)).append('\n');
                continue;
            }
            final List<String> hosts = step.group(1).equals("every host") ? HOSTS
                : ADDRESS.matcher(step.group(1)).results().map(MatchResult::group).toList();
            assertTrue(!hosts.isEmpty(), () -> "which hosts? " + step.group());
            hosts.forEach(host -> script.append("on " + host + " <<'STEP'\n" + step.group(2) + "\nSTEP\n"));
            count++;
        }
        assertEquals(guide.split("\n```sh\n", -1).length - 1, count, "a block does not say on which host it is to run");
        return script.toString();
    }

    /** Skips the test with a message if the hosts cannot be created here. */
    private static void requireHosts(final String... programs) {
        final Shell.Result possible = Shell.attempt("unshare", "--net", "--mount", "--pid", "--fork", "sh", "-ec",
            "[ \"$(id -u)\" = 0 ]; for p in dpkg openssl setpriv nsenter " + String.join(" ", programs)
                + "; do type $p; done; ip link add br0 type bridge; d=$(mktemp -d); "
                + "mount -t tmpfs t $d; mkdir $d/u $d/w $d/r; mount -t overlay o -o lowerdir=/,upperdir=$d/u,workdir=$d/w $d/r");
        if (possible.exitCode() != 0) {
            final String why = "SKIPPED guide of three hosts: needs root, namespaces, overlay file systems, and the packages "
                + "that .ci/run installs: " + possible.output();
            Figures.note(why);
            Assumptions.abort(why);
        }
    }

    private static long processesOf(final Path folder) {
        return ProcessHandle.allProcesses().filter(process -> {
            try {
                final String commandLine = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
                return commandLine.startsWith(folder.toString()) && commandLine.contains(FIRST_COMPILER_ONLY);
            } catch (final IOException ended) {
                return false;
            }
        }).count();
    }

    private static String[] command(final List<String> prefix, final Path installation, final String... arguments) {
        return Stream.of(prefix.stream(), Stream.of(installation.resolve("bourse").toString()), Stream.of(arguments))
            .flatMap(words -> words).toArray(String[]::new);
    }

    /** Runs a script that simulates hosts. They and their processes end with the first process in its namespace. */
    private static String runOnHosts(final String name, final Path script, final Map<String, String> environment)
        throws IOException, InterruptedException {
        return run(name, script.getParent(), environment, "unshare", "--net", "--mount", "--pid", "--fork", "--kill-child=KILL",
            "--mount-proc", "bash", script.toString());
    }

    /** Runs a command that must succeed. Returns its output, which is also stored in {@code target}. */
    private static String run(
        final String name, final Path folder, final Map<String, String> environment, final String... command)
        throws IOException, InterruptedException {
        final Path output = Files.createDirectories(TARGET.resolve("installation")).resolve(name + ".log");
        final ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("QUICK_STARTS", QuickStarts.OPTIONS);
        final Process process = builder.start();
        if (!process.waitFor(name.equals("three-hosts") ? GUIDE_MINUTES_MAX : COMMAND_MINUTES_MAX, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        final String said = Files.readString(output);
        assertEquals(0, process.waitFor(), () -> List.of(command) + ": " + said);
        return said;
    }
}
