package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.servers.ServerBinaries;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.system.Hosts.ROOT;
import static io.bourse.system.Hosts.TARGET;
import static io.bourse.system.Hosts.requireHosts;
import static io.bourse.system.Hosts.run;
import static io.bourse.system.Hosts.runOnHosts;
import static io.bourse.system.QuickStarts.FIRST_COMPILER_ONLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the packages that {@code ./bourse package} builds under the conditions of other machines. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("packages")
final class InstallationSystemTest {
    /** A user without an entry in /etc/passwd. */
    private static final String NOBODY = "54321";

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
            run("odd-down", data, Map.of(), command(asSomebody, newer, "down", "--data", data + "/1"));
            assertEquals(0, processesOf(folder));
            Shell.run("rm", "-r", folder.toString());
        }
    }

    @Test
    @Timeout(value = Hosts.MINUTES_MAX + 1, unit = TimeUnit.MINUTES)
    void shouldRunInContainers() throws IOException, InterruptedException {
        final String debian = System.getenv("BOURSE_TEST_DEBIAN");
        Assumptions.assumeTrue(debian != null, "SKIPPED containers: .ci/release runs them");
        requireHosts("podman", "runc", "docker-compose", "curl", "jq", "helm", "kubectl", "catatonit");
        final String said = runOnHosts("containers", TARGET.resolve("test-classes/containers.sh"), Map.of(
            "WORK", Files.createDirectories(TARGET.resolve("containers")).toString(), "DEBIAN", debian,
            "ARCHIVE", Packages.file(".tar.gz").toString(), "POSTGRES", new ServerBinaries().postgres().toString(),
            "VALKEY", System.getenv("BOURSE_TEST_REDIS") + "/valkey-server-9.1", "QUICK_STARTS", QuickStarts.OPTIONS));
        Figures.note("containers: " + said.lines().filter(line -> line.startsWith("== ")).toList());
    }

    @Test
    void shouldBeAChartThatKubernetesInstallsAndUpgrades() throws IOException, InterruptedException {
        requireHosts("etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "helm", "jq");
        final Path hosts = Files.createDirectories(TARGET.resolve("installation")).resolve("pods");
        Shell.run("rm", "-rf", hosts.toString());
        final Path password = Files.writeString(TARGET.resolve("installation/password"), "secret");
        run("chart-hosts", ROOT, Map.of("BOURSE_SKIP_BUILD", "1", "AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "a $ecret"),
            "bash", "./bourse", "cluster", "init", "--unsafe-no-tunnel", "--backup-store", "s3://backups/bourse",
            "--members", pods("member", 3), "--gateways", pods("gateway", 2), "--consumers", pods("consumer", 2),
            "--postgres-url", "jdbc:postgresql://postgres.example/bourse", "--postgres-password-file", password.toString(),
            "--redis-url", "rediss://redis.example", "--redis-password-file", password.toString(), "--out", hosts.toString());
        final String said = runOnHosts("kubernetes", TARGET.resolve("test-classes/kubernetes.sh"), Map.of(
            "WORK", Files.createDirectories(TARGET.resolve("kubernetes")).toString(), "HOSTS", hosts.toString(),
            "CHART", ROOT.resolve("deploy/src/package/chart").toString()));
        assertTrue(said.contains("all pods are up to date"), said);
    }

    /** Host names of the pods of a StatefulSet. */
    private static String pods(final String kind, final int count) {
        return IntStream.range(0, count).mapToObj(i -> "bourse-" + kind + "-" + i + ".bourse-" + kind)
            .collect(Collectors.joining(","));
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
}
