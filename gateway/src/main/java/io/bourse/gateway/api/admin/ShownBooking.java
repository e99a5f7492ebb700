package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.BankRows.Booking.Doubt;
import io.bourse.accounts.data.BankRows.Booking.Outcome;
import io.bourse.client.Asset;
import io.bourse.gateway.business.bank.BookingReview;
import io.bourse.gateway.business.bank.BookingReview.State;
import io.bourse.gateway.business.bank.Entry;
import io.bourse.gateway.business.bank.StatementImport;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.request.OrNull;

import java.util.Objects;
import java.util.Optional;

/** A booking of a bank account, or a line of a statement that has none. */
record ShownBooking(
    @OrNull String bookingDay, String quantity, String payer, String bookingText, @OrNull String userId, @OrNull String username,
    @OrNull String reference, State bookingState, @OrNull String bookingId, @OrNull String bankId, @OrNull Outcome bookingOutcome,
    @OrNull Doubt doubt, @OrNull String partner, @OrNull String possibleRecall, boolean mayCredit,
    @OrNull String holdReason) {
    static ShownBooking of(final Asset asset, final Booking it, final BookingReview review) {
        final Optional<Users.User> user = review.customer(it);
        final State state = review.state(it);
        return new ShownBooking(it.dayText(), asset.amountText(it.amount()), it.evidence().payer(), it.evidence().text(),
            user.map(each -> each.userId().toString()).orElse(null), user.map(Users.User::username).orElse(null),
            it.amount() > 0 ? it.reference() : null, state, it.reference(), it.evidence().bankId(), it.outcome(),
            review.doubt(it).orElse(null), it.partner(), review.recall(it).map(Booking::reference).orElse(null),
            state == State.READY || state == State.BELOW_MINIMUM, review.hold(it).map(Enum::name).orElse(null));
    }

    static ShownBooking omitted(final Asset asset, final StatementImport.Imported imported) {
        final Entry it = imported.entry();
        final State incoming = imported.omission() == StatementImport.Omission.TOO_OLD ? State.CLOSED : State.NOT_BOOKED;
        return new ShownBooking(Objects.toString(it.day(), null), asset.amountText(it.amount()), it.payer(), it.text(), null,
            null, null, it.amount() > 0 ? incoming : State.OUTGOING, null, it.bankId(), null, null, null, null, false, null);
    }
}
