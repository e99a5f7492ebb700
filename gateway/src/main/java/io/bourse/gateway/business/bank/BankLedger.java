package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.BankBook;
import io.bourse.accounts.data.BankRows.BankDay;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.users.Registry;
import io.bourse.persistence.query.Holdings;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The balance of a bank account according to its statements, and where those do not follow each other.
 *
 * @param opening the balance before the first booking; null if no statement has had a balance
 * @param lastDay the newest day of any statement, or null
 */
public record BankLedger(BankBook book, Long opening, LocalDate lastDay, List<Gap> gaps) {
    /** Between two days, both included, the balance has changed by an amount that no booking explains. */
    public record Gap(LocalDate from, LocalDate to, long amount) {
    }

    /** The reasons why a bank account holds more or less than the ledger. */
    public enum Cause {
        OPENING_BALANCE, MISSING_STATEMENTS, OPEN_BOOKINGS, TO_SEND_BACK, RECALLED_AFTER_CREDIT, OWN_MONEY, WITHDRAWAL_FEES,
        PAYOUTS_IN_TRANSIT, WITHOUT_BOOKING
    }

    public static BankLedger read(final Registry registry, final Asset asset) {
        final List<Gap> gaps = new ArrayList<>();
        Long opening = null;
        LocalDate lastDay = null;
        LocalDate knownDay = null;
        long balance = 0;
        for (final BankDay day : registry.list(BankDay.class, Index.BANK_DAY.path(asset.symbol()))) {
            lastDay = LocalDate.ofEpochDay(day.day());
            if (day.opening() == null) {
                balance += day.sum();
                continue;
            }
            if (opening == null) {
                opening = day.opening() - balance;
                balance = day.opening();
                knownDay = lastDay;
            }
            gaps.add(new Gap(knownDay, lastDay, day.closing() - day.sum() - balance));
            balance = day.closing();
            knownDay = lastDay;
        }
        gaps.removeIf(gap -> gap.amount == 0);
        return new BankLedger(book(registry, asset), opening, lastDay, withoutValueDates(gaps));
    }

    /** A booking that stands on its value date is too much on one day and missing on another. Such gaps add up to nothing. */
    private static List<Gap> withoutValueDates(final List<Gap> all) {
        final List<Gap> gaps = new ArrayList<>();
        for (final Gap gap : all) {
            gaps.add(gap);
            final LocalDate earliest = gap.to.minusDays(Row.Booking.NEARBY_DAYS);
            long sum = 0;
            for (int i = gaps.size() - 1; i >= 0 && !gaps.get(i).to.isBefore(earliest); i--) {
                sum += gaps.get(i).amount;
                if (sum == 0) {
                    gaps.subList(i, gaps.size()).clear();
                    break;
                }
            }
        }
        return gaps;
    }

    static BankBook book(final Registry registry, final Asset asset) {
        return registry.get(BankBook.class, Index.BANK_BOOK.path(asset.symbol())).orElse(BankBook.empty(asset.symbol()));
    }

    /** The balance after the newest booking. Without any statement that has balances, it is the sum of the bookings. */
    public long balance() {
        return Objects.requireNonNullElse(opening, 0L) + missing() +
            Stream.of(Outcome.values()).filter(outcome -> outcome != Outcome.VOID).mapToLong(book::sum).sum();
    }

    /** The parts that add up to the balance less the total of the ledger. */
    public Map<Cause, Long> differences(final Holdings.BankTotals ledger) {
        final Map<Cause, Long> parts = new EnumMap<>(Cause.class);
        parts.put(Cause.OPENING_BALANCE, Objects.requireNonNullElse(opening, 0L));
        parts.put(Cause.MISSING_STATEMENTS, missing());
        parts.put(Cause.OPEN_BOOKINGS, book.sum(Outcome.OPEN));
        parts.put(Cause.TO_SEND_BACK, book.sum(Outcome.SENT_BACK));
        parts.put(Cause.RECALLED_AFTER_CREDIT, book.sum(Outcome.RECALLED));
        parts.put(Cause.OWN_MONEY, book.sum(Outcome.OWN));
        parts.put(Cause.WITHDRAWAL_FEES, ledger.fees());
        parts.put(Cause.PAYOUTS_IN_TRANSIT, ledger.withdrawn() - ledger.fees() + book.sum(Outcome.PAYOUT));
        parts.put(Cause.WITHOUT_BOOKING, book.sum(Outcome.CREDITED) - ledger.withdrawn() - ledger.held());
        return parts;
    }

    private long missing() {
        return gaps.stream().mapToLong(Gap::amount).sum();
    }
}
