package io.bourse.gateway.bank;

import io.bourse.client.Asset;
import io.bourse.gateway.sheets.Column;
import io.bourse.gateway.sheets.Column.Use;
import io.bourse.gateway.sheets.Heading;
import io.bourse.gateway.sheets.Numbers;
import io.bourse.gateway.sheets.Sheet;
import io.bourse.gateway.sheets.Sheet.Line;
import io.bourse.gateway.sheets.Source;
import io.bourse.gateway.sheets.Spellings;
import io.bourse.gateway.sheets.Times;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the bookings in the CSV statement of a bank account. A fault is an {@link IllegalArgumentException}. */
public final class BankStatement implements Sheet.Form {
    /** Maximum number of bookings in a file. */
    public static final int BOOKINGS_MAX = 2_000;

    private static final Column DATE = Column.of(Use.REQUIRED, "date bookingdate bookeddate postingdate postdate completeddate " +
        "datecompleted buchungstag buchungsdatum buchung datum transactiondate 记账日期 交易日期");
    private static final Column AMOUNT = Column.of(Use.REQUIRED,
        "amount betrag umsatz credit creditamount paidin moneyin haben gutschrift 金额 交易金额 收入");
    private static final Column DEBIT = Column.of(Use.OPTIONAL, "debit debitamount paidout moneyout soll belastung 支出");
    private static final Column DIRECTION = Column.of(Use.OPTIONAL,
        "direction creditdebit debitcredit creditdebitindicator debitcreditindicator cdtdbtind cd dc drcr crdr sollhaben sh");
    private static final Column CURRENCY = Column.of(Use.EVERY, "currency ccy wahrung waehrung 币种");
    private static final Column STATE = Column.of(Use.OPTIONAL, "status state");
    private static final Column TEXT = Column.of(Use.EVERY, "reference paymentreference remittanceinformation purpose message " +
        "description transactiondescription details memo narrative text verwendungszweck buchungstext mitteilung 附言 摘要");
    private static final Column PAYER = Column.of(Use.OPTIONAL, "payer payername sender sendername counterparty " +
        "counterpartyname name auftraggeber auftraggeberempfanger beguenstigterzahlungspflichtiger namezahlungsbeteiligter 对方户名");
    private static final Pattern IN = Pattern.compile("(?i)c|cr|crdt|credit|h|haben|in|incoming|eingang|bij|[+]");
    private static final Pattern OUT = Pattern.compile("(?i)d|dr|db|dbit|debit|s|soll|out|outgoing|ausgang|af");
    private static final Pattern BOOKED = Pattern.compile("(?i)book|booked|completed|posted|settled|cleared|(umsatz )?gebucht");
    private static final Pattern UNBOOKED =
        Pattern.compile("(?i)pdng|pending|reverted|reversed|declined|failed|cancell?ed|(umsatz )?vorgemerkt|storniert");
    private static final Pattern UNIT = Pattern.compile("\\h*(\\p{Sc}|[A-Z]{3,})\\h*");
    private static final Pattern NEGATIVE = Pattern.compile("[(](.*)[)]|(.*?)\\h*(?:-|DR|S)");
    private static final Pattern POSITIVE_MARK = Pattern.compile("\\h*([+]|CR|H)$");

    private final Asset asset;
    private final Sheet sheet;
    private final Numbers numbers;
    private final Times times;

    /**
     * A line of a statement.
     *
     * @param day    null unless it is booked
     * @param amount in minor units; negative for money that has left
     */
    public record Booking(long line, LocalDate day, long amount, String payer, String text) {
    }

    /** Finds the columns. */
    public BankStatement(final Source source, final Spellings spellings, final Asset asset) {
        this.asset = asset;
        sheet = new Sheet(source, spellings, this);
        numbers = new Numbers(sheet, spellings);
        times = new Times(spellings);
        if (!sheet.header().has(TEXT)) {
            throw new IllegalArgumentException("no column has the texts of the payments: say --column reference=HEADING");
        }
    }

    @Override
    public List<Column> columns() {
        return List.of(DATE, AMOUNT, DEBIT, DIRECTION, CURRENCY, STATE, TEXT, PAYER);
    }

    @Override
    public Optional<String> doubt(final Heading heading, final Line line) {
        final String text = line.text(heading);
        if (OUT.matcher(text).matches() && sheet.problems().read(() -> isIncoming(line)).orElse(false)) {
            return Optional.of("the direction");
        }
        final boolean isOtherAmount = heading.name().matches("fees?|charges?|gebuhr(en)?|net(amount)?|credit(amount)?");
        return isOtherAmount && Numbers.mayBeMoney(text) ? Optional.of("money") : Optional.empty();
    }

    /** Reads all lines, or reports all errors. */
    public List<Booking> read() {
        final long count = sheet.survey(line -> {
            times.survey(line.text(DATE));
            numbers.survey(digits(line.text(AMOUNT)));
            numbers.survey(digits(line.text(DEBIT)));
        });
        if (count > BOOKINGS_MAX) {
            throw new IllegalArgumentException("it has more than " + BOOKINGS_MAX + " bookings: export fewer days");
        }
        final List<Booking> bookings = new ArrayList<>();
        sheet.forEach("checked", line -> bookings.add(new Booking(line.number(),
            isBooked(line) ? times.readDay(line, line.heading(DATE)) : null, amount(line), line.text(PAYER),
            sheet.header().of(TEXT).stream().map(line::text).collect(Collectors.joining(" ")).strip())));
        sheet.problems().requireNone();
        return bookings;
    }

    private boolean isBooked(final Line line) {
        if (sheet.header().unused().stream().anyMatch(heading -> UNBOOKED.matcher(line.text(heading)).matches())) {
            return false;
        }
        if (!sheet.header().has(STATE) || BOOKED.matcher(line.text(STATE)).matches()) {
            return true;
        }
        if (UNBOOKED.matcher(line.text(STATE)).matches()) {
            return false;
        }
        throw line.wrong(STATE, "'" + line.text(STATE) + "' is neither booked nor pending");
    }

    private long amount(final Line line) {
        final Column column = Numbers.mayBeMoney(digits(line.text(DEBIT))) ? DEBIT : AMOUNT;
        requireCurrency(line, column);
        final BigDecimal units = numbers.readSigned(line, line.heading(column), digits(line.text(column))).abs()
            .movePointRight(asset.decimals());
        try {
            return isIncoming(line) ? units.longValueExact() : -units.longValueExact();
        } catch (final ArithmeticException unfit) {
            throw line.wrong(column, line.text(column) + " is too large or too fine for " + asset.symbol());
        }
    }

    private boolean isIncoming(final Line line) {
        if (Numbers.mayBeMoney(digits(line.text(DEBIT))) || digits(line.text(AMOUNT)).startsWith("-")) {
            return false;
        }
        if (!sheet.header().has(DIRECTION) || IN.matcher(line.text(DIRECTION)).matches()) {
            return true;
        }
        if (OUT.matcher(line.text(DIRECTION)).matches()) {
            return false;
        }
        throw line.wrong(DIRECTION, "'" + line.text(DIRECTION) + "' is neither credit nor debit");
    }

    private void requireCurrency(final Line line, final Column column) {
        line.requireUnit(column, asset.symbol());
        final Optional<String> other = Stream.concat(sheet.header().of(CURRENCY).stream().map(line::text),
            UNIT.matcher(line.text(column)).results().map(each -> each.group(1)))
            .map(text -> Heading.currencyOf(text.toUpperCase(Locale.ROOT)))
            .filter(currency -> !List.of("", asset.symbol()).contains(currency)).findFirst();
        if (other.isPresent()) {
            throw line.wrong(column, "the amount is in " + other.get() + ", not in " + asset.symbol());
        }
    }

    /** The amount of a cell without its currency, and with its sign in front. */
    private static String digits(final String cell) {
        final String text = UNIT.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC)).replaceAll("").replace('\u2212', '-');
        final Matcher negative = NEGATIVE.matcher(text);
        return negative.matches() ? "-" + Objects.requireNonNullElse(negative.group(1), negative.group(2))
            : POSITIVE_MARK.matcher(text).replaceFirst("");
    }
}
