package io.bourse.simulator;

import io.bourse.accounts.data.Command;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.config.Principal;
import io.bourse.gateway.business.users.MasterKeyRotation;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.media.Core;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.Limit;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.simulator.client.Connection;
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
import io.bourse.simulator.truth.Calm;
import io.bourse.simulator.truth.Truth;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The simulated exchange: three members, two stores and two gateways, and an operator who has set them up. */
public final class Exchange {
    static final String MASTER_KEY = "master-key";

    private static final int GATEWAY_COUNT = 2;
    /** The operator has a session of its own, as another gateway would. */
    private static final int OPERATOR_GATEWAY_ID = GATEWAY_COUNT + 1;
    private static final List<FaultKind> OWN_FAULTS =
        List.of(FaultKind.ELECTION, FaultKind.MEMBER_KILLED, FaultKind.MAJORITY_LOST,
        FaultKind.EGRESS_LOST, FaultKind.SNAPSHOT, FaultKind.GATEWAY_KILLED, FaultKind.GATEWAY_PAUSED, FaultKind.GATEWAY_CUT_OFF,
        FaultKind.POSTGRES_LAGS, FaultKind.POSTGRES_FAILS);
    /** Restored members execute their log again before anybody connects. */
    private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(1);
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
    PerpetualOperator perpetual;
    Users.NewKey viewerKey;
    private final Host operatorHost;
    private final Path masterKeyFile;
    private final Faults ownFaults;
    private ClusterRequests operator;
    private Registry registry;
    private Users users;
    private boolean isReady;

    /** The committed log at one moment. */
    public record Backup(ReplicatedLog.Prefix log) {
    }

    /** @param folder has the master key */
    public Exchange(final Scheduler scheduler, final Path folder) {
        this(scheduler, folder.resolve(MASTER_KEY), ReplicatedLog.Prefix.NONE);
    }

    private Exchange(final Scheduler scheduler, final Path masterKeyFile, final ReplicatedLog.Prefix restored) {
        this.scheduler = scheduler;
        this.masterKeyFile = masterKeyFile;
        network = new Network(scheduler);
        log = new ReplicatedLog(scheduler, restored);
        truth = new Truth(scheduler);
        log.events().observe(truth::onPacket);
        orders = new OrderStore(scheduler, truth);
        markets = new MarketStore(scheduler, log.events());
        gateways = IntStream.rangeClosed(1, GATEWAY_COUNT).mapToObj(id -> new GatewayProcess(id, this, masterKeyFile)).toList();
        operatorHost = new Host(scheduler, "operator");
        ownFaults = new Faults(this, new Calm(scheduler), List.of());
    }

    /** Declares a real exchange, lets the operator's thread set it up, and starts the gateways. */
    public void open(final Runnable setUp) {
        start(0, () -> {
            done(operator.operator().declareExchangeKind(ExchangeKind.REAL));
            registry().execute(new Command.Open());
            setUp.run();
        });
    }

    /** Defines the markets, creates customers with money, and starts the gateways. */
    CompletableFuture<List<Customer>> setUp(final int customerCount) {
        final CompletableFuture<List<Customer>> customers = new CompletableFuture<>();
        open(() -> {
            defineMarkets();
            viewerKey = newViewerKey();
            customers.complete(Stream.generate(this::newCustomer).limit(customerCount).toList());
        });
        return customers;
    }

    /** Creates an operator's key that can only read. */
    private Users.NewKey newViewerKey() {
        final UUID userId = JdkCalls.randomUUID();
        users.create(userId, null, null, Users.Role.VIEWER);
        return users.apiKeys().createKey(userId, new Users.KeyTerms("viewer", Users.Role.VIEWER.scopes(), null), null);
    }

    /** Whether the operator has started the gateways. */
    public boolean isReady() {
        return isReady;
    }

    /** The operator's session with the members. Its calls block. */
    public ClusterRequests requests() {
        return operator;
    }

    /** Users and custody, through the operator's session. */
    public Registry registry() {
        return registry;
    }

    /** The users, through the operator's session. */
    public Users users() {
        return users;
    }

    /** What the members' events say. */
    public Truth truth() {
        return truth;
    }

    /** Passes each packet of events to an observer. */
    public void observe(final Consumer<DirectBuffer> observer) {
        log.events().observe(observer);
    }

    /** Connects the running process to the HTTP port of any gateway. */
    public Connection connect() throws IOException {
        final List<GatewayProcess> listening = gateways.stream().filter(each -> isReady && each.isListening()).toList();
        return new Connection(network, scheduler.pick(listening.isEmpty() ? gateways : listening).httpPort());
    }

    /** Resets the connections of a client that was killed. */
    public void onKilled(final Host client) {
        network.onKilled(client);
    }

    /** Injects a fault of the members, the gateways or PostgreSQL. Returns false if there is nothing that could have it. */
    public boolean injectFault() {
        return isReady && ownFaults.inject(scheduler.pick(OWN_FAULTS));
    }

    /** Whether those faults have ended. */
    public boolean areFaultsOver() {
        return ownFaults.areAllOver();
    }

    /** Takes a backup. */
    public Backup backUp() {
        return new Backup(log.prefix());
    }

    /** Kills all processes, and starts another exchange from a backup. */
    public Exchange restore(final Backup backup) {
        gateways.stream().filter(each -> isReady).forEach(GatewayProcess::kill);
        log.members().forEach(member -> member.kill(false));
        operatorHost.kill();
        final Exchange restored = new Exchange(scheduler, masterKeyFile, backup.log());
        restored.start(RECOVERY_NS, () -> { });
        return restored;
    }

    private void start(final long delayNs, final Runnable setUp) {
        operatorHost.threads().start(() -> {
            operatorHost.sleep(delayNs);
            final ClusterAgent agent = new ClusterAgent(OPERATOR_GATEWAY_ID,
                new Transport(log, operatorHost, Principal.GATEWAY.named(OPERATOR_GATEWAY_ID)),
                ClusterAgentConfiguration.DEFAULT_REQUEST_DEADLINE_NS, Core.SHARED);
            agent.start();
            operator = agent.requests();
            registry = Registry.of(operator);
            users = new Users(registry, masterKeyFile, Duration.ZERO);
            setUp.run();
            gateways.forEach(GatewayProcess::start);
            isReady = true;
        });
    }

    /** Changes the state of a market, and tries again until that is confirmed. */
    CompletableFuture<Void> setState(final Market market, final InstrumentState state) {
        return CompletableFuture.runAsync(() -> {
            while (operator.operator().setInstrumentState(market.id(), state).exceptionally(failure -> null).join() == null) {
                operatorHost.sleep(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }, operatorHost.threads()::start);
    }

    /** Cancels all orders of an account. */
    CompletableFuture<Void> cancelAll(final long accountId) {
        return CompletableFuture.runAsync(() -> done(operator.cancelAll(accountId, 0, null, 0)), operatorHost.threads()::start);
    }

    /** Lets each command do only one step of due work, so that even a small market is delisted by many commands. */
    CompletableFuture<Void> divideDueWork() {
        return CompletableFuture.runAsync(() -> {
            while (operator.operator().setLimit(Limit.EXPIRIES_PER_COMMAND, 1).exceptionally(failure -> null).join() == null) {
                operatorHost.sleep(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }, operatorHost.threads()::start);
    }

    /** One of the two commands of a rotation. */
    interface RotationStep {
        void run(MasterKeyRotation rotation) throws IOException;
    }

    /** Runs the step until the members have confirmed it. Like the command, each attempt reads the key file anew. */
    CompletableFuture<Void> rotateKey(final RotationStep step) {
        return CompletableFuture.runAsync(() -> {
            while (true) {
                try {
                    step.run(new Users(registry, masterKeyFile, Duration.ZERO).masterKeyRotation(List.of()));
                    return;
                } catch (final CompletionException noLeader) {
                    operatorHost.sleep(TimeUnit.MILLISECONDS.toNanos(100));
                } catch (final IOException | RuntimeException failure) {
                    scheduler.trace().violation(operatorHost.name(), "The rotation of the master key has failed: " + failure);
                    return;
                }
            }
        }, operatorHost.threads()::start);
    }

    private void defineMarkets() {
        Market.ASSETS.forEach(symbol -> done(operator.operator().defineAsset(symbol, Market.DECIMALS)));
        done(operator.operator().defineInstrument(definition(Market.SOL_USDC)));
        done(operator.operator().defineInstrument(definition(Market.ETH_USDC)));
        perpetual = new PerpetualOperator(scheduler, operatorHost, operator);
        perpetual.list(definition(Market.PERPETUAL));
    }

    private static OperatorRequests.InstrumentDefinition definition(final Market market) {
        final boolean isSpot = market != Market.PERPETUAL;
        return new OperatorRequests.InstrumentDefinition(market.toString(), market.baseAssetId(), Market.QUOTE_ASSET_ID,
            Market.TICK_UNITS, Market.LOT_UNITS, 1, 1_000_000, 1_000_000, 0, DEPOSIT, 200, 1_000, isSpot ? 0 : 200,
            InstrumentState.TRADING, new OperatorRequests.PriceBand(0, false, isSpot ? Workload.MIDDLE : 0, 0));
    }

    private Customer newCustomer() {
        final UUID userId = JdkCalls.randomUUID();
        final Users.NewKey key = users.signUp(userId, null, null, false);
        final long accountId = users.user(userId).orElseThrow().accountId();
        for (int assetId = 1; assetId <= Market.ASSETS.size(); assetId++) {
            done(operator.deposit(accountId, assetId, DEPOSIT, JdkCalls.randomUUID()));
        }
        final SelfTradePrevention prevention = scheduler.pick(DEFAULT_PREVENTIONS);
        // A new account has this mode already.
        if (prevention != SelfTradePrevention.EXPIRE_MAKER) {
            done(operator.setSelfTradePrevention(accountId, prevention));
        }
        perpetual.fund(accountId);
        return new Customer(accountId, key.apiKey(), key.apiSecret(), DEPOSIT, prevention);
    }

    private static void done(final CompletableFuture<Outcome> command) {
        RequestErrors.awaitOk(command);
    }
}
