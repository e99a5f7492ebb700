package io.bourse.deploy.backup;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import io.bourse.testing.FreePorts;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The store in a folder and on SeaweedFS, an S3 server that {@code .ci/run} installs. */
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
        assertKeepsBackups(new BackupStore(store.toString(), Map.of()), new FolderObjects(store));
    }

    @Test
    @Tag("slow")
    void shouldKeepBackupsInABucket() throws Exception {
        final String program = System.getenv("BOURSE_TEST_S3");
        assumeTrue(program != null, "SKIPPED backups in S3: BOURSE_TEST_S3 is not set, see .ci/run");
        final Map<String, String> environment = new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "s/+"));
        final Process server = startServer(program, environment);
        try {
            Client.s3().region("us-east-1").accessKey("key").secretKey("s/+")
                .baseUrlFactory((service, region) -> environment.get("AWS_ENDPOINT_URL"))
                .retryMaxAttempts(600).retryMaxInterval(200, TimeUnit.MILLISECONDS).build()
                .path("backups").method(HttpMethod.PUT).requestBody("").execute();
            final S3Objects objects = new S3Objects("s3://backups/a/b", environment);
            assertKeepsBackups(new BackupStore("s3://backups/a/b/", environment), objects);

            for (int i = 0; i <= S3_PAGE_LENGTH; i++) {
                objects.put("many/" + i, new byte[1]);
            }
            assertEquals(S3_PAGE_LENGTH + 1, Set.copyOf(objects.list("many/")).size());
            environment.put("AWS_SECRET_ACCESS_KEY", "wrong");
            assertRefused("(SignatureDoesNotMatch)", () -> new BackupStore("s3://backups", environment).times());
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldRefuseAMalformedBucketAndMissingKeys() {
        assertRefused("s3://BUCKET", () -> new BackupStore("s3://backups/../other", Map.of()));
        assertRefused("AWS_ACCESS_KEY_ID", () -> new BackupStore("s3://backups", Map.of()));
    }

    private void assertKeepsBackups(final BackupStore store, final ObjectStore objects) throws IOException {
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
