package io.bourse.gateway.api.fix;

import quickfix.MemoryStore;
import quickfix.MessageUtils;
import quickfix.field.MsgType;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Set;

/** The newest messages of a connection, for its ResendRequests. All others are covered by gap fills. */
final class SentMessages extends MemoryStore {
    static final int COUNT_MAX = 1_000;

    private static final String TYPE_BEGIN = Fields.SEPARATOR + "35=";
    private static final Set<String> MARKET_DATA =
        Set.of(MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH, MsgType.MARKET_DATA_INCREMENTAL_REFRESH);

    /** It is used again, because the garbage collector would have to copy a new one for as long as it is kept. */
    private static final class Sent {
        private final StringBuilder text = new StringBuilder();
        private int msgSeqNum;
    }

    /** In the order of their numbers, which go back only through {@link #reset}. */
    private final Deque<Sent> messages = new ArrayDeque<>();
    private int lastDropped;

    SentMessages() throws IOException {
    }

    /** Whether a message from this MsgSeqNum on had to make room. */
    boolean hasDropped(final int msgSeqNum) {
        return lastDropped >= Math.max(1, msgSeqNum);
    }

    @Override
    public boolean set(final int msgSeqNum, final String message) {
        final int typeIndex = message.indexOf(TYPE_BEGIN) + TYPE_BEGIN.length();
        final String type = message.substring(typeIndex, message.indexOf(Fields.SEPARATOR, typeIndex));
        if (!MessageUtils.isAdminMessage(type) && !MARKET_DATA.contains(type)) {
            final Sent sent = messages.size() < COUNT_MAX ? new Sent() : dropOldest();
            sent.msgSeqNum = msgSeqNum;
            sent.text.append(message);
            messages.add(sent);
        }
        return true;
    }

    private Sent dropOldest() {
        final Sent oldest = messages.remove();
        lastDropped = oldest.msgSeqNum;
        oldest.text.setLength(0);
        return oldest;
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
        messages.stream().filter(sent -> sent.msgSeqNum >= first && sent.msgSeqNum <= last)
            .forEach(sent -> found.add(sent.text.toString()));
    }
}
