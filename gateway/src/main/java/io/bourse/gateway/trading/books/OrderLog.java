package io.bourse.gateway.trading.books;

import io.bourse.client.Decimals;
import io.bourse.schema.BookDeltaDecoder;
import io.bourse.schema.MarketSnapshotEndDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.trading.BookAction;
import io.bourse.trading.Side;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/**
 * Writes the order-by-order feed of one instrument in the layout of a LOBSTER message file: time, type, order id, lots, ticks
 * and direction. It derives the book like the live feed, so a backtest sees what a subscriber saw.
 */
public final class OrderLog {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int NS_DECIMALS = 9;

    private final EventPacketReader packet = new EventPacketReader();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final BookDeltaDecoder delta = new BookDeltaDecoder();
    private final Long2LongHashMap shownLots = new Long2LongHashMap(0);
    private final PublicBook book;
    private final BookAdapter adapter;
    private final PrintWriter out;
    private final long midnightNs;
    private final long loadedSequence;
    private long timeNs;
    private boolean isLoaded;

    /** Begins a file after an event, at a time in ns since 1970. Its times are seconds after the midnight before that, UTC. */
    public OrderLog(final int instrumentId, final long eventSequence, final long timeNs, final PrintWriter out) {
        this.out = out;
        loadedSequence = eventSequence;
        this.timeNs = timeNs;
        midnightNs = timeNs - timeNs % DAY_NS;
        book = new PublicBook(instrumentId, (of, order, action, tradeId) -> write(order, action));
        final Int2ObjectHashMap<PublicBook> books = new Int2ObjectHashMap<>();
        books.put(instrumentId, book);
        adapter = new BookAdapter(id -> books.computeIfAbsent(id, other -> new PublicBook(other, PublicBook.Listener.NOBODY)));
    }

    /**
     * Takes the next packet of events. The first packets must be a market snapshot; later snapshots are ignored.
     *
     * @throws IllegalStateException if the orders of a level contradict the total of the engine
     */
    public void onEvents(final DirectBuffer buffer, final int length) {
        packet.wrap(buffer, 0, length);
        while (packet.next()) {
            if (isLoaded && packet.eventSequence() <= loadedSequence) {
                // The snapshot was taken within this packet.
                continue;
            }
            final DirectBuffer event = packet.frame();
            final int templateId = EventFrame.templateId(event, 0);
            timeNs = EventFrame.timestampNs(event, 0);
            if (!isLoaded) {
                adapter.onSnapshotEvent(templateId, event, 0);
                isLoaded = templateId == MarketSnapshotEndDecoder.TEMPLATE_ID;
                if (isLoaded) {
                    book.forEach(order -> write(order, BookAction.ADD));
                }
            } else if (templateId != BookDeltaDecoder.TEMPLATE_ID) {
                adapter.onEvent(templateId, event, 0);
            } else if (delta.wrapAndApplyHeader(event, 0, header).instrumentId() == book.instrumentId) {
                book.settle();
                if (book.levels(Side.get(delta.sideRaw())).lots(delta.priceTicks()) != delta.quantityLots()) {
                    throw new IllegalStateException("the orders of a level contradict " + delta);
                }
            }
        }
    }

    private void write(final PublicBook.Order order, final BookAction action) {
        final long before =
            order.shownLots == 0 ? shownLots.remove(order.orderId) : shownLots.put(order.orderId, order.shownLots);
        final int type = switch (action) {
            case ADD -> 1;
            case REDUCE -> 2;
            case DELETE -> 3;
            case EXECUTE -> 4;
            default -> throw new IllegalArgumentException("action=" + action);
        };
        out.print(Decimals.format(timeNs - midnightNs, NS_DECIMALS) + ',' + type + ',' + order.orderId + ',' +
            Math.abs(order.shownLots - before) + ',' + order.priceTicks + (order.side == Side.BUY ? ",1\n" : ",-1\n"));
    }
}
