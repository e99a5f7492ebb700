package io.bourse.gateway.api.fix;

import quickfix.Message;
import quickfix.MessageQueue;

import java.util.NavigableMap;
import java.util.TreeMap;

/** Keeps the messages for QuickFIX/J that have arrived while one before them is missing. */
final class EarlyMessages implements MessageQueue {
    private static final int COUNT_MAX = 1_000;

    private final NavigableMap<Integer, Message> kept = new TreeMap<>();
    private int newestNumber;
    /** The MsgSeqNum from which messages were last asked for. */
    private int requestedNumber;

    @Override
    public void enqueue(final int msgSeqNum, final Message message) {
        kept.put(msgSeqNum, message);
    }

    @Override
    public Message dequeue(final int msgSeqNum) {
        return kept.remove(msgSeqNum);
    }

    /** Drops those below a number, which a SequenceReset has passed. */
    @Override
    public void dequeueMessagesUpTo(final int msgSeqNum) {
        kept.headMap(msgSeqNum).clear();
    }

    @Override
    public void clear() {
        kept.clear();
    }

    /** @param expected the MsgSeqNum that the session expects */
    void onReceived(final int msgSeqNum, final int expected) {
        newestNumber = msgSeqNum;
        dequeueMessagesUpTo(expected);
    }

    void onRequested(final int expected) {
        requestedNumber = expected;
    }

    /** Whether the newest message was early, and the gap before it was not asked for. */
    boolean isUnrequested(final int expected) {
        return newestNumber > expected && requestedNumber != expected;
    }

    /** Whether the newest message is early, and there is no room for it. */
    boolean areTooMany(final int expected) {
        return newestNumber > expected && kept.size() >= COUNT_MAX;
    }

    boolean areKept() {
        return !kept.isEmpty();
    }
}
