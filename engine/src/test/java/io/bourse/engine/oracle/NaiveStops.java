package io.bourse.engine.oracle;

import java.util.ArrayList;
import java.util.List;

/** Parks, triggers, queues and activates stop orders. */
final class NaiveStops {
    private final NaiveState state;
    private final NaiveLifecycle lifecycle;
    private int activationsLeft;

    NaiveStops(final NaiveState state, final NaiveLifecycle lifecycle) {
        this.state = state;
        this.lifecycle = lifecycle;
    }

    void beginCommand() {
        activationsLeft = state.limits.triggersPerCommand();
    }

    /** Moves the trailing stops, then evaluates all triggers. */
    void onTrade(final NaiveInstrument instrument) {
        final long price = instrument.lastPrice;
        for (final NaiveOrder order : state.open) {
            if (order.location != NaiveOrder.Location.PARKED || order.triggered || order.instrumentId != instrument.id) {
                continue;
            }
            if (order.dormant) {
                order.woken |= order.conditionHolds(price);
                continue;
            }
            if (order.trailing != 0 && (order.triggersUpwards() ? price < order.best : price > order.best)) {
                order.best = price;
                order.stop = instrument.trailingStop(order.triggersUpwards(), order.best, order.trailing);
            }
            order.triggered = order.conditionHolds(price);
        }
    }

    /** Queues the stops that an order has triggered, in id order, after it finishes matching. */
    void collect(final NaiveInstrument instrument) {
        final List<NaiveOrder> triggered = new ArrayList<>();
        for (final NaiveOrder order : state.open) {
            if (order.dormant && order.woken) {
                order.startTrailing(instrument);
            }
            if (order.location == NaiveOrder.Location.PARKED && order.triggered && order.instrumentId == instrument.id) {
                triggered.add(order);
            }
        }
        for (final NaiveOrder order : triggered) {
            order.location = NaiveOrder.Location.WAITING;
            instrument.waiting.add(order);
        }
    }

    /** Activates queued stops, up to the per-command limit. */
    void activate(final NaiveMatching matching) {
        for (final NaiveInstrument instrument : state.instruments) {
            while (instrument.state == NaiveInstrument.TRADING && !instrument.waiting.isEmpty() && activationsLeft > 0) {
                final NaiveOrder order = instrument.waiting.get(0);
                activationsLeft--;
                if (order.isDue(state.nowNs)) {
                    lifecycle.expireDue(order);
                    continue;
                }
                if (order.location == NaiveOrder.Location.ENTERING && !matching.isForMarket(order)) {
                    continue;
                }
                instrument.waiting.remove(order);
                if (order.isStop()) {
                    matching.takeOver(order);
                }
                order.location = NaiveOrder.Location.MATCHING;
                order.activated = true;
                state.log.add(EventKind.TRIGGERED, order.id, order.stop, instrument.lastPrice, order.remaining,
                    state.report(order));
                matching.activate(order);
                order.activated = false;
                collect(instrument);
            }
        }
    }
}
