package io.bourse.benchmarks.pauses;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Row;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.MarginChange;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.process.Progress;
import io.bourse.load.LoadAccounts;
import io.bourse.load.LoadMarket;
import io.bourse.schema.MarginAction;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Fills an exchange. Each user has a name, a password, a balance and an open bid, and every tenth one has a position. */
public final class Population {
    /** The market of the bids. */
    public static final DemoMarket MARKET = DemoMarket.all().getLast();

    private static final int GATEWAY_ID = 60;
    /** The timed requests queue behind one batch at most. */
    private static final int BATCH_USERS = 25;
    private static final int PROGRESS_USERS = 50_000;
    private static final int USERS_PER_POSITION = 10;
    private static final int PRICE_LEVELS = 10_000;
    private static final long DEPOSIT = 1_000_000_000;
    private static final int INDEX_WAIT_SECONDS_MAX = 60;
    private static final Executor NEXT_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
    private static final String PASSWORD_HASH = "$argon2id$v=19$m=19456,t=2,p=1$" + "s".repeat(22) + "$" + "h".repeat(43);

    private final LoadMarket spot;
    private final Instrument perpetual;
    private final Progress progress;
    private int userCount;

    Population(final LoadMarket spot, final Instrument perpetual, final Progress progress) {
        this.spot = spot;
        this.perpetual = perpetual;
        this.progress = progress;
    }

    /** Lists the perpetual, and keeps its index fresh until the executor is closed. */
    public static Population of(
        final MeasuredExchange exchange, final ScheduledExecutorService background, final Progress progress)
        throws IOException, InterruptedException {
        final DemoSetup setup =
            new DemoSetup(RestClient.anonymous(exchange.httpUrl()), DemoCredentials.open(exchange.folder().credentials()));
        setup.listPerpetual(Map.of());
        MeasuredExchange.await("the perpetual has an index", () -> reportIndex(setup));
        background.scheduleWithFixedDelay(() -> reportIndex(setup), 0, 1, TimeUnit.SECONDS);
        exchange.awaitSettled();
        return new Population(LoadMarket.of(exchange.folder().root(), MARKET.symbol()),
            LoadMarket.of(exchange.folder().root(), DemoMarket.PERPETUAL.symbol()).instrument(), progress);
    }

    public void growTo(final int wantedCount) throws IOException, InterruptedException {
        spot.exchange().asGateway(GATEWAY_ID, requests -> {
            while (userCount < wantedCount) {
                add(requests, Math.min(BATCH_USERS, wantedCount - userCount));
                if (userCount % PROGRESS_USERS == 0) {
                    progress.step(String.format(Locale.ROOT, "%,d of %,d accounts", userCount, wantedCount));
                }
            }
            return userCount;
        });
    }

    private static boolean reportIndex(final DemoSetup setup) {
        try {
            return setup.reportIndex(DemoMarket.PERPETUAL, DemoMarket.PERPETUAL.startTicks()).isOk();
        } catch (final UncheckedIOException gatewayRestarts) {
            return false;
        }
    }

    private void add(final ClusterRequests requests, final int count) {
        final List<CompletableFuture<Outcome>> users = IntStream.range(userCount, userCount + count)
            .mapToObj(number -> "user" + number + "@example.com")
            .map(name -> new Command.CreateUser(UUID.randomUUID(), name, name, PASSWORD_HASH, Row.User.TRADER, true, null, null))
            .map(command -> requests.changeAccounts(Codec.encode(command))).toList();
        final List<CompletableFuture<Outcome>> answers = new ArrayList<>();
        for (final CompletableFuture<Outcome> user : users) {
            final long accountId = LoadAccounts.require(user).subjectId();
            answers.add(requests.depositPlayMoney(accountId, spot.instrument().quote().assetId(), DEPOSIT, UUID.randomUUID()));
            answers.add(requests.newOrder(accountId, spot.instrument().instrumentId(), Side.BUY,
                NewOrder.limit(TimeInForce.GTC, MARKET.startTicks() - userCount % PRICE_LEVELS, 1, "")));
            if (userCount % USERS_PER_POSITION == 0) {
                answers.addAll(openPosition(requests, accountId));
            }
            userCount++;
        }
        answers.forEach(LoadAccounts::require);
    }

    /** Each seller trades with the buyer before it. */
    private List<CompletableFuture<Outcome>> openPosition(final ClusterRequests requests, final long accountId) {
        final Side side = userCount / USERS_PER_POSITION % 2 == 0 ? Side.BUY : Side.SELL;
        return List.of(
            requests.depositPlayMoney(accountId, perpetual.quote().assetId(), DEPOSIT, UUID.randomUUID()),
            requests.perpetuals().change(accountId, MarginChange.in(perpetual, MarginAction.TRANSFER, DEPOSIT)),
            withFreshIndex(INDEX_WAIT_SECONDS_MAX, () -> requests.newOrder(accountId, perpetual.instrumentId(), side,
                NewOrder.limit(TimeInForce.GTC, DemoMarket.PERPETUAL.startTicks(), 1, ""))));
    }

    /** A long pause of the exchange makes the index stale. The benchmark must outlast such a pause in order to report it. */
    private static CompletableFuture<Outcome> withFreshIndex(
        final int secondsLeft, final Supplier<CompletableFuture<Outcome>> request) {
        return request.get().thenCompose(outcome -> {
            final CompletableFuture<Outcome> response = CompletableFuture.completedFuture(outcome);
            final boolean isRepeated = outcome.code() == ResultCode.STALE_INDEX && secondsLeft > 0;
            return isRepeated ? response.thenComposeAsync(_ -> withFreshIndex(secondsLeft - 1, request), NEXT_SECOND) : response;
        });
    }
}
