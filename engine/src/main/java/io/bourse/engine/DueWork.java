package io.bourse.engine;

import java.util.Arrays;

/** Work that every command and timer does first: expiries, dead-man timers, lost clients and deadlines of instruments. */
class DueWork {
    /** After this time without use, client sessions and quote sets are removed from a crowded table. It outlasts holidays. */
    private static final long UNUSED_NS = 7 * 86_400_000_000_000L;

    private final Limits limits;
    private final Expiries expiries;
    private final TriggeredStops triggered;
    private final ClientSessions clientSessions;
    private final QuoteSets quoteSets;
    private DueTask[] tasks = {};

    DueWork(
        final Limits limits, final Expiries expiries, final TriggeredStops triggered, final ClientSessions clientSessions,
        final QuoteSets quoteSets) {
        this.limits = limits;
        this.expiries = expiries;
        this.triggered = triggered;
        this.clientSessions = clientSessions;
        this.quoteSets = quoteSets;
    }

    DueWork add(final DueTask task) {
        tasks = Arrays.copyOf(tasks, tasks.length + 1);
        tasks[tasks.length - 1] = task;
        return this;
    }

    /** Processes the work that is due at engine time, up to the limit per command. The next command continues. */
    void run() {
        final long nowNs = expiries.nowNs;
        if (expiries.alarm.dueNs <= nowNs) {
            runTasks(nowNs);
        }
        reclaim(nowNs - UNUSED_NS);
        triggered.beginCommand();
    }

    void reclaim(final long untilNs) {
        clientSessions.reclaim(untilNs);
        quoteSets.reclaim(untilNs);
    }

    /** Apart from {@link #run}, so that what every command executes has no loops. */
    private void runTasks(final long nowNs) {
        int budget = limits.of(Limit.EXPIRIES_PER_COMMAND);
        for (final DueTask task : tasks) {
            if (task.nextDeadlineNs() <= nowNs) {
                budget -= task.runDue(nowNs, budget);
            }
        }
        expiries.alarm.dueNs = firstDeadlineNs();
    }

    /** When there is work again, ns; engine time if work was left over, Long.MAX_VALUE for never. */
    long nextDeadlineNs() {
        return triggered.isReady() ? expiries.nowNs : Math.max(expiries.nowNs, firstDeadlineNs());
    }

    private long firstDeadlineNs() {
        long firstNs = Long.MAX_VALUE;
        for (final DueTask task : tasks) {
            firstNs = Math.min(firstNs, task.nextDeadlineNs());
        }
        return firstNs;
    }
}
