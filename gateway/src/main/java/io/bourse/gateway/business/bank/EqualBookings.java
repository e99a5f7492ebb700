package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Doubt;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Message.Evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which of the entries with one day and amount are bookings that are stored already. An entry is a new payment only if
 * the evidence tells it from every stored booking that no other entry accounts for. Otherwise it is held as a possible duplicate.
 */
final class EqualBookings {
    /** An entry is compared with at most so many bookings in one step. Beyond that, it counts as a possible duplicate. */
    private static final int CANDIDATES_MAX = 1_000;

    private final Set<Booking> unmatched;
    private final List<Sighting> sightings = new ArrayList<>();
    private final long realCount;
    private long lastNumber;

    /** What an entry and a booking must share to be the same, with the strongest evidence first. */
    private enum Clue {
        ID_AND_ALL, ID, ALL, CUSTOMER_AND_TEXT, CUSTOMER_AND_PAYER, CUSTOMER, PAYER_AND_TEXT, PAYER, TEXT;

        /** Returns null if the evidence lacks this clue. */
        private Object of(final Evidence it, final UUID customerId) {
            return switch (this) {
                case ID_AND_ALL -> it.bankId() == null ? null : List.of(id(it), ALL.of(it, customerId));
                case ID -> id(it);
                case ALL -> Arrays.asList(it.namedId(), it.payerHash(), it.text(), it.balance());
                case CUSTOMER_AND_TEXT -> customerId == null ? null : List.of(customerId, BankWords.plain(it.text()));
                case CUSTOMER_AND_PAYER -> customerId == null ? null : List.of(customerId, it.payerHash());
                case CUSTOMER -> customerId;
                case PAYER_AND_TEXT -> List.of(it.payerHash(), BankWords.plain(it.text()));
                case PAYER -> it.payerHash() == 0 ? null : (Long) it.payerHash();
                case TEXT -> it.text().isEmpty() ? null : BankWords.plain(it.text());
            };
        }
    }

    /** An entry, and what is known about it so far. */
    static final class Sighting {
        final Entry entry;
        final Evidence evidence;
        private final boolean hasOtherAmount;
        /** The booking that it shows, or null. */
        Booking booking;
        /** Whether it could as well show another booking, so that its details must not be copied to this one. */
        private boolean isOneOfSeveral;

        Sighting(final Entry entry, final Evidence evidence, final boolean hasOtherAmount) {
            this.entry = entry;
            this.evidence = evidence;
            this.hasOtherAmount = hasOtherAmount;
        }
    }

    EqualBookings(final List<Booking> stored) {
        unmatched = new LinkedHashSet<>(stored.stream().sorted(Comparator.comparing(EqualBookings::isVoid)).toList());
        realCount = stored.stream().filter(each -> !isVoid(each)).count();
        lastNumber = stored.stream().mapToLong(Booking::number).max().orElse(0);
    }

    void add(final Sighting sighting) {
        sightings.add(sighting);
    }

    void match() {
        for (final Entry.Status status : List.of(Entry.Status.BOOKED, Entry.Status.REVERTED)) {
            for (final Clue clue : Clue.values()) {
                match(clue, status);
            }
        }
    }

    /** Whether an entry of a nearby day may be one of these in another format or kind of date, or with a corrected one. */
    boolean mayHave(final Evidence it) {
        return unmatched.stream().limit(CANDIDATES_MAX).filter(each -> !isVoid(each)).map(Booking::evidence)
            .filter(known -> !differ(known, it)).anyMatch(known -> hasSameId(known, it) || known.dateKind() != it.dateKind() ||
                known.layout() != it.layout());
    }

    /** Whether an entry of the same day and another amount may be a part of one of these bookings, or the sum of several. */
    boolean mayOverlap(final Evidence it) {
        return unmatched.stream().limit(CANDIDATES_MAX).filter(each -> !isVoid(each)).map(Booking::evidence).anyMatch(known ->
            areOfOneBatch(known, it) || known.layout() != it.layout() && (known.namedId() == null || it.namedId() == null));
    }

    /** The real bookings that no entry shows. */
    Stream<Booking> unmatched() {
        return unmatched.stream().filter(each -> !isVoid(each));
    }

    boolean hasUnmatched() {
        return !unmatched.isEmpty();
    }

    /** The parts of a batch have its id, a slash and their number. */
    private static boolean areOfOneBatch(final Evidence a, final Evidence b) {
        return a.bankId() != null && b.bankId() != null &&
            (a.bankId().startsWith(b.bankId() + "/") || b.bankId().startsWith(a.bankId() + "/"));
    }

    /**
     * Gives each booked entry its booking, and returns what the members must note.
     *
     * @param isNearby whether an entry may be a booking of another day
     */
    List<Booking> changes(final String asset, final Predicate<Sighting> isNearby) {
        final List<Booking> changes = new ArrayList<>();
        final Set<Evidence> seen = new HashSet<>();
        final List<Booking> rest = List.copyOf(unmatched);
        long excess = sightings.stream().filter(it -> it.entry.isBooked()).filter(it -> it.booking != null).count() -
            realCount + unmatched().filter(this::hasOtherDateKind).count();
        for (final Sighting it : sightings) {
            final boolean isRepeated = it.evidence.bankId() != null && seen.contains(it.evidence);
            seen.add(it.evidence);
            if (it.booking == null) {
                if (it.entry.isBooked()) {
                    it.booking = added(asset, it, isRepeated || mayBeAny(it.evidence, rest) || isNearby.test(it));
                    changes.add(it.booking);
                }
            } else if (!isVoid(it.booking)) {
                updated(it).ifPresent(changes::add);
            } else if (excess > 0 && it.entry.isBooked()) {
                // The file shows the void booking beside all real ones, so it may be real after all.
                excess--;
                changes.add(it.booking.with(Outcome.OPEN, Doubt.POSSIBLE_DUPLICATE));
            }
        }
        return changes;
    }

    /** Such a booking is not expected on this day in the file. */
    private boolean hasOtherDateKind(final Booking booking) {
        return sightings.isEmpty() || sightings.getFirst().evidence.dateKind() != booking.evidence().dateKind();
    }

    private void match(final Clue clue, final Entry.Status status) {
        final List<Sighting> open =
            sightings.stream().filter(it -> it.booking == null).filter(it -> it.entry.status() == status).toList();
        if (open.isEmpty() || unmatched.isEmpty()) {
            return;
        }
        final Map<Object, List<Booking>> byClue = new HashMap<>();
        for (final Booking booking : unmatched) {
            final UUID named = booking.evidence().namedId();
            byClue.computeIfAbsent(clue.of(booking.evidence(), named == null ? booking.creditedId() : named),
                _ -> new LinkedList<>()).add(booking);
        }
        byClue.remove(null);
        final Map<Object, Long> counts = new HashMap<>();
        byClue.forEach((key, bookings) -> counts.put(key, (long) bookings.size()));
        for (final Sighting it : open) {
            final Object key = clue.of(it.evidence, it.evidence.namedId());
            final List<Booking> candidates = byClue.getOrDefault(key, List.of());
            it.booking = candidates.stream().limit(CANDIDATES_MAX).filter(each -> agree(each, it.evidence, clue))
                .findFirst().orElse(null);
            if (it.booking != null) {
                it.isOneOfSeveral = counts.get(key) > 1;
                candidates.remove(it.booking);
                unmatched.remove(it.booking);
            }
        }
    }

    private Booking added(final String asset, final Sighting it, final boolean mayBeDuplicate) {
        final boolean isOfPayout = BankWords.PAYOUT.isIn(it.entry.text());
        lastNumber++;
        final Booking booking = new Booking(
            asset, it.entry.day().toEpochDay(), it.entry.amount(), lastNumber, it.evidence, Outcome.OPEN, null, null, null, null);
        if (mayBeDuplicate) {
            return booking.with(Outcome.OPEN, Doubt.POSSIBLE_DUPLICATE);
        }
        if (it.entry.mayBeReversal() || isOfPayout && booking.amount() > 0) {
            return booking.with(Outcome.OPEN, Doubt.REVERSAL);
        }
        if (it.hasOtherAmount) {
            return booking.with(Outcome.OPEN, Doubt.OTHER_AMOUNT);
        }
        return isOfPayout && it.evidence.namedId() == null ? booking.with(Outcome.PAYOUT, null) : booking;
    }

    /** The booking with what an entry adds to it, if anything. */
    private static Optional<Booking> updated(final Sighting it) {
        final Booking booking = it.booking;
        if (!it.entry.isBooked()) {
            return Optional.of(booking.with(booking.outcome(), Doubt.REVERSAL));
        }
        if (it.isOneOfSeveral) {
            return Optional.empty();
        }
        final Evidence known = booking.evidence();
        final Evidence ofPayer = known.payerHash() == 0 ? it.evidence : known;
        final Evidence ofText = known.namedId() == null && it.evidence.namedId() != null ? it.evidence : known;
        final Evidence ofId = known.bankId() == null && it.evidence.bankId() != null ? it.evidence : known;
        final Evidence joined = new Evidence(ofPayer.payer(), ofPayer.payerHash(), ofText.text(), ofText.namedId(),
            ofId.layout(), known.dateKind(), ofId.bankId(), ofId.balance());
        // Only what is new can hold it, because an operator may have released it after reading the same entry before.
        final Doubt doubt = it.hasOtherAmount && booking.outcome() == Outcome.OPEN ? Doubt.OTHER_AMOUNT : null;
        return joined.equals(known) ? Optional.empty() : Optional.of(booking.with(joined).with(booking.outcome(), doubt));
    }

    private static boolean mayBeAny(final Evidence it, final List<Booking> bookings) {
        return bookings.size() > CANDIDATES_MAX || bookings.stream().anyMatch(each -> !differ(each.evidence(), it));
    }

    /** Whether nothing speaks against the two being one payment. */
    private static boolean agree(final Booking booking, final Evidence b, final Clue clue) {
        final Evidence a = booking.evidence();
        if (differ(a, b) || haveOtherIds(a, b)) {
            return false;
        }
        if (hasSameId(a, b)) {
            return true;
        }
        // The value day of one payment may be the booking day of an equal one, and a void booking must not hide another payment.
        final boolean needsSameText = a.dateKind() != b.dateKind() || isVoid(booking);
        if (needsSameText && !BankWords.plain(a.text()).equals(BankWords.plain(b.text()))) {
            return false;
        }
        final boolean haveOtherBalances = a.layout() == b.layout() && areOther(a.balance(), b.balance());
        final boolean haveOtherPayers = clue == Clue.TEXT && a.payerHash() != 0 && b.payerHash() != 0;
        return !haveOtherBalances && !haveOtherPayers;
    }

    /** Whether the two are certainly different payments. The same balance suggests that each export has its own ids. */
    private static boolean differ(final Evidence a, final Evidence b) {
        final boolean haveSameBalance = a.balance() != null && a.balance().equals(b.balance());
        return areOther(a.namedId(), b.namedId()) || haveOtherIds(a, b) && !haveSameBalance;
    }

    private static boolean haveOtherIds(final Evidence a, final Evidence b) {
        return a.layout() == b.layout() && areOther(id(a), id(b));
    }

    private static boolean hasSameId(final Evidence a, final Evidence b) {
        return a.bankId() != null && id(a).equals(id(b));
    }

    /** A file that was saved again may spell an id in another way. */
    private static String id(final Evidence it) {
        return it.bankId() == null ? null : BankWords.plain(it.bankId()).replace(" ", "");
    }

    private static boolean areOther(final Object a, final Object b) {
        return a != null && b != null && !a.equals(b);
    }

    private static boolean isVoid(final Booking booking) {
        return booking.outcome() == Outcome.VOID;
    }
}
