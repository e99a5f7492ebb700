package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.PersonalReference;
import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Heading;
import io.bourse.gateway.business.sheets.Numbers;
import io.bourse.gateway.business.sheets.Sheet;
import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.sheets.Source;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.sheets.Times;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.business.bank.CsvColumns.ACCOUNT;
import static io.bourse.gateway.business.bank.CsvColumns.AMOUNT;
import static io.bourse.gateway.business.bank.CsvColumns.BALANCE;
import static io.bourse.gateway.business.bank.CsvColumns.CURRENCY;
import static io.bourse.gateway.business.bank.CsvColumns.DATE;
import static io.bourse.gateway.business.bank.CsvColumns.DEBIT;
import static io.bourse.gateway.business.bank.CsvColumns.DIRECTION;
import static io.bourse.gateway.business.bank.CsvColumns.ID;
import static io.bourse.gateway.business.bank.CsvColumns.PAYEE;
import static io.bourse.gateway.business.bank.CsvColumns.PAYER;
import static io.bourse.gateway.business.bank.CsvColumns.STATE;
import static io.bourse.gateway.business.bank.CsvColumns.TEXT;

/** Reads a statement in CSV. */
final class CsvStatement {
    private static final Pattern UNIT = Pattern.compile("\\h*(\\p{Sc}|[A-Z]{3,})\\h*");
    private static final Pattern NEGATIVE = Pattern.compile("[(](.*)[)]|(.*?)\\h*(?:-|DR|S)");
    private static final Pattern POSITIVE_MARK = Pattern.compile("\\h*([+]|CR|H)$");
    private static final Pattern HAS_DIGIT = Pattern.compile("[0-9]");
    /** The number of a row differs between exports, and so does a long number that a spreadsheet may have rounded. */
    private static final Pattern NO_ID = Pattern.compile("(?i)[0-9]{0,6}|[0-9]{15}0+|[0-9.,]+E[+]?[0-9]+|-|n/a|notprovided");

    private final List<Entry> booked = new ArrayList<>();
    private final Map<Entry, Long> runningBalances = new IdentityHashMap<>();
    private final Map<BankWords, Long> endBalances = new EnumMap<>(BankWords.class);
    private final BankAccount account;
    private final Sheet sheet;
    private final List<Heading> unused;
    private final Numbers numbers;
    private final Times times;
    private final Statement statement;

    /** Finds the columns. */
    CsvStatement(final Source source, final Spellings spellings, final BankAccount account) {
        this.account = account;
        sheet = new Sheet(source, spellings, new CsvColumns());
        unused = sheet.header().unused();
        numbers = new Numbers(sheet, spellings);
        times = new Times(spellings);
        if (!sheet.header().has(TEXT)) {
            throw new IllegalArgumentException("no column has the texts of the payments: say --column reference=HEADING");
        }
        final String date = sheet.header().of(DATE).getFirst().name();
        statement = new Statement(account.asset(),
            Stream.of(ID, BALANCE).flatMap(column -> sheet.header().of(column).stream()).map(Heading::name).toList().toString(),
            List.of(CsvColumns.BOOKING_DAYS.split(" ")).contains(date) ? Statement.BOOKING_DAY : date);
    }

    /** The same for all files with this header. */
    String header() {
        return sheet.header().headings().stream().map(Heading::name).toList().toString();
    }

    /** Reads all lines, or reports all errors. */
    Statement read() {
        Statement.requireCount(sheet.survey(line -> {
            times.survey(line.text(DATE));
            Stream.of(AMOUNT, DEBIT, BALANCE).forEach(column -> numbers.survey(digits(line.text(column))));
        }));
        sheet.titles().forEach(title -> summary(title).ifPresent(kind -> noteBalance(kind, title)));
        sheet.forEach("checked", line -> summary(line).filter(_ -> !isPayment(line))
            .ifPresentOrElse(kind -> noteBalance(kind, line), () -> add(line)));
        checkIncoming();
        sheet.problems().requireNone();
        addBalances();
        return statement;
    }

    private static Optional<BankWords> summary(final Line line) {
        return Stream.of(BankWords.OPENING, BankWords.CLOSING, BankWords.TOTAL)
            .filter(words -> line.cells().stream().anyMatch(words::is)).findFirst();
    }

    /** A payer can write anything, so a row with a date is a balance only if its label is all that it says. */
    private boolean isPayment(final Line line) {
        final String text = text(line);
        final boolean isLabel = text.isEmpty() || BankWords.OPENING.is(text) || BankWords.CLOSING.is(text);
        final boolean isUsualText = List.of("balance", "saldo").contains(BankWords.plain(text)) && !line.text(AMOUNT).isEmpty();
        final boolean isSummary = isLabel && !isUsualText && party(line, true).isEmpty();
        return hasDate(line) && !isSummary;
    }

    private void noteBalance(final BankWords kind, final Line line) {
        final List<String> amounts = line.cells().stream().map(CsvStatement::digits).filter(Numbers::isNumber).toList();
        if (kind != BankWords.TOTAL && !amounts.isEmpty()) {
            final long balance = units(line, AMOUNT, amounts.getLast());
            final boolean isOverdrawn = BankWords.OUT.is(line.text(DIRECTION));
            endBalances.merge(kind, isOverdrawn ? -Math.abs(balance) : balance,
                (first, last) -> kind == BankWords.OPENING ? first : last);
        }
    }

    private void add(final Line line) {
        final Column column = Numbers.mayBeMoney(digits(line.text(DEBIT))) ? DEBIT : AMOUNT;
        final boolean isRemark = !hasDate(line) && line.cells().stream().filter(cell -> !cell.isEmpty()).count() == 1;
        if (isRemark) {
            return;
        }
        requireCurrency(line, column);
        if (account.isOther(line.text(ACCOUNT))) {
            throw line.unclear(line.heading(ACCOUNT), "it is of the account " + line.text(ACCOUNT), "export " + account.number());
        }
        final long signed = units(line, column, digits(line.text(column)));
        final boolean isIncoming = column == AMOUNT && signed >= 0 && isMarkedIncoming(line);
        final Entry.Status status = status(line);
        final boolean hasDay = status == Entry.Status.BOOKED || status == Entry.Status.REVERTED && hasDate(line);
        final String id = line.text(ID).replaceAll("^0+|[.,]0{1,2}$", "");
        final Entry entry = new Entry(line.number(), hasDay ? times.readDay(line, line.heading(DATE)) : null,
            isIncoming ? signed : -Math.abs(signed), status, party(line, isIncoming), text(line),
            NO_ID.matcher(id).matches() ? null : id, unused.stream().map(line::text).anyMatch(BankWords.REVERSAL::isIn));
        statement.add(entry);
        if (entry.isBooked()) {
            booked.add(entry);
        }
        if (entry.isBooked() && !line.text(BALANCE).isEmpty()) {
            requireCurrency(line, BALANCE);
            runningBalances.put(entry, units(line, BALANCE, digits(line.text(BALANCE))));
        }
    }

    private void checkIncoming() {
        final boolean hasColumn = sheet.header().has(DEBIT) || sheet.header().has(DIRECTION);
        final boolean hasSigns = statement.entries().stream().anyMatch(entry -> entry.amount() < 0);
        final CsvDoubts doubts = new CsvDoubts(sheet, account.asset().symbol(), hasColumn || hasSigns || endBalances.size() == 2);
        doubts.checkTitles();
        final Set<Long> incoming = booked.stream().filter(each -> each.amount() > 0).map(Entry::line).collect(Collectors.toSet());
        sheet.forEach("compared", line -> {
            if (incoming.contains(line.number())) {
                doubts.check(line);
            }
        });
    }

    /** A closing balance alone may be that of the time of the export, so it counts only together with an opening one. */
    private void addBalances() {
        if (booked.isEmpty()) {
            return;
        }
        final boolean isNewestFirst = booked.getFirst().day().isAfter(booked.getLast().day());
        final List<Entry> oldestFirst = isNewestFirst ? booked.reversed() : booked;
        final long line = booked.getLast().line();
        if (!runningBalances.isEmpty()) {
            final RunningBalances running = RunningBalances.of(oldestFirst, runningBalances, account.asset());
            final boolean hasEnds = endBalances.size() == 2;
            statement.addBalances(line, running.entries(), hasEnds ? endBalances.get(BankWords.OPENING) : null,
                hasEnds ? endBalances.get(BankWords.CLOSING) : running.closing(), null);
        } else if (endBalances.size() == 2) {
            statement.addBalances(
                line, oldestFirst, endBalances.get(BankWords.OPENING), endBalances.get(BankWords.CLOSING), null);
        }
    }

    private Entry.Status status(final Line line) {
        final List<String> marks = Stream.of(unused, sheet.header().of(STATE), sheet.header().of(DATE), sheet.header().of(TEXT))
            .flatMap(List::stream).map(line::text).toList();
        if (marks.stream().anyMatch(BankWords.REVERTED::is)) {
            return Entry.Status.REVERTED;
        }
        if (!hasDate(line) || marks.stream().anyMatch(BankWords.PENDING::is)) {
            return Entry.Status.PENDING;
        }
        if (sheet.header().has(STATE) && !BankWords.BOOKED.is(line.text(STATE))) {
            throw line.wrong(STATE, "'" + line.text(STATE) + "' is neither booked nor pending");
        }
        return Entry.Status.BOOKED;
    }

    private boolean isMarkedIncoming(final Line line) {
        final String mark = line.text(DIRECTION);
        if (!sheet.header().has(DIRECTION) || BankWords.IN.is(mark) || "+".equals(mark)) {
            return true;
        }
        if (BankWords.OUT.is(mark) || "-".equals(mark)) {
            return false;
        }
        throw line.wrong(DIRECTION, "'" + mark + "' is neither credit nor debit");
    }

    /** Banks put a structured reference into columns of many names. */
    private String text(final Line line) {
        return Stream.concat(sheet.header().of(TEXT).stream().map(line::text),
            unused.stream().map(line::text).filter(cell -> !PersonalReference.candidates(cell).isEmpty()))
            .collect(Collectors.joining(" ")).strip();
    }

    private String party(final Line line, final boolean isIncoming) {
        final Column preferred = isIncoming ? PAYER : PAYEE;
        final Column other = isIncoming ? PAYEE : PAYER;
        final List<String> names = sheet.header().of(sheet.header().has(preferred) ? preferred : other).stream().map(line::text)
            .filter(name -> !name.isEmpty()).toList();
        return names.stream().filter(name -> !Iban.hasForm(name)).findFirst().orElse(String.join(" ", names));
    }

    private long units(final Line line, final Column column, final String digits) {
        return statement.units(line.number(), numbers.readSigned(line, line.heading(column), digits), account.asset().symbol());
    }

    private void requireCurrency(final Line line, final Column column) {
        if (line.text(column).startsWith("#")) {
            throw line.wrong(column, "'" + line.text(column) + "' is an error of a spreadsheet instead of an amount");
        }
        final String symbol = account.asset().symbol();
        final Optional<String> other = Stream.of(sheet.header().of(CURRENCY).stream().map(line::text),
            UNIT.matcher(line.text(column)).results().map(each -> each.group(1)),
            BankWords.currenciesIn(line.heading(column).text()).stream()).flatMap(each -> each)
            .map(text -> Heading.currencyOf(text.toUpperCase(Locale.ROOT)))
            .filter(currency -> !List.of("", symbol).contains(currency)).findFirst();
        if (other.isPresent()) {
            throw line.unclear(line.heading(column), "the amount is in " + other.get() + ", not in " + symbol,
                "export only the account in " + symbol);
        }
        line.requireUnit(column, symbol);
    }

    private static boolean hasDate(final Line line) {
        final String text = line.text(DATE);
        return HAS_DIGIT.matcher(text).find() && !BankWords.OPENING.is(text) && !BankWords.CLOSING.is(text);
    }

    /** The amount of a cell without its currency, and with its sign in front. */
    private static String digits(final String cell) {
        final String text = UNIT.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC)).replaceAll("").replace('\u2212', '-');
        final Matcher negative = NEGATIVE.matcher(text);
        return negative.matches() ? "-" + Objects.requireNonNullElse(negative.group(1), negative.group(2))
            : POSITIVE_MARK.matcher(text).replaceFirst("");
    }
}
