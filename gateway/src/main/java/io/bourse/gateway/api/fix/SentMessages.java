package io.bourse.gateway.api.fix;

import quickfix.MemoryStore;
import quickfix.MessageUtils;
import quickfix.field.MsgType;

import java.io.IOException;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The newest messages of a connection, for its ResendRequests. All others are covered by gap fills. */
final class SentMessages extends MemoryStore {
    static final int COUNT_MAX = 1_000;

    private static final Set<String> MARKET_DATA =
        Set.of(MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH, MsgType.MARKET_DATA_INCREMENTAL_REFRESH);

    private final NavigableMap<Integer, String> messages = new TreeMap<>();
    private int lastDropped;

    SentMessages() throws IOException {
    }

    /** Whether a message from this MsgSeqNum on had to make room. */
    boolean hasDropped(final int msgSeqNum) {
        return lastDropped >= Math.max(1, msgSeqNum);
    }

    @Override
    public boolean set(final int msgSeqNum, final String message) {
        final String type = MessageUtils.getStringField(message, MsgType.FIELD);
        if (!MessageUtils.isAdminMessage(type) && !MARKET_DATA.contains(type)) {
            messages.put(msgSeqNum, message);
        }
        if (messages.size() > COUNT_MAX) {
            lastDropped = messages.pollFirstEntry().getKey();
        }
        return true;
    }

    @Override
    public void reset() throws IOException {
        super.reset();
        // The constructor of MemoryStore calls this before the field is set.
        if (messages != null) {
            messages.clear();
        }
        lastDropped = 0;
    }

    @Override
    public void get(final int first, final int last, final Collection<String> found) {
        if (first <= last) {
            found.addAll(messages.subMap(first, true, last, true).values());
        }
    }
}
