package io.bourse.engine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Users without money try to take all client sessions and quote sets. These are too many commands for a scenario. */
class CrowdedTablesTest {
    private static final String SESSIONS = "open-session";
    private static final String QUOTE_SETS = "reset-protection";
    private static final int USERS = 196;
    private static final int FAMILY = 21;
    private static final int PER_ACCOUNT = 16;
    private static final int FIRST_USER = 4;
    private static final long WEEK_NS = TimeUnit.DAYS.toNanos(7);

    private final ScenarioDriver driver = new ScenarioDriver();

    @ParameterizedTest
    @ValueSource(strings = {SESSIONS, QUOTE_SETS})
    void shouldKeepRoomForNewUsersAndForThoseWithMoney(final String command) {
        driver.execute("given markets");
        fill(command);

        for (int id = 1; id <= PER_ACCOUNT; id++) {
            assertTrue(isOk(command + " alice " + id), "alice has money");
            assertEquals(id <= Shares.FEW, isOk(command + " carol " + id), "carol has none");
        }
    }

    @Test
    void shouldReclaimSessionsThatWereDisconnectedAndUnusedForAWeek() {
        fillByEarlierRules(SESSIONS, "open-session alice 1", "open-session bob 1", "end-session bob 1");
        for (int id = 1; id <= PER_ACCOUNT; id++) {
            driver.execute("end-session " + FIRST_USER + " " + id);
        }
        assertFalse(isOk("open-session bob 2 at=" + TimeUnit.HOURS.toNanos(23)));
        assertTrue(isOk("cancel-all bob via=1#1"));
        driver.execute("timer at=" + WEEK_NS);
        assertEquals(Limits.SESSIONS, count(RecordKind.CLIENT_SESSION));

        assertTrue(isOk("open-session alice 2 at=" + (WEEK_NS + TimeUnit.HOURS.toNanos(1))));

        assertEquals(Limits.SESSIONS - PER_ACCOUNT + 1, count(RecordKind.CLIENT_SESSION));
        assertTrue(isOk("cancel-all alice via=1#1"), "a session that is connected stays");
        assertTrue(isOk("cancel-all bob via=1#2"), "so does one that was used");
    }

    @Test
    void shouldReclaimQuoteSetsWithoutQuotesThatWereUnusedForAWeek() {
        fillByEarlierRules(QUOTE_SETS, "reset-protection alice 1", "quote alice 1 SOL_USD 1@99/0@0");
        final long upgradeNs = driver.engine.timestampNs();
        assertFalse(isOk("reset-protection bob 1 at=" + (upgradeNs + WEEK_NS - 1)));

        assertTrue(isOk("reset-protection bob 1 at=" + (upgradeNs + WEEK_NS)));

        assertEquals(2, count(RecordKind.QUOTE_SET));
        assertTrue(isOk("quote alice 1 SOL_USD 1@98/0@0"));
    }

    @Test
    void shouldReplaceAQuoteSetOfTheAccountThatWasUnusedForADay() {
        driver.execute("given markets");
        for (int id = 1; id <= PER_ACCOUNT; id++) {
            driver.execute("reset-protection alice " + id);
        }
        driver.execute("quote alice 1 SOL_USD 1@99/0@0");
        assertFalse(isOk("reset-protection alice 17 at=" + QuoteSets.KEPT_NS));

        assertTrue(isOk("reset-protection alice 17 at=" + 2 * QuoteSets.KEPT_NS));

        assertTrue(isOk("quote alice 1 SOL_USD 1@98/0@0"));
        assertFalse(isOk("quote alice 2 SOL_USD 1@98/0@0"));
    }

    /** Only the rules of 0.8 let the table become full. */
    private void fillByEarlierRules(final String command, final String... before) {
        driver.execute("limits rules=8");
        driver.execute("given markets");
        for (final String each : before) {
            assertTrue(isOk(each), each);
        }
        fill(command);
        driver.execute("rules 9");
        driver.execute("snapshot");
    }

    private void fill(final String command) {
        for (int i = 0; i < USERS * FAMILY; i++) {
            final int accountId = FIRST_USER + i;
            assertTrue(isOk("account a" + i + " master=" + (i % FAMILY == 0 ? 0 : accountId - i % FAMILY)));
            for (int id = 1; id <= PER_ACCOUNT; id++) {
                driver.execute(command + " " + accountId + " " + id);
            }
        }
    }

    private boolean isOk(final String command) {
        return driver.execute(command).getLast().startsWith("result OK");
    }

    private int count(final RecordKind kind) {
        return Snapshot.of(driver.engine).of(kind).size();
    }
}
