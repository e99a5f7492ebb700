package io.bourse.gateway.v1;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Json;
import io.bourse.marketdata.MarketFields;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.bourse.gateway.identity.Access.PUBLIC;

/** Assets and markets. */
final class CatalogueResource {
    private final Services services;

    CatalogueResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.get("/api/v1/markets", PUBLIC, this::markets).answering(AnswerSchema
                .listOf("symbol", "base", "quote", "state", "max_price", "order_types[]", "time_in_force[]")
                .and(Stream.of(InstrumentRule.values()).map(InstrumentRule::field).toArray(String[]::new))
                .optional("announced_rules", "effective_time", "auction_price", "auction_quantity", "auction_surplus",
                    "auction_end_time")),
            Route.get("/api/v1/assets", PUBLIC, this::assets).answering(AnswerSchema.listOf("symbol", "decimals")));
    }

    private HttpAnswer markets(final HttpCall call) {
        services.catalogue().refreshIfEmpty();
        return HttpAnswer.ok(services.catalogue().instruments().stream().map(CatalogueResource::market).toList());
    }

    private HttpAnswer assets(final HttpCall call) {
        services.catalogue().refreshIfEmpty();
        return HttpAnswer.ok(services.catalogue().assets().stream().map(CatalogueResource::asset).toList());
    }

    static Map<String, Object> market(final Instrument instrument) {
        final Map<String, Object> market = MarketFields.of(instrument);
        market.putAll(Json.object(
            "order_types", List.of("LIMIT", "MARKET", "LIMIT_MAKER", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT",
                "TAKE_PROFIT_LIMIT"),
            "time_in_force", List.of("GTC", "IOC", "FOK", "GTD", "DAY")));
        return market;
    }

    private static Map<String, Object> asset(final Asset asset) {
        return Json.object("symbol", asset.symbol(), "decimals", asset.decimals());
    }
}
