package io.bourse.gateway.http;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Counts the orders that each account and its sub-accounts have sent to this gateway, in 10 s and in a day. */
public final class OrderCounts {
    static final String HEADER_10S = "X-MBX-ORDER-COUNT-10S";
    static final String HEADER_DAY = "X-MBX-ORDER-COUNT-1D";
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
     * @throws HttpError 429 if there are too many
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

    /** Adds the account's counts to the headers of an answer. */
    public synchronized HttpAnswer tell(final HttpAnswer answer, final long accountId) {
        final long nowMs = clockMs.getAsLong();
        return answer.with(HEADER_10S, Integer.toString(seconds.count(accountId, nowMs)))
            .with(HEADER_DAY, Integer.toString(day.count(accountId, nowMs)));
    }

    /** The account's counts, as the answer to a request for them. */
    public List<Object> limits(final long accountId) {
        return RequestWeights.limits(tell(HttpAnswer.ok(List.of()), accountId).headers());
    }

    private static HttpError tooMany(final String limit, final long leftSeconds) {
        return HttpError.tooMany("TOO_MANY_ORDERS", "Too many new orders; current limit is " + limit + ".", leftSeconds);
    }
}
