package io.bourse.gateway.session;

import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.AuctionIndicationEncoder;
import io.bourse.trading.BestPricesEncoder;
import io.bourse.trading.BookAction;
import io.bourse.trading.BookBeginEncoder;
import io.bourse.trading.BookChangeEncoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelEncoder;
import io.bourse.trading.BookOrderEncoder;
import io.bourse.trading.PublicTradeEncoder;
import io.bourse.trading.Side;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;

/** Encodes market data. A frame is valid until the next call. Used by one thread. */
final class MarketPublisher {
    private final Frame frame = new Frame();
    private final BookBeginEncoder begin = new BookBeginEncoder();
    private final BookLevelEncoder level = new BookLevelEncoder();
    private final BookOrderEncoder bookOrder = new BookOrderEncoder();
    private final BookChangeEncoder change = new BookChangeEncoder();
    private final BestPricesEncoder best = new BestPricesEncoder();
    private final PublicTradeEncoder publicTrade = new PublicTradeEncoder();
    private final AuctionIndicationEncoder indication = new AuctionIndicationEncoder();

    Frame order(final PublicBook book, final PublicBook.Order order, final BookAction action, final long tradeId) {
        bookOrder.wrapAndApplyHeader(frame.begin(BookOrderEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(order.orderId)
            .price(order.priceTicks)
            .quantity(order.shownLots)
            .tradeId(tradeId)
            .instrumentId(book.instrumentId)
            .side(order.side)
            .action(action);
        return frame;
    }

    Frame change(final BookDeltaDecoder delta) {
        change.wrapAndApplyHeader(frame.begin(BookChangeEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .updateId(delta.updateId())
            .timeNs(delta.header().timestampNs())
            .price(delta.priceTicks())
            .quantity(delta.quantityLots())
            .orderCount(delta.orderCount())
            .instrumentId(delta.instrumentId())
            .side(Side.get(delta.sideRaw()));
        return frame;
    }

    Frame bestPrices(final PublicBook book, final long updateId, final boolean isChanged) {
        final BookLevels.Level bid = book.levels(Side.BUY).best();
        final BookLevels.Level ask = book.levels(Side.SELL).best();
        best.wrapAndApplyHeader(frame.begin(BestPricesEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .updateId(updateId)
            .previousUpdateId(book.updateId)
            .timeNs(book.timeNs)
            .bidPrice(bid.priceTicks)
            .bidQuantity(bid.lots)
            .askPrice(ask.priceTicks)
            .askQuantity(ask.lots)
            .instrumentId(book.instrumentId)
            .isChanged((short) (isChanged ? 1 : 0));
        return frame;
    }

    Frame trade(final TradeDecoder trade) {
        publicTrade.wrapAndApplyHeader(frame.begin(PublicTradeEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .tradeId(trade.tradeId())
            .timeNs(trade.header().timestampNs())
            .price(trade.priceTicks())
            .quantity(trade.quantityLots())
            .instrumentId(trade.instrumentId())
            .takerSide(Side.get(trade.takerSideRaw()));
        return frame;
    }

    /** A copy of the frame, for other threads. */
    byte[] indication(final AuctionIndicatedDecoder event) {
        indication.wrapAndApplyHeader(frame.begin(AuctionIndicationEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .price(event.priceTicks())
            .quantity(event.quantityLots())
            .surplus(event.surplusLots())
            .endNs(event.endNs())
            .instrumentId(event.instrumentId());
        return Arrays.copyOf(frame.bytes(), frame.length());
    }

    /** All frames of a snapshot. */
    byte[] snapshot(final PublicBook book, final BookDepth depth) {
        final ByteArrayOutputStream frames = new ByteArrayOutputStream();
        final int levelCount = depth == BookDepth.LEVELS ? book.levels(Side.BUY).count() + book.levels(Side.SELL).count() : 0;
        begin.wrapAndApplyHeader(frame.begin(BookBeginEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .updateId(book.updateId).instrumentId(book.instrumentId).levelCount(levelCount).code(0);
        add(frame, frames);
        if (depth == BookDepth.ORDERS) {
            book.forEach(order -> add(order(book, order, BookAction.ADD, 0), frames));
        } else if (depth == BookDepth.LEVELS) {
            for (final Side side : List.of(Side.BUY, Side.SELL)) {
                for (final BookLevels.Level each : book.levels(side).sorted()) {
                    level.wrapAndApplyHeader(frame.begin(BookLevelEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
                        .price(each.priceTicks).quantity(each.lots).instrumentId(book.instrumentId).side(side);
                    add(frame, frames);
                }
            }
        }
        add(bestPrices(book, book.updateId, true), frames);
        return frames.toByteArray();
    }

    private static void add(final Frame frame, final ByteArrayOutputStream frames) {
        frames.write(frame.bytes(), 0, frame.length());
    }
}
