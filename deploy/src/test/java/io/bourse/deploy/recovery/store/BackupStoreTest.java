package io.bourse.deploy.recovery.store;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.sun.net.httpserver.HttpServer;
import io.bourse.testing.FreePorts;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The store in a folder and on SeaweedFS, an S3 server that {@code .ci/release} installs. */
@Timeout(180)
class BackupStoreTest {
    private static final Instant MONDAY = Instant.parse("2030-01-07T00:00:00Z");
    private static final Instant TUESDAY = Instant.parse("2030-01-08T00:00:00.123456789Z");
    private static final int S3_PAGE_LENGTH = 1_000;

    @TempDir
    private Path folder;

    @Test
    void shouldKeepBackupsInAFolder() throws IOException {
        final Path store = folder.resolve("store");
        assertKeepsBackups(() -> new BackupStore(store.toString(), Map.of(), null, null), new FolderObjects(store));
    }

    @Test
    void shouldShowNothingOfAnEncryptedBackupAndRefuseWhatItDidNotWrite() throws IOException {
        final Path store = folder.resolve("store");
        final FolderObjects objects = new FolderObjects(store);
        final BackupStore sealed = new BackupStore(store.toString(), Map.of(), key("a"), null);
        assertKeepsBackups(() -> new BackupStore(store.toString(), Map.of(), key("a"), null), objects);
        final String manifest = "backups/" + objects.list("backups/").getFirst();
        assertThrows(IOException.class, () -> new GZIPInputStream(new ByteArrayInputStream(objects.get(manifest))));
        assertRefused("not the key", () -> extract(new BackupStore(store.toString(), Map.of(), key("b"), null), TUESDAY));
        assertRefused("is encrypted", () -> extract(new BackupStore(store.toString(), Map.of(), null, null), TUESDAY));
        assertRefused("is no key", () -> new BackupStore(store.toString(), Map.of(), key("x"), null));

        final Path forged = folder.resolve("forged");
        new BackupStore(forged.toString(), Map.of(), null, null).add(folder.resolve("source"), TUESDAY, "one");
        objects.put(manifest, new FolderObjects(forged).get(manifest));
        assertRefused("is not encrypted", () -> extract(sealed, TUESDAY));
        assertTrue(Collections.disjoint(objects.list("chunks/"), new FolderObjects(forged).list("chunks/")));
    }

    @Test
    void shouldReadStoredChunksOnlyOnceAfterDamageWasNoted() throws IOException {
        final Path source = Files.createDirectories(folder.resolve("source"));
        Files.writeString(source.resolve("log"), "content");
        final FolderObjects objects = new FolderObjects(folder.resolve("store"));
        final BackupStore store = new BackupStore(objects.root().toString(), Map.of(), null, null);
        final long length = store.add(source, MONDAY, "one");
        final String chunk = "chunks/" + objects.list("chunks/").getFirst();
        objects.delete(chunk);
        assertEquals(length, continueBackup(source), "a missing chunk shows in the listing");
        for (int i = 0; i < 2; i++) {
            objects.put(chunk, new byte[1]);
            assertEquals(0, continueBackup(source), "the chunk is not read");
            store.noteDamage();
            assertEquals(length, continueBackup(source));
        }
    }

    private long continueBackup(final Path source) throws IOException {
        final BackupStore store = new BackupStore(folder.resolve("store").toString(), Map.of(), null, null);
        store.trust(MONDAY);
        return store.repair(MONDAY, source) + store.add(source, TUESDAY, "one");
    }

    /** No real server breaks off on request. */
    @Test
    void shouldRepeatADownloadThatBreaksOffAndSendAChecksum() throws IOException {
        final List<String> checksums = new CopyOnWriteArrayList<>();
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            checksums.add(String.valueOf(exchange.getRequestHeaders().getFirst("Content-MD5")));
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(new byte[Math.min(2, checksums.size())]);
            exchange.close();
        });
        server.start();
        try {
            final S3Objects objects = new S3Objects("s3://backups", Map.of("AWS_ACCESS_KEY_ID", "a", "AWS_SECRET_ACCESS_KEY", "b",
                "AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort()), null);
            assertArrayEquals(new byte[2], objects.get("a/b"));
            objects.put("a/b", new byte[] {'a'});
            assertEquals(List.of("null", "null", "DMF1ucDxtqgxw5niaXcmYQ=="), checksums);
        } finally {
            server.stop(0);
        }
    }

    private Path key(final String digit) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "key", ""), digit.repeat(64) + "\r\n");
    }

    @Test
    @Tag("tools")
    void shouldKeepBackupsInABucket() throws Exception {
        final String program = System.getenv("BOURSE_TEST_S3");
        assumeTrue(program != null, "SKIPPED backups in S3: BOURSE_TEST_S3 is not set, see .ci/release");
        final Map<String, String> environment = new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "s/+"));
        final Process server = startServer(program, environment);
        try {
            Client.s3().region("us-east-1").accessKey("key").secretKey("s/+")
                .baseUrlFactory((service, region) -> environment.get("AWS_ENDPOINT_URL"))
                .retryMaxAttempts(600).retryMaxInterval(200, TimeUnit.MILLISECONDS).build()
                .path("backups").method(HttpMethod.PUT).requestBody("").execute();
            final S3Objects objects = new S3Objects("s3://backups/a/b", environment, null);
            assertKeepsBackups(() -> new BackupStore("s3://backups/a/b/", environment, key("a"), null), objects);

            for (int i = 0; i <= S3_PAGE_LENGTH; i++) {
                objects.put("many/" + i, new byte[1]);
            }
            assertEquals(S3_PAGE_LENGTH + 1, Set.copyOf(objects.list("many/")).size());
            environment.put("AWS_SECRET_ACCESS_KEY", "wrong");
            assertRefused("(SignatureDoesNotMatch)", () -> new BackupStore("s3://backups", environment, null, null).times());
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldSignTheHostWithoutADefaultPort() {
        assertEquals("https://s3.example/a", S3Objects.baseUrl("https://s3.example:443/a"));
        assertEquals("http://s3.example", S3Objects.baseUrl("http://s3.example:80"));
        assertEquals("http://s3.example:443", S3Objects.baseUrl("http://s3.example:443"));
        assertEquals("http://s3.example:8080/", S3Objects.baseUrl("http://s3.example:8080/"));
    }

    @Test
    void shouldRefuseAMalformedBucketAndMissingKeys() {
        assertRefused("s3://BUCKET", () -> new BackupStore("s3://backups/../other", Map.of(), null, null));
        assertRefused("AWS_ACCESS_KEY_ID", () -> new BackupStore("s3://backups", Map.of(), null, null));
    }

    private void assertKeepsBackups(final ThrowingSupplier<BackupStore> opener, final ObjectStore objects) throws IOException {
        final BackupStore store = assertDoesNotThrow(opener);
        final Path source = folder.resolve("source");
        final Path file = Files.createDirectories(source.resolve("archive")).resolve("log");
        final byte[] content = new byte[BackupStore.CHUNK_LENGTH + 100];
        new Random(Seeds.seed()).nextBytes(content);
        Files.write(file, content);
        assertTrue(store.add(source, MONDAY, "one") > content.length);
        Files.writeString(file, "more", StandardOpenOption.APPEND);
        assertTrue(store.add(source, TUESDAY, "one") < 1_000, "only the last chunk has changed");
        assertRefused("another exchange", () -> store.add(source, TUESDAY.plusSeconds(1), "two"));
        assertEquals(Set.of(MONDAY, TUESDAY), store.times());

        assertEquals(0, store.removeBefore(TUESDAY.minusSeconds(1)));
        assertArrayEquals(content, extract(store, MONDAY));
        assertEquals(1, store.removeBefore(Instant.MAX));
        assertArrayEquals(Files.readAllBytes(file), extract(store, TUESDAY));

        final List<String> chunks = objects.list("chunks/");
        assertEquals(2, chunks.size());
        objects.put("chunks/" + chunks.getFirst(), objects.get("chunks/" + chunks.getLast()));
        assertRefused("is damaged", () -> extract(store, TUESDAY));
        assertEquals(Map.of(TUESDAY, 1L), store.verify(count -> { }));

        final Instant later = TUESDAY.plusSeconds(1);
        assertDoesNotThrow(opener).add(source, later, "one");
        assertEquals(Map.of(TUESDAY, 0L, later, 0L), store.verify(count -> { }), "a backup writes a damaged chunk again");
        assertArrayEquals(Files.readAllBytes(file), extract(store, TUESDAY));
        objects.delete("chunks/" + chunks.getLast());
        assertEquals(Map.of(TUESDAY, 1L, later, 1L), store.verify(count -> { }));
    }

    private byte[] extract(final BackupStore store, final Instant time) throws IOException {
        final Path target = Files.createTempDirectory(folder, "extracted");
        store.extract(time, name -> true, target);
        return Files.readAllBytes(target.resolve("archive/log"));
    }

    private static void assertRefused(final String reason, final Executable action) {
        final String message = assertThrows(IOException.class, action).getMessage();
        assertTrue(message.contains(reason), message);
    }

    /** Starts a server with the keys of an environment, and adds its address there. */
    private Process startServer(final String program, final Map<String, String> environment) throws IOException {
        final List<String> command = new ArrayList<>(List.of(program, "-logtostderr", "server", "-s3", "-dir=.", "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1", "-master.peers=none", "-master.telemetry=false", "-s3.port.iceberg=0", "-volume.max=32"));
        final int s3Port = FreePorts.tcp();
        command.add("-s3.port=" + s3Port);
        for (final String part : List.of("master", "volume", "filer")) {
            command.add("-" + part + ".port=" + FreePorts.tcp());
        }
        for (final String part : List.of("s3", "master", "volume", "filer")) {
            command.add("-" + part + ".port.grpc=" + FreePorts.tcp());
        }
        environment.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + s3Port);
        final ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(Path.of("target", "seaweedfs.log").toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }
}
