package io.bourse.gateway.http.v1;

import io.bourse.gateway.http.HttpError;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Limits the transfers of an account per day (UTC), because the engine keeps their ids for ever, up to a shared limit. */
final class TransferLimit {
    private static final int PER_DAY_MAX = 200;
    private static final long DAY_SECONDS = TimeUnit.DAYS.toSeconds(1);

    private final Map<Long, Integer> countByAccountId = new HashMap<>();
    private long day;

    /**
     * Counts a transfer.
     *
     * @throws HttpError 429 if there are too many
     */
    synchronized void onTransfer(final long accountId) {
        final long nowSeconds = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
        if (nowSeconds / DAY_SECONDS != day) {
            day = nowSeconds / DAY_SECONDS;
            countByAccountId.clear();
        }
        if (countByAccountId.merge(accountId, 1, Integer::sum) > PER_DAY_MAX) {
            throw HttpError.tooMany("TOO_MANY_TRANSFERS", "An account can make " + PER_DAY_MAX + " transfers a day.",
                DAY_SECONDS - nowSeconds % DAY_SECONDS);
        }
    }
}
