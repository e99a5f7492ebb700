package io.bourse.gateway.business.bank;

import java.time.LocalDate;

/**
 * A movement as one statement shows it.
 *
 * @param line       where it begins in the file
 * @param day        null if it has none yet
 * @param amount     in minor units; negative for money that has left
 * @param payer      the name of the other party, or an empty text
 * @param bankId     null without one
 * @param isReversal whether the file says that it takes another movement back
 */
public record Entry(
    long line, LocalDate day, long amount, Status status, String payer, String text, String bankId, boolean isReversal) {
    /** Whether the money has moved. */
    public enum Status { BOOKED, PENDING, REVERTED }

    public boolean isBooked() {
        return status == Status.BOOKED;
    }

    boolean mayBeReversal() {
        return isReversal || BankWords.REVERSAL.isIn(text);
    }
}
