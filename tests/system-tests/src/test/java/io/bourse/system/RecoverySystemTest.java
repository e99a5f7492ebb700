package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.KeptItem;
import io.bourse.system.ExchangeProcess.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Recoveries of an exchange on one machine that need two procedures in a row. */
@Timeout(600)
@Tag("restores")
final class RecoverySystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int FAULTY = 4;

    @Test
    void shouldRepairAStoreAndRestoreATimeBetweenBackupsIntoDifferentFolders() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("recovery-store", "--no-demo")) {
            final String store = exchange.data().resolveSibling("store").toString();
            exchange.up();
            backUp(exchange, "a", store);
            try (Stream<Path> chunks = Files.list(Path.of(store, "chunks"))) {
                for (final Path chunk : chunks.toList()) {
                    Files.writeString(chunk, "damaged");
                }
            }
            assertEquals(FAULTY, exchange.command("check", "backups", "--store", store).exitCode());
            backUp(exchange, "a", store);
            exchange.command("check", "backups", "--store", store, "--remove-damaged").ok();

            order(exchange, "before");
            final Instant until = Instant.now();
            order(exchange, "after");
            exchange.command("snapshot").ok();
            backUp(exchange, "b", store);
            exchange.command("check", "backups", "--store", store, "--restore").ok();
            exchange.down();
            DataFolder.deleteTree(exchange.data());
            exchange.command("cluster", "restore", "--from", store, "--until", until.toString()).ok();
            exchange.up();

            assertEquals(List.of("before"), orders(exchange));
            Await.until("the restore in the audit log", PATIENCE,
                () -> exchange.operator().get("/api/v1/admin/audit").ok().json().toString().contains("cluster restore"));
            exchange.command("check", "stores").ok();
        }
    }

    @Test
    void shouldStartFromTheListedItemsAloneAndOnlyWithThePresentMasterKey() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("recovery-list", "--no-demo")) {
            final Path key = exchange.data().resolve("secrets/master-key");
            exchange.up();
            final Path former = Files.copy(key, exchange.data().resolveSibling("former-key"));
            exchange.command("operator", "rotate-master-key").ok();
            exchange.down();
            exchange.up();
            exchange.command("operator", "rotate-master-key", "--finish").ok();
            order(exchange, "kept");
            exchange.down();
            keepListedItems(exchange);

            final Path present = Files.move(key, exchange.data().resolveSibling("present-key"));
            Files.copy(former, key);
            final Thread start = Thread.ofVirtual().start(exchange::launch);
            Await.until("the gateway to name the cause", PATIENCE, () -> {
                final RestClient.Response ready = RestClient.anonymous(exchange.url()).get("/api/v1/ready");
                assertNotEquals(200, ready.status());
                return ready.json().toString().contains("another master key");
            });
            Files.move(present, key, StandardCopyOption.REPLACE_EXISTING);
            Await.until("the end of the start", PATIENCE, () -> !start.isAlive());
            exchange.awaitReady();

            order(exchange, "new");
            assertEquals(List.of("kept", "new"), orders(exchange));
            exchange.command("check", "stores").ok();
        }
    }

    @Test
    void shouldRefuseEachProcedureOnADiskThatIsTooSmall(@TempDir final Path small) {
        assumeTrue(Shell.attempt("unshare", "--mount", "true").exitCode() == 0, "needs root");
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("recovery-disk", "--no-demo", "--members", "1")) {
            final String store = exchange.data().resolveSibling("store").toString();
            final String folder = exchange.data().resolveSibling("a").toString();
            final String data = "--data=" + exchange.data();
            exchange.up();
            backUp(exchange, "a", store);
            assertNoRoom(exchange, small, "cluster", "backup", data, "--once", "--to=" + small.resolve("folder"));
            assertNoRoom(exchange, small, "cluster", "backup", data, "--to=" + folder, "--store=" + small.resolve("store"),
                "--unsafe-unencrypted");
            assertNoRoom(exchange, small, "check", "backups", data, "--store=" + store, "--restore", "--work-dir=" + small);
            assertNoRoom(exchange, small, "cluster", "restore", "--data=" + small.resolve("data"), "--from=" + folder);
        }
    }

    private static void assertNoRoom(final ExchangeProcess exchange, final Path small, final String... words) {
        final CommandResult result = exchange.run(Stream.concat(Stream.of("unshare", "--mount", "sh", "-c",
            "mount -t tmpfs -o size=48m small \"$0\" && exec ./bourse \"$@\"", small.toString()),
            Stream.of(words)).toList());
        assertNotEquals(0, result.exitCode(), result::output);
        assertTrue(result.output().contains("the disk of " + small), result::output);
    }

    private static void keepListedItems(final ExchangeProcess exchange) throws IOException {
        final Path whole = Files.move(exchange.data(), exchange.data().resolveSibling("whole"));
        for (final KeptItem item : KeptItem.values()) {
            for (final Path path : item.pathsIn(whole)) {
                Files.createDirectories(exchange.data().resolve(path).getParent());
                Files.move(whole.resolve(path), exchange.data().resolve(path));
            }
        }
        assertTrue(Files.exists(whole.resolve("log")), "the list names everything");
    }

    private static void backUp(final ExchangeProcess exchange, final String folder, final String store) {
        exchange.command("cluster", "backup", "--to", exchange.data().resolveSibling(folder).toString(), "--store", store,
            "--unsafe-unencrypted").ok();
    }

    private static void order(final ExchangeProcess exchange, final String clientOrderId) {
        exchange.client(exchange.credentials().path("alice")).post("/api/v1/order", Map.of("market", "SOL_USDC", "side", "BUY",
            "price", "99.00", "quantity", "0.1", "client_order_id", clientOrderId)).ok();
        Await.until("the order in PostgreSQL", PATIENCE, () -> orders(exchange).contains(clientOrderId));
    }

    private static List<String> orders(final ExchangeProcess exchange) {
        return exchange.database().texts("select client_order_id from orders order by order_id");
    }
}
