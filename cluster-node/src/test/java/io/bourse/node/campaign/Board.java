package io.bourse.node.campaign;

import io.bourse.config.ClusterEndpoints;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file that a campaign and its members share in memory. It holds the traps, the state of every link, and what each member
 * reports about itself. Times are those of {@link System#currentTimeMillis}.
 */
final class Board {
    static final int TRAPS_MAX = 8;

    private static final int MEMBERS_MAX = ClusterEndpoints.MAX_MEMBERS;
    private static final int TRAP_LENGTH = 5;
    private static final int NEXT_TRAP = 0;
    private static final int TRAP_END = 1;
    private static final int ELECTION_COUNT = 2;
    private static final int FAULT_END_MS = 3;
    private static final int TRAPS = 4;
    private static final int VICTIMS = TRAPS + TRAPS_MAX * TRAP_LENGTH;
    private static final int STEPS = VICTIMS + TRAPS_MAX;
    private static final int COMMIT_POSITIONS = STEPS + MEMBERS_MAX;
    private static final int PAUSE_ENDS = COMMIT_POSITIONS + MEMBERS_MAX;
    private static final int DROP_ENDS = PAUSE_ENDS + MEMBERS_MAX;
    private static final int DELAY_ENDS = DROP_ENDS + MEMBERS_MAX * MEMBERS_MAX;
    private static final int LENGTH = DELAY_ENDS + MEMBERS_MAX * MEMBERS_MAX;
    private static final Step[] ALL_STEPS = Step.values();

    private final UnsafeBuffer cells;

    Board(final Path file) {
        cells = new UnsafeBuffer(Files.exists(file) ? IoUtil.mapExistingFile(file.toFile(), "board") :
            IoUtil.mapNewFile(file.toFile(), (long) LENGTH * Long.BYTES));
    }

    /** Replaces the traps. Each waits until the one before it has struck. */
    void arm(final List<Trap> traps) {
        // The numbers of traps only grow, so a member cannot claim a trap that has been replaced while it looked at it.
        final long first = (get(TRAP_END) / TRAPS_MAX + 1) * TRAPS_MAX;
        set(NEXT_TRAP, first);
        for (int i = 0; i < traps.size(); i++) {
            final Trap trap = traps.get(i);
            final int cell = TRAPS + i * TRAP_LENGTH;
            set(cell, trap.step().ordinal());
            set(cell + 1, trap.isAfterSending() ? 1 : 0);
            set(cell + 2, trap.fault().ordinal());
            set(cell + 3, trap.durationMs());
            set(cell + 4, trap.peers());
        }
        set(TRAP_END, first + traps.size());
    }

    /** The next trap, if it waits at this step and no other member has claimed it. */
    Optional<Trap> claim(final Step step, final int memberId) {
        final long next = get(NEXT_TRAP);
        final int cell = TRAPS + (int) (next % TRAPS_MAX) * TRAP_LENGTH;
        if (next >= get(TRAP_END) || get(cell) != step.ordinal()) {
            return Optional.empty();
        }
        final Trap trap =
            new Trap(step, get(cell + 1) != 0, Fault.values()[(int) get(cell + 2)], get(cell + 3), (int) get(cell + 4));
        if (!cells.compareAndSetLong(NEXT_TRAP * Long.BYTES, next, next + 1)) {
            return Optional.empty();
        }
        set(VICTIMS + (int) (next % TRAPS_MAX), memberId);
        extendFaults(System.currentTimeMillis() + (trap.fault() == Fault.KILL ? 0 : trap.durationMs()));
        return Optional.of(trap);
    }

    /** How many of the armed traps have struck. */
    int struckCount() {
        return (int) (get(NEXT_TRAP) % TRAPS_MAX);
    }

    /** The member that a trap has struck. */
    int victim(final int trapIndex) {
        return (int) get(VICTIMS + trapIndex);
    }

    /** The time at which the last fault ends. */
    long faultEndMs() {
        return get(FAULT_END_MS);
    }

    void extendFaults(final long endMs) {
        raise(FAULT_END_MS, endMs);
    }

    /** Ends the pause of a member and the faults of its links ahead of time. */
    void heal(final int memberId) {
        set(PAUSE_ENDS + memberId, 0);
        for (int other = 0; other < MEMBERS_MAX; other++) {
            set(DROP_ENDS + memberId * MEMBERS_MAX + other, 0);
            set(DROP_ENDS + other * MEMBERS_MAX + memberId, 0);
        }
        set(FAULT_END_MS, System.currentTimeMillis());
    }

    void pause(final int memberId, final long endMs) {
        set(PAUSE_ENDS + memberId, endMs);
    }

    boolean isPaused(final int memberId) {
        return get(PAUSE_ENDS + memberId) > System.currentTimeMillis();
    }

    void drop(final int fromId, final int toId, final long endMs) {
        raise(DROP_ENDS + fromId * MEMBERS_MAX + toId, endMs);
    }

    boolean isDropped(final int fromId, final int toId) {
        return get(DROP_ENDS + fromId * MEMBERS_MAX + toId) > System.currentTimeMillis();
    }

    void delay(final int fromId, final int toId, final long endMs) {
        raise(DELAY_ENDS + fromId * MEMBERS_MAX + toId, endMs);
    }

    /** How long the link still holds its packets back. The result is not positive for a healthy link. */
    long delayMs(final int fromId, final int toId) {
        return get(DELAY_ENDS + fromId * MEMBERS_MAX + toId) - System.currentTimeMillis();
    }

    void onElected() {
        cells.getAndAddLong(ELECTION_COUNT * Long.BYTES, 1);
    }

    /** The number of ballots that a member has won. */
    long electionCount() {
        return get(ELECTION_COUNT);
    }

    void state(final int memberId, final Step state) {
        set(STEPS + memberId, state.ordinal());
    }

    /** The state of the member's election, or its role outside of one. */
    Step state(final int memberId) {
        return ALL_STEPS[(int) get(STEPS + memberId)];
    }

    void onCommit(final int memberId, final long position) {
        raise(COMMIT_POSITIONS + memberId, position);
    }

    /** The highest commit position that the member has ever had. */
    long commitPosition(final int memberId) {
        return get(COMMIT_POSITIONS + memberId);
    }

    private void raise(final int cell, final long value) {
        long present = get(cell);
        while (present < value && !cells.compareAndSetLong(cell * Long.BYTES, present, value)) {
            present = get(cell);
        }
    }

    private long get(final int cell) {
        return cells.getLongVolatile(cell * Long.BYTES);
    }

    private void set(final int cell, final long value) {
        cells.putLongVolatile(cell * Long.BYTES, value);
    }
}
