package io.bourse.node.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a campaign does to a healthy cluster before it waits for the recovery.
 *
 * @param sessionCount cluster sessions that a program opens and abandons first
 * @param isHandover   whether a handover begins the first election; otherwise the first trap does
 */
record Episode(int sessionCount, boolean hasSnapshot, boolean isHandover, List<Trap> traps) {
    private static final int EPISODES_PER_CROWD = 40;
    private static final int EPISODES_PER_SNAPSHOT = 10;
    private static final int FURTHER_TRAPS_MAX = 4;
    private static final int DURATION_MS_MIN = 100;
    private static final int DURATION_MS_MAX = 2_000;
    /** Longer than the default leader timeout, so that an election begins. */
    private static final int OPENING_MS_MIN = 650;
    private static final List<Step> ELECTION_STEPS =
        Stream.of(Step.values()).filter(step -> step.compareTo(Step.INIT) > 0).toList();
    private static final List<Step> CANDIDATE_STEPS = ELECTION_STEPS.stream().filter(Step::isOfCandidate).toList();

    /**
     * Defects need faults that fit together, which independent choices seldom do. So half of the traps repeat the one before,
     * and most of the others aim at the candidate, whose failure causes a further election.
     */
    static Episode random(final Random random, final int memberCount, final List<Fault> faults, final int sessionsMax) {
        final boolean isHandover = random.nextBoolean();
        final List<Trap> traps = new ArrayList<>();
        if (!isHandover) {
            traps.add(new Trap(Step.LEADING, false, any(random, faults), random.nextInt(OPENING_MS_MIN, DURATION_MS_MAX / 2),
                Trap.ALL_PEERS));
        }
        Trap trap = null;
        for (int count = random.nextInt(1, FURTHER_TRAPS_MAX + 1); count > 0; count--) {
            final int durationMs = random.nextInt(DURATION_MS_MIN, DURATION_MS_MAX);
            trap = trap != null && random.nextBoolean() ?
                new Trap(trap.step(), trap.isAfterSending(), trap.fault(), durationMs, trap.peers()) :
                new Trap(any(random, random.nextInt(3) == 0 ? ELECTION_STEPS : CANDIDATE_STEPS), random.nextBoolean(),
                    any(random, faults), durationMs, random.nextInt(3) == 0 ? 1 << random.nextInt(memberCount) : Trap.ALL_PEERS);
            traps.add(trap);
        }
        final int sessionCount = random.nextInt(EPISODES_PER_CROWD) == 0 ? random.nextInt(sessionsMax + 1) : 0;
        return new Episode(sessionCount, random.nextInt(EPISODES_PER_SNAPSHOT) == 0, isHandover, traps);
    }

    @Override
    public String toString() {
        return (sessionCount > 0 ? sessionCount + " sessions, " : "") + (hasSnapshot ? "snapshot, " : "") +
            (isHandover ? "handover, " : "") + traps.stream().map(Trap::toString).collect(Collectors.joining(", "));
    }

    private static <T> T any(final Random random, final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
