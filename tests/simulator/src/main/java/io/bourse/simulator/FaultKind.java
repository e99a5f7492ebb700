package io.bourse.simulator;

/** The faults of a simulation. */
enum FaultKind {
    ELECTION(true),
    /** The leader commits what it has accepted, and a follower takes over at once. */
    HANDOVER(false),
    MEMBER_KILLED(true),
    /** Every member dies and loses the events that were not synced. */
    POWER_LOSS(true),
    /** A member reaches gateways, but not the other members. */
    MEMBER_ISOLATED(true),
    MAJORITY_LOST(true),
    EGRESS_LOST(true),
    /** The live feed of a gateway has gaps, and the recordings that fill them reach it late. Replies overtake the events. */
    EVENTS_DELAYED(true),
    SNAPSHOT(false),
    /** Members die, with or without their power, while they write a snapshot in the background. */
    SNAPSHOT_INTERRUPTED(true),
    GATEWAY_KILLED(true),
    GATEWAY_STOPPED(true),
    /** A gateway moves its clients to the other one before it stops. */
    GATEWAY_DRAINED(true),
    /** All gateways start again at once while Redis does not respond, so clients meet gateways that are still starting. */
    COLD_START(true),
    GATEWAY_PAUSED(true),
    GATEWAY_CUT_OFF(true),
    /** A connection breaks after a random byte, and both ends are told. */
    CONNECTION_RESET(false),
    /** A connection breaks after a random byte, and its ends hear nothing for a while. */
    CONNECTION_SILENT(true),
    SLOW_READER(true),
    CLIENT_PAUSED(true),
    FIX_SEQUENCE_RESET(false),
    FIX_RESEND(true),
    POSTGRES_LAGS(false),
    POSTGRES_FAILS(false),
    REDIS_LAGS(false),
    REDIS_FAILS(false),
    /** The clock of a member or a gateway steps forward or back, and later returns. */
    CLOCK_STEP(false),
    /** The operator halts a market or holds an auction. */
    MARKET_HALTED(false),
    /** The index of the perpetual jumps, which liquidates positions. */
    INDEX_JUMPS(false),
    FEEDER_STOPPED(false),
    /** The perpetual is reduce-only or isolated-only. */
    PERPETUAL_RESTRICTED(false),
    /** The operator rotates the master key, restarts the gateways for it, and repeats a step that another fault interrupts. */
    KEY_ROTATED(true);

    /** Whether reports and responses may be late because of it. */
    final boolean excusesDelay;

    FaultKind(final boolean excusesDelay) {
        this.excusesDelay = excusesDelay;
    }
}
