package io.bourse.deploy.admin;

import io.bourse.client.rest.EventFeedClient;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.process.StartupException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Prints the event feed as JSON Lines. */
@Command(name = "events", mixinStandardHelpOptions = true, sortOptions = false,
    description = {"Prints trades, orders, ledger entries, payments and positions as JSON Lines, oldest first. For example:",
        "  ./bourse operator add reports --role viewer --out reports.json",
        "  ./bourse events --key reports.json --types trade,fill --follow",
        "Each line has a cursor, with which a later run continues after it."})
public final class EventsCommand implements Callable<Integer> {
    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Longer than the gateways need to find that a cursor belongs to a lost history. */
    private static final Duration FOLLOWING_PATIENCE = Duration.ofMinutes(10);

    @Option(names = "--cursor", paramLabel = "CURSOR",
        description = "Continue after the event with this cursor; now skips the past. Default: the first event")
    private String cursor;

    @Option(names = "--types", split = ",", paramLabel = "TYPE",
        description = "Some of account, order, trade, fill, prevented_match, ledger, payment and position. Default: all")
    private List<String> types = List.of();

    @Option(names = "--follow", description = "Wait for new events until Ctrl-C, also across restarts and failovers.")
    private boolean isFollowing;

    @Mixin
    private RestOptions gateway;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final List<RestClient> gateways = gateway.clients();
        if (gateways.getFirst().apiKey().isEmpty()) {
            throw new StartupException("give --key; ./bourse operator add reports --role viewer --out reports.json creates a " +
                "key that can only read");
        }
        try {
            // A wrong address is reported at once, and only an exchange that has responded is waited for.
            EventFeedClient.Page page = new EventFeedClient(gateways, types, PATIENCE).read(cursor, Duration.ZERO);
            final EventFeedClient feed = new EventFeedClient(gateways, types, isFollowing ? FOLLOWING_PATIENCE : PATIENCE);
            print(page);
            while (!System.out.checkError() && (isFollowing || !page.isCurrent())) {
                page = feed.read(page.cursor(), isFollowing ? WAIT : Duration.ZERO);
                print(page);
            }
            return 0;
        } catch (final EventFeedClient.FeedException failure) {
            throw new StartupException(failure.getMessage(), failure);
        }
    }

    private static void print(final EventFeedClient.Page page) throws IOException {
        final ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (final JsonNode event : page.events()) {
            lines.writeBytes(RestClient.JSON.writeValueAsBytes(event));
            lines.write('\n');
        }
        lines.writeTo(System.out);
        System.out.flush();
    }
}
