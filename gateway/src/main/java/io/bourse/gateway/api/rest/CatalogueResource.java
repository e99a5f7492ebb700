package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.marketdata.MarketFields;

import java.util.List;
import java.util.Map;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;

/** Assets and markets. */
public final class CatalogueResource {
    static final Field WITH_PERPETUALS = Field.flag("with_perpetuals");

    private final Catalogue catalogue;

    public CatalogueResource(final Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/markets", PUBLIC, many(Market.class, this::markets), WITH_PERPETUALS).shared(),
            Route.get("/api/v1/assets", PUBLIC, many(ListedAsset.class, this::assets)).shared());
    }

    private List<Market> markets(final HttpCall call) {
        catalogue.refreshIfIncomplete();
        return (wantsPerpetuals(call) ? catalogue.all() : catalogue.instruments()).stream().map(CatalogueResource::market)
            .toList();
    }

    static boolean wantsPerpetuals(final HttpCall call) {
        return Boolean.parseBoolean(call.parameters().text(WITH_PERPETUALS.name()));
    }

    private List<ListedAsset> assets(final HttpCall call) {
        catalogue.refreshIfIncomplete();
        return catalogue.assets().stream().map(asset -> new ListedAsset(asset.symbol(), asset.decimals())).toList();
    }

    private static Market market(final Instrument instrument) {
        final Map<String, Object> market = MarketFields.of(instrument);
        market.putAll(Json.object(
            "order_types", List.of("LIMIT", "MARKET", "LIMIT_MAKER", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT",
                "TAKE_PROFIT_LIMIT"),
            "time_in_force", List.of("GTC", "IOC", "FOK", "GTD", "DAY")));
        return Json.convert(market, Market.class);
    }

    record ListedAsset(String symbol, int decimals) {
    }

    /** The {@link MarketFields} that the market stream has too, and the orders that a market accepts. */
    record Market(
        String symbol, String base, String quote, String state, String tickSize, String stepSize, String minQuantity,
        String maxQuantity, String minNotional, String maxNotional, long makerFeePpm, long takerFeePpm, long priceRangeBps,
        long priceBandBps, String priceBandMode, long referenceWindowMs, long interruptionMs, String maxPrice,
        @OrMissing Map<String, Object> announcedRules, @OrMissing Long effectiveTime, @OrMissing String auctionPrice,
        @OrMissing String auctionQuantity, @OrMissing String auctionSurplus, @OrMissing Long auctionEndTime,
        List<String> orderTypes, List<String> timeInForce) {
    }
}
