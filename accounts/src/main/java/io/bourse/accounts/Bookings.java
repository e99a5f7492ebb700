package io.bourse.accounts;

import io.bourse.accounts.data.BankRows.BankBook;
import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Doubt;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Hold;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Standing;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.engine.RejectReason;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** What may become of the bookings of a bank account. Each is credited at most once, and none while it is in doubt. */
class Bookings {
    private static final long AMOUNT_MAX = 999_999_999_999_999_999L;
    private static final long NUMBER_MAX = 999_999_999;
    /** So many open debits of one customer, payer or amount hold a payment without being read. */
    private static final int DEBITS_MAX = 100;

    private final Rows rows;
    private final Owners owners;
    private final BankBooks books;
    private final EarlierCredits earlier;

    Bookings(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
        books = new BankBooks(rows, owners);
        earlier = new EarlierCredits(rows, owners);
    }

    void execute(final Command.OfBookings command) {
        final String asset = owners.symbol(command.assetId());
        Refused.found(rows.get(Row.BankTerms.class, Index.BANK_TERMS.path(asset)), Refusal.UNKNOWN_BOOKING);
        switch (command) {
            case final Command.NoteBookings it -> note(asset, it);
            case final Command.NoteBankDays it -> books.noteBalances(asset, it.days());
            case final Command.ForgetBankDay it -> books.forgetBalances(asset, it.day());
            case final Command.SetBankColumns it -> books.setColumns(asset, it.columns());
            case final Command.DecideBooking it -> decide(required(asset, it.reference()), it);
        }
        books.forgetOldest();
    }

    /** The booking that a new payment credits, if it has the reference of one. It is refused unless that may be credited now. */
    Optional<Booking> creditable(final Command.Pay it, final String asset) {
        if (it.isOfFees()) {
            return Optional.empty();
        }
        Refused.require(!earlier.isOutdated(it, asset), Refusal.STALE_STATEMENT);
        if (Booking.pathOf(asset, it.plain()).isEmpty()) {
            return Optional.empty();
        }
        final Booking booking = required(asset, it.plain());
        Refused.require(booking.amount() == it.amount(), RejectReason.IDEMPOTENCY_MISMATCH);
        Refused.require(booking.outcome() == Outcome.OPEN, Refusal.BOOKING_CLOSED);
        Refused.require(booking.doubt() == null, Refusal.BOOKING_HELD);
        Refused.require(booking.marks().stream().noneMatch(mark -> hasOpenDebit(booking, mark)), Refusal.BOOKING_HELD);
        Refused.require(earlier.named(it.assetId(), booking, it.userId()).isEmpty(), Refusal.CREDITED_EARLIER);
        requireCreditable(it.userId());
        return Optional.of(booking);
    }

    void requireCreditable(final UUID userId) {
        final Standing standing = owners.standing(owners.trader(userId));
        Hold.ofCredit(standing.isFrozen(), standing.level()).ifPresent(hold -> {
            throw new Refused(hold.refusal());
        });
    }

    void onCredited(final Booking booking, final UUID userId) {
        books.put(booking.creditedTo(userId, null));
        books.forgetOldest();
    }

    long firstDayOfDebits(final Booking credit) {
        return credit.day() - Booking.NEARBY_DAYS;
    }

    private boolean hasOpenDebit(final Booking credit, final String mark) {
        final long firstDay = firstDayOfDebits(credit);
        final List<Booking> debits = rows
            .from(Index.OPEN_DEBIT.path(credit.asset(), mark), Index.OPEN_DEBIT.path(credit.asset(), mark, firstDay))
            .limit(DEBITS_MAX).map(entry -> Codec.decode(entry.getValue(), Booking.class)).toList();
        return debits.size() == DEBITS_MAX || debits.stream().anyMatch(debit -> debit.mayFollow(credit));
    }

    private void note(final String asset, final Command.NoteBookings it) {
        final BankBook book = books.of(asset);
        Refused.require(it.bookings().size() <= Command.NoteBookings.BOOKINGS_MAX, RejectReason.MALFORMED);
        Refused.require(it.revision() == book.revision(), Refusal.STALE_STATEMENT);
        Refused.require(books.hasRoom(), Refusal.TOO_MANY);
        it.bookings().forEach(booking -> requireValid(book, booking));
        it.bookings().forEach(booking -> books.put(withEarlierCredit(it.assetId(), merged(booking))));
        it.bookings().forEach(_ -> books.forgetOldest());
        books.nextRevision(asset);
    }

    private void requireValid(final BankBook book, final Booking booking) {
        Refused.require(booking.asset().equals(book.asset()), RejectReason.MALFORMED);
        BankBooks.requireDay(booking.day());
        Refused.require(booking.day() > book.forgottenDay(), Refusal.STALE_STATEMENT);
        Refused.require(booking.amount() != 0, RejectReason.INVALID_AMOUNT);
        Refused.require(booking.amount() == Math.clamp(booking.amount(), -AMOUNT_MAX, AMOUNT_MAX), RejectReason.INVALID_AMOUNT);
        Refused.require(booking.number() == Math.clamp(booking.number(), 1, NUMBER_MAX), RejectReason.MALFORMED);
        if (booking.evidence().namedId() != null) {
            owners.trader(booking.evidence().namedId());
        }
    }

    /** A statement can add a doubt, and so open a void booking again. It changes no other outcome. */
    private Booking merged(final Booking shown) {
        final Booking known = books.stored(shown);
        if (known == null) {
            return new Booking(shown.asset(), shown.day(), shown.amount(), shown.number(), shown.evidence(),
                shown.outcome() == Outcome.PAYOUT ? Outcome.PAYOUT : Outcome.OPEN, shown.doubt(), null, null, null);
        }
        final Booking described = known.with(shown.evidence());
        return shown.doubt() == null ? described
            : described.with(known.outcome() == Outcome.VOID ? Outcome.OPEN : known.outcome(), shown.doubt());
    }

    private Booking withEarlierCredit(final int assetId, final Booking booking) {
        if (booking.outcome() != Outcome.OPEN || booking.amount() < 0) {
            return booking;
        }
        final UUID namedId = booking.evidence().namedId();
        final Optional<String> link = Optional.ofNullable(namedId).flatMap(id -> earlier.named(assetId, booking, id));
        if (link.isPresent()) {
            return booking.creditedTo(namedId, link.get());
        }
        return earlier.assigned(assetId, booking).isPresent() ? booking.with(Outcome.OPEN, Doubt.CREDITED_EARLIER) : booking;
    }

    private void decide(final Booking booking, final Command.DecideBooking it) {
        final boolean needsPartner = it.outcome() == Outcome.SENT_BACK && booking.amount() < 0;
        Refused.require(needsPartner == (it.partner() != null), RejectReason.MALFORMED);
        Refused.require((it.outcome() == Outcome.CREDITED) == (it.userId() != null), RejectReason.MALFORMED);
        Refused.require(it.outcome() != Outcome.RECALLED, RejectReason.MALFORMED);
        if (isConfirmed(booking, it)) {
            books.put(booking.with(booking.outcome(), null));
            return;
        }
        Refused.require(booking.outcome() != Outcome.CREDITED, Refusal.BOOKING_CLOSED);
        Refused.require(booking.partner() == null, Refusal.BOOKING_CLOSED);
        if (needsPartner) {
            takeBack(required(booking.asset(), it.partner()), booking);
        } else if (it.outcome() == Outcome.CREDITED) {
            Refused.require(booking.amount() > 0, Refusal.BOOKING_CLOSED);
            books.put(booking.creditedTo(it.userId(), earlier.named(it.assetId(), booking, it.userId())
                .or(() -> earlier.assigned(it.assetId(), booking)).orElse(null)));
        } else {
            books.put(booking.with(it.outcome(), null));
        }
    }

    private static boolean isConfirmed(final Booking booking, final Command.DecideBooking it) {
        return it.partner() == null ? booking.outcome() == it.outcome() && Objects.equals(booking.creditedId(), it.userId())
            : it.partner().equals(booking.partner());
    }

    private void takeBack(final Booking credit, final Booking debit) {
        Refused.require(credit.amount() > 0, Refusal.BOOKING_CLOSED);
        Refused.require(credit.partner() == null, Refusal.BOOKING_CLOSED);
        Refused.require(credit.outcome() != Outcome.VOID, Refusal.BOOKING_CLOSED);
        final boolean wasCredited = credit.outcome() == Outcome.CREDITED;
        books.put(credit.pairedWith(debit, wasCredited ? Outcome.CREDITED : Outcome.SENT_BACK));
        books.put(debit.pairedWith(credit, wasCredited ? Outcome.RECALLED : Outcome.SENT_BACK));
    }

    private Booking required(final String asset, final String reference) {
        return Refused.found(
            Booking.pathOf(asset, reference).map(path -> rows.get(Booking.class, path)).orElse(null), Refusal.UNKNOWN_BOOKING);
    }
}
