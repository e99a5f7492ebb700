package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.system.ExchangeProcess.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Two members go back to earlier copies of their folders and elect a leader, which therefore lacks commands that the third has
 * committed. The exchange is then brought back by the commands in docs/operate/members.md.
 */
@Timeout(600)
@Tag("conflicts")
final class ConflictSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Pattern STEPS = Pattern.compile("(?s)## Conflicting histories.*?```sh\n(.*?)```");
    private static final int RESTING_ORDER_COUNT = 50;

    /** What was acknowledged before the copies were made, and after. */
    private record Trading(RestClient seller, RestClient buyer, long earlyOrderId, List<Long> lateOrderIds) {
    }

    @Test
    void shouldKeepTheDataOfAMemberInConflictUntilTheOperatorHasChosen() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.cluster("conflict")) {
            final Trading trading = splitHistory(exchange, Hosts.ROOT);

            awaitStatus(exchange, "member-2 ended with exit code 8 and is not restarted automatically");
            assertRefused("FAULT: member 2 has committed entries", exchange.command("status"));
            assertRefused("runbooks.md#conflicting-histories", exchange.command("replace", "2"));
            exchange.command("start", "2");
            Await.until("another refusal", PATIENCE, () -> new MemberFiles(exchange, 2).log().contains("node: member 2 was"));
            awaitStatus(exchange, "member-2 ended with exit code 8");
            assertRefused("stop", exchange.command("resolve", "--keep=0", "--out=" + list(exchange)));
            assertRefused("there is no member 3", exchange.command("resolve", "--keep=3", "--out=" + list(exchange)));

            final String said = resolve(exchange);

            // The others have only written the commands above into the audit log.
            assertTrue(Pattern.compile("keeping member 2 gives up \\d+ RECORD, from").matcher(said).find(), said);
            assertResolved(exchange, trading);
        }
    }

    @Test
    void shouldListWhatAnEarlierReleaseHasCutAndTradeAgain() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.cluster("cut")) {
            final Trading trading = splitHistory(exchange, Release.V0_12_0.tree());

            awaitStatus(exchange, "FAULT: member 2 has recorded more events");
            assertTrue(new MemberFiles(exchange, 2).log().contains("Truncating Cluster Log"));

            final String said = resolve(exchange);

            assertFalse(said.contains("gives up nothing"), said);
            assertResolved(exchange, trading);
        }
    }

    private static Trading splitHistory(final ExchangeProcess exchange, final Path tree) throws IOException {
        // The pauses in which the folders are copied must cause no election.
        run(exchange, tree, "up", "--no-demo", "--durability=process", "--leader-timeout=5000",
            "--http-port=" + exchange.httpPort(), "--cluster-port-base=" + exchange.clusterPortBase());
        final Desk desk = new Desk(exchange);
        final RestClient seller = desk.user();
        final RestClient buyer = desk.user();
        final long earlyOrderId = desk.sell(seller, "150", "2");
        awaitSameEvents(exchange);
        for (final String member : List.of("member-0", "member-1")) {
            exchange.signal("STOP", member);
            shell(exchange, "cp -a data/" + member + " " + member);
            exchange.signal("CONT", member);
        }
        final List<Long> lateOrderIds = new ArrayList<>(List.of(desk.buy(buyer, "150", "1.5")));
        Stream.generate(() -> desk.buy(buyer, "100", "1")).limit(RESTING_ORDER_COUNT).forEach(lateOrderIds::add);
        desk.deposit(buyer, "USDC", "77", "late").ok();
        seller.post("/api/v1/user/withdraw", Map.of("asset", "SOL", "quantity", "3", "idempotency_key", "late")).ok();
        awaitSameEvents(exchange);
        Await.until("the orders in PostgreSQL", PATIENCE, () -> orderCount(exchange) > lateOrderIds.size());
        Stream.of("2", "0", "1").forEach(member -> run(exchange, tree, "kill", member));
        shell(exchange, "rm -r data/member-[01]; mv member-[01] data");
        Stream.of("0", "1").forEach(member -> run(exchange, tree, "start", member));
        Await.until("a leader", PATIENCE, () -> ClusterStatus.members(exchange, "role").contains("FOLLOWER"));
        run(exchange, tree, "start", "2");
        return new Trading(seller, buyer, earlyOrderId, lateOrderIds);
    }

    private static String resolve(final ExchangeProcess exchange) throws IOException {
        final Matcher steps = STEPS.matcher(Files.readString(Hosts.ROOT.resolve("docs/operate/members.md")));
        assertTrue(steps.find());
        return shell(exchange, steps.group(1).replace("bourse-data", "data")
            .replace("cluster up", "cluster up --no-demo --durability=process --leader-timeout=5000 --http-port="
                + exchange.httpPort() + " --cluster-port-base=" + exchange.clusterPortBase())
            .replaceAll("(?m)^./bourse (.*)", "bash '" + Hosts.ROOT.resolve("bourse") + "' $1 --data data"));
    }

    private static void assertResolved(final ExchangeProcess exchange, final Trading trading) throws IOException {
        final List<JsonNode> givenUp =
            RestClient.JSON.readerFor(JsonNode.class).<JsonNode>readValues(list(exchange).toFile()).readAll();
        assertEquals(trading.lateOrderIds.stream().map(Object::toString).toList(),
            values(givenUp, "order_id", has("order_change", "ACCEPTED")));
        assertEquals(List.of("1.5"), values(givenUp, "quantity", has("event_type", "TRADE")));
        assertEquals(List.of("77"), values(givenUp, "quantity", has("payment_step", "DEPOSIT")));
        assertEquals(List.of("3"), values(givenUp, "quantity", has("payment_step", "WITHDRAWAL_REQUESTED")));
        try (Stream<Path> files = Files.list(exchange.data())) {
            assertEquals(3, files.filter(file -> file.getFileName().toString().matches("member-\\d.replaced-.*")).count());
        }
        assertRefused("already exists", exchange.command("resolve", "--keep=0", "--out=" + list(exchange)));

        final Desk desk = new Desk(exchange);
        assertEquals(1, orderCount(exchange));
        desk.expectDepth(List.of(), List.of("150x2"));
        assertTrue(desk.buy(trading.buyer, "150", "2") > trading.lateOrderIds.getLast(), "no id is used twice");
        desk.expectDepth(List.of(), List.of());
        desk.expect(trading.seller, trading.earlyOrderId, "FILLED", "2");
        assertTrue(exchange.operator().get("/api/v1/admin/withdrawal-pause").ok().body().contains("\"paused_since\":1"));
        exchange.command("status").ok();
    }

    private static List<String> values(final List<JsonNode> events, final String field, final Predicate<JsonNode> condition) {
        return events.stream().filter(condition).map(event -> event.path(field).asString()).toList();
    }

    private static Predicate<JsonNode> has(final String field, final String value) {
        return event -> event.path(field).asString().equals(value);
    }

    private static long orderCount(final ExchangeProcess exchange) {
        return exchange.database().number("select count(*) from orders");
    }

    private static Path list(final ExchangeProcess exchange) {
        return exchange.data().resolveSibling("given-up.jsonl");
    }

    private static void awaitSameEvents(final ExchangeProcess exchange) {
        Await.until("the same events at all members", PATIENCE,
            () -> ClusterStatus.members(exchange, "eventPosition").stream().distinct().count() == 1);
    }

    private static void awaitStatus(final ExchangeProcess exchange, final String text) {
        Await.until("a status with " + text, PATIENCE, () -> exchange.command("status").output().contains(text));
    }

    private static void run(final ExchangeProcess exchange, final Path tree, final String... words) {
        shell(exchange, "bash '" + tree.resolve("bourse") + "' cluster " + String.join(" ", words) + " --data data");
    }

    /** Runs commands beside the data folder, and returns their output. */
    private static String shell(final ExchangeProcess exchange, final String script) {
        return exchange.run(List.of("bash", "-ec", "cd '" + exchange.data().getParent() + "'\n" + script)).ok().output();
    }

    private static void assertRefused(final String reason, final CommandResult result) {
        assertNotEquals(0, result.exitCode(), result::output);
        assertTrue(result.output().contains(reason), result::output);
    }
}
