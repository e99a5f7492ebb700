package io.bourse.system;

import java.util.Locale;

/** The kinds of fault that a campaign can inject. */
enum FaultKind {
    KILL_LEADER, KILL_FOLLOWER, KILL_GATEWAY, KILL_MARKET_DATA, KILL_PERSISTENCE, KILL_MEMBERS, KILL_EVERYTHING,
    POWER_LOSS,
    PAUSE_LEADER, PAUSE_FOLLOWER, PAUSE_GATEWAY, PAUSE_MARKET_DATA, PAUSE_PERSISTENCE,
    ISOLATE_LEADER, ISOLATE_FOLLOWER, MUTE_LEADER, DEAFEN_LEADER, MUTE_FOLLOWER, PARTIAL_PARTITION, ISOLATE_GATEWAY,
    LOSS, DUPLICATES, LINK_FLAP,
    DISK_FULL, DISK_ERROR, TORN_TAIL, FLIPPED_BYTE, LOST_DISK,
    CLOCK_STEP, KILL_IN_SNAPSHOT, KILL_AFTER_SNAPSHOT,
    REDIS_KILL, REDIS_PAUSE, REDIS_FLUSH, POSTGRES_KILL, POSTGRES_PAUSE, KILL_IN_TRANSACTION,
    POSTGRES_FAILOVER, POSTGRES_RESTORE, POSTGRES_DROP,
    KILL_WALLET, PAUSE_WALLET,
    HAND_OVER, STOP_LEADER, STOP_GATEWAY, KILL_IN_HANDOVER, ISOLATE_IN_HANDOVER, DELAYED_HANDOVER, DELAYED_KILL;

    /** Name on the command line, such as {@code kill-leader}. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the fault stops all members, so that they restart without a leader. */
    boolean isColdStart() {
        return this == KILL_MEMBERS || this == KILL_EVERYTHING || this == POWER_LOSS;
    }

    /** Whether PostgreSQL or a member loses its data, and may have to store or execute the whole run again. */
    boolean needsReplay() {
        return this == POSTGRES_FAILOVER || this == POSTGRES_RESTORE || this == POSTGRES_DROP || this == LOST_DISK ||
            this == FLIPPED_BYTE;
    }

    boolean needsChain() {
        return this == KILL_WALLET || this == PAUSE_WALLET;
    }

    /** Whether a member is killed, paused or disconnected from another one, so that it must catch up with the log afterwards. */
    boolean takesMemberAway() {
        return switch (this) {
            case KILL_GATEWAY, KILL_MARKET_DATA, KILL_PERSISTENCE, PAUSE_GATEWAY, PAUSE_MARKET_DATA, PAUSE_PERSISTENCE,
                ISOLATE_GATEWAY, DUPLICATES, REDIS_KILL, REDIS_PAUSE, REDIS_FLUSH, POSTGRES_KILL, POSTGRES_PAUSE,
                KILL_IN_TRANSACTION, POSTGRES_FAILOVER, POSTGRES_RESTORE, POSTGRES_DROP, KILL_WALLET, PAUSE_WALLET,
                STOP_GATEWAY -> false;
            default -> true;
        };
    }

    static FaultKind of(final String text) {
        return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
