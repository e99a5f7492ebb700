package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.transport.request.OrderField;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.marketdata.MarketDataView;
import io.bourse.schema.Pricing;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.stream.Stream;

/** Binance's ways to take the limit of an order from the book: a level of the other side, or of the order's own. */
enum PriceMatch {
    NONE(Pricing.FIXED, 1),
    OPPONENT(Pricing.MARKET_PEG, 1), OPPONENT_5(Pricing.MARKET_PEG, 5), OPPONENT_10(Pricing.MARKET_PEG, 10),
    OPPONENT_20(Pricing.MARKET_PEG, 20),
    QUEUE(Pricing.PRIMARY_PEG, 1), QUEUE_5(Pricing.PRIMARY_PEG, 5), QUEUE_10(Pricing.PRIMARY_PEG, 10),
    QUEUE_20(Pricing.PRIMARY_PEG, 20);

    private static final String[] NAMES = Stream.of(values()).map(Enum::name).toArray(String[]::new);

    private final Pricing pricing;
    private final int level;

    PriceMatch(final Pricing pricing, final int level) {
        this.pricing = pricing;
        this.level = level;
    }

    static PriceMatch of(final Form form) {
        final String name = form.choice("priceMatch", NAMES);
        return name == null ? NONE : valueOf(name);
    }

    /** A new order gets its price in the engine. */
    void applyTo(final RequestedOrder order) {
        order.pricing = pricing;
        order.set(OrderField.PEG_OFFSET, BigDecimal.valueOf(level - 1));
    }

    /** The engine pegs no amend, so that gets its price from the published book. */
    long priceTicks(final MarketDataView marketData, final Instrument instrument, final Side side) {
        final boolean usesBids = pricing == (side == Side.BUY ? Pricing.PRIMARY_PEG : Pricing.MARKET_PEG);
        final JsonNode levels = MarketEndpoints.depth(marketData, instrument, level).path(usesBids ? "bids" : "asks");
        if (levels.size() < level) {
            throw RequestErrors.of(ResultCode.NO_REFERENCE_PRICE);
        }
        return instrument.parsePrice(levels.get(level - 1).get(0).asString());
    }
}
