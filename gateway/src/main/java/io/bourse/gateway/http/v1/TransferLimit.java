package io.bourse.gateway.http.v1;

import io.bourse.gateway.http.CountWindow;
import io.bourse.gateway.http.HttpError;

import java.util.concurrent.TimeUnit;

/** Limits the transfers of an account per day (UTC), because the engine keeps their ids for ever, up to a shared limit. */
final class TransferLimit {
    private static final int PER_DAY_MAX = 200;

    private final CountWindow day = new CountWindow(TimeUnit.DAYS.toMillis(1));

    /**
     * Counts a transfer.
     *
     * @throws HttpError 429 if there are too many
     */
    synchronized void onTransfer(final long accountId) {
        final long nowMs = System.currentTimeMillis();
        if (day.count(accountId, nowMs) >= PER_DAY_MAX) {
            throw HttpError.tooMany(
                "TOO_MANY_TRANSFERS", "An account can make " + PER_DAY_MAX + " transfers a day.", day.leftSeconds(nowMs));
        }
        day.add(accountId, 1);
    }
}
