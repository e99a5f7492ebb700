package io.bourse.gateway.mail;

import io.bourse.accounts.data.Row.Notice;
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
}
