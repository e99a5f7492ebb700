package io.bourse.benchmarks.failover;

import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.benchmarks.pauses.Timeline;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.load.ExchangeAddress;
import io.bourse.load.LoadMarket;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Keeps makers and takers trading at both gateways of an exchange, and lets events happen to it. */
final class FailoverRun implements AutoCloseable {
    static final int GATEWAYS = 2;
    /** Of each protocol, one maker begins at each gateway. Each maker has one share of the rate, and the takers have one. */
    private static final int SHARES = 2 * GATEWAYS + 1;
    private static final int TAKES_PER_SECOND = 10;
    /** An event includes this time after its end, in which its effects may still arrive. */
    private static final long AFTERMATH_MS = 3_000;
    /** A client has caught up if its newest response is for a request this recent. A taker's requests are 100 ms apart. */
    private static final long LAG_NS_MAX = TimeUnit.MILLISECONDS.toNanos(150);
    private static final long NOTED_WAIT_MS = 1_000;

    private final List<SteadyClient> clients = new ArrayList<>();
    private final List<RestTaker> takers = new ArrayList<>();
    private final Timeline timeline = new Timeline(System.nanoTime());
    private final MeasuredExchange exchange;
    private final Settings settings;
    private final Progress progress;
    private final LoadBalancer balancer;
    private final long warmUpMs;

    /** One occurrence of an event, with its slots in the timeline. */
    record Sample(FailoverEvent event, int fromSlot, int toSlot, double slowestMs, int failed, long cancelledQuotes,
        long elections) {
    }

    FailoverRun(final MeasuredExchange exchange, final int rate, final long warmUpMs, final Progress progress)
        throws IOException, InterruptedException {
        this.exchange = exchange;
        this.warmUpMs = warmUpMs;
        this.progress = progress;
        settings = Settings.ofRunningCluster(exchange.folder());
        exchange.awaitSettled();
        final LoadMarket market = LoadMarket.of(exchange.folder().root(), DemoMarket.all().getFirst().symbol());
        balancer = new LoadBalancer(settings.httpUrls());
        for (int first = 0; first < GATEWAYS; first++) {
            final List<Integer> order = IntStream.range(first, first + GATEWAYS).mapToObj(i -> 1 + i % GATEWAYS).toList();
            final RestClient[] makers = market.newUsers(2);
            clients.add(new JavaMaker(
                order.stream().map(settings::binaryAddress).toList(), makers[0], new Quote(market), rate / SHARES, timeline));
            clients.add(new FixMaker(
                order.stream().map(settings::fixAddress).toList(), makers[1], new Quote(market), rate / SHARES, timeline));
        }
        for (final RestClient taker : market.newUsers(rate / SHARES / TAKES_PER_SECOND)) {
            takers.add(new RestTaker(balancer, taker, market, TAKES_PER_SECOND, timeline));
        }
        clients.addAll(takers);
        clients.forEach(SteadyClient::start);
        Thread.sleep(3 * warmUpMs);
    }

    Timeline timeline() {
        return timeline;
    }

    /** Lets an event happen, and makes the exchange whole again afterwards. */
    Sample measure(final FailoverEvent event) throws InterruptedException {
        exchange.awaitSettled();
        Thread.sleep(warmUpMs);
        awaitCatchUp();
        final RoleProcess leader = exchange.leader();
        final long termId = exchange.leadershipTermId();
        final long cancelledCount = cancelledQuoteCount();
        final int fromSlot = timeline.slot(System.nanoTime());
        cause(event, leader);
        Thread.sleep(AFTERMATH_MS);
        final int toSlot = timeline.slot(System.nanoTime());
        awaitResponses();
        final Sample sample = new Sample(event, fromSlot, toSlot, timeline.slowestMs(fromSlot, toSlot),
            timeline.failedCount(fromSlot, toSlot), cancelledQuoteCount() - cancelledCount, exchange.leadershipTermId() - termId);
        progress.step(String.format(Locale.ROOT, "%s: slowest request %,.0f ms, %,d failed, %,d quotes cancelled, %d elections",
            event.text(), sample.slowestMs(), sample.failed(), sample.cancelledQuotes(), sample.elections()));
        if (event != FailoverEvent.RESTART) {
            leader.process().ifPresent(ProcessHandle::destroyForcibly);
            startAgain(leader);
        }
        return sample;
    }

    /** Ends the trading, and looks up the orders of the takers. */
    StoredOrders finish() throws IOException {
        clients.forEach(SteadyClient::close);
        takers.forEach(SteadyClient::awaitEnd);
        exchange.awaitSettled();
        return StoredOrders.of(ExchangeAddress.of(exchange.folder().root()), takers);
    }

    @Override
    public void close() {
        clients.forEach(SteadyClient::close);
        balancer.close();
    }

    private void cause(final FailoverEvent event, final RoleProcess leader) {
        switch (event) {
            case STOP -> signal(leader, "TERM");
            case KILL -> signal(leader, "KILL");
            case SILENCE -> signal(leader, "STOP");
            default -> restartAll();
        }
    }

    private void restartAll() {
        exchange.run("cluster", "restart");
        for (int number = 1; number <= GATEWAYS; number++) {
            final RoleProcess gateway = new RoleProcess(exchange.folder(), RoleConfiguration.name("gateway", number));
            final String url = settings.httpUrl(number);
            signal(gateway, "TERM");
            startAgain(gateway);
            MeasuredExchange.await("the gateway is ready", () -> LoadBalancer.isReady(url));
        }
    }

    /** The supervisor does not start the process again. */
    private static void signal(final RoleProcess role, final String name) {
        role.dismiss();
        Processes.signal(role.process().orElseThrow(), name);
    }

    private void startAgain(final RoleProcess role) {
        MeasuredExchange.await(role.name() + " has ended", () -> role.process().isEmpty());
        exchange.run("cluster", "start", role.name());
    }

    private void awaitResponses() {
        final long nowNs = System.nanoTime();
        MeasuredExchange.await(
            "the requests have their responses", () -> clients.stream().allMatch(client -> client.hasResponseAfter(nowNs)));
    }

    /** A client that is behind its schedule would add its own queue to the time of the event. */
    private void awaitCatchUp() {
        final long beginNs = System.nanoTime();
        MeasuredExchange.await("the clients have caught up",
            () -> clients.stream().allMatch(client -> client.hasResponseAfter(System.nanoTime() - LAG_NS_MAX)));
        final long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
        if (waitedMs >= NOTED_WAIT_MS) {
            progress.step(String.format(Locale.ROOT, "the clients have needed %,d ms more to catch up", waitedMs));
        }
    }

    private long cancelledQuoteCount() {
        return clients.stream().mapToLong(SteadyClient::cancelledQuoteCount).sum();
    }
}
