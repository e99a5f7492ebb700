package io.bourse.gateway.trading.books;

import io.bourse.gateway.trading.reports.Frame;
import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.AuctionIndicationEncoder;
import io.bourse.trading.BestPricesEncoder;
import io.bourse.trading.BookAction;
import io.bourse.trading.BookBeginEncoder;
import io.bourse.trading.BookChangeEncoder;
import io.bourse.trading.BookLevelEncoder;
import io.bourse.trading.BookOrderEncoder;
import io.bourse.trading.PublicTradeEncoder;
import io.bourse.trading.Side;

import java.util.Arrays;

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

    Frame order(final int instrumentId, final PublicBook.Order order, final BookAction action, final long tradeId) {
        bookOrder.wrapAndApplyHeader(frame.begin(BookOrderEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(order.orderId)
            .price(order.priceTicks)
            .quantity(order.shownLots)
            .tradeId(tradeId)
            .instrumentId(instrumentId)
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
        final long bidTicks = book.levels(Side.BUY).bestTicks();
        final long askTicks = book.levels(Side.SELL).bestTicks();
        best.wrapAndApplyHeader(frame.begin(BestPricesEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .updateId(updateId)
            .previousUpdateId(book.updateId)
            .timeNs(book.timeNs)
            .bidPrice(bidTicks)
            .bidQuantity(book.levels(Side.BUY).lots(bidTicks))
            .askPrice(askTicks)
            .askQuantity(book.levels(Side.SELL).lots(askTicks))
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

    Frame begin(final int instrumentId, final long updateId, final int levelCount) {
        begin.wrapAndApplyHeader(frame.begin(BookBeginEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .updateId(updateId).instrumentId(instrumentId).levelCount(levelCount).code(0);
        return frame;
    }

    Frame level(final int instrumentId, final BookLevels levels, final long priceTicks) {
        level.wrapAndApplyHeader(frame.begin(BookLevelEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .price(priceTicks).quantity(levels.lots(priceTicks)).instrumentId(instrumentId).side(levels.side);
        return frame;
    }
}
