package io.bourse.node;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Options of a backup. Arguments may also be read from a file, which is given as {@code @file}. */
@Command(
    name = "cluster-backup", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Continuously copies the cluster's newest snapshot, log and events. Members can be restored from the copy.")
public final class BackupOptions extends DataOptions {
    private static final int QUERY_SECONDS_MAX = 86_400;
    private static final long MEGABYTE = 1024 * 1024;
    private static final long HISTORY_MEGABYTES_MAX = 16L * 1024 * 1024;

    @Option(
        names = "--principal-key-file", required = true, paramLabel = "FILE",
        description = "Key file that authenticates this process to the members as admin-N; readable by its owner only.")
    private Path principalKeyFile;

    @Option(
        names = "--host", defaultValue = "localhost", paramLabel = "HOST",
        description = "Name or address of this host at which members can reach it (default: ${DEFAULT-VALUE}).")
    private String host;

    @Option(
        names = "--query-interval", defaultValue = "600", paramLabel = "SECONDS",
        description = "Interval between checks for a newer snapshot, 1 to 86400 (default: ${DEFAULT-VALUE}).")
    private int querySeconds;

    @Option(
        names = "--event-history", defaultValue = "65536", paramLabel = "MEGABYTES",
        description = "Amount of recent events to retain, 1 to 16777216. Two snapshots are retained, with the log after the " +
            "older one (default: ${DEFAULT-VALUE}).")
    private long eventHistoryMegabytes;

    @Option(
        names = "--once",
        description = "Exit once a snapshot, the log after it and all events up to now are copied.")
    private boolean isOnce;

    Path principalKeyFile() {
        return principalKeyFile;
    }

    String host() {
        return host;
    }

    int querySeconds() {
        return querySeconds;
    }

    long eventHistory() {
        return eventHistoryMegabytes * MEGABYTE;
    }

    boolean isOnce() {
        return isOnce;
    }

    @Override
    protected void validate() {
        requireRange("--query-interval", querySeconds, 1, QUERY_SECONDS_MAX, " seconds");
        requireRange("--event-history", eventHistoryMegabytes, 1, HISTORY_MEGABYTES_MAX, " megabytes");
    }
}
