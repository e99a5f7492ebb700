package io.bourse.benchmarks;

/** The figures of one start of a {@link ClusterSubject}, in the order of the report. */
enum Figure {
    WARM_UP("warm-up, s", "warmUpSeconds", false),
    RATE("messages/s", "messagesPerSecond", true),
    STORED_RATE("  until all are stored", "storedPerSecond", true),
    STORED_BYTES("  bytes stored per message", "storedBytesPerMessage", false),
    EVENT_BYTES("  bytes of events per message", "eventBytesPerMessage", false),
    RATE_IDLE("  cores idle, %", "highestIdlePercent", false),
    REJECTED("  rejected, %", "rejectedPercent", false),
    SUSTAINED_RATE("  sustained", "sustainedPerSecond", true),
    SUSTAINED_LAG("    consumers behind, most ms", "sustainedLagMs", false),
    SUSTAINED_IDLE("    cores idle, %", "sustainedIdlePercent", false),
    RATE_P50("at that rate: p50 us", "highestP50Us", true),
    RATE_P99("at that rate: p99 us", "highestP99Us", true),
    BACKLOG_RATE("messages/s into a backlog", "backlogPerSecond", false),
    MARKET_DATA_RATE("  market-data reads it at", "marketDataPerSecond", false),
    MARKET_DATA_IDLE("    cores idle, %", "marketDataIdlePercent", false),
    PERSISTENCE_RATE("  persistence stores it at", "persistencePerSecond", false),
    PERSISTENCE_IDLE("    cores idle, %", "persistenceIdlePercent", false),
    BACKLOG_RATIO("  the slower one, to its making", "consumersToBacklog", false),
    P50("at 1,000/s: p50 us", "p50Us", true),
    P99("at 1,000/s: p99 us", "p99Us", true),
    WINDOW_P99("  in the median window", "medianWindowP99Us", true),
    WORST_P99("  in the worst window", "worstWindowP99Us", true),
    P999("at 1,000/s: p99.9 us", "p999Us", true),
    IDLE("  cores idle, %", "idlePercent", false),
    COLD_P50("  p50 after the start, to warm", "coldToWarm", false),
    FAST_P50("at 10,000/s: p50 us", "fastP50Us", true),
    FAST_P99("at 10,000/s: p99 us", "fastP99Us", true),
    FAST_IDLE("  cores idle, %", "fastIdlePercent", false),
    QUIET_P50("at 100/s: p50 us", "quietP50Us", true),
    FLUSHES("  disk flushes per message", "flushesPerMessage", false),
    QUIET_IDLE("  cores idle, %", "quietIdlePercent", false),
    SWITCHES("  context switches/s", "contextSwitchesPerSecond", true),
    CPU("CPU us per message", "cpuUsPerMessage", true),
    CPU_WITH_LOAD("  with the load generator", "cpuUsPerMessageWithLoad", true);

    final String title;
    final String key;
    /** Whether the report has its ratio to the reference. */
    final boolean isCompared;

    Figure(final String title, final String key, final boolean isCompared) {
        this.title = title;
        this.key = key;
        this.isCompared = isCompared;
    }
}
