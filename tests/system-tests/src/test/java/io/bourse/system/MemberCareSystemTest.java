package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The disks of members stay bounded. After a purge, members are restarted, replaced, repaired, killed and restored. */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("operations")
final class MemberCareSystemTest {
    private static final String MARKET = "SOL_USDC";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    /** It takes a few seconds. The limit leaves room for a split vote and for other load on the machine. */
    private static final Duration RESTART_LIMIT = Duration.ofSeconds(30);
    private static final long MEGABYTE = 1024 * 1024;
    private static final String SECOND_SEGMENT_OF_EVENTS = "0-" + 16 * MEGABYTE + ".rec";
    private static final String[] TIGHT = {"--no-restart", "--no-demo", "--snapshot-log-length=4", "--log-history=0",
        "--event-history=0", "--housekeeping-interval=1"};
    /** Segments of 16 MB: four to six for snapshots of any size, two to four for the log, one or two for events. */
    private static final long ARCHIVE_LENGTH_MAX = 12 * 16 * MEGABYTE;

    @Test
    void shouldKeepDisksBoundedAndLoseNothingWithAMember() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster("disks", TIGHT)) {
            exchange.up();
            try (TradingFloor floor = new TradingFloor(exchange, 2, 20);
                LogFiller filler = new LogFiller(exchange.data(), exchange.clusterPortBase(), 3)) {
                floor.awaitAcknowledgements(50);
                exchange.kill("persistence");
                // Only full segments are removed, and the events fill theirs later than the log.
                while (!Files.exists(archive(exchange, 0).resolve(SECOND_SEGMENT_OF_EVENTS))) {
                    filler.fill(10_000);
                }
                for (int member = 0; member < 3; member++) {
                    final int id = member;
                    Await.until("member " + id + " to remove log", PATIENCE, () -> firstSegments(exchange, id) <= 1);
                    assertEquals(1, firstSegments(exchange, id), "events go although persistence has not read them");
                }
                // Persistence reads all events, after which they may be removed.
                exchange.up();
                floor.awaitAcknowledgements(50);
                for (int member = 0; member < 3; member++) {
                    final int id = member;
                    Await.until("member " + id + " to remove events", PATIENCE, () -> firstSegments(exchange, id) == 0);
                }
                long longest = 0;
                for (int round = 0; round < 6; round++) {
                    filler.fill(15_000);
                    floor.awaitAcknowledgements(10);
                    for (int member = 0; member < 3; member++) {
                        longest = Math.max(longest, archiveLength(exchange, member));
                    }
                }
                loseMembers(exchange, floor);
                floor.stop();
                for (int member = 0; member < 3; member++) {
                    final int id = member;
                    Await.until("the archive of member " + id + " to be small", PATIENCE,
                        () -> archiveLength(exchange, id) <= ARCHIVE_LENGTH_MAX);
                }
                Figures.note("under steady load: archive of a member at most " + longest / MEGABYTE +
                    " MB, in the end at most " + ARCHIVE_LENGTH_MAX / MEGABYTE);
                floor.check("after a purge, a replacement, a repair and the death of a leader");

                restoreAll(exchange, floor);

                // Neither Redis nor the members have the first events any more.
                exchange.kill("market-data");
                redis(exchange, "FLUSHALL");
                exchange.command("start", "market-data").ok();
                awaitDepthOfTheOrders(exchange);
                // The market snapshot that the members publish for market-data must not disturb persistence.
                awaitStoredOrder(exchange, "after-market-snapshot");
            }
            assertAudited(exchange);
            exchange.down();
            exchange.command("restore", "--from", backup(exchange).toString(), "--only", "members").ok();
            assertUnwellWithNewerPostgres(exchange);
        }
    }

    private static void loseMembers(final ExchangeProcess exchange, final TradingFloor floor) throws IOException {
        final Map<String, Long> pids = memberPids(exchange);
        exchange.command("restart").ok();
        memberPids(exchange).forEach((role, pid) -> assertNotEquals(pids.get(role), pid, role));
        floor.awaitAcknowledgements(20);
        final String lost = ClusterStatus.leader(exchange).equals("member-1") ? "member-2" : "member-1";
        exchange.kill(lost);
        delete(exchange.data().resolve(lost));
        floor.awaitAcknowledgements(20);
        exchange.command("replace", lost.substring("member-".length())).ok();
        floor.awaitAcknowledgements(20);
        // A command asks the members in turn, so it meets the dead one before the leader.
        exchange.command("handover", "--to", "2").ok();
        repair(exchange, "0");
        floor.awaitAcknowledgements(20);
        killAndStart(exchange, ClusterStatus.leader(exchange));
        floor.awaitAcknowledgements(20);
    }

    private static void restoreAll(final ExchangeProcess exchange, final TradingFloor floor) {
        assertAudited(exchange);
        final JsonNode state = exchange.observer().state();
        exchange.command("backup", "--to", backup(exchange).toString(), "--once").ok();
        exchange.down();
        exchange.command("restore", "--from", backup(exchange).toString()).ok();
        exchange.up();
        floor.check("after all members were made anew from a backup");
        ExchangeObserver.assertNothingWasLost(state, exchange.observer().state());
    }

    private static Path backup(final ExchangeProcess exchange) {
        return exchange.data().resolveSibling("backup");
    }

    /** PostgreSQL has an order that the members have lost. Such an exchange must not trade, and its health check must fail. */
    private static void assertUnwellWithNewerPostgres(final ExchangeProcess exchange) {
        final Thread start = Thread.ofVirtual().start(exchange::launch);
        final RestClient client = RestClient.anonymous(exchange.url());
        final List<Response> wrong = new ArrayList<>();
        Await.until("health to say that PostgreSQL is ahead", PATIENCE, () -> {
            final Response response = client.get("/api/v1/health");
            if (response.status() == 200) {
                wrong.add(response);
            }
            return response.status() == 503 && "ahead".equals(response.json().path("persistence").path("status").asString());
        });
        exchange.command("down").ok();
        Await.until("the end of the start", PATIENCE, () -> !start.isAlive());
        assertEquals(List.of(), wrong);
    }

    /** The other members have purged the beginning of their log, so an empty member could not copy it. */
    private static void repair(final ExchangeProcess exchange, final String member) {
        exchange.kill("member-" + member);
        final String said = exchange.command("replace", member).ok().output();
        assertTrue(said.contains("copied snapshot, log and events"), said);
        assertTrue(said.contains("member-" + member + " takes part"), said);
    }

    private static void assertAudited(final ExchangeProcess exchange) {
        final String said = exchange.command("check", "members").ok().output();
        assertTrue(said.contains("verdict: EQUAL") && said.contains(" from the snapshot at "), said);
    }

    private static void awaitStoredOrder(final ExchangeProcess exchange, final String clientOrderId) {
        exchange.client(exchange.credentials().path("alice")).post("/api/v1/order", Map.of("market", MARKET, "side", "BUY",
            "price", "99.00", "quantity", "0.1", "client_order_id", clientOrderId)).ok();
        Await.until("the order in PostgreSQL", PATIENCE, () -> 1 == exchange.database().number(
            "select count(*) from orders where client_order_id = '" + clientOrderId + "'"));
    }

    /** Simulates a power cut of one host: the member must soon be active again. */
    private static void killAndStart(final ExchangeProcess exchange, final String role) {
        exchange.kill(role);
        final int member = Integer.parseInt(role.substring("member-".length()));
        final long startNs = System.nanoTime();
        exchange.command("start", Integer.toString(member)).ok();
        Await.until(role + " to take part", RESTART_LIMIT,
            () -> ClusterStatus.members(exchange, "role").get(member).matches("FOLLOWER|LEADER"));
        Figures.note("start of a killed member until it takes part, commands included: " +
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
    }

    private static Map<String, Long> memberPids(final ExchangeProcess exchange) {
        final Map<String, Long> pids = new HashMap<>();
        for (int member = 0; member < 3; member++) {
            pids.put("member-" + member, exchange.process("member-" + member).orElseThrow().pid());
        }
        return pids;
    }

    private static Path archive(final ExchangeProcess exchange, final int member) {
        return exchange.data().resolve("member-" + member + "/archive");
    }

    /** Number of recordings, out of log and events, that still have their first segment. */
    private static long firstSegments(final ExchangeProcess exchange, final int member) {
        return Stream.of("0-0.rec", "1-0.rec").filter(file -> Files.exists(archive(exchange, member).resolve(file))).count();
    }

    /** Length of the files. The space used on disk would be less, because they are sparse. */
    private static long archiveLength(final ExchangeProcess exchange, final int member) {
        try (Stream<Path> files = Files.list(archive(exchange, member))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static void awaitDepthOfTheOrders(final ExchangeProcess exchange) {
        final Map<String, Long> expected = new HashMap<>();
        exchange.database().orders().stream().filter(Observed.StoredOrder::isOpen).forEach(order -> expected.merge(
            (order.isBuy() ? "bid " : "ask ") + order.priceTicks(), order.quantityLots() - order.executedLots(), Long::sum));
        assertTrue(!expected.isEmpty());
        final RestClient reader = RestClient.anonymous(exchange.url());
        final Map<String, Long> shown = new HashMap<>();
        Await.until("the depth to be the sum of the open orders: " + expected, PATIENCE, () -> {
            final Response response = reader.get("/api/v1/depth?symbol=" + MARKET + "&limit=1000");
            shown.clear();
            if (response.status() == 200) {
                response.json().path("bids").forEach(level -> shown.put(
                    "bid " + Scaled.units(level.get(0).asString(), 2), Scaled.units(level.get(1).asString(), 3)));
                response.json().path("asks").forEach(level -> shown.put(
                    "ask " + Scaled.units(level.get(0).asString(), 2), Scaled.units(level.get(1).asString(), 3)));
            }
            return shown.equals(expected);
        });
    }

    private static void redis(final ExchangeProcess exchange, final String command) throws IOException {
        final String url = RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile()).path("redisUrl").asString();
        final int port = Integer.parseInt(url.replaceFirst(".*:(\\d+).*", "$1"));
        final String password = Files.readString(exchange.data().resolve("secrets/redis-password")).trim();
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(
                ("AUTH " + password + "\r\n" + command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII));
            final String responses = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertEquals("+OK\r\n+OK\r\n+OK\r\n", responses);
        }
    }

    private static void delete(final Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            for (final Path each : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        }
    }
}
