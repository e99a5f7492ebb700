package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;

import java.util.concurrent.TimeUnit;

/**
 * Limits the transfers of an account per day (UTC), because the engine keeps their ids for ever, up to a shared limit. Beyond
 * that, margin can still be added at a slow rate, because a position may depend on it.
 */
public final class TransferLimit {
    private static final int PER_DAY_MAX = 200;
    private static final int TOP_UPS_PER_MINUTE_MAX = 3;

    private final CountWindow minute = new CountWindow(TimeUnit.MINUTES.toMillis(1));
    private final CountWindow day = new CountWindow(TimeUnit.DAYS.toMillis(1));

    /**
     * Counts a transfer.
     *
     * @throws RequestError 429 if there are too many
     */
    public void onTransfer(final long accountId, final boolean addsMargin) {
        final long waitSeconds = take(accountId, addsMargin);
        if (waitSeconds > 0) {
            throw RateCode.TOO_MANY_TRANSFERS.error("An account can make " + PER_DAY_MAX + " transfers a day.", waitSeconds);
        }
    }

    /** Counts a transfer and returns 0, or returns the seconds until the account may make another one. */
    public synchronized long take(final long accountId, final boolean addsMargin) {
        final long waitSeconds = take(day, PER_DAY_MAX, accountId);
        return waitSeconds > 0 && addsMargin ? take(minute, TOP_UPS_PER_MINUTE_MAX, accountId) : waitSeconds;
    }

    private static long take(final CountWindow window, final int countMax, final long accountId) {
        final long nowMs = System.currentTimeMillis();
        if (window.count(accountId, nowMs) >= countMax) {
            return window.leftSeconds(nowMs);
        }
        window.add(accountId, 1);
        return 0;
    }
}
