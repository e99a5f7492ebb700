package io.bourse.gateway.business.mail;

import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Preference.Language;
import io.bourse.gateway.transport.http.Brand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class LetterTest {
    private static final Brand BRAND = CommandLine.populateCommand(new Brand(), "--site-url", "https://example.org/");

    @Test
    void shouldHaveEveryNoticeInEveryLanguage() {
        for (final Row.Notice.Kind kind : Row.Notice.Kind.values()) {
            assertEquals(Language.values().length,
                Stream.of(Language.values()).map(language -> letter(kind, language).subject()).distinct().count(), kind.name());
        }
    }

    @Test
    void shouldKeepTheDetailsOnTheirLines() {
        assertEquals(List.of("Ihre Auszahlung von 1,5 EUR wurde ausgeführt.", "", "Referenz: a %s"),
            letter(Row.Notice.Kind.PAID, Language.DE).text().lines().limit(3).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"EN | Fee: 1.5 EUR | Amount paid: 98.5 EUR | Reference: 1.2",
        "DE | Gebühr: 1,5 EUR | Ausgezahlter Betrag: 98,5 EUR | Referenz: 1.2", "ZH | 手续费：1.5 EUR | 实付金额：98.5 EUR | 参考号：1.2"})
    void shouldNameTheFeeAndWhatWasPaid(final Language language, final String fee, final String paid, final String reference) {
        final Letter letter = letter(Row.Notice.Kind.PAID, language, List.of("100", "EUR", "1.2", "1.5", "98.5"));
        assertEquals(List.of(fee, paid, reference), letter.text().lines().skip(2).limit(3).toList());
    }

    @Test
    void shouldLinkToTheSite() {
        assertEquals("https://example.org/#/reset?user=m%C3%BCller%2B1&code=secret",
            letter(Row.Notice.Kind.RESET, Language.ZH).text().lines().toList().get(2));
    }

    private static Letter letter(final Row.Notice.Kind kind, final Language language) {
        return letter(kind, language, List.of("1.5", "EUR", "a\n%s"));
    }

    private static Letter letter(final Row.Notice.Kind kind, final Language language, final List<String> details) {
        final Row.Notice notice =
            new Row.Notice(new UUID(0, 1), 1, kind.name(), "a@example.org", details, Instant.EPOCH, 0, Instant.EPOCH);
        return Letter.of(notice, new Letter.Reader("müller+1", language), _ -> "secret", BRAND);
    }
}
