package io.bourse.client;

import io.bourse.schema.MarketPart;
import io.bourse.wire.MarketPieces;

/**
 * The place at which a {@link MarketPiece} begins.
 *
 * @param instrumentId 0 for assets and instruments
 * @param key          the id of an asset or instrument, the negated price of a bid in ticks, or the price of an ask
 * @param afterOrderId the last order with this key that is loaded; 0 for none
 */
public record MarketCursor(MarketPart part, int instrumentId, long key, long afterOrderId) {
    /** The start of the assets, which the instruments follow. */
    public static final MarketCursor DEFINITIONS = new MarketCursor(MarketPart.ASSETS, 0, MarketPieces.FIRST_KEY, 0);

    /** The start of the price levels of an instrument. */
    public static MarketCursor levels(final int instrumentId) {
        return new MarketCursor(MarketPart.LEVELS, instrumentId, MarketPieces.FIRST_KEY, 0);
    }

    /** The start of the open orders of an instrument. */
    public static MarketCursor orders(final int instrumentId) {
        return new MarketCursor(MarketPart.PENDING, instrumentId, MarketPieces.FIRST_KEY, 0);
    }

    /** The same key, after another order. */
    public MarketCursor after(final long orderId) {
        return new MarketCursor(part, instrumentId, key, orderId);
    }

    /** Whether nothing follows. */
    public boolean isEnd() {
        return part == MarketPart.END;
    }

    /** Like {@code equals}, whose first call would stop the order path while the JVM generates it. False for null. */
    public boolean isSame(final MarketCursor other) {
        return other != null && part == other.part && instrumentId == other.instrumentId && key == other.key &&
            afterOrderId == other.afterOrderId;
    }
}
