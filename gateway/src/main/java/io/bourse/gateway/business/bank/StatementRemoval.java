package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.Booking;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.client.Asset;
import io.bourse.gateway.business.users.Registry;

import java.time.LocalDate;

/**
 * What has become of the bookings of days whose statement was read by mistake.
 *
 * @param keptCount those that were credited or paired with a debit, which only a correction can undo
 */
public record StatementRemoval(int voidedCount, int keptCount) {
    /** A longer period could not be removed within the deadline of a response. */
    public static final int DAYS_MAX = 31;

    /** Voids the bookings of some days, and forgets their balances. It can be repeated after any failure. */
    public static StatementRemoval of(final Registry registry, final Asset asset, final LocalDate from, final LocalDate to) {
        int voidedCount = 0;
        int keptCount = 0;
        for (final LocalDate day : from.datesUntil(to.plusDays(1)).toList()) {
            registry.execute(new Command.ForgetBankDay(asset.assetId(), day.toEpochDay()));
            for (final Booking booking : registry.list(Booking.class, Index.BOOKING.path(asset.symbol(), day.toString()))) {
                if (booking.outcome() == Booking.Outcome.CREDITED || booking.partner() != null) {
                    keptCount++;
                } else if (booking.outcome() != Booking.Outcome.VOID) {
                    registry.execute(
                        new Command.DecideBooking(asset.assetId(), booking.reference(), Booking.Outcome.VOID, null, null));
                    voidedCount++;
                }
            }
        }
        return new StatementRemoval(voidedCount, keptCount);
    }
}
