package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.BankBook;
import io.bourse.accounts.data.BankRows.BankColumns;
import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Doubt;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Refusal;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.EqualBookings.Sighting;
import io.bourse.gateway.business.sheets.Source;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.TradingCode;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import static io.bourse.accounts.data.BankRows.Booking.NEARBY_DAYS;

/** Stores the bookings and balances of a statement in the members. It moves no money, and can be repeated after any failure. */
public final class StatementImport {
    private static final int DAYS_PER_COMMAND = 100;
    private static final int BOOKINGS_LENGTH_MAX = Message.LENGTH_MAX - 100;

    /** The bookings of the days that have been read. The members refuse a change if others have been stored since. */
    private final Map<Long, List<Booking>> storedByDay = new HashMap<>();
    private final Registry registry;
    private final Asset asset;
    private final Source source;
    private final StatementFile file;
    private long revision;

    /** Why an entry has no booking. */
    public enum Omission { NOT_BOOKED, TOO_OLD }

    /** An entry with its booking as it is stored now, or with the reason that it has none. */
    public record Imported(Entry entry, Booking booking, Omission omission) {
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException with the cause, if it cannot be read with certainty
     */
    public StatementImport(final Registry registry, final Asset asset, final Source source, final Spellings spellings) {
        this.registry = registry;
        this.asset = asset;
        this.source = source;
        file = StatementFile.read(source, spellings, BankAccount.of(registry, asset),
            registry.list(BankColumns.class, Index.BANK_COLUMNS.path(asset.symbol())));
    }

    public List<Entry> entries() {
        return file.entries();
    }

    /** The number of statements that are stored one by one, and may show the same payments. */
    public int statementCount() {
        return file.statements().size();
    }

    /**
     * Returns the entries, without those whose booking an earlier one shows.
     *
     * @param users finds the users of those accounts that exist
     */
    public List<Imported> store(final Function<List<Long>, Map<Long, UUID>> users) {
        final BankBook book = BankLedger.book(registry, asset);
        revision = book.revision();
        // The bank's day may be ahead of that in UTC.
        final long lastDay = LocalDate.now(ZoneOffset.UTC).toEpochDay() + 1;
        final LongPredicate isAccepted = day -> day > book.forgottenDay() && day <= lastDay;
        final Map<Statement, List<Sighting>> sightings = new LinkedHashMap<>();
        for (final Statement statement : file.statements()) {
            final Evidences evidences = new Evidences(statement, users);
            sightings.put(statement, statement.entries().stream().map(entry ->
                new Sighting(entry, evidences.of(entry), statement.hasOtherAmount(entry))).toList());
        }
        final List<Sighting> all = sightings.values().stream().flatMap(List::stream).toList();
        final Set<String> recalled = marksOfComingRecalls(all, lastDay);
        final Runnable progress = source.progress("stored");
        sightings.forEach((statement, shown) -> store(statement, shown, recalled, isAccepted, progress));
        file.choices().forEach(choices -> registry.execute(new Command.SetBankColumns(asset.assetId(), choices)));
        final Map<String, Booking> stored = stored(all.stream().filter(it -> it.booking != null).toList(), 0)
            .collect(Collectors.toMap(Booking::reference, each -> each));
        final Set<String> listed = new HashSet<>();
        return all.stream().filter(it -> it.booking == null || listed.add(it.booking.reference()))
            .map(it -> imported(it, it.booking == null ? null : stored.get(it.booking.reference()), lastDay)).toList();
    }

    private void store(
        final Statement statement, final List<Sighting> shown, final Set<String> recalled, final LongPredicate isAccepted,
        final Runnable progress) {
        final List<Sighting> dated = shown.stream().filter(it -> it.entry.day() != null).filter(it -> it.entry.amount() != 0)
            .filter(it -> isAccepted.test(it.entry.day().toEpochDay())).toList();
        final List<Booking> changes = new NewBookings(stored(dated, NEARBY_DAYS)).changes(asset.symbol(), dated);
        note(withComingRecalls(changes, dated, recalled), progress);
        statement.days().stream().filter(day -> isAccepted.test(day.day())).gather(Gatherers.windowFixed(DAYS_PER_COMMAND))
            .forEach(days -> registry.execute(new Command.NoteBankDays(asset.assetId(), days)));
    }

    private Imported imported(final Sighting it, final Booking booking, final long lastDay) {
        if (booking != null) {
            return new Imported(it.entry, booking, null);
        }
        if (!it.entry.isBooked() || it.entry.amount() == 0) {
            return new Imported(it.entry, null, Omission.NOT_BOOKED);
        }
        if (it.entry.day().toEpochDay() > lastDay) {
            source.print("line " + it.entry.line() + " is not booked yet, because " + it.entry.day() + " is in the future");
            return new Imported(it.entry, null, Omission.NOT_BOOKED);
        }
        return new Imported(it.entry, null, Omission.TOO_OLD);
    }

    private Set<String> marksOfComingRecalls(final List<Sighting> all, final long lastDay) {
        return all.stream().filter(it -> it.entry.amount() < 0)
            .filter(it -> it.entry.day() == null || it.entry.day().toEpochDay() > lastDay)
            .filter(it -> it.evidence.namedId() != null || it.entry.mayBeReversal())
            .map(it -> new Booking(
                asset.symbol(), lastDay, it.entry.amount(), 0, it.evidence, Outcome.OPEN, Doubt.REVERSAL, null, null, null))
            .flatMap(debit -> debit.marks().stream()).collect(Collectors.toSet());
    }

    /** A debit that is not booked yet is not stored, so the payments of this upload that it may take back are held instead. */
    private static List<Booking> withComingRecalls(
        final List<Booking> changes, final List<Sighting> all, final Set<String> marks) {
        final Map<String, Booking> byReference = new LinkedHashMap<>();
        changes.forEach(booking -> byReference.put(booking.reference(), booking));
        final List<Booking> held = all.stream().map(it -> it.booking).filter(Objects::nonNull).filter(it -> it.doubt() == null)
            .map(it -> byReference.getOrDefault(it.reference(), it)).filter(it -> it.outcome() == Outcome.OPEN)
            .filter(it -> it.amount() > 0).filter(it -> it.marks().stream().anyMatch(marks::contains)).toList();
        held.forEach(booking -> byReference.put(booking.reference(), booking.with(Outcome.OPEN, Doubt.POSSIBLE_RECALL)));
        return List.copyOf(byReference.values());
    }

    private Stream<Booking> stored(final List<Sighting> sightings, final int daysAround) {
        return sightings.stream().map(it -> it.entry.day()).distinct()
            .flatMap(day -> day.minusDays(daysAround).datesUntil(day.plusDays(daysAround + 1))).distinct()
            .flatMap(day -> storedByDay.computeIfAbsent(day.toEpochDay(),
                _ -> registry.list(Booking.class, Index.BOOKING.path(asset.symbol(), day.toString()))).stream());
    }

    private void note(final List<Booking> changes, final Runnable progress) {
        changes.forEach(booking -> storedByDay.remove(booking.day()));
        for (final List<Booking> part : parts(changes)) {
            final Command command = new Command.NoteBookings(asset.assetId(), revision, part);
            Refusals.explain(Refusal.TOO_MANY, () -> TradingCode.LIMIT_REACHED.error("The members hold too many bookings. " +
                "Decide the open ones, or raise the limit on accounts."), () -> registry.execute(command));
            part.forEach(_ -> progress.run());
            revision++;
        }
    }

    private static List<List<Booking>> parts(final List<Booking> bookings) {
        final List<List<Booking>> parts = new ArrayList<>();
        int room = 0;
        for (final Booking booking : bookings) {
            final int length = Codec.encode(booking).length;
            if (length > room || parts.getLast().size() == Command.NoteBookings.BOOKINGS_MAX) {
                parts.add(new ArrayList<>());
                room = BOOKINGS_LENGTH_MAX;
            }
            parts.getLast().add(booking);
            room -= length;
        }
        return parts;
    }
}
