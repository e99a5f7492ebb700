package io.bourse.engine;

/** Work that every command and timer does first: expiries, dead-man timers, lost clients and deadlines of instruments. */
final class DueWork {
    /** After this time without use, client sessions and quote sets are removed from a crowded table. It outlasts holidays. */
    private static final long UNUSED_NS = 7 * 86_400_000_000_000L;

    private final Limits limits;
    private final Expiries expiries;
    private final TriggeredStops triggered;
    private final OrderLifecycle lifecycle;
    private final AccountCommands accountCommands;
    private final ClientSessions clientSessions;
    private final InstrumentTable instruments;
    private final InstrumentCommands instrumentCommands;
    private final QuoteSets quoteSets;
    private final Rules rules;

    DueWork(
        final Limits limits, final Expiries expiries, final TriggeredStops triggered, final OrderLifecycle lifecycle,
        final AccountCommands accountCommands, final ClientSessions clientSessions, final InstrumentTable instruments,
        final InstrumentCommands instrumentCommands, final QuoteSets quoteSets, final Rules rules) {
        this.limits = limits;
        this.expiries = expiries;
        this.triggered = triggered;
        this.lifecycle = lifecycle;
        this.accountCommands = accountCommands;
        this.clientSessions = clientSessions;
        this.instruments = instruments;
        this.instrumentCommands = instrumentCommands;
        this.quoteSets = quoteSets;
        this.rules = rules;
    }

    /** Processes the work that is due at engine time, up to the limit per command. The next command continues. */
    void run() {
        final long nowNs = expiries.nowNs;
        if (expiries.alarm.dueNs <= nowNs) {
            endOrders();
            if (instruments.nextDeadlineNs() <= nowNs) {
                instrumentCommands.runDue();
            }
            expiries.alarm.dueNs = firstDeadlineNs();
        }
        if (rules.since(RuleLevel.V0_9)) {
            clientSessions.reclaim(nowNs - UNUSED_NS);
            quoteSets.reclaim(nowNs - UNUSED_NS);
        }
        triggered.beginCommand();
    }

    /** Apart from {@link #run}, so that what every command executes has no loops. */
    private void endOrders() {
        int left = limits.of(Limit.EXPIRIES_PER_COMMAND);
        Order order = expiries.firstDue();
        while (order != null && left > 0) {
            lifecycle.expire(order, Expiries.reason(order));
            left--;
            order = expiries.firstDue();
        }
        while (left > 0 && accountCommands.fireDeadManTimer(expiries.nowNs)) {
            left--;
        }
        clientSessions.endOrphans(expiries.nowNs, left);
    }

    /** When there is work again, ns; engine time if work was left over, Long.MAX_VALUE for never. */
    long nextDeadlineNs() {
        return triggered.isReady() ? expiries.nowNs : Math.max(expiries.nowNs, firstDeadlineNs());
    }

    private long firstDeadlineNs() {
        return expiries.hasEndedSessions() ? expiries.nowNs : Math.min(
            Math.min(clientSessions.nextDeadlineNs(), instruments.nextDeadlineNs()),
            Math.min(expiries.firstExpiryNs(), accountCommands.nextDeadManDeadlineNs()));
    }
}
