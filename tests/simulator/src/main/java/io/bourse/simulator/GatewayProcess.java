package io.bourse.simulator;

import io.bourse.config.Principal;
import io.bourse.gateway.Backends;
import io.bourse.gateway.Gateway;
import io.bourse.gateway.GatewayOptions;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.simulator.client.Surroundings;
import io.bourse.simulator.cluster.Transport;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.net.NettyPort;
import quickfix.Session;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A gateway that can be killed and started again. */
final class GatewayProcess {
    /** Well below the 10 s that the members give the clients of a lost gateway, so that the checks can tell the two apart. */
    static final int DRAIN_SECONDS = 6;

    private final int id;
    private final Exchange exchange;
    private final GatewayOptions options;
    private Host host;
    private Transport transport;
    private Gateway gateway;
    private boolean isStopping;

    GatewayProcess(final int id, final Exchange exchange, final Path masterKeyFile) {
        this.id = id;
        this.exchange = exchange;
        // The options name stores and a key that the stand-ins replace.
        options = GatewayOptions.parse(new String[] {"--gateway-id", "" + id, "--http-port", "" + httpPort(),
            "--binary-port", "" + (httpPort() + Surroundings.BINARY_OFFSET), "--fix-port",
            "" + (httpPort() + Surroundings.FIX_OFFSET),
            "--master-key-file", masterKeyFile.toString(), "--principal-key-file", "unused", "--postgres-url", "unused",
            "--address-delay", "0", "--report-memory", "1", "--request-weight-per-minute", "1000000", "--connections-per-address",
            "1000", "--drain-seconds", "" + DRAIN_SECONDS});
    }

    int httpPort() {
        return 8_079 + id;
    }

    Host host() {
        return host;
    }

    Transport transport() {
        return transport;
    }

    boolean isRunning() {
        return !host.isKilled() && !isStopping;
    }

    /** Starts its process, which listens a moment later, or beside another gateway when it is ready. */
    void start() {
        final Host process = new Host(exchange.scheduler, "gateway-" + id);
        final Freshness freshness = new Freshness();
        host = process;
        transport = new Transport(exchange.log, process, Principal.GATEWAY.named(id));
        gateway = null;
        isStopping = false;
        final Backends backends = new Backends(transport, () -> NettyPort.eventLoops(process, exchange.network),
            () -> exchange.gateways.stream().anyMatch(GatewayProcess::isListening), freshness,
            exchange.markets.reader(process, freshness::isFresh), exchange.orders, null, null, null, Map.of());
        process.threads().start(() -> gateway = Gateway.launch(options, backends));
    }

    void kill() {
        host.kill();
        exchange.network.onKilled(host);
        forgetFixSessions();
    }

    /** QuickFIX/J lists all open sessions in a static field. The gateway never reads it, and it would keep killed ones alive. */
    private static void forgetFixSessions() {
        try {
            final Field sessions = Session.class.getDeclaredField("sessions");
            sessions.setAccessible(true);
            ((Map<?, ?>) sessions.get(null)).clear();
        } catch (final ReflectiveOperationException changed) {
            throw new IllegalStateException(changed);
        }
    }

    /** Stops it as SIGINT does. Until that is complete it is not {@link #isRunning}, so no other fault chooses it. */
    CompletableFuture<Void> stop() {
        return stopAfter(() -> { });
    }

    /** Stops it as SIGTERM does. */
    CompletableFuture<Void> drain() {
        return stopAfter(gateway::drain);
    }

    private CompletableFuture<Void> stopAfter(final Runnable first) {
        final Gateway stopping = gateway;
        isStopping = true;
        return CompletableFuture.runAsync(() -> {
            first.run();
            stopping.close();
        }, host.threads()::start).thenRun(this::kill);
    }

    /** Whether it has started and is not stopping. */
    boolean isListening() {
        return isRunning() && gateway != null;
    }
}
