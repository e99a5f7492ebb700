package io.bourse.simulator.client;

import io.bourse.simulator.host.Host;
import io.bourse.simulator.truth.Witness;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Asks every gateway for its health until it is well, as a load balancer does. */
public final class HealthProbe {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The last response of each gateway that has not been well since the last {@link #ask}, by its port. */
    private final Map<Integer, String> sick = new TreeMap<>();
    private final Surroundings world;
    private final Host host;
    private final Witness witness;

    /** Creates a probe that does not ask yet. */
    public HealthProbe(final Surroundings world) {
        this.world = world;
        host = new Host(world.scheduler(), "balancer");
        witness = new Witness(world.truth(), world.calm(), world.scheduler().trace(), host.name(), 0);
    }

    /** Begins to ask. */
    public void ask() {
        for (final int port : world.httpPorts()) {
            sick.put(port, "no response");
            host.threads().start(() -> {
                while (!isWell(port)) {
                    host.sleep(INTERVAL_NS);
                }
                sick.remove(port);
            });
        }
    }

    /** Describes a gateway that has not been well yet. */
    public Optional<String> sickPort() {
        return sick.entrySet().stream().findFirst().map(each -> "port " + each.getKey() + " is not healthy: " + each.getValue());
    }

    private boolean isWell(final int port) {
        try (HttpConnection connection = new HttpConnection(world, witness, port)) {
            final HttpConnection.Response response = connection.exchange("GET", "/api/v1/health", "", "");
            sick.put(port, response.body().toString());
            return response.status() == 200;
        } catch (final IOException failure) {
            sick.put(port, failure.getMessage());
            return false;
        }
    }
}
