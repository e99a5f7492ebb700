package io.bourse.accounts.data;

import io.bourse.accounts.data.Message.Nullable;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kinds of {@link Row} that describe what has happened on a bank account. Days are counted from 1970. */
public interface BankRows {
    /**
     * A movement on the bank account of an asset. Its identity is its day, its amount, and its number among the equal ones in the
     * order in which they were first read. That does not depend on a file's layout, or on whom the money belongs to.
     *
     * @param amount     negative for money that has left
     * @param doubt      why a person must look at it
     * @param creditedId the customer who has got the money
     * @param link       the reference under which release 0.10.0 has credited it
     * @param partner    the reference of the booking that has taken it back, or that it takes back
     */
    record Booking(
        String asset, long day, long amount, long number, Message.Evidence evidence, Outcome outcome, @Nullable Doubt doubt,
        @Nullable UUID creditedId, @Nullable String link, @Nullable String partner) implements Row {
        /** How far the value date of a payment may lie from the day of its booking. */
        public static final int NEARBY_DAYS = 14;

        private static final Pattern REFERENCE = Pattern.compile("booking_(20\\d\\d-\\d\\d-\\d\\d)_(-?\\d{1,18})_(\\d{1,9})");

        /** What has become of a booking. The order is stored in {@link BankBook#sums}. */
        public enum Outcome {
            OPEN,
            CREDITED,
            /** A payment that was not credited and goes back, or the debit that takes it back. */
            SENT_BACK,
            /** A debit that has taken back a payment after its credit. */
            RECALLED,
            /** The payment of withdrawals, or its return. */
            PAYOUT,
            /** The exchange's own money, such as a bank's fee. */
            OWN,
            /** It is a duplicate or was reverted, so it is no part of the bank's balance. */
            VOID
        }

        /** Why a booking is held. */
        public enum Doubt { POSSIBLE_DUPLICATE, CREDITED_EARLIER, REVERSAL, POSSIBLE_RECALL, OTHER_AMOUNT }

        /** The path of the booking that a reference names, if it has that form. */
        public static Optional<byte[]> pathOf(final String asset, final String reference) {
            final Matcher parts = REFERENCE.matcher(reference);
            if (!parts.matches()) {
                return Optional.empty();
            }
            return Optional.of(Index.BOOKING.path(asset, parts.group(1), Long.valueOf(parts.group(2)),
                Long.valueOf(parts.group(3))));
        }

        /** The reference of the deposit that credits it. */
        public String reference() {
            return "booking_" + dayText() + "_" + amount + "_" + number;
        }

        public String dayText() {
            return LocalDate.ofEpochDay(day).toString();
        }

        /** Whether an operator has yet to deal with it. */
        public boolean isWaiting() {
            return outcome == Outcome.OPEN || doubt != null;
        }

        public Booking with(final Outcome newOutcome, final Doubt newDoubt) {
            return new Booking(asset, day, amount, number, evidence, newOutcome, newDoubt, creditedId, link, partner);
        }

        public Booking with(final Message.Evidence newEvidence) {
            return new Booking(asset, day, amount, number, newEvidence, outcome, doubt, creditedId, link, partner);
        }

        public Booking creditedTo(final UUID userId, final String newLink) {
            return new Booking(asset, day, amount, number, evidence, Outcome.CREDITED, null, userId, newLink, partner);
        }

        public Booking pairedWith(final Booking other, final Outcome newOutcome) {
            return new Booking(asset, day, amount, number, evidence, newOutcome, null, creditedId, link, other.reference());
        }

        /**
         * An open debit may take back a credit of the same or an earlier day if the two share one of these marks. They do if they
         * name the same customer or payer. They also do if they have the same amount, unless their names show that they differ.
         */
        public List<String> marks() {
            final boolean isDebit = amount < 0;
            final boolean hasPayer = evidence.payerHash() != 0;
            final boolean hasCustomer = evidence.namedId() != null;
            final long size = Math.abs(amount);
            final List<String> marks = new ArrayList<>();
            addIf(hasCustomer, marks, "customer " + evidence.namedId());
            addIf(hasPayer, marks, "payer " + evidence.payerHash());
            if (isDebit) {
                final boolean isOfAnyPayer = !hasPayer || doubt == Doubt.REVERSAL;
                addIf(!hasCustomer && isOfAnyPayer, marks, "any " + size);
                marks.add((hasCustomer ? "no customer " : "no payer ") + size);
            } else {
                marks.add("any " + size);
                addIf(!hasCustomer, marks, "no customer " + size);
                addIf(!hasPayer, marks, "no payer " + size);
            }
            return marks;
        }

        /** Whether this debit is late enough to take a payment back. A recall often gets the value date of its payment. */
        public boolean mayFollow(final Booking payment) {
            return day >= payment.day - (evidence.dateKind() == payment.evidence.dateKind() ? 0 : NEARBY_DAYS);
        }

        /** Its place among the waiting bookings. Debits come first, because they may hold up payments. */
        public byte[] waitingPath() {
            return Index.WAITING_BOOKING.path(asset, (long) Long.signum(amount), day, amount, number);
        }

        @Override
        public List<byte[]> paths() {
            final List<byte[]> paths = new ArrayList<>();
            paths.add(Index.BOOKING.path(asset, dayText(), amount, number));
            paths.add(isWaiting() ? waitingPath() : Index.CLOSED_BOOKING.path(day, asset, amount, number));
            if (link != null) {
                paths.add(Index.BOOKING_BY_LINK.path(asset, link));
            }
            if (amount < 0 && outcome == Outcome.OPEN) {
                marks().forEach(mark -> paths.add(Index.OPEN_DEBIT.path(asset, mark, day, amount, number)));
            }
            return paths;
        }

        private static void addIf(final boolean condition, final List<String> marks, final String mark) {
            if (condition) {
                marks.add(mark);
            }
        }
    }

    /**
     * The totals of all bookings of an asset, also of those that the members have forgotten.
     *
     * @param revision     counts the commands that have added bookings
     * @param forgottenDay bookings up to this day may have been forgotten, so none is accepted any more
     * @param sums         the amounts by {@link Booking.Outcome}
     */
    record BankBook(String asset, long revision, long forgottenDay, long waitingCount, List<Long> sums) implements Row {
        public static BankBook empty(final String asset) {
            return new BankBook(asset, 0, 0, 0, Collections.nCopies(Booking.Outcome.values().length, 0L));
        }

        public long sum(final Booking.Outcome outcome) {
            return sums.get(outcome.ordinal());
        }

        @Override
        public List<byte[]> paths() {
            return List.of(Index.BANK_BOOK.path(asset));
        }
    }

    /**
     * A day of a bank account. Its balances are null unless a statement has had them.
     *
     * @param sum       of its bookings that are not void
     * @param lineCount the number of bookings that statements have shown between the two balances
     */
    record BankDay(String asset, long day, long sum, @Nullable Long opening, @Nullable Long closing, long lineCount)
        implements Row {
        @Override
        public List<byte[]> paths() {
            return List.of(Index.BANK_DAY.path(asset, day));
        }
    }

    /**
     * What an operator has chosen for the CSV statements of a bank account that have one header. No choice is an empty text.
     *
     * @param layout identifies the account and the header
     */
    record BankColumns(String asset, long layout, String decimal, String dateOrder, List<String> columns, List<String> ignored)
        implements Row {
        public static final int PER_ASSET_MAX = 16;

        @Override
        public List<byte[]> paths() {
            return List.of(Index.BANK_COLUMNS.path(asset, layout));
        }
    }
}
