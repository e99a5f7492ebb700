package io.bourse.persistence.write;

import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import org.jooq.DSLContext;

import java.sql.Connection;
import java.sql.SQLException;

import static io.bourse.persistence.jooq.Tables.TRADES;

/** Rows for the trades in a batch, and their contribution to the bars. */
final class TradeRows {
    private static final long NS_PER_MS = 1_000_000;

    private final KlineRows klines = new KlineRows();
    private final CopyRows rows = new CopyRows(
        TRADES.INSTRUMENT_ID, TRADES.TRADE_ID, TRADES.EVENT_SEQUENCE, TRADES.PRICE_TICKS, TRADES.QUANTITY_LOTS,
        TRADES.QUOTE_AMOUNT, TRADES.MAKER_ORDER_ID, TRADES.TAKER_ORDER_ID, TRADES.MAKER_ACCOUNT_ID,
        TRADES.TAKER_ACCOUNT_ID, TRADES.MAKER_FEE, TRADES.TAKER_FEE, TRADES.TAKER_SIDE, TRADES.TIMESTAMP_NS,
        TRADES.MAKER_FEE_ASSET_ID, TRADES.TAKER_FEE_ASSET_ID, TRADES.IS_AUCTION);
    private final DayTotals days = new DayTotals();

    void clear() {
        days.clear();
        klines.clear();
        rows.clear();
    }

    void onTrade(final TradeDecoder event, final long eventSequence, final long timestampNs) {
        days.onTrade(event, timestampNs / NS_PER_MS);
        rows.row()
            .putInt(event.instrumentId())
            .putLong(event.tradeId())
            .putLong(eventSequence)
            .putLong(event.priceTicks())
            .putLong(event.quantityLots())
            .putLong(event.quoteAmount())
            .putLong(event.makerOrderId())
            .putLong(event.takerOrderId())
            .putLong(event.makerAccountId())
            .putLong(event.takerAccountId())
            .putLong(event.makerFee())
            .putLong(event.takerFee())
            .putAscii(event.takerSide().name())
            .putLong(timestampNs)
            // The null value of older events is negative.
            .putInt(Math.max(0, event.makerFeeAssetId()))
            .putInt(Math.max(0, event.takerFeeAssetId()))
            .putBoolean(event.isAuction() == 1);
        klines.addTrade(event.instrumentId(), event.tradeId(), timestampNs / NS_PER_MS, event.priceTicks(), event.quantityLots(),
            event.quoteAmount(), event.takerSide() == Side.BUY);
    }

    void write(final Connection connection, final DSLContext dsl) throws SQLException {
        rows.write(connection);
        klines.write(dsl);
        days.write(dsl);
    }
}
