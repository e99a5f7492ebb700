package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Command;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.NewOrderBuilder;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.api.rest.PositionResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.consent.Consents;
import io.bourse.gateway.business.listings.ListingFields;
import io.bourse.gateway.business.users.RefusedException;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** The routes with which operators restrict or end a perpetual, or the position of a customer. */
public final class PerpetualControlResource {
    private static final String PATH = "/api/v1/admin/perpetuals/{symbol}";
    private static final Field SEEN_QUANTITY = Field.decimal("position_quantity");

    private final ClusterRequests cluster;
    private final Futures futures;
    private final Users users;
    private final Consents consents;

    public PerpetualControlResource(
        final ClusterRequests cluster, final Futures futures, final Users users, final Consents consents) {
        this.cluster = cluster;
        this.futures = futures;
        this.users = users;
        this.consents = consents;
    }

    /** Its routes. */
    public List<Route> routes() {
        final Field customer = Field.text("customer_id");
        return List.of(
            Route.post(PATH + "/reduce-only", OPERATE, one(Done.class, this::restrict), Field.flag("is_reduce_only")),
            Route.post(PATH + "/delisting", OPERATE, one(Done.class, this::scheduleDelisting), Field.integer("effective_time"),
                Field.decimal("settlement_price")),
            Route.delete(PATH + "/delisting", OPERATE, one(Done.class, this::cancelDelisting)),
            Route.post(PATH + "/share-deficit", OPERATE, one(Done.class, this::shareDeficit)),
            Route.post(PATH + "/position-limit", OPERATE, one(Done.class, this::limit), customer,
                Field.decimal("notional_limit")),
            Route.post(PATH + "/close-position", OPERATE, one(ClosedPosition.class, this::close), customer, SEEN_QUANTITY));
    }

    private Done restrict(final HttpCall call) {
        final Instrument market = market(call);
        final boolean isReduceOnly = Boolean.parseBoolean(call.parameters().required("is_reduce_only"));
        consents.changePerpetual(call);
        await(market, futures.requests().setReduceOnly(market.instrumentId(), isReduceOnly),
            "The market is delisted, or its delisting keeps it reduce-only.");
        return new Done("Set Restriction");
    }

    private Done scheduleDelisting(final HttpCall call) {
        final Instrument market = market(call);
        final Parameters parameters = call.parameters();
        final long timeNs = ListingFields.effectiveNs(parameters);
        if (timeNs <= futures.market(market).mark().timestampNs()) {
            throw RequestCode.OUT_OF_RANGE.error("The field effective_time must be a future time in milliseconds since 1970.");
        }
        final long priceTicks = parameters.text("settlement_price") == null ? 0 :
            parameters.units(TradingCode.INVALID_PRICE, "settlement_price", market::parsePrice);
        if (priceTicks == 0) {
            consents.delistPerpetual(call);
            await(market, futures.requests().scheduleDelisting(market.instrumentId(), timeNs, 0),
                "The market is delisted.");
        } else {
            // A chosen price can pay out the fund.
            agree(call, new Command.DelistAtPrice(market.instrumentId(), timeNs, priceTicks), "The market is delisted.");
        }
        return new Done("Scheduled Delisting");
    }

    private Done cancelDelisting(final HttpCall call) {
        final Instrument market = market(call);
        consents.delistPerpetual(call);
        await(market, futures.requests().scheduleDelisting(market.instrumentId(), 0, 0), "The market is delisted.");
        return new Done("Withdrew Delisting");
    }

    private Done shareDeficit(final HttpCall call) {
        final Instrument market = market(call);
        agree(call, new Command.ShareDeficit(market.instrumentId()),
            "Only the deficit of a market that is delisted and settled can be shared.");
        return new Done("Shared Deficit");
    }

    private Done limit(final HttpCall call) {
        final Instrument market = market(call);
        final long accountId = customer(call);
        final long notionalMax = ListingFields.amount(call.parameters(), "notional_limit", null, market.quote());
        consents.changePerpetual(call);
        await(market, futures.requests().limitCustomer(market.instrumentId(), accountId, notionalMax),
            "The market is delisted.");
        return new Done("Set Limit");
    }

    /** The order is reduce-only, so it passes a block, and a repetition cannot open the opposite position. */
    private ClosedPosition close(final HttpCall call) {
        final Instrument market = market(call);
        final long accountId = customer(call);
        final long lots = futures.account(accountId, false).position(futures.market(market)).holding().lots();
        if (lots == 0) {
            throw TradingCode.REDUCE_ONLY_REJECTED.error("The customer has no position in this market.");
        }
        PositionResource.requireAsSeen(call, SEEN_QUANTITY, lots, market::quantityText);
        consents.closePosition(call);
        final NewOrder order = new NewOrderBuilder(OrderType.MARKET, TimeInForce.IOC)
            .quantityLots(Math.min(Math.abs(lots), market.maxQuantityLots()))
            .selfTradePrevention(SelfTradePrevention.EXPIRE_MAKER).flags(Set.of(OrderFlag.REDUCE_ONLY)).build();
        final Outcome outcome = RequestErrors.awaitOk(cluster.newOrder(accountId, market.instrumentId(), lots > 0 ? Side.SELL :
            Side.BUY, order));
        return new ClosedPosition(market.quantityText(outcome.executedLots()),
            market.quantityText(lots - Long.signum(lots) * outcome.executedLots()));
    }

    private Instrument market(final HttpCall call) {
        return futures.instrument(call.parameters().required("symbol"));
    }

    private long customer(final HttpCall call) {
        return UserLookup.byId(users, UserLookup.id(call.parameters().required("customer_id"))).accountId();
    }

    private void agree(final HttpCall call, final Command.OfFund action, final String wrongState) {
        final Instrument market = market(call);
        try {
            consents.useFund(call, action);
        } catch (final RefusedException refused) {
            throw refused.code() == ResultCode.INVALID_STATE ? RequestCode.INVALID_STATE.error(wrongState) : refused;
        }
        futures.forget(market);
    }

    private void await(final Instrument market, final CompletableFuture<Outcome> command, final String wrongState) {
        if (command.join().code() == ResultCode.INVALID_STATE) {
            throw RequestCode.INVALID_STATE.error(wrongState);
        }
        RequestErrors.awaitOk(command);
        futures.forget(market);
    }

    record ClosedPosition(String executedQuantity, String positionQuantity) {
    }
}
