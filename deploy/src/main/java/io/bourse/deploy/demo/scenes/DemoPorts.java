package io.bourse.deploy.demo.scenes;

import io.bourse.deploy.config.Ports;
import picocli.CommandLine.Option;

/** The ports of the temporary exchange of a demonstration. */
final class DemoPorts {
    @Option(names = "--http-port", paramLabel = "PORT", defaultValue = "0",
        description = "TCP port of REST and WebSocket on 127.0.0.1. Default: a free one")
    private int httpPort;

    @Option(names = "--binary-port", paramLabel = "PORT", defaultValue = "0",
        description = "TCP port of the binary protocol on 127.0.0.1. FIX is 10 above, the operator's page 10 below. "
            + "Default: a free one")
    private int binaryPort;

    @Option(names = "--cluster-port-base", paramLabel = "PORT", defaultValue = "0",
        description = "First of 100 UDP ports per member on 127.0.0.1. Default: the first free block from 9000")
    private int clusterPortBase;

    /** Throws {@link StartupException} if a port is invalid or in use. */
    Chosen choose(final int members) {
        final int http = httpPort == 0 ? Ports.freeTcpPort(0) : httpPort;
        Ports.requireValid(http, binaryPort, clusterPortBase);
        Ports.requireFreeHttpPort(http);
        return new Chosen(http, Ports.binaryPort(binaryPort, http), Ports.clusterPortBase(clusterPortBase, members));
    }

    record Chosen(int http, int binary, int clusterBase) {
    }
}
