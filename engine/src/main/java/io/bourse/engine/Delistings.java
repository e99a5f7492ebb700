package io.bourse.engine;

/** Cancels the orders of delisted instruments in steps. Those that are left cannot trade, and are its only state. */
final class Delistings implements DueTask {
    private final InstrumentTable instruments;
    private final OrderLifecycle lifecycle;
    private final Limits limits;
    private final Alarm alarm;
    private final OrderSearch anyOrder;
    /** No delisted instrument with a lower id has orders. Derived: it only saves searches. */
    private int lowestId = 1;

    Delistings(
        final InstrumentTable instruments, final OpenOrders orders, final OrderLifecycle lifecycle, final Limits limits,
        final Alarm alarm) {
        this.instruments = instruments;
        this.lifecycle = lifecycle;
        this.limits = limits;
        this.alarm = alarm;
        anyOrder = new OrderSearch(orders, order -> true);
    }

    /** Takes the first step, which is all that a small market needs. */
    void onDelisted(final Instrument instrument) {
        cancel(instrument, limits.of(Limit.EXPIRIES_PER_COMMAND));
        lowestId = Math.min(lowestId, instrument.instrumentId);
        alarm.include(nextDeadlineNs());
    }

    @Override
    public long nextDeadlineNs() {
        return first() == null ? Long.MAX_VALUE : 0;
    }

    @Override
    public int runDue(final long nowNs, final int budget) {
        int count = 0;
        for (Instrument instrument = first(); instrument != null && count < budget; instrument = first()) {
            count += cancel(instrument, budget - count);
        }
        return count;
    }

    private int cancel(final Instrument instrument, final int budget) {
        int count = 0;
        for (Order order = anyOrder.search(instrument); order != null && count < budget; order = anyOrder.search(instrument)) {
            lifecycle.cancel(order, CloseReason.DELISTED);
            count++;
        }
        return count;
    }

    private Instrument first() {
        for (; lowestId <= instruments.count(); lowestId++) {
            final Instrument instrument = instruments.get(lowestId);
            final boolean isDelisted = instrument != null && instrument.state == InstrumentState.DELISTED;
            if (isDelisted && anyOrder.search(instrument) != null) {
                return instrument;
            }
        }
        return null;
    }
}
