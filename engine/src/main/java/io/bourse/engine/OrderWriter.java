package io.bourse.engine;

/** Writes open orders for {@link OrderRecords}, which reads them. */
final class OrderWriter {
    private final OrderSearch search;
    private final StateVisitor visitor;

    OrderWriter(final OpenOrders open, final StateVisitor visitor) {
        search = new OrderSearch(open, order -> {
            order(order);
            return false;
        });
        this.visitor = visitor;
    }

    /** The open orders of an instrument, see {@link RecordKind#ORDER}. */
    void accept(final Instrument instrument) {
        search.search(instrument);
    }

    void order(final Order order) {
        visitor.record(RecordKind.ORDER);
        visitor.field("orderId", order.orderId);
        visitor.field("accountId", order.account.accountId);
        visitor.field("instrumentId", order.instrument.instrumentId);
        visitor.field("place", order.location.code());
        visitor.field("side", order.side.code());
        visitor.field("orderType", order.orderType.code());
        visitor.field("timeInForce", order.timeInForce.code());
        visitor.field("selfTradePrevention", order.selfTradePrevention.code());
        visitor.field("priceTicks", order.priceTicks);
        visitor.field("quantityLots", order.quantityLots);
        visitor.field("quoteAmount", order.details.quoteAmount);
        visitor.field("executedLots", order.executedLots);
        visitor.field("executedQuote", order.executedQuote);
        visitor.field("prepaidFeePpm", order.prepaidFeePpm);
        visitor.field("preventedLots", order.preventedLots);
        visitor.field("remainingLots", order.remainingLots);
        visitor.field("displayLots", order.details.displayLots);
        visitor.field("hiddenLots", order.instrument.book.hiddenLots(order.slot));
        visitor.field("locked", order.locked);
        visitor.field("triggered", order.triggered ? 1 : 0);
        visitor.field("stopPriceTicks", order.details.stopPriceTicks);
        visitor.field("trailingDeltaBasisPoints", order.details.trailingDeltaBasisPoints);
        visitor.field("bestTradeTicks", order.details.bestTradeTicks);
        visitor.field("notionalPriceTicks", order.notionalPriceTicks());
        visitor.field("expireTimeNs", order.details.expireTimeNs);
        visitor.field("sessionEndNs", order.details.day == null ? 0 : order.details.day.endNs);
        visitor.field("sessionId", order.sessionId);
        visitor.field("cancelOnDisconnect", order.cancelOnDisconnect ? 1 : 0);
        visitor.field("timestampNs", order.timestampNs);
        visitor.field("clientOrderId0", order.clientOrderId.word0());
        visitor.field("clientOrderId1", order.clientOrderId.word1());
        visitor.field("clientOrderId2", order.clientOrderId.word2());
        visitor.field("clientOrderId3", order.clientOrderId.word3());
        visitor.field("content", order.content);
        visitor.field("listId", order.details.listId);
        visitor.field("listType", order.details.listType == null ? 0 : order.details.listType.code());
        visitor.field("quoteSetId", order.details.quoteSetId);
        visitor.field("prepaidOtherFeePpm", order.prepaidOtherFeePpm);
        visitor.field("updatedAfterNs", order.updatedNs() - order.timestampNs);
        for (int slot = 0; slot < Labels.SLOTS; slot++) {
            visitor.field("label", order.details.labels.get(slot));
        }
        if (order.flags() != 0 || order.lockedFee != 0) {
            visitor.field("flags", order.flags());
        }
        if (order.lockedFee != 0) {
            visitor.field("lockedFee", order.lockedFee);
        }
    }
}
