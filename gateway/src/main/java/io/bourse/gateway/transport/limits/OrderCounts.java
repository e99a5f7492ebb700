package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Counts the orders that each account and its sub-accounts have sent to this gateway, in 10 s and in a day. */
public final class OrderCounts {
    /** Orders of one account in 10 s at {@code /api/v3}. */
    public static final int MAX_10S = 500;
    /** Orders of one account in a day at {@code /api/v3}. */
    public static final int MAX_DAY = 1_000_000;

    private final CountWindow seconds = new CountWindow(TimeUnit.SECONDS.toMillis(10));
    private final CountWindow day = new CountWindow(TimeUnit.DAYS.toMillis(1));
    private final LongSupplier clockMs;
    private final int max10s;
    private final long maxDay;

    /** Creates a limit of orders per account in 10 s, and of 2,000 times as many in a day, with a clock in ms. */
    public OrderCounts(final int max10s, final LongSupplier clockMs) {
        this.max10s = max10s;
        this.maxDay = (long) max10s * (MAX_DAY / MAX_10S);
        this.clockMs = clockMs;
    }

    /**
     * Counts all orders of a request, or none.
     *
     * @throws RequestError 429 if there are too many
     */
    public synchronized void add(final long accountId, final int count) {
        final long nowMs = clockMs.getAsLong();
        if (seconds.count(accountId, nowMs) + count > max10s) {
            throw tooMany(max10s + " orders per 10 SECOND", seconds.leftSeconds(nowMs));
        }
        if (day.count(accountId, nowMs) + count > maxDay) {
            throw tooMany(maxDay + " orders per 1 DAY", day.leftSeconds(nowMs));
        }
        seconds.add(accountId, count);
        day.add(accountId, count);
    }

    /** The orders of an account in the present 10 s. */
    public synchronized int of10Seconds(final long accountId) {
        return seconds.count(accountId, clockMs.getAsLong());
    }

    /** The orders of an account on this day. */
    public synchronized int ofDay(final long accountId) {
        return day.count(accountId, clockMs.getAsLong());
    }

    private static RequestError tooMany(final String limit, final long leftSeconds) {
        return RateCode.TOO_MANY_ORDERS.error("Too many new orders; current limit is " + limit + ".", leftSeconds);
    }
}
