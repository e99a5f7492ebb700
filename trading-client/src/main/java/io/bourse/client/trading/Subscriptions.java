package io.bourse.client.trading;

import io.bourse.trading.AuctionIndicationDecoder;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.SessionCode;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;

import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The market data subscriptions, which are kept across connections. */
final class Subscriptions {
    /** Where a subscription continues on the next connection. */
    private static final class Position {
        private BookDepth depth;
        /** 0 for new trades only. */
        private long nextTrade;
        /** 0 while the listener has an incomplete book, which needs a snapshot. */
        private long nextUpdateId;
        /** Until then, messages may belong to an earlier subscription with another depth. */
        private boolean hasBegun;
    }

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final BookBeginDecoder begin = new BookBeginDecoder();
    private final BookLevelDecoder level = new BookLevelDecoder();
    private final BookChangeDecoder change = new BookChangeDecoder();
    private final BookOrderDecoder order = new BookOrderDecoder();
    private final BestPricesDecoder best = new BestPricesDecoder();
    private final PublicTradeDecoder trade = new PublicTradeDecoder();
    private final AuctionIndicationDecoder indication = new AuctionIndicationDecoder();
    private final Int2ObjectHashMap<Position> positions = new Int2ObjectHashMap<>();
    /** Stands for subscriptions that have ended. */
    private final Position ended = new Position();
    /** Instruments for which the gateway must still receive a Subscribe or Unsubscribe. */
    private final IntArrayList untold = new IntArrayList();
    /** Instruments that the gateway refused because it was busy. They are sent again later. */
    private final IntArrayList refused = new IntArrayList();
    private long refusedNs;

    void add(final int instrumentId, final BookDepth depth) {
        final Position position = new Position();
        position.depth = Objects.requireNonNull(depth, "depth");
        positions.put(instrumentId, position);
        untold.addInt(instrumentId);
    }

    void remove(final int instrumentId) {
        positions.remove(instrumentId);
        untold.addInt(instrumentId);
    }

    /** Passes a message of market data to the listener. Returns false for any other message. */
    boolean onMessage(
        final TradingListener listener, final DirectBuffer buffer, final int offset, final MessageHeaderDecoder header) {
        switch (header.templateId()) {
            case BookBeginDecoder.TEMPLATE_ID -> {
                final Position position = position(begin.wrapAndApplyHeader(buffer, offset, header).instrumentId());
                position.nextUpdateId = 0;
                position.hasBegun = true;
                if (position != ended && isTemporary(begin.code())) {
                    refused.addInt(begin.instrumentId());
                    refusedNs = System.nanoTime();
                }
                listener.onBookBegin(begin);
            }
            case BookLevelDecoder.TEMPLATE_ID -> listener.onBookLevel(level.wrapAndApplyHeader(buffer, offset, header));
            case BookChangeDecoder.TEMPLATE_ID -> {
                position(change.wrapAndApplyHeader(buffer, offset, header).instrumentId()).nextUpdateId = 0;
                listener.onBookChange(change);
            }
            case BookOrderDecoder.TEMPLATE_ID -> {
                position(order.wrapAndApplyHeader(buffer, offset, header).instrumentId()).nextUpdateId = 0;
                listener.onBookOrder(order);
            }
            case BestPricesDecoder.TEMPLATE_ID -> {
                final Position position = position(best.wrapAndApplyHeader(buffer, offset, header).instrumentId());
                position.nextUpdateId = position.hasBegun ? best.updateId() + 1 : 0;
                listener.onBestPrices(best);
            }
            case PublicTradeDecoder.TEMPLATE_ID -> {
                position(trade.wrapAndApplyHeader(buffer, offset, header).instrumentId()).nextTrade = trade.tradeId() + 1;
                listener.onPublicTrade(trade);
            }
            case AuctionIndicationDecoder.TEMPLATE_ID ->
                listener.onAuctionIndication(indication.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                return false;
            }
        }
        return true;
    }

    private static boolean isTemporary(final int code) {
        return code == SessionCode.BUSY.value() || code == SessionCode.THROTTLED.value();
    }

    private Position position(final int instrumentId) {
        return positions.getOrDefault(instrumentId, ended);
    }

    /** A new connection has no subscriptions: send all of them. */
    void onLoggedOn() {
        refused.clear();
        untold.clear();
        untold.addAll(positions.keySet());
    }

    /** Sends the pending messages, as long as there is room in the send buffer. */
    void send(final SessionPublisher session, final long nowNs) {
        if (!refused.isEmpty() && nowNs - refusedNs > RETRY_NS) {
            untold.addAll(refused);
            refused.clear();
        }
        while (!untold.isEmpty()) {
            final int instrumentId = untold.getInt(0);
            final Position position = positions.get(instrumentId);
            if (!(position == null ? session.unsubscribe(instrumentId) :
                session.subscribe(instrumentId, position.depth, position.nextUpdateId, position.nextTrade))) {
                return;
            }
            untold.removeAt(0);
        }
    }
}
