package io.bourse.simulator;

import io.bourse.client.ClusterTransport;
import io.bourse.contract.Contracts;
import io.bourse.contract.Rig;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.simulator.cluster.Member;
import io.bourse.simulator.cluster.Transport;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.JdkCalls;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.NettyPort;
import io.bourse.simulator.net.NioSocket;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The stand-ins. It must be loaded by the simulator's loader. */
public final class SimulatedRig implements Rig, Callable<Map<String, List<String>>> {
    private final Scheduler scheduler;
    private final Exchange exchange;
    private final Host host;
    private final ClusterTransport transport;
    private final MarketDataView marketData;

    public SimulatedRig(final long seed) {
        scheduler = new Scheduler(seed);
        JdkCalls.use(scheduler);
        TraceAppender.use(scheduler);
        exchange = new Exchange(scheduler, Path.of("unused"));
        NioSocket.use(exchange.network);
        host = new Host(scheduler, "contracts");
        transport = new Transport(exchange.log, host, "gw-" + GATEWAY_ID);
        marketData = exchange.markets.reader(host, eventSequence -> true);
    }

    /** Runs the contracts on a simulated thread. */
    @Override
    public Map<String, List<String>> call() throws Exception {
        final FutureTask<Map<String, List<String>>> contracts = new FutureTask<>(() -> Contracts.observe(this));
        host.threads().start(contracts);
        scheduler.runFor(TimeUnit.MINUTES.toNanos(2));
        assertEquals(List.of(), scheduler.trace().violations());
        return contracts.get(0, TimeUnit.SECONDS);
    }

    @Override
    public ClusterTransport transport() {
        return transport;
    }

    @Override
    public EventLoops eventLoops() {
        return NettyPort.eventLoops(host, exchange.network);
    }

    @Override
    public int freePort() {
        return 7_000;
    }

    @Override
    public StoredOrders orders() {
        return exchange.orders;
    }

    @Override
    public MarketDataView marketData() {
        return marketData;
    }

    @Override
    public void snapshot() {
        exchange.log.requestSnapshot();
        while (exchange.log.members().stream().anyMatch(member -> member.snapshot().isEmpty())) {
            host.sleep(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Override
    public void stopMembers() {
        exchange.log.members().forEach(member -> member.kill(true));
    }

    @Override
    public void startMembers() {
        exchange.log.members().forEach(Member::start);
    }

    @Override
    public void close() {
        host.kill();
    }
}
