package io.bourse.gateway.api.rest;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.OrderPreview;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;

import java.util.List;
import java.util.stream.Stream;

import static io.bourse.gateway.api.rest.PositionResource.units;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;

/** Asks the members what an order would cost, and how large it can be. */
public final class PreviewResource {
    private static final Field MARKET = Field.text("market");
    private static final Field SIDE = Field.text("side");
    private static final Field PRICE = Field.decimal("price");
    private static final Field STOP_PRICE = Field.decimal("stop_price");
    private static final Field QUANTITY = Field.decimal("quantity");
    private static final Field QUOTE_QUANTITY = Field.decimal("quote_quantity");

    private final Catalogue catalogue;
    private final Futures futures;

    public PreviewResource(final Catalogue catalogue, final Futures futures) {
        this.catalogue = catalogue;
        this.futures = futures;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/order/preview", READ, one(SpotPreview.class, this::ofSpot), MARKET, SIDE, PRICE, STOP_PRICE,
                QUANTITY, QUOTE_QUANTITY),
            Route.get("/api/v1/futures/preview", READ, one(Preview.class, this::ofPerpetual), MARKET, SIDE, PRICE, STOP_PRICE,
                QUANTITY, Field.flag("reduce_only")));
    }

    private SpotPreview ofSpot(final HttpCall call) {
        final Instrument market = catalogue.instrument(call.parameters().required(MARKET.name()));
        if (market.isPerpetual()) {
            throw TradingCode.UNKNOWN_SYMBOL.error("This is a perpetual; /api/v1/futures/preview previews its orders.");
        }
        final boolean isBuy = side(call) == Side.BUY;
        final long spent = units(call, QUOTE_QUANTITY.name(), TradingCode.INVALID_QUANTITY, market.quote()::parseAmount, 0);
        final boolean hasOtherTerms =
            Stream.of(PRICE, STOP_PRICE, QUANTITY).anyMatch(field -> call.parameters().text(field.name()) != null);
        if (spent != 0 && (!isBuy || hasOtherTerms)) {
            throw RequestCode.UNEXPECTED_FIELD.error("A preview takes a quote_quantity only for a buy without other terms.");
        }
        final OrderPreview it = ask(call, market, spent, false);
        final boolean hasSize = spent != 0 || lots(call, market) != 0;
        final Asset feeAsset = it.isFeeInQuote() ? market.quote() : market.base();
        final Asset paidWith = isBuy ? market.quote() : market.base();
        final String amount = paidWith.amountText(it.cost());
        return new SpotPreview(largest(market, it), isBuy && !hasSize ? amount : null, hasSize ? amount : null,
            paidWith.symbol(), hasSize ? feeAsset.amountText(it.fee()) : null, hasSize ? feeAsset.symbol() : null, code(it),
            reason(it));
    }

    private Preview ofPerpetual(final HttpCall call) {
        final Instrument market = futures.instrument(call.parameters().required(MARKET.name()));
        final OrderPreview it = ask(call, market, 0, Boolean.parseBoolean(call.parameters().text("reduce_only")));
        return new Preview(largest(market, it), market.quoteText(it.cost()), it.liquidationPriceText(market), code(it),
            reason(it));
    }

    private OrderPreview ask(final HttpCall call, final Instrument market, final long quoteAmount, final boolean isReduceOnly) {
        return futures.requests().preview(call.principal().accountId(), market.instrumentId(), side(call),
            units(call, PRICE.name(), TradingCode.INVALID_PRICE, market::parsePrice, 0),
            units(call, STOP_PRICE.name(), TradingCode.INVALID_STOP_PRICE, market::parsePrice, 0), lots(call, market),
            quoteAmount, isReduceOnly).join();
    }

    private static Side side(final HttpCall call) {
        return RequestedOrder.side(call.parameters().required(SIDE.name()));
    }

    private static long lots(final HttpCall call, final Instrument market) {
        return units(call, QUANTITY.name(), TradingCode.INVALID_QUANTITY, market::parseQuantity, 0);
    }

    private static String largest(final Instrument market, final OrderPreview it) {
        return market.quantityText(it.lotsMax() - it.lotsMax() % market.quantityStepLots());
    }

    private static String code(final OrderPreview it) {
        return it.code() == ResultCode.OK ? null : RequestErrors.of(it.code()).code().name();
    }

    private static String reason(final OrderPreview it) {
        return it.code() == ResultCode.OK ? null : RequestErrors.of(it.code()).getMessage();
    }

    record SpotPreview(
        String maxQuantity, @OrMissing String maxQuoteQuantity, @OrMissing String cost, String costAsset, @OrMissing String fee,
        @OrMissing String feeAsset, @OrMissing String code, @OrMissing String reason) {
    }

    record Preview(String maxQuantity, String cost, String liquidationPrice, @OrMissing String code, @OrMissing String reason) {
    }
}
