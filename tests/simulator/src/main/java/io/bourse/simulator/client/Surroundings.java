package io.bourse.simulator.client;

import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;
import io.bourse.simulator.truth.Calm;
import io.bourse.simulator.truth.Truth;

import java.util.List;

/**
 * What all clients of a run share.
 *
 * @param httpPorts the HTTP port of each gateway; its other ports are at fixed distances from it
 */
public record Surroundings(
    Scheduler scheduler, Network network, Truth truth, Calm calm, Workload workload, List<Integer> httpPorts) {
    /** The distance of the port of the binary protocol from the HTTP port. */
    public static final int BINARY_OFFSET = 1_000;
    /** The distance of the FIX port from the HTTP port. */
    public static final int FIX_OFFSET = 1_010;

    int anyHttpPort() {
        return scheduler.pick(httpPorts);
    }
}
