package io.bourse.gateway.limits;

import io.bourse.gateway.request.RateCode;
import io.bourse.gateway.request.RequestError;

import java.util.concurrent.TimeUnit;

/** Limits the transfers of an account per day (UTC), because the engine keeps their ids for ever, up to a shared limit. */
public final class TransferLimit {
    private static final int PER_DAY_MAX = 200;

    private final CountWindow day = new CountWindow(TimeUnit.DAYS.toMillis(1));

    /**
     * Counts a transfer.
     *
     * @throws RequestError 429 if there are too many
     */
    public void onTransfer(final long accountId) {
        final long waitSeconds = take(accountId);
        if (waitSeconds > 0) {
            throw RateCode.TOO_MANY_TRANSFERS.error("An account can make " + PER_DAY_MAX + " transfers a day.", waitSeconds);
        }
    }

    /** Counts a transfer and returns 0, or returns the seconds until the account may make another one. */
    public synchronized long take(final long accountId) {
        final long nowMs = System.currentTimeMillis();
        if (day.count(accountId, nowMs) >= PER_DAY_MAX) {
            return day.leftSeconds(nowMs);
        }
        day.add(accountId, 1);
        return 0;
    }
}
