package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.config.Version;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The two ways to get a release: a clone from a git URL, and the published files, installed outside the source tree. */
@Tag("packages")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class PackageSystemTest {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final String NAME = "bourse-" + Version.TEXT;
    /** The files in the jars of a library, by classifier. */
    private static final Map<String, String> ENDINGS = Map.of("", ".class", "-sources", ".java", "-javadoc", ".html");
    /** Any command of the script builds it. */
    private static final Build CLONE =
        new Build("target/clone", "rm -rf \"$1\"; git clone -q \"file://$PWD\" \"$1\"; \"$1/bourse\" help up");

    @TempDir
    private Path folder;

    @Test
    void shouldTradeFromACloneOfAGitUrl() {
        assumeTrue(Files.exists(ROOT.resolve(".git")), "needs a git clone");
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("clone")) {
            assertTrades(exchange, CLONE.folder());
        }
    }

    @Test
    void shouldPublishEverythingAndTradeFromThePackage() throws IOException {
        final Path made = Packages.BUILD.folder();
        final String checked = Shell.run("env", "-C", made.toString(), "sha256sum", "-c", "SHA256SUMS");
        assertEquals(names(made).size() - 1, checked.lines().count(), checked);
        assertLibraries(made);
        if (names(made).stream().anyMatch(name -> name.endsWith(".deb"))) {
            assertEquals(Version.TEXT, Shell.run("dpkg-deb", "-f", Packages.file(".deb").toString(), "Version"));
        }
        Shell.run("tar", "-xzf", Packages.file(".tar.gz").toString(), "-C", folder.toString());
        assertNotices(folder.resolve(NAME));
        assertEquals(Files.readString(ROOT.resolve("deploy/src/package/README.md")),
            Files.readString(folder.resolve(NAME).resolve("README.md")));
        assertTrue(Files.exists(folder.resolve(NAME).resolve("docs/operate/install.md")));
        assertEquals(List.of("consumer-priority.conf"), names(folder.resolve(NAME + "/systemd/bourse@persistence.service.d")));
        assertEquals(List.of("gateway-drain.conf", "hidden-secrets.conf"),
            names(folder.resolve(NAME + "/systemd/bourse@gateway.service.d")));
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("package")) {
            // With this option the JVM fails if it cannot use the startup cache.
            exchange.environment("BOURSE_JAVA_OPTS", "-XX:AOTMode=on");
            assertTrades(exchange, folder.resolve(NAME));
        }
    }

    private static void assertTrades(final ExchangeProcess exchange, final Path home) {
        assertEquals("Bourse " + Version.TEXT, bourse(exchange, home, "--version").trim());
        bourse(exchange, home, "up", "--detach", "--no-demo", "--members", "1", "--data", exchange.data().toString(),
            "--http-port", Integer.toString(exchange.httpPort()), "--cluster-port-base", "" + exchange.clusterPortBase());
        assertEquals(Version.TEXT, RestClient.anonymous(exchange.url()).get("/api/v1/health").text("version"));
        assertEquals("NEW", order(exchange, "alice", "SELL"));
        assertEquals("FILLED", order(exchange, "bob", "BUY"));
        bourse(exchange, home, "down", "--data", exchange.data().toString());
    }

    private static String order(final ExchangeProcess exchange, final String user, final String side) {
        return exchange.client(exchange.credentials().path(user))
            .post("/api/v1/order", Map.of("market", "SOL_USDC", "side", side, "price", "150", "quantity", "1"))
            .ok().text("order_status");
    }

    private static void assertLibraries(final Path made) throws IOException {
        for (final Map.Entry<String, String> library : Map.of("engine", "engine/Engine", "client", "client/Decimals",
            "trading-client", "client/trading/TradingClient", "runtime", "config/Version",
            "sbe-schema", "trading/NewOrderEncoder").entrySet()) {
            final String artifact = "bourse-" + library.getKey() + "-" + Version.TEXT;
            assertTrue(Files.exists(made.resolve(artifact + ".pom")), artifact);
            for (final Map.Entry<String, String> kind : ENDINGS.entrySet()) {
                try (ZipFile jar = new ZipFile(made.resolve(artifact + kind.getKey() + ".jar").toFile())) {
                    assertNotNull(jar.getEntry("io/bourse/" + library.getValue() + kind.getValue()), jar.getName());
                }
            }
        }
    }

    private static void assertNotices(final Path installed) throws IOException {
        final JsonNode bom = RestClient.JSON.readTree(installed.resolve("bom.cdx.json").toFile());
        assertEquals("CycloneDX", bom.path("bomFormat").asString());
        final List<String> listed = bom.path("components").valueStream()
            .map(each -> each.path("name").asString() + "-" + each.path("version").asString()).toList();
        assertEquals(List.of("bourse-deploy-" + Version.TEXT + ".jar"),
            names(installed.resolve("lib")).stream().filter(jar -> listed.stream().noneMatch(jar::startsWith)).toList());
        final String notice = Files.readString(installed.resolve("NOTICE"));
        assertTrue(notice.contains("software developed by quickfixengine.org"), notice);
        assertTrue(notice.contains("Apache Commons Codec"), notice);
        assertTrue(names(installed.resolve("licences")).containsAll(List.of("EPL-2.0.txt", "MIT.txt", "QuickFIX.txt")));
    }

    private static String bourse(final ExchangeProcess exchange, final Path home, final String... words) {
        final List<String> command = new ArrayList<>(List.of("env", "-C", home.toString(), "./bourse"));
        command.addAll(List.of(words));
        return exchange.run(command).ok().output();
    }

    private static List<String> names(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
