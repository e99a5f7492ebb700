package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Doubt;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.client.Asset;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Says what an operator can do with the bookings of an asset at this moment. The members check that again at each credit. */
public final class BookingReview {
    /** Beyond this, a payment may be shown as ready although the members hold it. */
    private static final int DEBITS_MAX = 10_000;

    /** For each mark, the newest debit with each kind of date. */
    private final Map<String, Map<Long, Booking>> newestDebits = new HashMap<>();
    private final Map<UUID, Optional<Users.User>> customers = new HashMap<>();
    private final Users users;
    private final long minDeposit;

    /** What is to be done with a line of a statement. */
    public enum State { READY, CREDITED, NO_CUSTOMER, BELOW_MINIMUM, NOT_ALLOWED, NOT_BOOKED, OUTGOING, HELD, CLOSED }

    public BookingReview(final Registry registry, final Users users, final Asset asset) {
        this.users = users;
        minDeposit = BankAccount.terms(registry, asset).minDeposit();
        registry.list(Booking.class, Index.WAITING_BOOKING.path(asset.symbol(), -1L), null, DEBITS_MAX).stream()
            .filter(debit -> debit.outcome() == Outcome.OPEN)
            .forEach(debit -> debit.marks().forEach(mark ->
                newestDebits.computeIfAbsent(mark, _ -> new TreeMap<>()).put(debit.evidence().dateKind(), debit)));
    }

    /** The customer who has got it, or else the one whom it names. */
    public Optional<Users.User> customer(final Booking booking) {
        final UUID userId = booking.creditedId() == null ? booking.evidence().namedId() : booking.creditedId();
        return userId == null ? Optional.empty() : customers.computeIfAbsent(userId, users::user);
    }

    /** An open debit that may take this payment back. */
    public Optional<Booking> recall(final Booking booking) {
        if (booking.amount() < 0 || booking.partner() != null) {
            return Optional.empty();
        }
        return booking.marks().stream().flatMap(mark -> newestDebits.getOrDefault(mark, Map.of()).values().stream())
            .filter(debit -> debit.mayFollow(booking)).findFirst();
    }

    public Optional<Doubt> doubt(final Booking booking) {
        return Optional.ofNullable(booking.doubt())
            .or(() -> recall(booking).filter(_ -> booking.outcome() == Outcome.OPEN).map(_ -> Doubt.POSSIBLE_RECALL));
    }

    /** What keeps an open payment from being credited to the customer whom it names. */
    public Optional<Hold> hold(final Booking booking) {
        return customer(booking).filter(_ -> booking.amount() > 0 && booking.outcome() == Outcome.OPEN)
            .flatMap(user -> Hold.ofCredit(user.blocked(), user.level()));
    }

    public State state(final Booking booking) {
        if (booking.amount() < 0) {
            return State.OUTGOING;
        }
        if (booking.outcome() != Outcome.OPEN) {
            return booking.outcome() == Outcome.CREDITED ? State.CREDITED : State.CLOSED;
        }
        if (doubt(booking).isPresent()) {
            return State.HELD;
        }
        if (customer(booking).isEmpty()) {
            return State.NO_CUSTOMER;
        }
        if (hold(booking).isPresent()) {
            return State.NOT_ALLOWED;
        }
        return booking.amount() < minDeposit ? State.BELOW_MINIMUM : State.READY;
    }
}
