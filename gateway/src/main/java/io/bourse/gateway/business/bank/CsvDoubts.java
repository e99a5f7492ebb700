package io.bourse.gateway.business.bank;

import io.bourse.gateway.business.sheets.Heading;
import io.bourse.gateway.business.sheets.Numbers;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.bourse.gateway.business.bank.CsvColumns.AMOUNT;
import static io.bourse.gateway.business.bank.CsvColumns.CURRENCY;
import static io.bourse.gateway.business.bank.CsvColumns.TEXT;

/** Stops a CSV statement in which anything could say that a payment did not come in, is not booked, or has another currency. */
final class CsvDoubts {
    private static final Pattern OTHER_AMOUNT = Pattern.compile("fees?|charges?|gebuhr(en)?|net(amount)?|credit(amount)?");
    private static final Pattern OF_CURRENCY = Pattern.compile(".*(currency|ccy|wa?e?hrung|devise|divisa|moneda|waluta|munt)");
    private static final Pattern OF_STATE = Pattern.compile(
        ".*(status|state|statut|stato|estado)|etat|tila|stav|(is)?(pending|booked|reversed|reversal|storno|gebucht|vorgemerkt)");
    private static final Pattern OF_KIND = Pattern.compile(
        ".*(type|typ|kind|indicator|direction|richtung|kennzeichen)|(umsatz|buchungs)?art|tipo|sens|sign|flow|side|inout|" +
            ".*(deb[ie]t.*[ck]redit|[ck]redit.*deb[ie]t).*");
    private static final Pattern WORDS = Pattern.compile("[\\p{L} ./-]{1,30}");
    private static final Pattern CODE_OR_AMOUNT = Pattern.compile("[^\\p{L}]*(\\p{L}{3}|\\p{Sc})[^\\p{L}]*");

    private final Sheet sheet;
    private final String currency;
    private final boolean hasDirections;
    private final List<Heading> unused;

    /** @param hasDirections whether signs, a column or balances show how the file marks money that has left */
    CsvDoubts(final Sheet sheet, final String currency, final boolean hasDirections) {
        this.sheet = sheet;
        this.currency = currency;
        this.hasDirections = hasDirections;
        unused = sheet.header().unused();
    }

    /** Without a column for it, the currency of a file may stand only above its header. */
    void checkTitles() {
        final List<String> named = sheet.titles().stream().flatMap(title -> title.cells().stream())
            .flatMap(cell -> BankWords.currenciesIn(cell).stream()).toList();
        final boolean isConfirmed = named.contains(currency) || sheet.header().has(CURRENCY);
        if (!named.isEmpty() && !isConfirmed) {
            throw new IllegalArgumentException("the lines above the header name " + named.getFirst() + ", not " + currency);
        }
    }

    /** Notes the doubts about a row that would otherwise count as money received. */
    void check(final Line line) {
        for (final Heading heading : unused) {
            if (!line.text(heading).isEmpty()) {
                doubt(heading, line.text(heading)).ifPresent(what -> sheet.problems().add(line.unused(heading, what)));
            }
        }
        if (!hasDirections) {
            sheet.header().of(TEXT).stream().filter(heading -> BankWords.OUT.is(line.text(heading))).forEach(heading ->
                sheet.problems().add(line.unclear(heading, "'" + line.text(heading) + "' could mean that the money has left",
                    "export amounts with their signs, or say --column 'direction=" + heading.text() + "'")));
        }
    }

    private Optional<String> doubt(final Heading heading, final String text) {
        final String shown = " (" + text + ")";
        if (isOtherCurrency(heading, text)) {
            return Optional.of("the currency" + shown);
        }
        if (OTHER_AMOUNT.matcher(heading.name()).matches() && Numbers.mayBeMoney(text)) {
            return Optional.of("money");
        }
        if (OF_STATE.matcher(heading.name()).matches() && !BankWords.BOOKED.is(text)) {
            return Optional.of("the status" + shown);
        }
        return mayBeOutgoing(heading, text) ? Optional.of("the direction" + shown) : Optional.empty();
    }

    private boolean isOtherCurrency(final Heading heading, final String text) {
        if (OF_CURRENCY.matcher(heading.name()).matches()) {
            return !Heading.currencyOf(text.toUpperCase(Locale.ROOT)).equals(currency);
        }
        final String codes = CODE_OR_AMOUNT.matcher(text).matches() ? text : heading.unit();
        return BankWords.currenciesIn(codes).stream().anyMatch(code -> !code.equals(currency));
    }

    private boolean mayBeOutgoing(final Heading heading, final String text) {
        if (BankWords.OUT.is(text)) {
            return true;
        }
        if (hasDirections) {
            return false;
        }
        final boolean isHarmless = text.equals(currency) || "+".equals(text) ||
            Stream.of(BankWords.IN, BankWords.TRANSFER, BankWords.BOOKED).anyMatch(words -> words.is(text));
        if (isHarmless) {
            return false;
        }
        // If even the heading of the amounts is unknown, any word may be that language's word for a debit.
        final boolean isUnknownWord = sheet.header().isChosen(AMOUNT) && WORDS.matcher(text).matches();
        return isUnknownWord || OF_KIND.matcher(heading.name()).matches() || "-".equals(text);
    }
}
