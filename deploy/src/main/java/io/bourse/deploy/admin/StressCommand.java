package io.bourse.deploy.admin;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code ./bourse stress}. */
@Command(name = "stress", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Shows the liquidations and the losses of the insurance funds if the prices of perpetuals moved at once. " +
        "It needs the key of an operator, and changes nothing.")
public final class StressCommand implements Runnable {
    private static final List<String> COLUMNS = List.of("market", "stressed_price", "liquidated_count", "bankrupt_count",
        "fund_equity", "fund_loss", "uncovered_loss");
    private static final String ROW = "%-18s" + " %17s".repeat(COLUMNS.size() - 1) + "%n";

    @Option(names = "--move", defaultValue = "0", paramLabel = "PERCENT", description = "The move, such as -20. Default: 0")
    private String percent;

    @Option(names = "--market", paramLabel = "SYMBOL", description = "The only perpetual that moves. By default all do.")
    private String market;

    @Option(names = "--brackets", paramLabel = "LIST", description = "Brackets to try on that market, as in its terms.")
    private String brackets;

    @Mixin
    private RestOptions gateway;

    @Override
    public void run() {
        final RestClient.Response response;
        try {
            response = gateway.client().get("/api/v1/admin/perpetuals/stress" + field("?move_percent=", percent) +
                field("&market=", market) + field("&brackets=", brackets));
        } catch (final IOException | UncheckedIOException | IllegalArgumentException e) {
            throw new StartupException("cannot ask " + gateway.url() + ": " + e, e);
        }
        if (!response.isOk()) {
            throw new StartupException(gateway.url() + " responds with the status " + response.status() + ". " +
                response.text("reason"));
        }
        System.out.printf(ROW, COLUMNS.stream().map(name -> name.replace('_', ' ')).toArray());
        response.json().forEach(row -> System.out.printf(ROW, COLUMNS.stream().map(name -> row.path(name).asString()).toArray()));
    }

    private static String field(final String prefix, final String value) {
        return value == null ? "" : prefix + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
