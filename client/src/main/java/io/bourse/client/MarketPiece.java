package io.bourse.client;

import io.bourse.schema.MarketPart;
import io.bourse.schema.MarketPieceDecoder;
import io.bourse.schema.MarketSnapshotAssetDecoder;
import io.bourse.schema.MarketSnapshotInstrumentDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.Side;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * A bounded part of the markets, as they are after one event.
 *
 * @param next        where the next piece begins; the same as {@code cursor} if the order of that cursor has left its place
 * @param timestampNs engine time
 * @param updateId    of the newest change of the instrument's book
 */
public record MarketPiece(
    MarketCursor cursor, MarketCursor next, long eventSequence, long timestampNs, long updateId, List<Order> orders,
    List<Level> levels, List<Asset> assets, List<MarketSnapshotInstrumentDecoder> instruments) {

    /** An open order. {@code displayLots} is the slice of an iceberg, and {@code shownLots} is 0 outside the book. */
    public record Order(long orderId, long priceTicks, long remainingLots, long displayLots, long shownLots, Side side) {
    }

    /** The displayed quantity at a price. */
    public record Level(long priceTicks, long quantityLots, Side side) {
    }

    /** Copies the message that begins at an offset. */
    public static MarketPiece of(final DirectBuffer buffer, final int offset) {
        final MarketPieceDecoder reply = new MarketPieceDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final MarketPiece piece = new MarketPiece(
            new MarketCursor(reply.part(), reply.instrumentId(), reply.key(), reply.afterOrderId()),
            new MarketCursor(reply.nextPart(), reply.instrumentId(), reply.nextKey(), reply.nextAfterOrderId()),
            reply.eventSequence(), reply.timestampNs(), reply.updateId(),
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (final MarketPieceDecoder.OrdersDecoder each : reply.orders()) {
            piece.orders.add(new Order(
                each.orderId(), each.priceTicks(), each.remainingLots(), each.displayLots(), each.shownLots(), each.side()));
        }
        for (final MarketPieceDecoder.LevelsDecoder each : reply.levels()) {
            piece.levels.add(new Level(each.priceTicks(), each.quantityLots(), each.side()));
        }
        final byte[] definitions = new byte[reply.definitionsLength()];
        reply.getDefinitions(definitions, 0, definitions.length);
        piece.addDefinitions(new UnsafeBuffer(definitions));
        return piece;
    }

    private void addDefinitions(final DirectBuffer messages) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (int offset = 0; offset < messages.capacity(); offset += header.encodedLength() + header.blockLength()) {
            if (cursor.part() == MarketPart.ASSETS) {
                final MarketSnapshotAssetDecoder asset = new MarketSnapshotAssetDecoder();
                asset.wrapAndApplyHeader(messages, offset, header);
                assets.add(new Asset(
                    asset.assetId(), PackedAscii.unpack(asset.symbol().word0(), asset.symbol().word1()), asset.decimals()));
            } else {
                instruments.add(new MarketSnapshotInstrumentDecoder().wrapAndApplyHeader(messages, offset, header));
            }
        }
    }
}
