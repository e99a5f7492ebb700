package io.bourse.gateway.business.mail;

import io.bourse.accounts.data.UserRows.Notice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class MailAgentTest {
    @ParameterizedTest
    @CsvSource({"0, 300, true", "1, 300, false", "1, 0, true"})
    void shouldWaitForTheClockOnlyAfterAnAttempt(final int attempts, final int secondsAhead, final boolean isDue) {
        final Instant now = Instant.now();
        final Instant due = now.plusSeconds(secondsAhead);
        final Notice notice = new Notice(UUID.randomUUID(), 1, "WITHDRAWAL", "a@example.com", List.of(), due, attempts, due);
        assertEquals(isDue, MailAgent.isDue(notice, now));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"550 Unrouteable address | PERMANENT", "556 5.1.10 Null MX | PERMANENT",
        "550 5.1.1 <...>: User unknown in relay recipient table | PERMANENT", "552 5.2.2 Mailbox full | PERMANENT",
        "450 4.1.2 <...>: Domain not found | TEMPORARY", "530 Must log in | SENDER", "554 5.7.1 Access denied | SENDER",
        "454 4.7.1 Access denied | SENDER", "550 relay not permitted | SENDER", "553 5.1.8 Domain unknown | SENDER",
        "504 5.5.2 <localhost>: Helo command rejected: need fully-qualified hostname | SENDER", "503 Bad sequence | SENDER",
        "550 5.5.1 Protocol error | SENDER", "554 5.3.5 Configuration error | SENDER", "550 Invalid HELO name | SENDER",
        "550 5.1.0 <a@b>: Sender address rejected: User unknown | SENDER", "554 Transaction failed | SENDER",
        "504 5.5.2 <...>: Recipient address rejected: need fully-qualified address | TEMPORARY"})
    void shouldDropOnlyWhatTheRecipientWillNeverGet(final String reply, final Rejection expected) {
        assertEquals(expected, Rejection.ofRecipient(reply));
    }

    @Test
    void shouldRaiseNoAlertForARecipientThatIsDeferred() {
        final Instant due = Instant.now();
        final Notice notice = new Notice(UUID.randomUUID(), 1, "PASSWORD", "a@example.com", List.of(), Instant.EPOCH, 9, due);
        assertEquals(due, MailAgent.waitingSince(notice, false));
        assertEquals(Instant.EPOCH, MailAgent.waitingSince(notice, true));
    }
}
