package io.bourse.engine.oracle;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** Runs consecutive seeds until one fails. {@link MutantLoader} loads this class by name. */
public final class FuzzProbe implements java.util.function.LongFunction<String> {
    private static final int COMMANDS = 1_000;
    /** Fixed, because other seeds may need more than the budget to reach a rare defect. */
    private static final long FIRST_SEED = 1_000_000;

    /** Describes the first difference, or returns null if none is found within the CPU time budget. */
    @Override
    public String apply(final long budgetNs) {
        // Use CPU time, so that the result does not depend on machine load.
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        final long endNs = threads.getCurrentThreadCpuTime() + budgetNs;
        for (long seed = FIRST_SEED; threads.getCurrentThreadCpuTime() < endNs; seed++) {
            final FuzzCase.Failure failure = FuzzCase.run(seed, COMMANDS, null);
            if (failure != null) {
                return "seed " + (seed - FIRST_SEED) + " command " + failure.commands().size() + ": " +
                    failure.commands().get(failure.commands().size() - 1).kind();
            }
        }
        return null;
    }
}
