package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.request.RequestError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClientLimitsTest {
    private final AtomicLong clockMs = new AtomicLong(1_797_000_000_000L);

    private static void refused(final int status, final Executable action) {
        assertEquals(status, HttpErrors.status(assertThrows(RequestError.class, action).code()));
    }

    @Test
    void shouldBanWhoGoesOnAfterRefusals() {
        final RequestWeights weights = new RequestWeights(RequestWeights.WEIGHT_MAX, clockMs::get);
        assertEquals(RequestWeights.WEIGHT_MAX, weights.use(Work.PUBLIC, "10.0.0.1", RequestWeights.WEIGHT_MAX));
        for (int i = 0; i < RequestWeights.REFUSALS_MAX; i++) {
            refused(429, () -> weights.use(Work.PUBLIC, "10.0.0.1", 1));
        }
        refused(418, () -> weights.use(Work.PUBLIC, "10.0.0.1", 1));
        assertEquals(1, weights.use(Work.PUBLIC, "10.0.0.2", 1));
        assertEquals(1, weights.use(Work.CANCEL, "10.0.0.1", 1));
        clockMs.addAndGet(RequestWeights.BAN_MS - 1);
        refused(418, () -> weights.use(Work.PUBLIC, "10.0.0.1", 1));
        clockMs.addAndGet(1);
        assertEquals(1, weights.use(Work.PUBLIC, "10.0.0.1", 1));
    }

    @Test
    void shouldLimitTheOrdersOfAnAccount() {
        final OrderCounts counts = new OrderCounts(OrderCounts.MAX_10S, clockMs::get);
        for (int i = 0; i < OrderCounts.MAX_10S; i++) {
            counts.add(1, 1);
        }
        refused(429, () -> counts.add(1, 1));
        counts.add(2, 1);
        clockMs.addAndGet(10_000);
        counts.add(1, 1);
        assertEquals(List.of(1, OrderCounts.MAX_10S + 1), List.of(counts.of10Seconds(1), counts.ofDay(1)));
    }

    @Test
    void shouldDelayGuessesMoreAndMoreButNobodyElse() {
        final AtomicLong clockMs = new AtomicLong(1_000_000);
        final LoginDelays delays = new LoginDelays(clockMs::get);
        for (int i = 0; i < LoginDelays.FREE_PER_NAME; i++) {
            delays.onAttempt("ann", "10.0.0.1");
        }
        long delayMs = 1_000;
        while (delayMs < LoginDelays.DELAY_MS_MAX) {
            refused("TOO_MANY_LOGINS", () -> delays.onAttempt("Ann", "10.0.0.1"));
            clockMs.addAndGet(delayMs);
            delays.onAttempt("ann", "10.0.0.1");
            delayMs *= 2;
        }
        refused("TOO_MANY_LOGINS", () -> delays.onAttempt("ann", "10.0.0.1"));
        delays.onAttempt("ann", "10.0.0.2");
        delays.onAttempt("bob", "10.0.0.1");
        clockMs.addAndGet(LoginDelays.MEMORY_MS);
        delays.onAttempt("ann", "10.0.0.1");
    }

    @Test
    void shouldDelayAnAddressThatTriesManyNames() {
        final LoginDelays delays = new LoginDelays(() -> 1_000_000);
        for (int i = 0; i < LoginDelays.FREE_PER_ADDRESS; i++) {
            delays.onAttempt("name" + i, "10.0.0.1");
        }
        refused("TOO_MANY_LOGINS", () -> delays.onAttempt("another", "10.0.0.1"));
        delays.onAttempt("another", "10.0.0.2");
    }

    @Test
    void shouldNotForgetGuessesBecauseOfRefusedAttempts() {
        final LoginDelays delays = new LoginDelays(() -> 1_000_000);
        for (int i = 0; i < LoginDelays.FREE_PER_NAME; i++) {
            delays.onAttempt("ann", "10.0.0.1");
        }
        for (int i = 0; i < LoginDelays.FREE_PER_ADDRESS; i++) {
            delays.onAttempt("name" + i, "10.0.0.2");
        }
        for (int i = 0; i < LoginDelays.ENTRIES_MAX; i++) {
            final String name = "refused" + i;
            refused("TOO_MANY_LOGINS", () -> delays.onAttempt(name, "10.0.0.2"));
        }
        refused("TOO_MANY_LOGINS", () -> delays.onAttempt("ann", "10.0.0.1"));
    }

    @Test
    void shouldNotDelayWhoKnowsThePassword() {
        final LoginDelays delays = new LoginDelays(() -> 1_000_000);
        for (int i = 0; i < 10 * LoginDelays.FREE_PER_ADDRESS; i++) {
            delays.onAttempt("ann", "10.0.0.1");
            delays.onSuccess("ann", "10.0.0.1");
        }
    }

    @Test
    void shouldRefuseClientsThatMakeUpKeysWithoutALook() {
        final AtomicLong clockMs = new AtomicLong(100_000_000);
        final UnknownKeys keys = new UnknownKeys(clockMs::get);
        for (int i = 0; i < UnknownKeys.KEYS_MAX; i++) {
            assertTrue(keys.mayTry("10.0.0.1"));
            keys.add("10.0.0.1");
        }
        assertFalse(keys.mayTry("10.0.0.1"));
        assertTrue(keys.mayTry("10.0.0.2"));
        clockMs.addAndGet(UnknownKeys.WINDOW_MS);
        assertTrue(keys.mayTry("10.0.0.1"));
    }

    @Test
    void shouldLimitSignUpsOfAnAddressAndOfAll() {
        final AtomicLong clockMs = new AtomicLong(100_000_000);
        final SignUpLimit limit = new SignUpLimit(2, clockMs::get);
        for (int address = 0; address < SignUpLimit.ADDRESSES; address++) {
            limit.onSignUp("10.0.0." + address);
            limit.onSignUp("10.0.0." + address);
            final String same = "10.0.0." + address;
            refused("TOO_MANY_SIGN_UPS", () -> limit.onSignUp(same));
        }
        refused("TOO_MANY_SIGN_UPS", () -> limit.onSignUp("10.0.1.1"));
        clockMs.addAndGet(TimeUnit.HOURS.toMillis(1));
        limit.onSignUp("10.0.0.1");
    }

    private static void refused(final String code, final Executable action) {
        assertEquals(code, assertThrows(RequestError.class, action).code().name());
    }
}
