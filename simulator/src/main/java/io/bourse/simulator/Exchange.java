package io.bourse.simulator;

import io.bourse.accounts.data.Command;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.config.Principal;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.users.Registry;
import io.bourse.gateway.users.Users;
import io.bourse.media.Core;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.simulator.client.Customer;
import io.bourse.simulator.client.Market;
import io.bourse.simulator.client.Workload;
import io.bourse.simulator.cluster.ReplicatedLog;
import io.bourse.simulator.cluster.Transport;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;
import io.bourse.simulator.store.MarketStore;
import io.bourse.simulator.store.OrderStore;
import io.bourse.simulator.truth.Truth;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The simulated exchange: three members, two stores and two gateways, and an operator who has set them up. */
final class Exchange {
    private static final int GATEWAY_COUNT = 2;
    /** The operator has a session of its own, as another gateway would. */
    private static final int OPERATOR_GATEWAY_ID = GATEWAY_COUNT + 1;
    private static final long DEPOSIT = 1_000_000_000_000L;
    private static final List<SelfTradePrevention> DEFAULT_PREVENTIONS = List.of(
        SelfTradePrevention.NONE, SelfTradePrevention.NONE, SelfTradePrevention.EXPIRE_TAKER, SelfTradePrevention.EXPIRE_MAKER);

    final Scheduler scheduler;
    final Network network;
    final ReplicatedLog log;
    final Truth truth;
    final OrderStore orders;
    final MarketStore markets;
    final List<GatewayProcess> gateways;
    private final Host operatorHost;
    private final Path masterKeyFile;
    private ClusterRequests operator;

    Exchange(final Scheduler scheduler, final Path masterKeyFile) {
        this.scheduler = scheduler;
        this.masterKeyFile = masterKeyFile;
        network = new Network(scheduler);
        log = new ReplicatedLog(scheduler);
        truth = new Truth(scheduler);
        log.events().observe(truth::onPacket);
        orders = new OrderStore(scheduler, truth);
        markets = new MarketStore(scheduler, log.events());
        gateways = IntStream.rangeClosed(1, GATEWAY_COUNT).mapToObj(id -> new GatewayProcess(id, this, masterKeyFile)).toList();
        operatorHost = new Host(scheduler, "operator");
    }

    /** Defines the markets, creates customers with money, and starts the gateways. */
    CompletableFuture<List<Customer>> setUp(final int customerCount) {
        final CompletableFuture<List<Customer>> customers = new CompletableFuture<>();
        operatorHost.threads().start(() -> {
            final ClusterAgent agent = new ClusterAgent(OPERATOR_GATEWAY_ID,
                new Transport(log, operatorHost, Principal.GATEWAY.named(OPERATOR_GATEWAY_ID)),
                ClusterAgentConfiguration.DEFAULT_REQUEST_DEADLINE_NS, Core.SHARED);
            agent.start();
            operator = agent.requests();
            final Registry registry = Registry.of(operator);
            done(operator.operator().declareExchangeKind(ExchangeKind.REAL));
            registry.execute(new Command.Open());
            defineMarkets();
            final Users users = new Users(registry, masterKeyFile, Duration.ZERO);
            final List<Customer> created = Stream.generate(() -> newCustomer(users)).limit(customerCount).toList();
            gateways.forEach(GatewayProcess::start);
            customers.complete(created);
        });
        return customers;
    }

    /** Changes the state of a market, and tries again until that is confirmed. */
    CompletableFuture<Void> setState(final Market market, final InstrumentState state) {
        return CompletableFuture.runAsync(() -> {
            while (operator.operator().setInstrumentState(market.id(), state).exceptionally(failure -> null).join() == null) {
                operatorHost.sleep(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }, operatorHost.threads()::start);
    }

    private void defineMarkets() {
        Market.ASSETS.forEach(symbol -> done(operator.operator().defineAsset(symbol, Market.DECIMALS)));
        for (final Market market : Market.values()) {
            done(operator.operator().defineInstrument(new OperatorRequests.InstrumentDefinition(market.name(),
                market.baseAssetId(), Market.QUOTE_ASSET_ID, Market.TICK_UNITS, Market.LOT_UNITS, 1, 1_000_000, 1_000_000, 0,
                DEPOSIT, 200, 1_000, 0, InstrumentState.TRADING, new OperatorRequests.PriceBand(0, false, Workload.MIDDLE, 0))));
        }
    }

    private Customer newCustomer(final Users users) {
        final UUID userId = JdkCalls.randomUUID();
        final Users.NewKey key = users.signUp(userId, null, null, false);
        final long accountId = users.user(userId).orElseThrow().accountId();
        for (int assetId = 1; assetId <= Market.ASSETS.size(); assetId++) {
            done(operator.deposit(accountId, assetId, DEPOSIT, JdkCalls.randomUUID()));
        }
        final SelfTradePrevention prevention = scheduler.pick(DEFAULT_PREVENTIONS);
        done(operator.setSelfTradePrevention(accountId, prevention));
        return new Customer(accountId, key.apiKey(), key.apiSecret(), DEPOSIT, prevention);
    }

    private static void done(final CompletableFuture<Outcome> command) {
        RequestErrors.awaitOk(command);
    }
}
