package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.system.ExchangeProcess.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs two gateways and two processes of each consumer. If one is killed, the others continue, and all data is stored
 * exactly once. The test also checks what the processes expose: their sockets, and no secret keys.
 */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@Tag("restores")
final class StandbySystemTest {
    private static final String MARKET = "SOL_USDC";
    private static final String PRICE = "150.00";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration COMES_BACK_LIMIT = Duration.ofSeconds(30);

    private RestClient first;
    private RestClient second;
    private int placed;

    @Test
    void shouldGoOnWhicheverOfTwoIsKilled() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster("standby", "--no-demo", "--gateways", "2", "--standby")) {
            exchange.up();
            first = exchange.client(exchange.credentials().path("alice"));
            second = first.at("http://127.0.0.1:" + (exchange.httpPort() + 1));
            placeThroughBoth(exchange);

            for (final String role : List.of("persistence", "market-data", "persistence-2", "market-data-2")) {
                exchange.command("kill", role).ok();
                placeThroughBoth(exchange);
                exchange.command("start", role).ok();
            }
            exchange.command("kill", "gateway").ok();
            place(second);
            exchange.command("up").ok();
            assertEquals("connected", RestClient.anonymous(exchange.url()).get("/api/v1/health").text("cluster"));
            exchange.awaitReady();
            awaitStored(exchange);
            assertNotEquals(0, exchange.command("kill", "nobody").exitCode());

            assertStoredOnce(exchange);
            assertStatus(exchange);
            assertRepair(exchange);
            assertNothingIsOpenBeyondThisHost(exchange);
            assertKeysAreNowhere(exchange);
            assertComesBack(exchange, "persistence");
            try (ExchangeProcess allInOne = ExchangeProcess.allInOne("standby-beside", "--no-demo")) {
                allInOne.up();
                ExchangeProcess.assertServeAfterPause(exchange, allInOne);
            }
            assertShutsDownWhole(exchange);
        }
    }

    /** One process opens the folder afterwards, which is quicker than ten. */
    private static void assertShutsDownWhole(final ExchangeProcess exchange) {
        final JsonNode state = exchange.observer().state();
        final List<Observed.StoredOrder> orders = exchange.database().orders();
        final String shutdown = exchange.command("down", "--snapshot").ok().output();
        assertTrue(shutdown.lastIndexOf("gateway") < shutdown.indexOf("have taken a snapshot"), shutdown);
        Await.until("the end of all processes", PATIENCE, () -> exchange.processes().alive().isEmpty());
        exchange.bourse("up", "--detach", "--no-demo", "--data", exchange.data().toString(), "--http-port",
            Integer.toString(exchange.httpPort()), "--cluster-port-base", Integer.toString(exchange.clusterPortBase())).ok();
        ExchangeObserver.assertNothingWasLost(state, exchange.observer().state());
        assertEquals(orders, exchange.database().orders());
    }

    /** Checks that the supervisor of the exchange restarts a role. {@link MarketMakerCases} kills all other roles. */
    private void assertComesBack(final ExchangeProcess exchange, final String role) {
        final long pid = exchange.process(role).orElseThrow().pid();
        exchange.kill(role);
        Await.until(role + " to run again", COMES_BACK_LIMIT,
            () -> exchange.process(role).filter(process -> process.pid() != pid).isPresent());
        exchange.awaitReady();
        placeThroughBoth(exchange);
    }

    private void placeThroughBoth(final ExchangeProcess exchange) {
        place(first);
        place(second);
        awaitStored(exchange);
    }

    private void place(final RestClient client) {
        placed++;
        client.post("/api/v1/order", Map.of("market", MARKET, "side", "BUY", "price", PRICE, "quantity", "0.1",
            "client_order_id", "order-" + placed)).ok();
    }

    /** Waits until both consumers have processed the newest order. */
    private void awaitStored(final ExchangeProcess exchange) {
        Await.until(placed + " orders in PostgreSQL and in the book", PATIENCE, () ->
            storedOrders(exchange) == placed && lotsInBook(exchange) == placed);
    }

    private void assertStoredOnce(final ExchangeProcess exchange) {
        awaitStored(exchange);
        assertEquals(placed, exchange.database().number("select count(distinct client_order_id) from orders"));
    }

    private static long storedOrders(final ExchangeProcess exchange) {
        return exchange.database().number("select count(*) from orders");
    }

    /** Quantity in the book in units of 0.1, the quantity of each order. */
    private static long lotsInBook(final ExchangeProcess exchange) {
        final JsonNode bids = RestClient.anonymous(exchange.url()).get("/api/v1/depth?symbol=" + MARKET).json().path("bids");
        return bids.size() == 1 ? Math.round(10 * Double.parseDouble(bids.get(0).get(1).asString())) : -bids.size();
    }

    private static void assertStatus(final ExchangeProcess exchange) {
        exchange.command("snapshot").ok();
        final JsonNode status = RestClient.JSON.readTree(exchange.command("status", "--json").ok().output());
        assertEquals(3, status.path("members").size());
        for (final JsonNode member : status.path("members")) {
            assertTrue(member.path("term").asLong(-1) >= 0, member::toString);
            assertTrue(member.path("snapshotPosition").asLong(-1) > 0, member::toString);
            assertTrue(member.path("commitPosition").asLong() >= member.path("snapshotPosition").asLong(), member::toString);
            assertEquals(0, member.path("refusals").asLong(-1), member::toString);
        }
        assertEquals(2, status.path("gateways").size());
        for (final JsonNode gateway : status.path("gateways")) {
            assertTrue(gateway.path("serving").asBoolean(), gateway::toString);
        }
        final String text = exchange.command("status").ok().output();
        assertTrue(text.contains("snapshot at"), text);
        for (final String field : List.of("binaryAddress", "fixAddress")) {
            final List<String> addresses = status.path("gateways").findValuesAsString(field).stream().distinct().toList();
            assertEquals(2, addresses.size(), field);
            assertTrue(text.contains(String.join(", ", addresses)), text);
        }
        final String top = exchange.command("top", "--count", "1", "--interval", "1").ok().output();
        assertTrue(top.matches("(?s).*\n\\d +LEADER +\\d+ +[\\d,]{3,} .*") && top.split("serves +\\d").length == 3, top);
        Await.until("all members to show one state hash", PATIENCE, () -> members(exchange, "stateHash").size() == 1
            && members(exchange, "stateHashPosition").size() == 1 && !members(exchange, "stateHash").contains(""));
    }

    /** Distinct values of a field over all members. */
    private static Set<String> members(final ExchangeProcess exchange, final String field) {
        return Set.copyOf(ClusterStatus.members(exchange, field));
    }

    /** Flips a bit in the log of a stopped member. The member must report it and end, and one command must repair it. */
    private void assertRepair(final ExchangeProcess exchange) throws IOException {
        assertTrue(exchange.command("check", "members").ok().output().contains("verdict: EQUAL"));
        exchange.command("kill", "2").ok();
        flipBit(exchange.data().resolve("member-2/archive"));
        exchange.command("start", "2").ok();
        Await.until("the end of member-2", PATIENCE, () -> exchange.process("member-2").isEmpty());
        final String log = Files.readString(exchange.data().resolve("log/member-2.log"));
        assertTrue(log.contains("is damaged; if the other members are healthy, ./bourse cluster replace N"), log);
        final CommandResult different = exchange.command("check", "members");
        assertTrue(different.exitCode() == 4 && different.output().contains("verdict: DIFFERENT"), different.output());

        exchange.command("kill", "1").ok();
        final CommandResult unsafe = exchange.command("replace", "2");
        assertTrue(unsafe.exitCode() == 1 && unsafe.output().contains("nothing was changed: "), unsafe.output());
        exchange.command("start", "1").ok();
        exchange.awaitReady();
        Await.until("members 0 and 1 to be in step", PATIENCE,
            () -> members(exchange, "role").equals(Set.of("LEADER", "FOLLOWER", "DOWN")));
        assertTrue(exchange.command("replace", "2").ok().output().contains("member-2 takes part"));
        placeThroughBoth(exchange);
        assertTrue(exchange.command("check", "members").ok().output().contains("verdict: EQUAL"));
    }

    /** Flips a bit in the payload of a frame of the Raft log, far from its end. */
    private static void flipBit(final Path archive) throws IOException {
        final RecordingFiles files = new RecordingFiles(archive.getParent());
        final RecordingFiles.Recording log = files.recordings().stream()
            .filter(each -> each.channel().contains("alias=log")).findFirst().orElseThrow();
        files.flipBit(log);
    }

    private static void assertNothingIsOpenBeyondThisHost(final ExchangeProcess exchange) throws IOException {
        final List<String> open = new ArrayList<>();
        for (final ProcessHandle process : exchange.processes().alive()) {
            OpenSockets.beyondLoopback(process.pid()).forEach(socket -> open.add(process.pid() + " " + socket));
        }
        assertEquals(List.of(), open, () -> String.join("\n", exchange.processes().descriptions()));
    }

    private static void assertKeysAreNowhere(final ExchangeProcess exchange) throws IOException {
        final List<Path> keyFiles = files(exchange.data().resolve("secrets")).stream()
            .filter(file -> file.getFileName().toString().matches("cluster-key|(gw|md|persist)-\\d-key")).toList();
        assertEquals(7, keyFiles.size(), keyFiles::toString);
        final List<String> texts = new ArrayList<>();
        for (final String folder : List.of("log", "conf", "run")) {
            for (final Path file : files(exchange.data().resolve(folder))) {
                texts.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        texts.add(Files.readString(exchange.data().resolve("run.json")));
        for (final ProcessHandle process : exchange.processes().alive()) {
            for (final String what : List.of("cmdline", "environ")) {
                texts.add(Files.readString(Path.of("/proc/" + process.pid(), what), StandardCharsets.ISO_8859_1));
            }
        }
        for (final Path keyFile : keyFiles) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(keyFile)));
            final String line = Files.readString(keyFile).strip();
            final String key = line.substring(line.length() - 64);
            // Do not print the texts if the assertion fails, because they would contain the key.
            assertTrue(texts.stream().noneMatch(text -> text.contains(key)), () -> "the key in " + keyFile + " was told");
        }
    }

    private static List<Path> files(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
