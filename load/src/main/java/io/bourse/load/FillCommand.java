package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.Outcome;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** {@code ./bourse load fill}. */
@Command(
    name = "fill",
    description = "Create accounts with a deposit and an open bid each, to measure starts, backups and reconcile at size.")
final class FillCommand extends ExchangeCommand {
    private static final int BATCH_ACCOUNTS = 2_000;
    private static final int PROGRESS_ACCOUNTS = 50_000;
    private static final int PRICE_LEVELS = 100;

    @Option(names = "--accounts", paramLabel = "N", required = true, description = "An exchange holds a million in all.")
    private int accounts;

    @Option(names = "--market", paramLabel = "SYMBOL", defaultValue = "SOL_USDC",
        description = "Market that gets the orders. Default: ${DEFAULT-VALUE}")
    private String market;

    @Override
    void run() throws IOException, InterruptedException {
        if (accounts < 1) {
            throw new LoadException("--accounts must be 1 or more, not " + accounts);
        }
        final LoadMarket traded = LoadMarket.of(dataFolder, market);
        traded.exchange().asGateway(GATEWAY_ID, requests -> fill(requests, traded));
    }

    private int fill(final ClusterRequests requests, final LoadMarket traded) {
        final Instrument instrument = traded.instrument();
        final long amount = traded.unitLots() * traded.middleTicks() * instrument.quoteUnitsPerTickLot() * 2;
        int done = 0;
        while (done < accounts) {
            final long[] ids = LoadAccounts.open(requests, Math.min(BATCH_ACCOUNTS, accounts - done));
            final List<CompletableFuture<Outcome>> answers = new ArrayList<>();
            for (final long id : ids) {
                answers.add(requests.depositPlayMoney(id, instrument.quote().assetId(), amount, UUID.randomUUID()));
                answers.add(requests.newOrder(id, instrument.instrumentId(), Side.BUY,
                    NewOrder.limit(TimeInForce.GTC, traded.middleTicks() - 1 - id % PRICE_LEVELS, traded.unitLots(), "")));
            }
            answers.forEach(LoadAccounts::require);
            done += ids.length;
            if (done % PROGRESS_ACCOUNTS == 0 || done == accounts) {
                System.out.printf(Locale.ROOT, "%,d of %,d accounts%n", done, accounts);
            }
        }
        return done;
    }
}
