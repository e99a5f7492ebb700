package io.bourse.client;

import io.bourse.config.ClusterOptions;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Command-line options of every process that connects to the members: its key and its media driver. */
public abstract class ClientOptions extends ClusterOptions {
    @Option(names = "--principal-key-file", required = true, paramLabel = "FILE",
        description = "Key file that authenticates this process to the cluster (gw-N for a gateway, md-N for market-data, " +
            "persist-N for persistence); readable by its owner only.")
    private Path principalKeyFile;

    @Option(names = "--aeron-dir", paramLabel = "DIR",
        description = "Folder of a running media driver. Without it the process embeds a driver.")
    private String aeronDir;

    /** File with the key with which this process authenticates to the cluster. */
    public final Path principalKeyFile() {
        return principalKeyFile;
    }

    /** Directory of a running media driver; null to start an embedded one. */
    public final String aeronDir() {
        return aeronDir;
    }
}
