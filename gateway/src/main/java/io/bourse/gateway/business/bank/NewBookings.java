package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.gateway.business.bank.EqualBookings.Sighting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.accounts.data.BankRows.Booking.NEARBY_DAYS;

/** Compares one statement with the stored bookings of its days and those nearby, and finds what it adds to them. */
final class NewBookings {
    /** A day with more amounts that a file does not show is not searched for parts, and its new entries are held. */
    private static final int UNMATCHED_AMOUNTS_MAX = 1_000;

    private final Map<Key, EqualBookings> groups = new LinkedHashMap<>();
    /** The groups with stored bookings that the file does not show, by their day and the sign of their amount. */
    private final Map<Key, List<EqualBookings>> unmatched = new HashMap<>();
    private final NearbySums nearbySums = new NearbySums();

    private record Key(long day, long amount) {
    }

    NewBookings(final Stream<Booking> stored) {
        stored.collect(Collectors.groupingBy(each -> new Key(each.day(), each.amount())))
            .forEach((key, equal) -> groups.put(key, new EqualBookings(equal)));
    }

    /** Debits come first, so that no payment is ready for a moment although the same file takes it back. */
    List<Booking> changes(final String asset, final List<Sighting> sightings) {
        for (final Sighting it : sightings) {
            groups.computeIfAbsent(key(it, 0), _ -> new EqualBookings(List.of())).add(it);
        }
        groups.values().forEach(EqualBookings::match);
        groups.entrySet().stream().filter(group -> group.getValue().hasUnmatched()).forEach(group -> unmatched.computeIfAbsent(
            new Key(group.getKey().day, Long.signum(group.getKey().amount)), _ -> new ArrayList<>()).add(group.getValue()));
        groups.values().stream().flatMap(EqualBookings::unmatched).forEach(nearbySums::add);
        final List<Booking> changes = new ArrayList<>();
        groups.values().forEach(group -> changes.addAll(group.changes(asset, it -> isNearby(it) || overlaps(it))));
        changes.sort(Comparator.comparing((final Booking each) -> each.amount() > 0).thenComparing(Booking::day));
        return changes;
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
}
