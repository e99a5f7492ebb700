package io.bourse.node;

import picocli.CommandLine.Option;

import static io.bourse.config.ClusterOptions.requireRange;

/** Options for the data that a member keeps on disk, and for its thresholds of free space. */
final class HousekeepingOptions {
    private static final long MEGABYTE = 1024 * 1024;
    private static final long HISTORY_MEGABYTES_MAX = 16L * 1024 * 1024;
    private static final int SEGMENT_MEGABYTES_MIN = 4;
    private static final int SEGMENT_MEGABYTES_MAX = 1024;
    private static final int INTERVAL_SECONDS_MAX = 3_600;
    private static final int STORAGE_PERCENT_MAX = 99;

    @Option(
        names = "--housekeeping-interval", defaultValue = "10", paramLabel = "SECONDS",
        description = "Seconds between checks for data that can be purged, 1 to 3600 (default: ${DEFAULT-VALUE}).")
    private int intervalSeconds;

    @Option(
        names = "--log-history", defaultValue = "1024", paramLabel = "MEGABYTES",
        description = "Amount of log to retain even if snapshots cover it, so that an empty member can copy all of a short log " +
            "from the others; 0 to 16777216 (default: ${DEFAULT-VALUE}).")
    private long logHistoryMegabytes;

    @Option(
        names = "--log-history-max", defaultValue = "65536", paramLabel = "MEGABYTES",
        description = "Maximum log to retain for a member that is down or lagging; a member that needs older log must be " +
            "replaced; at least --log-history, at most 16777216 (default: ${DEFAULT-VALUE}).")
    private long logHistoryMegabytesMax;

    @Option(
        names = "--event-history", defaultValue = "1024", paramLabel = "MEGABYTES",
        description = "Amount of events to retain even if all consumers have read them; 0 to 16777216 (default: " +
            "${DEFAULT-VALUE}).")
    private long eventHistoryMegabytes;

    @Option(
        names = "--event-history-max", defaultValue = "65536", paramLabel = "MEGABYTES",
        description = "Amount of events that may wait for a consumer; beyond it, new orders are rejected until persistence has " +
            "caught up, and market-data loses the older events; at least --event-history, at most 16777216 (default: " +
            "${DEFAULT-VALUE}).")
    private long eventHistoryMegabytesMax;

    @Option(
        names = "--segment-length", defaultValue = "16", paramLabel = "MEGABYTES",
        description = "Length of log and event segment files, which are purged whole; a power of two from 4 to 1024; existing " +
            "recordings keep their length (default: ${DEFAULT-VALUE}).")
    private int segmentMegabytes;

    @Option(
        names = "--storage-warning", defaultValue = "20", paramLabel = "PERCENT",
        description = "Warn when free space on the disk of --data-dir falls below this; 0 to 99, 0: never (default: " +
            "${DEFAULT-VALUE}).")
    private int storageWarningPercent;

    @Option(
        names = "--storage-refusal", defaultValue = "5", paramLabel = "PERCENT",
        description = "Report low storage to the other members when free space is below this; new orders are rejected unless " +
            "a majority has enough space; 0 to --storage-warning, 0: never (default: ${DEFAULT-VALUE}).")
    private int storageRefusalPercent;

    int storageWarningPercent() {
        return storageWarningPercent;
    }

    int storageRefusalPercent() {
        return storageRefusalPercent;
    }

    long intervalMs() {
        return intervalSeconds * 1_000L;
    }

    long logHistory() {
        return logHistoryMegabytes * MEGABYTE;
    }

    long logHistoryMax() {
        return logHistoryMegabytesMax * MEGABYTE;
    }

    long eventHistory() {
        return eventHistoryMegabytes * MEGABYTE;
    }

    long eventHistoryMax() {
        return eventHistoryMegabytesMax * MEGABYTE;
    }

    int segmentLength() {
        return (int) (segmentMegabytes * MEGABYTE);
    }

    void validate() {
        requireRange("--housekeeping-interval", intervalSeconds, 1, INTERVAL_SECONDS_MAX, " seconds");
        requireRange("--log-history", logHistoryMegabytes, 0, HISTORY_MEGABYTES_MAX, " megabytes");
        requireRange("--log-history-max", logHistoryMegabytesMax, logHistoryMegabytes, HISTORY_MEGABYTES_MAX,
            " megabytes, from --log-history on");
        requireRange("--event-history", eventHistoryMegabytes, 0, HISTORY_MEGABYTES_MAX, " megabytes");
        requireRange("--event-history-max", eventHistoryMegabytesMax, eventHistoryMegabytes, HISTORY_MEGABYTES_MAX,
            " megabytes, from --event-history on");
        requireRange("--storage-warning", storageWarningPercent, 0, STORAGE_PERCENT_MAX, " percent");
        requireRange("--storage-refusal", storageRefusalPercent, 0, storageWarningPercent,
            " percent, at most --storage-warning");
        requireRange("--segment-length", segmentMegabytes, SEGMENT_MEGABYTES_MIN, SEGMENT_MEGABYTES_MAX, " megabytes");
        if (Integer.bitCount(segmentMegabytes) != 1) {
            throw new IllegalArgumentException("--segment-length must be a power of two, not " + segmentMegabytes);
        }
    }
}
