package io.bourse.client;

import io.bourse.schema.MarketPart;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.QueryMarketPieceEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Asks for the pieces that loaders need, and delivers each at its place among the events. One query is under way at a time, so a
 * command waits for at most one piece per requester. A piece that is lost or late is asked for again. Used by one thread.
 */
public final class PieceRequester {
    /** Asks for as many entries as fit a reply. */
    public static final int FULL_PIECES = Integer.MAX_VALUE;

    /** A session with the cluster. */
    @FunctionalInterface
    public interface Sender {
        /** Returns false if the message could not be sent. */
        boolean send(DirectBuffer message, int offset, int length);
    }

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** How long a reader should let its events wait for a reply. */
    private static final long REPLY_NS_MAX = TimeUnit.MILLISECONDS.toNanos(500);
    /** Pieces that wait for their event. Further ones count as lost. */
    private static final int EARLY_PIECES_MAX = 64;

    private final UnsafeBuffer message =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + QueryMarketPieceEncoder.BLOCK_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final QueryMarketPieceEncoder query = new QueryMarketPieceEncoder();
    private final List<MarketLoader> loaders = new ArrayList<>();
    private final ArrayDeque<MarketPiece> earlyPieces = new ArrayDeque<>();
    private final int entriesMax;
    private MarketCursor asked;
    private long askedNs;
    private long eventSequence;

    /** Creates a requester of pieces with at most this many orders, levels, assets or instruments. */
    public PieceRequester(final int entriesMax) {
        this.entriesMax = entriesMax;
    }

    /** Adds a loader. It is served when those before it need nothing. */
    public void add(final MarketLoader loader) {
        loaders.add(loader);
    }

    /** Sends the next query if one is due. */
    public void poll(final Sender sender, final long nowNs) {
        if (isUnderWay(nowNs, RETRY_NS)) {
            return;
        }
        asked = null;
        for (int i = 0; i < loaders.size(); i++) {
            final MarketCursor cursor = loaders.get(i).nextQuery();
            if (cursor != null) {
                ask(cursor, sender, nowNs);
                return;
            }
        }
    }

    /** Takes a piece from the session. */
    public void onPiece(final MarketPiece piece) {
        if (piece.cursor().part() == MarketPart.LEVELS) {
            deliver(piece);
        } else if (earlyPieces.size() < EARLY_PIECES_MAX) {
            earlyPieces.add(piece);
            onEvent(eventSequence);
        }
    }

    /** The loaders have taken the events up to this one. */
    public void onEvent(final long sequence) {
        eventSequence = sequence;
        while (!earlyPieces.isEmpty() && earlyPieces.peek().eventSequence() <= sequence) {
            deliver(earlyPieces.remove());
        }
    }

    /** The stream begins again, possibly with another history. */
    public void onEventsLost() {
        earlyPieces.clear();
        eventSequence = 0;
    }

    /** How many events a reader may take without passing a piece. Only a reader without the live feed needs this. */
    public int eventLimit(final int limit, final long nowNs) {
        if (!earlyPieces.isEmpty()) {
            return (int) Math.min(limit, earlyPieces.peek().eventSequence() - eventSequence);
        }
        return isUnderWay(nowNs, REPLY_NS_MAX) ? 0 : limit;
    }

    private boolean isUnderWay(final long nowNs, final long patienceNs) {
        return asked != null && nowNs - askedNs < patienceNs;
    }

    private void ask(final MarketCursor cursor, final Sender sender, final long nowNs) {
        query.wrapAndApplyHeader(message, 0, header).key(cursor.key()).afterOrderId(cursor.afterOrderId())
            .instrumentId(cursor.instrumentId()).entriesMax(entriesMax).part(cursor.part());
        final boolean isSent = sender.send(message, 0, query.limit());
        if (isSent) {
            asked = cursor;
            askedNs = nowNs;
        }
    }

    private void deliver(final MarketPiece piece) {
        if (piece.cursor().isSame(asked)) {
            asked = null;
        }
        if (piece.eventSequence() < eventSequence) {
            return;
        }
        for (final MarketLoader loader : loaders) {
            loader.onPiece(piece);
        }
    }
}
