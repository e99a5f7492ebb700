package io.bourse.accounts.data;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.UUID;

/** A record that {@link Codec} writes. Logs keep it for ever, so a component is only ever added, at the end. */
public sealed interface Message
    permits Row, Command, Command.Controlled, Command.OfImport, Message.Find, Message.Page, Message.Standing, Message.Wait,
    Command.OfMail, Command.OfBookings, Command.Agreeable, Message.Evidence, Message.Review, Message.Reviewed,
    Message.Clearance {
    /** Longest encoded command or page, in bytes. With its headers it fits into one message of the cluster. */
    int LENGTH_MAX = 7_000;

    /** Marks a component that may be null. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    @interface Nullable {
    }

    /**
     * Asks for rows in the order of their paths.
     *
     * @param path        a whole path of an {@link Index}, or its first parts
     * @param after       {@link Page#next} of the page before
     * @param isWithOwner whether to add the user of the first row
     */
    record Find(byte[] path, @Nullable byte[] after, boolean isWithOwner) implements Message {
    }

    /**
     * The answer to a {@link Find}.
     *
     * @param isOpen whether the users of earlier releases were imported; until then there are no rows
     * @param next   null on the last page
     */
    record Page(boolean isOpen, List<Row> rows, @Nullable byte[] next, @Nullable Row.User owner, @Nullable Standing standing)
        implements Message {
    }

    /**
     * What the account of a user may do.
     *
     * @param masterAccountId the master of a sub-account, otherwise the account itself
     * @param level           of the master; null for operators
     */
    record Standing(boolean isFrozen, boolean isTradingBlocked, long masterAccountId,
        @Nullable Row.Level level) implements Message {
    }

    /** Asks what may be done with withdrawals. */
    record Review(List<Long> withdrawalIds) implements Message {
        /** The answer for so many fits into {@link #LENGTH_MAX}. */
        public static final int WITHDRAWALS_MAX = 50;
    }

    /** The answer to a {@link Review}. It leaves out the withdrawals that are not pending. */
    record Reviewed(List<Clearance> clearances) implements Message {
    }

    /**
     * What may be done with a pending withdrawal now.
     *
     * @param mayPay    whether it may be exported, written into a file, reported or paid
     * @param maySettle whether one operator may settle it
     * @param mayRecord whether two operators may record its payment
     */
    record Clearance(
        long withdrawalId, List<Hold> holds, boolean mayApprove, boolean mayPay, boolean maySettle, boolean mayRecord)
        implements Message {
    }

    /** Why a withdrawal is still open. */
    record Wait(long withdrawalId, WaitReason reason) implements Message {
    }

    /**
     * What a statement says about a booking besides its day and amount, by which it is recognised in another statement.
     *
     * @param payerHash the same for all spellings of the payer; 0 without one
     * @param namedId   the customer whose personal reference it has
     * @param layout    the ids and balances of two bookings can be compared only if this is the same
     * @param dateKind  the same for two statements that mean the same by the day of a booking
     * @param balance   of the account after it
     */
    record Evidence(
        String payer, long payerHash, String text, @Nullable UUID namedId, long layout, long dateKind, @Nullable String bankId,
        @Nullable Long balance) implements Message {
    }
}
