package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.Message.Evidence;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The stored bookings that a file does not show, to find an entry that may be their part or their sum under another kind of date.
 * A sum names no customer, and is larger than each of its parts.
 */
final class NearbySums {
    private record Day(long day, int sign) {
    }

    private record Sizes(long smallest, long largestWithoutCustomer) {
        Sizes with(final Sizes other) {
            return new Sizes(Math.min(smallest, other.smallest), Math.max(largestWithoutCustomer, other.largestWithoutCustomer));
        }
    }

    private final Map<Day, Map<Long, Sizes>> byDateKind = new HashMap<>();

    void add(final Booking booking) {
        final long size = Math.abs(booking.amount());
        byDateKind.computeIfAbsent(new Day(booking.day(), Long.signum(booking.amount())), _ -> new HashMap<>()).merge(
            booking.evidence().dateKind(), new Sizes(size, booking.evidence().namedId() == null ? size : 0), Sizes::with);
    }

    boolean mayOverlap(final Entry entry, final Evidence evidence) {
        final long size = Math.abs(entry.amount());
        final long day = entry.day().toEpochDay();
        return LongStream.rangeClosed(day - Booking.NEARBY_DAYS, day + Booking.NEARBY_DAYS)
            .mapToObj(each -> byDateKind.getOrDefault(new Day(each, Long.signum(entry.amount())), Map.of()))
            .flatMap(kinds -> kinds.entrySet().stream()).filter(kind -> kind.getKey() != evidence.dateKind())
            .map(Map.Entry::getValue)
            .anyMatch(sizes -> sizes.largestWithoutCustomer > size || evidence.namedId() == null && sizes.smallest < size);
    }
}
