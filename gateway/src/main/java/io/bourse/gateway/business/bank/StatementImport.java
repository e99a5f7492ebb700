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
import java.util.Comparator;
import java.util.HashMap;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.accounts.data.BankRows.Booking.NEARBY_DAYS;

/** Stores the bookings and balances of a statement in the members. It moves no money, and can be repeated after any failure. */
public final class StatementImport {
    /** A day with more amounts that a file does not show is not searched for parts, and its new entries are held. */
    private static final int UNMATCHED_AMOUNTS_MAX = 1_000;
    private static final int DAYS_PER_COMMAND = 100;
    private static final int BOOKINGS_LENGTH_MAX = Message.LENGTH_MAX - 100;

    private final Map<Key, EqualBookings> groups = new LinkedHashMap<>();
    /** The groups with stored bookings that the file does not show, by their day and the sign of their amount. */
    private final Map<Key, List<EqualBookings>> unmatched = new HashMap<>();
    private final NearbySums nearbySums = new NearbySums();
    private final Registry registry;
    private final Asset asset;
    private final Source source;
    private final StatementFile file;

    /** Why an entry has no booking. */
    public enum Omission { NOT_BOOKED, TOO_OLD }

    /** An entry with its booking as it is stored now, or with the reason that it has none. */
    public record Imported(Entry entry, Booking booking, Omission omission) {
    }

    private record Key(long day, long amount) {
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
        return file.statement().entries();
    }

    /** @param users finds the users of those accounts that exist */
    public List<Imported> store(final Function<List<Long>, Map<Long, UUID>> users) {
        final BankBook book = BankLedger.book(registry, asset);
        // The bank's day may be ahead of that in UTC.
        final long lastDay = LocalDate.now(ZoneOffset.UTC).toEpochDay() + 1;
        final LongPredicate isAccepted = day -> day > book.forgottenDay() && day <= lastDay;
        final Evidences evidences = new Evidences(file.statement(), users);
        final List<Sighting> all = entries().stream().map(entry -> new Sighting(entry, evidences.of(entry))).toList();
        final List<Sighting> dated = all.stream().filter(it -> it.entry.day() != null).filter(it -> it.entry.amount() != 0)
            .filter(it -> isAccepted.test(it.entry.day().toEpochDay())).toList();
        note(withComingRecalls(changes(dated), all, lastDay), book.revision());
        file.statement().days().stream().filter(day -> isAccepted.test(day.day())).gather(Gatherers.windowFixed(DAYS_PER_COMMAND))
            .forEach(days -> registry.execute(new Command.NoteBankDays(asset.assetId(), days)));
        file.choices().ifPresent(choices -> registry.execute(new Command.SetBankColumns(asset.assetId(), choices)));
        final Map<String, Booking> stored = stored(dated, 0).collect(Collectors.toMap(Booking::reference, each -> each));
        return all.stream().map(it -> imported(it, it.booking == null ? null : stored.get(it.booking.reference()), lastDay))
            .toList();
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

    /** Debits come first, so that no payment is ready for a moment although the same file takes it back. */
    private List<Booking> changes(final List<Sighting> sightings) {
        stored(sightings, NEARBY_DAYS).collect(Collectors.groupingBy(each -> new Key(each.day(), each.amount())))
            .forEach((key, equal) -> groups.put(key, new EqualBookings(equal)));
        for (final Sighting it : sightings) {
            groups.computeIfAbsent(key(it, 0), _ -> new EqualBookings(List.of())).add(it);
        }
        groups.values().forEach(EqualBookings::match);
        groups.entrySet().stream().filter(group -> group.getValue().hasUnmatched()).forEach(group -> unmatched.computeIfAbsent(
            new Key(group.getKey().day, Long.signum(group.getKey().amount)), _ -> new ArrayList<>()).add(group.getValue()));
        groups.values().stream().flatMap(EqualBookings::unmatched).forEach(nearbySums::add);
        final List<Booking> changes = new ArrayList<>();
        groups.values().forEach(group -> changes.addAll(group.changes(asset.symbol(), it -> isNearby(it) || overlaps(it))));
        changes.sort(Comparator.comparing((final Booking each) -> each.amount() > 0).thenComparing(Booking::day));
        return changes;
    }

    /** A debit that is not booked yet is not stored, so the payments of this file that it may take back are held instead. */
    private List<Booking> withComingRecalls(final List<Booking> changes, final List<Sighting> all, final long lastDay) {
        final Set<String> marks = all.stream().filter(it -> it.entry.amount() < 0)
            .filter(it -> it.entry.day() == null || it.entry.day().toEpochDay() > lastDay)
            .filter(it -> it.evidence.namedId() != null || it.entry.mayBeReversal())
            .map(it -> new Booking(
                asset.symbol(), lastDay, it.entry.amount(), 0, it.evidence, Outcome.OPEN, Doubt.REVERSAL, null, null, null))
            .flatMap(debit -> debit.marks().stream()).collect(Collectors.toSet());
        final Map<String, Booking> byReference = new LinkedHashMap<>();
        changes.forEach(booking -> byReference.put(booking.reference(), booking));
        final List<Booking> held = all.stream().map(it -> it.booking).filter(Objects::nonNull).filter(it -> it.doubt() == null)
            .map(it -> byReference.getOrDefault(it.reference(), it)).filter(it -> it.outcome() == Outcome.OPEN)
            .filter(it -> it.amount() > 0).filter(it -> it.marks().stream().anyMatch(marks::contains)).toList();
        held.forEach(booking -> byReference.put(booking.reference(), booking.with(Outcome.OPEN, Doubt.POSSIBLE_RECALL)));
        return List.copyOf(byReference.values());
    }

    private boolean isNearby(final Sighting it) {
        return IntStream.rangeClosed(-NEARBY_DAYS, NEARBY_DAYS).mapToObj(days -> groups.get(key(it, days)))
            .filter(Objects::nonNull).anyMatch(group -> group.mayHave(it.evidence));
    }

    private boolean overlaps(final Sighting it) {
        final List<EqualBookings> others =
            unmatched.getOrDefault(new Key(it.entry.day().toEpochDay(), Long.signum(it.entry.amount())), List.of());
        return others.size() > UNMATCHED_AMOUNTS_MAX || others.stream().anyMatch(group -> group.mayOverlap(it.evidence)) ||
            nearbySums.mayOverlap(it.entry, it.evidence);
    }

    private static Key key(final Sighting it, final int daysLater) {
        return new Key(it.entry.day().toEpochDay() + daysLater, it.entry.amount());
    }

    private Stream<Booking> stored(final List<Sighting> sightings, final int daysAround) {
        return sightings.stream().map(it -> it.entry.day()).distinct()
            .flatMap(day -> day.minusDays(daysAround).datesUntil(day.plusDays(daysAround + 1))).distinct()
            .flatMap(day -> registry.list(Booking.class, Index.BOOKING.path(asset.symbol(), day.toString())).stream());
    }

    private void note(final List<Booking> changes, final long firstRevision) {
        final Runnable progress = source.progress("stored");
        long revision = firstRevision;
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
