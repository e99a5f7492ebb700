package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.BankDay;
import io.bourse.client.Asset;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a bank says about an account, in any format. It shows each payment once. A fault is an {@link IllegalArgumentException}
 * whose message names the cause.
 */
public final class Statement {
    /** The maximum number of entries in a file. */
    public static final int ENTRIES_MAX = 200_000;
    /** The kind of date that the standard formats have. */
    static final String BOOKING_DAY = "booking";
    static final String VALUE_DAY = "value";
    /** The day of a booking time in UTC, which need not be the day at the bank. */
    static final String UTC_DAY = "utc";
    /** What they have in place of an id. */
    static final List<String> NO_IDS = List.of("", "NONREF", "NOTPROVIDED");
    private static final int AMOUNT_DIGITS_MAX = 18;
    private static final int FIRST_YEAR = 2000;
    private static final int LAST_YEAR = 2099;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Entry, Long> balances = new IdentityHashMap<>();
    private final Map<Entry, String> otherDateKinds = new IdentityHashMap<>();
    private final Set<Entry> collective = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Entry> withOtherAmount = Collections.newSetFromMap(new IdentityHashMap<>());
    private final NavigableMap<LocalDate, BankDay> days = new TreeMap<>();
    private final Set<Step> steps = new HashSet<>();
    private final Set<LocalDate> bookedDays = new HashSet<>();
    private final Asset asset;
    private final String layout;
    private final String dateKind;

    /** A balance from which an entry of a day has led on. */
    private record Step(long day, long balance) {
    }

    /**
     * @param layout   the same for all files whose ids and balances can be compared
     * @param dateKind the same for all files that mean the same by the day of an entry
     */
    Statement(final Asset asset, final String layout, final String dateKind) {
        this.asset = asset;
        this.layout = layout;
        this.dateKind = dateKind;
    }

    /** The entries in the order of the file. */
    public List<Entry> entries() {
        return entries;
    }

    /** The days whose balances it shows, oldest first. */
    List<BankDay> days() {
        return List.copyOf(days.values());
    }

    /** The balance of the account after an entry, or null. */
    Long balanceAfter(final Entry entry) {
        return balances.get(entry);
    }

    String layout() {
        return layout;
    }

    String dateKind(final Entry entry) {
        return otherDateKinds.getOrDefault(entry, dateKind);
    }

    /** Notes that the day of an entry is not that of its booking. */
    void markDateKind(final Entry entry, final String kind) {
        otherDateKinds.put(entry, kind);
    }

    /** Notes that an entry is the sum of several payments, so it belongs to no one whom it names. */
    void markCollective(final Entry entry) {
        collective.add(entry);
    }

    boolean isCollective(final Entry entry) {
        return collective.contains(entry);
    }

    /** Notes that the bank's details of an entry name another amount, so the rest may be of somebody else. */
    void markOtherAmount(final Entry entry) {
        withOtherAmount.add(entry);
    }

    boolean hasOtherAmount(final Entry entry) {
        return withOtherAmount.contains(entry);
    }

    static IllegalArgumentException fault(final long line, final String cause) {
        return new IllegalArgumentException("line " + line + ": " + cause.replaceAll("\\p{C}", " "));
    }

    static void requireCount(final long count) {
        if (count > ENTRIES_MAX) {
            throw new IllegalArgumentException("it has more than " + ENTRIES_MAX + " bookings: export fewer days");
        }
    }

    /** Converts an amount to minor units. */
    long units(final long line, final BigDecimal amount, final String currency) {
        if (!asset.symbol().equals(currency)) {
            throw fault(line, "the amount is in " + currency + ", not in " + asset.symbol());
        }
        final BigDecimal units = amount.scaleByPowerOfTen(asset.decimals()).stripTrailingZeros();
        if (units.scale() > 0 || units.precision() - units.scale() > AMOUNT_DIGITS_MAX) {
            throw fault(line, amount + " is too large or too fine for " + asset.symbol());
        }
        return units.longValueExact();
    }

    void add(final Entry entry) {
        if (entry.day() != null) {
            requireYear(entry.line(), entry.day());
        }
        if (entry.isBooked()) {
            bookedDays.add(entry.day());
        }
        entries.add(entry);
        requireCount(entries.size());
    }

    /**
     * Whether another statement certainly shows other payments. On a day that both show, it must begin with the balance at which
     * this one ends. If an entry has begun there too, it may be a copy.
     */
    boolean isContinuedBy(final Statement next) {
        if (days.isEmpty() || next.days.isEmpty()) {
            return days.isEmpty() && next.days.isEmpty() && Collections.disjoint(bookedDays, next.bookedDays);
        }
        return next.days.values().stream().filter(shown -> shown.lineCount() > 0).allMatch(shown -> {
            final BankDay known = days.get(LocalDate.ofEpochDay(shown.day()));
            return known == null ||
                known.closing().equals(shown.opening()) && !steps.contains(new Step(shown.day(), shown.opening()));
        });
    }

    /** Adds a statement that continues this one. */
    void append(final Statement next) {
        next.entries.forEach(this::add);
        balances.putAll(next.balances);
        otherDateKinds.putAll(next.otherDateKinds);
        collective.addAll(next.collective);
        withOtherAmount.addAll(next.withOtherAmount);
        steps.addAll(next.steps);
        next.days.forEach((day, shown) -> days.merge(day, shown, (known, _) -> shown.lineCount() == 0 ? known : new BankDay(
            known.asset(), known.day(), 0, known.opening(), shown.closing(), known.lineCount() + shown.lineCount())));
    }

    /**
     * Checks that entries lead from one balance to another, and notes the balances of their days.
     *
     * @param line    of the balances
     * @param between the entries, in the order of their booking within each day
     * @param opening null if only the closing balance is known
     * @param lastDay the day of the closing balance, or null
     */
    void addBalances(
        final long line, final List<Entry> between, final Long opening, final long closing, final LocalDate lastDay) {
        addBalances(line, between, opening, closing, null, lastDay);
    }

    /** The same with the day of the opening balance. A value date outside the two days counts for the balance of the last. */
    void addBalances(
        final long line, final List<Entry> between, final Long opening, final long closing, final LocalDate firstDay,
        final LocalDate lastDay) {
        final Function<Entry, LocalDate> dayOf = it -> VALUE_DAY.equals(otherDateKinds.get(it)) &&
            (it.day().isBefore(firstDay) || it.day().isAfter(lastDay)) ? lastDay : it.day();
        final List<Entry> booked = between.stream().filter(Entry::isBooked).sorted(Comparator.comparing(dayOf)).toList();
        final long sum = booked.stream().mapToLong(Entry::amount).sum();
        if (opening != null && opening + sum != closing) {
            throw fault(line, "the opening balance of " + asset.amountText(opening) + " and the bookings add up to " +
                asset.amountText(opening + sum) + ", but the closing balance is " + asset.amountText(closing) +
                ": export the statement again without a filter");
        }
        long balance = closing - sum;
        for (final Entry entry : booked) {
            extend(dayOf.apply(entry), balance, entry.amount());
            balance += entry.amount();
            balances.put(entry, balance);
        }
        if (booked.isEmpty() && lastDay != null) {
            requireYear(line, lastDay);
            days.putIfAbsent(lastDay, new BankDay(asset.symbol(), lastDay.toEpochDay(), 0, closing, closing, 0));
        }
    }

    private void extend(final LocalDate day, final long before, final long amount) {
        final BankDay known = days.getOrDefault(day, new BankDay(asset.symbol(), day.toEpochDay(), 0, before, before, 0));
        steps.add(new Step(day.toEpochDay(), before));
        days.put(day, new BankDay(known.asset(), known.day(), 0, known.opening(), before + amount, known.lineCount() + 1));
    }

    private static void requireYear(final long line, final LocalDate day) {
        if (day.getYear() != Math.clamp(day.getYear(), FIRST_YEAR, LAST_YEAR)) {
            throw fault(line, "the date " + day + " cannot be right");
        }
    }
}
