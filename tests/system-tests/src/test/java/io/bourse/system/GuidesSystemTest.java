package io.bourse.system;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.bourse.system.Hosts.ROOT;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Executes the shell examples of the pages that need only one machine, with other ports and another data folder. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("operations")
final class GuidesSystemTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)\n```sh\n(.*?\n)```");

    @TempDir
    private Path folder;

    @Test
    void shouldTradeAndSurviveTheLeaderAsTheTourSays() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("tour")) {
            assertSays(follow(exchange, "evaluate/tour.md"), "\"order_status\":\"FILLED\"", "\"bids\"", "taker_side", "DOWN");
        }
    }

    @Test
    void shouldSignRetryQuoteListAndRestoreAsTheGuidesSay() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("guides")) {
            exchange.up();

            final String client = follow(exchange, "clients/rest.md", "clients/retries.md", "clients/market-making.md");
            assertSays(client, "\"client_order_id\":\"first\"", "\"client_order_id\":\"second\"", "\"rejected\":[]");
            assertFalse(client.replaceFirst("\"code\":\"ALREADY_RECEIVED\"", "").contains("\"code\""), client);
            assertSays(client, "ALREADY_RECEIVED");

            follow(exchange, "operate/markets.md", "operate/backup.md");
            assertSays(exchange.operator().get("/api/v1/markets").ok().body(), "LINK_USDC");
            assertSays(exchange.operator().get("/api/v1/admin/withdrawal-pause").ok().body(), "\"paused_since\":1");
        }
    }

    /** Runs the examples of the pages in one shell, which ends at the first command that fails. Returns its output. */
    private String follow(final ExchangeProcess exchange, final String... pages) throws IOException {
        final StringBuilder script = new StringBuilder("""
            set -e
            cd '%s'
            bourse() {
              case "$1 ${2:-}" in
                api*) set -- "$@" --url %s ;;
                up* | 'cluster up') set -- "$@" --data '%3$s' --http-port %4$d --cluster-port-base %5$d ;;
                *) set -- "$@" --data '%3$s' ;;
              esac
              bash '%6$s' "$@"
            }
            """.formatted(folder, exchange.url(), exchange.data(), exchange.httpPort(), exchange.clusterPortBase(),
            ROOT.resolve("bourse")));
        for (final String page : pages) {
            final String examples = EXAMPLE.matcher(Files.readString(ROOT.resolve("docs").resolve(page))).results()
                .map(example -> example.group(1)).collect(Collectors.joining());
            assertFalse(examples.isEmpty(), page + " has no example");
            script.append(examples.replace("./bourse ", "bourse ").replace("http://127.0.0.1:8080", exchange.url()));
        }
        return exchange.run(List.of("bash", "-c", script.toString())).ok().output();
    }

    private static void assertSays(final String output, final String... texts) {
        for (final String text : texts) {
            assertTrue(output.contains(text), () -> text + " is missing in: " + output);
        }
    }
}
