package io.bourse.system;

import io.bourse.deploy.config.DataFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A package is installed over the one that a member runs, and the member then takes a snapshot. */
@Timeout(240)
@Tag("upgrade")
final class InstalledPackageSystemTest {
    private static final Path THIS_TREE = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath();
    private static final Pattern JAR = Pattern.compile(".*/(lib/.*|bourse-deploy-[\\d.]*)\\.jar");

    @TempDir
    private Path installation;

    @Test
    void shouldWriteTheSnapshotOfTheEarlierReleaseForItsMember() throws IOException {
        assertSnapshotAfterInstalling(Release.previous().tree(), Optional.of(THIS_TREE));
    }

    @Test
    void shouldNeedNoneOfTheInstalledJars() throws IOException {
        assertSnapshotAfterInstalling(THIS_TREE, Optional.empty());
    }

    private void assertSnapshotAfterInstalling(final Path running, final Optional<Path> next) throws IOException {
        Files.createSymbolicLink(installation.resolve("runtime"), Path.of(System.getProperty("java.home")));
        install(running);
        try (ExchangeProcess exchange = ExchangeProcess.cluster(next.isPresent() ? "installed-next" : "installed-none")) {
            final String data = "--data=" + exchange.data();
            exchange.run(List.of("bash", installation.resolve("bourse").toString(), "cluster", "up", "--members=1", data,
                "--background-snapshots-from=0", "--durability=process", "--http-port=" + exchange.httpPort(),
                "--cluster-port-base=" + exchange.clusterPortBase())).ok();
            // A role of an installation opens all its jars when it starts. Here, a snapshot opens those that are needed.
            exchange.command("snapshot").ok();
            DataFolder.deleteTree(installation.resolve("lib"));
            if (next.isPresent()) {
                install(next.get());
            }

            exchange.command("snapshot").ok();

            final String log = new MemberFiles(exchange, 0).log();
            assertEquals(2, log.lines().filter(line -> line.contains("in the background")).count(), log);
            assertFalse(log.contains("was not written"), log);
            final String audit = exchange.run(List.of("bash", running.resolve("bourse").toString(), "check", "members", data))
                .ok().output();
            assertTrue(audit.contains("verdict: EQUAL"), audit);
        }
    }

    /** Lays the files out as the package does. Each is a new file, as with dpkg. */
    private void install(final Path tree) throws IOException {
        final Path lib = Files.createDirectory(installation.resolve("lib"));
        final List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(tree.resolve("deploy/target"), 2)) {
            for (final Path jar : files.filter(file -> JAR.matcher(file.toString()).matches()).toList()) {
                names.add("lib/" + Files.copy(jar, lib.resolve(jar.getFileName())).getFileName());
            }
        }
        for (final String name : List.of("bourse", "jvm.options")) {
            Files.copy(tree.resolve(name), installation.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", names));
        Files.deleteIfExists(installation.resolve("bourse.jar"));
        new JarOutputStream(Files.newOutputStream(installation.resolve("bourse.jar")), manifest).close();
    }
}
