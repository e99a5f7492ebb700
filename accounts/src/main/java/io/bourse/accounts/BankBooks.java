package io.bourse.accounts;

import io.bourse.accounts.data.BankRows.BankBook;
import io.bourse.accounts.data.BankRows.BankColumns;
import io.bourse.accounts.data.BankRows.BankDay;
import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Index;
import io.bourse.engine.RejectReason;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Stores bookings together with their totals, and the balances that statements show. */
final class BankBooks {
    /** One booking is kept for so many accounts that the engine allows. Waiting ones may fill twice that room. */
    private static final int ACCOUNTS_PER_BOOKING = 4;
    private static final long FIRST_DAY = LocalDate.of(2000, 1, 1).toEpochDay();
    private static final long LAST_DAY = LocalDate.of(2099, 12, 31).toEpochDay();

    private final Rows rows;
    private final Owners owners;

    BankBooks(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
    }

    static void requireDay(final long day) {
        Refused.require(day >= FIRST_DAY, RejectReason.MALFORMED);
        Refused.require(day <= LAST_DAY, RejectReason.MALFORMED);
    }

    BankBook of(final String asset) {
        return Objects.requireNonNullElse(rows.get(BankBook.class, Index.BANK_BOOK.path(asset)), BankBook.empty(asset));
    }

    /** The stored booking with the identity of this one, or null. */
    Booking stored(final Booking booking) {
        return rows.get(Booking.class, booking.paths().getFirst());
    }

    boolean hasRoom() {
        return rows.count(Index.BOOKING) < 2 * keptCount() || forgettable().isPresent();
    }

    void put(final Booking booking) {
        final Booking was = stored(booking);
        if (was != null) {
            count(was, -1);
        }
        count(booking, 1);
        rows.put(booking);
    }

    void nextRevision(final String asset) {
        final BankBook book = of(asset);
        rows.put(new BankBook(asset, book.revision() + 1, book.forgottenDay(), book.waitingCount(), book.sums()));
    }

    void noteBalances(final String asset, final List<BankDay> days) {
        for (final BankDay day : days) {
            requireDay(day.day());
            Refused.require(day.opening() != null, RejectReason.MALFORMED);
            Refused.require(day.closing() != null, RejectReason.MALFORMED);
        }
        days.forEach(day -> rows.put(joined(day(asset, day.day()), day)));
    }

    void forgetBalances(final String asset, final long day) {
        requireDay(day);
        final BankDay forgotten = new BankDay(asset, day, day(asset, day).sum(), null, null, 0);
        if (forgotten.sum() == 0) {
            rows.list(BankDay.class, Index.BANK_DAY.path(asset, day)).forEach(rows::remove);
        } else {
            rows.put(forgotten);
        }
    }

    void setColumns(final String asset, final BankColumns columns) {
        Refused.require(columns.asset().equals(asset), RejectReason.MALFORMED);
        rows.remove(columns);
        final List<BankColumns> others = rows.list(BankColumns.class, Index.BANK_COLUMNS.path(asset));
        if (others.size() >= BankColumns.PER_ASSET_MAX) {
            rows.remove(others.getFirst());
        }
        rows.put(columns);
    }

    /** Statements may each show a part of a day. Parts that follow each other are joined, and otherwise the longer one counts. */
    private static BankDay joined(final BankDay known, final BankDay shown) {
        final boolean follows = shown.opening().equals(known.closing());
        final boolean precedes = shown.closing().equals(known.opening());
        if (follows != precedes) {
            final boolean isWithin = known.sum() == known.closing() - known.opening();
            return isWithin ? known : new BankDay(known.asset(), known.day(), known.sum(), (follows ? known : shown).opening(),
                (follows ? shown : known).closing(), known.lineCount() + shown.lineCount());
        }
        return shown.lineCount() < known.lineCount() ? known
            : new BankDay(known.asset(), known.day(), known.sum(), shown.opening(), shown.closing(), shown.lineCount());
    }

    private void count(final Booking booking, final int sign) {
        final BankBook book = of(booking.asset());
        final List<Long> sums = new ArrayList<>(book.sums());
        sums.set(booking.outcome().ordinal(), book.sum(booking.outcome()) + sign * booking.amount());
        rows.put(new BankBook(book.asset(), book.revision(), book.forgottenDay(),
            book.waitingCount() + (booking.isWaiting() ? sign : 0), sums));
        if (booking.outcome() != Outcome.VOID) {
            final BankDay day = day(booking.asset(), booking.day());
            rows.put(new BankDay(
                day.asset(), day.day(), day.sum() + sign * booking.amount(), day.opening(), day.closing(), day.lineCount()));
        }
    }

    void forgetOldest() {
        forgettable().filter(_ -> rows.count(Index.BOOKING) > keptCount()).ifPresent(oldest -> {
            final BankBook book = of(oldest.asset());
            rows.remove(oldest);
            rows.put(new BankBook(
                book.asset(), book.revision(), Math.max(book.forgottenDay(), oldest.day()), book.waitingCount(), book.sums()));
        });
    }

    /** Statements of the last month may still come, so its bookings are never forgotten. */
    private Optional<Booking> forgettable() {
        final long recentDay = LocalDate.ofInstant(rows.now(), ZoneOffset.UTC).minusMonths(1).toEpochDay();
        return Optional.ofNullable(rows.first(Booking.class, Index.CLOSED_BOOKING.path())).filter(it -> it.day() < recentDay);
    }

    private long keptCount() {
        return owners.accountsMax() / ACCOUNTS_PER_BOOKING;
    }

    private BankDay day(final String asset, final long day) {
        return Objects.requireNonNullElse(
            rows.get(BankDay.class, Index.BANK_DAY.path(asset, day)), new BankDay(asset, day, 0, null, null, 0));
    }
}
