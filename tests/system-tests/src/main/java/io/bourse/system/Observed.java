package io.bourse.system;

import java.util.List;
import java.util.Map;

/** The externally visible state of an idle exchange, in ticks, lots and minor units. */
record Observed(
    List<StoredOrder> orders,
    List<StoredTrade> trades,
    List<Balance> balances,
    List<Balance> ledger,
    Map<Integer, Totals> totals,
    Map<Long, OpenOrder> engineOpenOrders,
    List<Balance> engineBalances,
    Map<Integer, Market> markets) {

    /** The account that receives fees. */
    static final long FEE_ACCOUNT = 0;

    /** The properties of an instrument that are needed to compute amounts. */
    record Market(int instrumentId, int baseAssetId, int quoteAssetId, long lotBaseUnits, long quoteUnitsPerTickLot) {
    }

    /** An order in PostgreSQL; status NEW, PARTIALLY_FILLED, FILLED, CANCELLED or EXPIRED. */
    record StoredOrder(
        long orderId, String clientOrderId, long accountId, int instrumentId, boolean isBuy, String orderType, long priceTicks,
        long quantityLots, long executedLots, long executedQuote, String status) {

        boolean isOpen() {
            return "NEW".equals(status) || "PARTIALLY_FILLED".equals(status);
        }
    }

    /** A trade in PostgreSQL. */
    record StoredTrade(
        long tradeId, int instrumentId, long priceTicks, long quantityLots, long quoteAmount, long makerOrderId,
        long takerOrderId, long makerAccountId, long takerAccountId, long makerFee, long takerFee, int makerFeeAssetId,
        int takerFeeAssetId) {
    }

    /** Money of an account in one asset: its balance or the sum of its ledger entries. */
    record Balance(long accountId, int assetId, long available, long locked) {
    }

    /** Totals of an asset over all accounts, according to the engine. */
    record Totals(long accountsTotal, long feesCollected, long depositsTotal, long withdrawalsTotal) {
    }

    /** An open order, according to the engine. */
    record OpenOrder(long orderId, String clientOrderId, long quantityLots, long executedLots) {
    }
}
