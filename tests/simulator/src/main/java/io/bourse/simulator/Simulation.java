package io.bourse.simulator;

import io.bourse.schema.InstrumentState;
import io.bourse.simulator.client.BinaryClient;
import io.bourse.simulator.client.Customer;
import io.bourse.simulator.client.FeedClient;
import io.bourse.simulator.client.FixClient;
import io.bourse.simulator.client.FuturesClient;
import io.bourse.simulator.client.HealthProbe;
import io.bourse.simulator.client.Market;
import io.bourse.simulator.client.ModelClient;
import io.bourse.simulator.client.Surroundings;
import io.bourse.simulator.client.V1Client;
import io.bourse.simulator.client.V3Client;
import io.bourse.simulator.client.Veteran;
import io.bourse.simulator.client.Workload;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.loader.Run;
import io.bourse.simulator.net.NioSocket;
import io.bourse.simulator.truth.Calm;
import io.bourse.trading.BookDepth;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One run. It consists of rounds. Each round chooses a few kinds of faults and injects them while the clients trade. Then the
 * clients stop trading, and everything must recover within {@link #RECOVERY_NS_MAX}.
 */
final class Simulation {
    /** How long after the end of the last fault every gateway is healthy and every client agrees with the engine. */
    static final long RECOVERY_NS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** The longest time that the faults of a round may take to end. */
    private static final long HEALING_NS_MAX = TimeUnit.SECONDS.toNanos(120);
    private static final int CUSTOMER_COUNT = 7;
    private static final int BURST_COUNT = 5;
    private static final int ROUND_FAULTS_MAX = 60;
    private static final long TRADING_NS = TimeUnit.SECONDS.toNanos(4);

    /** A FIX gateway has stored the confirmation of a report within this time. */
    private static final long CONFIRMATION_NS = TimeUnit.SECONDS.toNanos(7);

    private final Scheduler scheduler;
    private final Exchange exchange;
    private final Calm calm;
    private final Surroundings world;
    private List<ModelClient> clients = List.of();
    private List<Long> accountIds = List.of();
    private HealthProbe probe;
    private FeedClient feed;
    private int faultCount;
    private long longestRecoveryNs;

    Simulation(final Scheduler scheduler, final Path folder) {
        this.scheduler = scheduler;
        exchange = new Exchange(scheduler, folder);
        calm = new Calm(scheduler);
        world = new Surroundings(scheduler, exchange.network, exchange.truth, calm, new Workload(scheduler),
            exchange.gateways.stream().map(GatewayProcess::httpPort).toList());
        NioSocket.use(exchange.network);
    }

    Run run(final long seed, final int wantedFaults) {
        final Trace trace = scheduler.trace();
        start();
        drainInTurn();
        final Faults faults = new Faults(exchange, calm, clients);
        while (faultCount < wantedFaults && !trace.hasViolations()) {
            runRound(faults, Math.min(wantedFaults - faultCount, scheduler.random().nextInt(2, ROUND_FAULTS_MAX)));
        }
        if (!trace.hasViolations()) {
            EngineCheck.compare(exchange);
        }
        if (!trace.hasViolations()) {
            returnAfterArchiving(faults);
        }
        if (!trace.hasViolations()) {
            delist();
        }
        return scheduler.result(seed, faultCount, longestRecoveryNs);
    }

    private void start() {
        final CompletableFuture<List<Customer>> setUp = exchange.setUp(CUSTOMER_COUNT + 2);
        if (!scheduler.runUntil(setUp::isDone, RECOVERY_NS_MAX, () -> scheduler.trace()
            .violation("", "The exchange does not start."))) {
            return;
        }
        accountIds = setUp.join().stream().map(Customer::accountId).toList();
        final Iterator<Customer> customers = setUp.join().iterator();
        clients = List.of(new BinaryClient("binary-1", customers.next(), world, BookDepth.LEVELS),
            new BinaryClient("binary-2", customers.next(), world, BookDepth.ORDERS),
            new FixClient("fix-1", customers.next(), world, "1", scheduler.chance(0.5)),
            new FixClient("fix-2", customers.next(), world, "desk", scheduler.chance(0.5)),
            new V1Client("api-v1", customers.next(), world), new V3Client("api-v3", customers.next(), world),
            new FuturesClient("fapi", customers.next(), world));
        clients.forEach(ModelClient::watchRequests);
        probe = new HealthProbe(world);
        feed = new FeedClient(world, exchange.viewerKey.apiKey(), exchange.viewerKey.apiSecret());
        calm.disturb();
        runVeteran(customers.next(), customers.next());
        clients.forEach(ModelClient::start);
        feed.start();
        recover();
        calm.restore();
    }

    /** It comes before the others trade, so that each step of the gateways is one that the veteran has caused. */
    private void runVeteran(final Customer maker, final Customer taker) {
        probe.ask();
        scheduler.runUntil(() -> probe.sickPort().isEmpty(), RECOVERY_NS_MAX,
            () -> scheduler.trace().violation("", "A gateway does not become healthy."));
        final Veteran veteran = new Veteran(maker, world, new OldAccount(exchange, maker.accountId(), taker.accountId()));
        veteran.start();
        scheduler.runUntil(veteran::isDone, HEALING_NS_MAX,
            () -> scheduler.trace().violation("", "The maker with an old account does not finish."));
    }

    /** Restarts the gateways as an upgrade does. It comes first, because no other fault may be left that would excuse a loss. */
    private void drainInTurn() {
        calm.disturb();
        calm.plan(true);
        exchange.gateways.stream().takeWhile(_ -> !scheduler.trace().hasViolations()).forEach(this::drain);
        calm.plan(false);
        calm.restore();
    }

    /** A burst and an election shortly before the clients are sent away leave requests that the gateway must wait for. */
    private void drain(final GatewayProcess gateway) {
        scheduler.trace().note(Trace.FAULT, "a planned drain begins: " + gateway.host().name());
        clients.forEach(client -> client.trade(true));
        final CompletableFuture<Void> drained = gateway.drain();
        scheduler.runFor(TimeUnit.SECONDS.toNanos(GatewayProcess.DRAIN_SECONDS) - scheduler.durationNs(50, 250));
        clients.forEach(client -> client.hurry(BURST_COUNT));
        if (scheduler.chance(0.75)) {
            exchange.log.forceElection();
        }
        scheduler.runUntil(drained::isDone, HEALING_NS_MAX, () -> scheduler.trace().violation("", "A gateway does not drain."));
        clients.forEach(client -> client.trade(false));
        gateway.start();
        recover();
    }

    /** Few kinds at a time make their rare combinations likely. Some rounds have only faults that excuse no delay. */
    private void runRound(final Faults faults, final int count) {
        final boolean isCalm = scheduler.chance(0.25);
        final List<FaultKind> kinds = new ArrayList<>(List.of(FaultKind.values()));
        kinds.removeIf(kind -> isCalm && kind.excusesDelay);
        Collections.shuffle(kinds, scheduler.random());
        final List<FaultKind> chosen = kinds.subList(0, scheduler.random().nextInt(3, Math.min(kinds.size(), 10)));
        clients.forEach(client -> client.trade(true));
        final int endCount = faultCount + count;
        while (faultCount < endCount && !scheduler.trace().hasViolations()) {
            scheduler.runFor(scheduler.durationNs(10, 5_000));
            faultCount += faults.inject(scheduler.pick(chosen)) ? 1 : 0;
        }
        scheduler.runFor(scheduler.durationNs(500, 5_000));
        clients.forEach(client -> client.trade(false));
        scheduler.runUntil(faults::areAllOver, HEALING_NS_MAX,
            () -> scheduler.trace().violation("", "A gateway does not stop, or a command of the operator is never confirmed."));
        final long endNs = scheduler.nowNs();
        recover();
        longestRecoveryNs = Math.max(longestRecoveryNs, scheduler.nowNs() - endNs);
    }

    /** While the FIX clients are away, the members delete the entries of their orders, which then trade, end and are archived. */
    private void returnAfterArchiving(final Faults faults) {
        final List<ModelClient> away = clients.stream().filter(FixClient.class::isInstance).toList();
        final long oldestEvent = exchange.truth.eventSequence();
        clients.forEach(client -> client.trade(true));
        scheduler.runUntil(() -> clients.stream().allMatch(client -> needsNoEventThrough(oldestEvent, client)),
            HEALING_NS_MAX, () -> scheduler.trace().violation("", "A client cannot enter any order."));
        clients.forEach(client -> client.trade(false));
        recover();
        scheduler.runFor(CONFIRMATION_NS);

        calm.disturb();
        away.forEach(client -> client.host().pause());
        exchange.truth.onRemovedBefore(oldestEvent);
        exchange.log.events().removeBefore(oldestEvent);
        faults.restartGateways();
        clients.forEach(client -> client.trade(true));
        scheduler.runFor(TRADING_NS);
        clients.forEach(client -> client.trade(false));
        away.forEach(client -> exchange.cancelAll(client.accountId()));
        scheduler.runFor(TimeUnit.SECONDS.toNanos(1));
        exchange.orders.archive();
        away.forEach(client -> client.host().resume());
        recover();
        calm.restore();
    }

    /** The client of /fapi never asks for earlier reports, and it may have no margin left for an order. */
    private boolean needsNoEventThrough(final long eventSequence, final ModelClient client) {
        return client instanceof FuturesClient || exchange.truth.account(client.accountId()).newestEntry() > eventSequence;
    }

    /** A delisting is final, so it comes last. Timers must finish it, although the leader changes in the middle. */
    private void delist() {
        calm.disturb();
        final CompletableFuture<Void> delisted = exchange.divideDueWork().thenCompose(any -> CompletableFuture.allOf(
            exchange.setState(Market.SOL_USDC, InstrumentState.DELISTED),
            exchange.setState(Market.ETH_USDC, InstrumentState.DELISTED),
            exchange.setState(Market.PERPETUAL, InstrumentState.DELISTED))).thenRun(() -> {
                scheduler.trace().count(hasOpenOrders() ? "delisting interrupted" : "delisting at once");
                scheduler.after(0, () -> exchange.log.leader().ifPresent(leader -> exchange.log.forceElection()));
            });
        scheduler.runUntil(() -> delisted.isDone() && !hasOpenOrders(), RECOVERY_NS_MAX,
            () -> scheduler.trace().violation("", "A delisted market keeps open orders."));
        recover();
        EngineCheck.compare(exchange);
    }

    private boolean hasOpenOrders() {
        return accountIds.stream().anyMatch(id -> !exchange.truth.account(id).openOrders().isEmpty());
    }

    private void recover() {
        final String limit = TimeUnit.NANOSECONDS.toSeconds(RECOVERY_NS_MAX) + " s after the last fault, ";
        probe.ask();
        final int feedCount = exchange.truth.feed().size();
        scheduler.runUntil(() -> probe.sickPort().isEmpty() && feed.hasHandled(feedCount) &&
            clients.stream().allMatch(client -> client.difference().isEmpty()), RECOVERY_NS_MAX, () -> {
                if (!feed.hasHandled(feedCount)) {
                    scheduler.trace().violation("feed", limit + "the reader of the feed lacks events.");
                }
                probe.sickPort().ifPresent(port -> scheduler.trace().violation("", limit + "the gateway at " + port + "."));
                clients.forEach(client -> client.difference().ifPresent(difference -> scheduler.trace().violation(
                    difference.subject().isEmpty() ? client.host().name() : difference.subject(),
                    limit + "the client " + client.host().name() + " " + difference.text() + ".")));
            });
    }
}
