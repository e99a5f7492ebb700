package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Restarted roles have compiled their order path when they serve, although nobody sends an order to this exchange. A warm-up has
 * a time limit, so it gets that far only while no other test takes the cores.
 */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("operations")
final class WarmUpSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final List<String> MEMBERS = List.of("member-0", "member-1", "member-2");
    private static final List<Part> GATEWAY_PATH = List.of(new Part("io.bourse.gateway.transport.identity.", 20),
        new Part("io.bourse.gateway.api.rest.", 26), new Part("io.bourse.gateway.api.binary.", 32),
        new Part("io.bourse.gateway.api.fix.", 110), new Part("io.bourse.gateway.trading.reports.", 110));
    private static final List<Part> MEMBER_PATH = List.of(new Part("io.bourse.engine.", 330),
        new Part("io.bourse.engine.Amendments.", 3), new Part("io.bourse.engine.QuoteCommands.", 3));
    /** Only a leader runs it. Every request passes through it, so the JVM has many occasions to compile it. */
    private static final Part INGRESS = new Part("io.aeron.cluster.ConsensusModuleAgent.onIngressMessage(", 1);
    /** A gateway's logon and the confirmations of consumers are events too. A warm-up has thousands. */
    private static final int RESTART_EVENTS_MAX = 20;

    /**
     * The methods whose names begin with a prefix. While its compiler is busy, the JVM passes over about one method in ten, and
     * they differ from run to run. So a part counts as warm with a number of compiled methods that is well below the usual one.
     */
    private record Part(String prefix, int compiledMin) {
        boolean isWarm(final Set<String> compiled) {
            return countIn(compiled) >= compiledMin;
        }

        long countIn(final Set<String> compiled) {
            return compiled.stream().filter(method -> method.startsWith(prefix)).count();
        }
    }

    @Test
    void shouldCompileTheOrderPathBeforeARestartedRoleServes() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster("warm-up", "--gateways=2", "--no-demo", "--no-restart")) {
            exchange.up();
            assertCold(exchange, "gateway-2", GATEWAY_PATH);
            assertCold(exchange, "member-0", MEMBER_PATH);
            final JsonNode before = exchange.observer().state();

            assertWarmWhenReady(exchange);
            final JsonNode after = exchange.observer().state();
            assertEquals(before.get("account_count").asLong(), after.get("account_count").asLong());
            assertEquals(before.get("open_order_count").asLong(), after.get("open_order_count").asLong());
            assertTrue(after.get("event_sequence").asLong() - before.get("event_sequence").asLong() <= RESTART_EVENTS_MAX,
                "the state was " + before + ", then " + after);

            Figures.note("cluster restart --all with warm-ups: " + exchange.command("restart", "--all").ok().elapsedMs() + " ms");
            assertWarm(exchange, "gateway", GATEWAY_PATH);
            for (final String member : MEMBERS) {
                assertWarm(exchange, member, MEMBER_PATH);
                assertWarm(exchange, member, List.of(INGRESS));
                assertFalse(log(exchange, member).contains("bourse-warm-up"), "the log shows the scratch exchange");
            }
            assertEquals(List.of("0"), exchange.database().texts("select count(*) from orders"));
            assertColdAfterCrash(exchange);
        }
    }

    private static void assertWarmWhenReady(final ExchangeProcess exchange) throws IOException {
        final RestClient gateway = RestClient.anonymous("http://127.0.0.1:" + (exchange.httpPort() + 1));
        exchange.kill("gateway-2");
        exchange.command("start", "gateway-2").ok();
        Await.until("gateway-2 to be ready", PATIENCE, () -> gateway.get("/api/v1/ready").isOk());
        final String log = log(exchange, "gateway-2");
        final int endIndex = log.indexOf("the warm-up has ended");
        assertTrue(endIndex >= 0, log);
        assertTrue(endIndex < log.lastIndexOf("listens at"), log);
        assertWarm(exchange, "gateway-2", GATEWAY_PATH);
    }

    private static void assertColdAfterCrash(final ExchangeProcess exchange) throws IOException {
        final int knownLength = log(exchange, "member-1").length();
        exchange.kill("member-1");
        exchange.command("start", "1").ok();
        Await.until("member-1 to start", PATIENCE, () -> log(exchange, "member-1").indexOf("started in", knownLength) >= 0);
        assertFalse(log(exchange, "member-1").substring(knownLength).contains("is warmed up"));
    }

    private static void assertCold(final ExchangeProcess exchange, final String role, final List<Part> path) {
        final Set<String> compiled = compiled(exchange, role);
        for (final Part part : path) {
            assertFalse(part.isWarm(compiled), role + " has compiled " + part.countIn(compiled) + " methods of " + part);
        }
    }

    private static void assertWarm(final ExchangeProcess exchange, final String role, final List<Part> path) {
        final Set<String> compiled = compiled(exchange, role);
        for (final Part part : path) {
            assertTrue(part.isWarm(compiled), role + " has compiled " + part.countIn(compiled) + " methods of " + part);
        }
    }

    /** The methods for which the process of a role has machine code, without the classes that the JVM makes for lambdas. */
    private static Set<String> compiled(final ExchangeProcess exchange, final String role) {
        final String code = exchange.run(List.of(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
            Long.toString(exchange.process(role).orElseThrow().pid()), "Compiler.codelist")).ok().output();
        return Stream.of(code.split("\\s+")).filter(word -> !word.contains("$$Lambda")).collect(Collectors.toSet());
    }

    private static String log(final ExchangeProcess exchange, final String role) throws IOException {
        return Files.readString(exchange.data().resolve("log").resolve(role + ".log"));
    }
}
