package io.bourse.service;

import io.aeron.Aeron;
import io.bourse.accounts.Accounts;
import io.bourse.accounts.data.Row;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

import java.util.function.BiFunction;

/** Counters of the service in the media driver (AeronStat), for operators. They are local to the member, not replicated state. */
public final class ServiceCounters {
    /** Type id of the counter with the log position of the state hash; -1 if there is no hash. */
    public static final int STATE_HASH_POSITION_TYPE_ID = 1_510;
    /** Type id of the counter with the state hash. */
    public static final int STATE_HASH_TYPE_ID = 1_511;

    private static final long NO_POSITION = -1;
    private static final int TYPE_ID_BASE = 1_500;
    private static final int ACCOUNTS_TYPE_ID_BASE = 1_512;

    final AtomicCounter events;
    final AtomicCounter suppressedEvents;
    final AtomicCounter droppedMessages;
    final AtomicCounter malformedMessages;
    final AtomicCounter outOfSequenceMessages;
    final AtomicCounter droppedReplies;
    final AtomicCounter snapshots;
    private final AtomicCounter stateHashPosition;
    private final AtomicCounter stateHash;
    private final AtomicCounter memoryOfRows;
    private final AtomicCounter memoryOfUsers;
    private final AtomicCounter memoryOfUsersMax;
    private final AtomicCounter memoryOfPayments;
    private final AtomicCounter memoryOfPaymentsMax;
    private final AtomicCounter proposals;
    private final AtomicCounter backupCompleted;
    private final AtomicCounter backupVerified;
    private final AtomicCounter backupFaults;

    ServiceCounters(final Aeron aeron) {
        this(aeron::addCounter);
    }

    private ServiceCounters(final BiFunction<Integer, String, AtomicCounter> newCounter) {
        events = newCounter.apply(TYPE_ID_BASE, "bourse events");
        suppressedEvents = newCounter.apply(TYPE_ID_BASE + 1, "bourse events recorded before, suppressed in replay");
        droppedMessages = newCounter.apply(TYPE_ID_BASE + 2, "bourse ingress messages dropped: unknown sender");
        malformedMessages = newCounter.apply(TYPE_ID_BASE + 3, "bourse ingress messages rejected: malformed");
        outOfSequenceMessages = newCounter.apply(TYPE_ID_BASE + 4, "bourse ingress messages out of sequence");
        droppedReplies = newCounter.apply(TYPE_ID_BASE + 5, "bourse egress messages dropped");
        snapshots = newCounter.apply(TYPE_ID_BASE + 6, "bourse snapshots taken");
        stateHashPosition = newCounter.apply(STATE_HASH_POSITION_TYPE_ID, "bourse state hash: position of the log");
        stateHash = newCounter.apply(STATE_HASH_TYPE_ID, "bourse state hash");
        stateHashPosition.setRelease(NO_POSITION);
        memoryOfRows = newCounter.apply(ACCOUNTS_TYPE_ID_BASE, "bourse memory: all rows");
        memoryOfUsers = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 1, "bourse memory: users");
        memoryOfUsersMax = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 2, "bourse memory: limit of users");
        memoryOfPayments = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 3, "bourse memory: payments");
        proposals = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 4, "bourse proposals waiting");
        memoryOfPaymentsMax = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 5, "bourse memory: limit of payments");
        backupCompleted = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 6, "bourse backup: completed at");
        backupVerified = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 7, "bourse backup: verified at");
        backupFaults = newCounter.apply(ACCOUNTS_TYPE_ID_BASE + 8, "bourse backup: faults");
    }

    /** Shows the memory of users and custody in bytes, the proposals of operators, and the times of backups in seconds. */
    void measure(final Accounts accounts) {
        memoryOfRows.setRelease(accounts.memory());
        memoryOfUsers.setRelease(accounts.memoryOfUsers());
        memoryOfUsersMax.setRelease(accounts.memoryOfUsersMax());
        memoryOfPayments.setRelease(accounts.memoryOfPayments());
        memoryOfPaymentsMax.setRelease(accounts.memoryOfPaymentsMax());
        proposals.setRelease(accounts.proposalCount());
        final Row.Backups backups = accounts.backups();
        backupCompleted.setRelease(backups.completed().getEpochSecond());
        backupVerified.setRelease(backups.verified().getEpochSecond());
        backupFaults.setRelease(backups.faultCount());
    }

    /** Counters that are not published. */
    static ServiceCounters unpublished() {
        return new ServiceCounters((typeId, label) ->
            new AtomicCounter(new UnsafeBuffer(new byte[CountersReader.COUNTER_LENGTH]), 0));
    }

    /** Sets hash and position. Readers read the position before and after the hash; if it is the same, both belong together. */
    void stateHash(final long logPosition, final long hash) {
        if (logPosition < stateHashPosition.getPlain()) {
            // The hash of a background snapshot can arrive after newer ones.
            return;
        }
        stateHashPosition.set(NO_POSITION);
        stateHash.set(hash);
        stateHashPosition.set(logPosition);
    }
}
