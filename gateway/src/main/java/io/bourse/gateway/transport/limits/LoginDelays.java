package io.bourse.gateway.transport.limits;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Slows down the guessing of passwords: after some wrong ones each further attempt has to wait twice as long. Attempts are
 * counted per name and address, so that nobody can lock out another user, and with a higher limit per address.
 */
public final class LoginDelays {
    /** Wrong passwords for one name from one address that cause no delay. */
    static final int FREE_PER_NAME = 5;
    /** Wrong passwords from one address that cause no delay. */
    static final int FREE_PER_ADDRESS = 50;
    /** Longest delay. */
    static final long DELAY_MS_MAX = 15 * 60_000L;
    /** Time without a wrong password after which the count is reset. */
    static final long MEMORY_MS = 60 * 60_000L;
    /** Maximum number of names and addresses; the least recently used is dropped first. */
    static final int ENTRIES_MAX = 100_000;

    private static final long FIRST_DELAY_MS = 1_000;
    /** Characters of a name that are kept. Normalisation can turn one character into 18. */
    private static final int NAME_LENGTH_MAX = 256;

    private final Map<String, Failures> failures = new LinkedHashMap<>(16, 0.75f, true);
    private final LongSupplier clockMs;

    /** Creates the delays with a clock in ms. */
    public LoginDelays(final LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /**
     * Counts an attempt as a wrong one until {@link #onSuccess}, so that concurrent attempts do not avoid the delay.
     *
     * @throws RequestError 429 if it has to wait
     */
    public synchronized void onAttempt(final String username, final String network) {
        final long nowMs = clockMs.getAsLong();
        final String name = name(username, network);
        // A refused attempt adds no entry. Otherwise one address could push out all others.
        final long waitMs = Math.max(notBeforeMs(name), notBeforeMs(network)) - nowMs;
        if (waitMs > 0) {
            final long seconds = TimeUnit.MILLISECONDS.toSeconds(waitMs + 999);
            throw RateCode.TOO_MANY_LOGINS.error("Too many wrong passwords; try again in " + seconds + " s.", seconds);
        }
        of(name, nowMs).add(nowMs, FREE_PER_NAME);
        of(network, nowMs).add(nowMs, FREE_PER_ADDRESS);
    }

    /** Removes the attempts for this name from the counts, because the user has logged in. */
    public synchronized void onSuccess(final String username, final String network) {
        final Failures ofName = failures.remove(name(username, network));
        final Failures ofAddress = failures.get(network);
        if (ofName != null && ofAddress != null) {
            ofAddress.count = Math.max(0, ofAddress.count - ofName.count);
        }
    }

    private long notBeforeMs(final String key) {
        final Failures known = failures.get(key);
        return known == null ? 0 : known.notBeforeMs;
    }

    private Failures of(final String key, final long nowMs) {
        final Failures known = failures.get(key);
        if (known != null && nowMs - known.lastMs < MEMORY_MS) {
            return known;
        }
        final Failures none = new Failures();
        failures.put(key, none);
        if (failures.size() > ENTRIES_MAX) {
            failures.remove(failures.keySet().iterator().next());
        }
        return none;
    }

    private static String name(final String username, final String network) {
        final String key = Row.User.keyOf(username);
        return network + ' ' + key.substring(0, Math.min(key.length(), NAME_LENGTH_MAX));
    }

    private static final class Failures {
        private int count;
        private long lastMs;
        private long notBeforeMs;

        private void add(final long nowMs, final int free) {
            count++;
            lastMs = nowMs;
            final int beyond = count - free;
            notBeforeMs = beyond < 0 ? 0 : nowMs + Math.min(DELAY_MS_MAX, FIRST_DELAY_MS << Math.min(beyond, 20));
        }
    }
}
