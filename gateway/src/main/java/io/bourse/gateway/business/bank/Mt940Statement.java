package io.bourse.gateway.business.bank;

import com.prowidesoftware.swift.model.field.Field60F;
import com.prowidesoftware.swift.model.field.Field61;

import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the statements of an MT940 file. Banks export them without SWIFT's envelope, so Prowide reads only their fields. */
final class Mt940Statement {
    private static final Pattern TAG = Pattern.compile(":([0-9]{2}[A-Z]?|NS):");
    private static final Pattern END = Pattern.compile("-\\s*|-}.*|\\{.*|");
    private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,15}(,[0-9]{0,8})?");
    /** Within a statement, anything else at the start of a line is wrapped text, such as the time 03:25:08. */
    private static final Pattern INNER_TAG = Pattern.compile(":(6[0-9][A-Z]?|86|NS):");
    private static final Pattern DECIMAL_POINT = Pattern.compile("^([0-9]*R?[CD][0-9A-Z]*)[.](?=[0-9]{1,2}(?![0-9.,]))");
    /** Many banks divide the text into numbered parts. German ones begin each with ?, and Polish ones with another sign. */
    private static final Pattern PARTS = Pattern.compile("(?s)(?:[0-9]{3})?([?<>~^])[0-9]{2}.*");
    private static final Pattern NAME = Pattern.compile("/(?:NAME|CNTP/[^/]*/[^/]*)/([^/]*)");
    private static final int HALF_YEAR_DAYS = 183;

    private final StringBuilder details = new StringBuilder();
    private final BankAccount account;
    private final Statements statements;
    private Statement statement;
    private String firstAccount;
    private Tag accountTag;
    private LocalDate firstDay;
    /** Whether the present statement is in another currency. */
    private boolean isSkipping;
    /** Whether a statement has begun, and has no closing balance yet. */
    private boolean isIncomplete = true;
    /** Null outside of a statement. */
    private Long opening;
    private Tag movement;

    private record Tag(long line, String name, StringBuilder value) {
        private String text() {
            return value.toString().strip();
        }
    }

    Mt940Statement(final BankAccount account, final Statements statements) {
        this.account = account;
        this.statements = statements;
    }

    void read(final BufferedReader file) throws IOException {
        Tag tag = new Tag(0, "", new StringBuilder());
        long number = 0;
        for (String line = file.readLine(); line != null; line = file.readLine()) {
            number++;
            final Matcher start = (opening == null || tag.name.startsWith("62") ? TAG : INNER_TAG).matcher(line);
            if (start.lookingAt()) {
                take(tag);
                tag = new Tag(number, start.group(1), new StringBuilder(line.substring(start.end())));
            } else if (opening != null && !tag.name.startsWith("62") && !END.matcher(line).matches()) {
                tag.value.append('\n').append(line);
            }
        }
        take(tag);
        if (isIncomplete) {
            throw Statement.fault(number, "the closing balance :62F: is missing, so this is no complete statement in MT940");
        }
    }

    private void take(final Tag tag) {
        isIncomplete = !tag.name.startsWith("62") && (isIncomplete || tag.name.matches("2[05]|60."));
        try {
            if ("86".equals(tag.name)) {
                details.append(tag.text().replace("\n", ""));
            } else if ("25".equals(tag.name)) {
                accountTag = tag;
            } else if (tag.name.matches("6[02][FM]|61")) {
                endMovement();
                takeAmount(tag);
            }
        } catch (final DateTimeException wrong) {
            throw Statement.fault(Objects.requireNonNullElse(movement, tag).line, "the date is wrong: " + wrong.getMessage());
        }
    }

    private void takeAmount(final Tag tag) {
        final boolean isOpening = tag.name.startsWith("60");
        if (isOpening != (opening == null)) {
            throw Statement.fault(tag.line, "a statement in MT940 has its bookings between the balances :60F: and :62F:");
        }
        if ("61".equals(tag.name)) {
            movement = isSkipping ? null : tag;
            return;
        }
        final Field60F field = new Field60F(withComma(tag));
        if (isOpening) {
            begin(field);
        }
        final long balance = isSkipping ? 0 : amount(tag, field.getDCMark(), field.getAmount(), field.getCurrency());
        if (!isOpening && !isSkipping) {
            statement.addBalances(tag.line, statement.entries(), opening, balance, firstDay, day(field.getDate()));
            statements.add(statement);
        }
        opening = isOpening ? (Long) balance : null;
    }

    private void begin(final Field60F field) {
        firstDay = day(field.getDate());
        statement = new Statement(account.asset(), "mt940", Statement.BOOKING_DAY);
        isSkipping = statements.skips(field.getCurrency());
        if (!isSkipping && accountTag != null) {
            final String number = accountTag.text().replaceFirst("\\s*" + account.asset().symbol() + "$", "");
            firstAccount = Objects.requireNonNullElse(firstAccount, number);
            account.require(accountTag.line, number, firstAccount);
        }
    }

    private static String withComma(final Tag tag) {
        return DECIMAL_POINT.matcher(tag.text()).replaceFirst("$1,");
    }

    private void endMovement() {
        if (movement != null) {
            final Field61 field = new Field61(withComma(movement));
            final long amount = amount(movement, field.getDebitCreditMark(), field.getAmount(), account.asset().symbol());
            final String id = Objects.toString(field.getReferenceOfTheAccountServicingInstitution(), "").strip();
            final boolean hasParts = PARTS.matcher(details).matches();
            final boolean isGerman = details.toString().matches("(?s)([0-9]{3})?[?].*");
            final String payer = hasParts ? parts(isGerman ? "3[23]" : "27|3[23]")
                : NAME.matcher(details).results().map(name -> name.group(1)).findFirst().orElse("");
            final String body = hasParts ? parts("00") + " " + parts(isGerman ? "[26]." : "2[0-6]|6.") : details.toString();
            final String text = Stream.of(body,
                field.getReferenceForTheAccountOwner(), field.getSupplementaryDetails()).filter(Objects::nonNull)
                .filter(each -> !Statement.NO_IDS.contains(each)).collect(Collectors.joining(" ")).strip();
            final Entry entry = new Entry(movement.line, bookingDay(field), amount, Entry.Status.BOOKED, payer, text,
                Statement.NO_IDS.contains(id) ? null : id,
                field.getDebitCreditMark().startsWith("R") || "RTI".equals(field.getIdentificationCode()));
            statement.add(entry);
            if (Objects.toString(field.getEntryDate(), "").isBlank()) {
                statement.markDateKind(entry, Statement.VALUE_DAY);
            }
        }
        movement = null;
        details.setLength(0);
    }

    private String parts(final String numbers) {
        final String sign = Pattern.quote(PARTS.matcher(details).replaceFirst("$1"));
        return Stream.of(details.toString().split(sign + "(?=[0-9]{2})")).skip(1)
            .filter(part -> part.substring(0, 2).matches(numbers)).map(part -> part.substring(2)).collect(Collectors.joining())
            .strip();
    }

    /** The reversal of a credit is a debit. */
    private long amount(final Tag tag, final String mark, final String digits, final String currency) {
        final int sign = switch (mark) {
            case "C", "RD" -> 1;
            case "D", "RC" -> -1;
            case null, default -> throw Statement.fault(tag.line, "the field :" + tag.name + ": is marked neither C nor D");
        };
        if (!AMOUNT.matcher(String.valueOf(digits)).matches()) {
            throw Statement.fault(tag.line, "the field :" + tag.name + ": has no amount such as 1250,50");
        }
        return sign * statement.units(tag.line, new BigDecimal(digits.replace(',', '.')), currency);
    }

    /** The day of the booking has no year, and may lie in the year before or after that of the value date. */
    private static LocalDate bookingDay(final Field61 field) {
        final LocalDate valueDay = day(field.getValueDate());
        final String booked = Objects.toString(field.getEntryDate(), "").strip();
        if (booked.isEmpty()) {
            return valueDay;
        }
        final MonthDay day = MonthDay.parse(booked, DateTimeFormatter.ofPattern("MMdd"));
        final long daysAfter = ChronoUnit.DAYS.between(valueDay, day.atYear(valueDay.getYear()));
        return day.atYear(valueDay.getYear() - Long.signum(daysAfter / HALF_YEAR_DAYS));
    }

    /** This reads 30 February, which banks use for interest, as the last day of that month. */
    private static LocalDate day(final String text) {
        return LocalDate.parse(String.valueOf(text), DateTimeFormatter.ofPattern("yyMMdd"));
    }
}
