package io.bourse.gateway.trading.reports;

import io.bourse.schema.OrderStatus;

/**
 * A change of an order, with the whole order before and after it.
 *
 * @param isLastFill whether this is the last fill of an order that ends as FILLED. An order by amount can still have prevented
 *                   matches after it
 */
public record OrderReport(Stamp stamp, OrderChange change, OrderState before, OrderState order, boolean isLastFill)
    implements Report {
    static OrderReport of(final Stamp stamp, final OrderChange change, final OrderState before) {
        final OrderState after = before.after(change, stamp);
        return new OrderReport(
            stamp, change, before, after, change instanceof OrderChange.Fill && after.status() == OrderStatus.FILLED);
    }

    /** Whether it is a fill that has reached a limit of its quote set. */
    public boolean triggersProtection() {
        return change instanceof final OrderChange.Fill fill && fill.triggersProtection();
    }

    /** Whether the states are those of the report's time, and neither later nor implied ones. */
    public boolean isExact() {
        return change instanceof OrderChange.Accepted || before.precedes(stamp.number());
    }
}
