package io.bourse.gateway.api.admin;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.business.listings.SafeguardFields;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.ResultCode;
import io.bourse.wire.SourceTail;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.http.Responder.one;

/** The route with which feeders report index prices. */
public final class IndexResource {
    private static final Logger LOG = LoggerFactory.getLogger(IndexResource.class);

    private final Route route = Route.post("/api/v1/admin/index", Access.INDEX, one(Done.class, this::observe),
        Field.text("market"), Field.integer("source"), Field.decimal("price"), Field.integer("timestamp"));
    private final PriceSampler sampler = new PriceSampler();
    private final ClusterRequests cluster;
    private final Futures futures;
    private final AuditLog log;

    public IndexResource(final ClusterRequests cluster, final Futures futures, final AuditLog log) {
        this.cluster = cluster;
        this.futures = futures;
        this.log = log;
    }

    /** Its routes. */
    public List<Route> routes() {
        return List.of(route);
    }

    private Done observe(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final Instrument instrument = futures.instrument(parameters.required("market"));
        final int source = parameters.count("source", 0, SourceTail.SOURCES);
        final long priceTicks = new BigDecimal(parameters.required("price")).divide(new BigDecimal(instrument.priceText(1)), 0,
            RoundingMode.HALF_UP)
            .max(BigDecimal.ZERO).min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(parameters.required("timestamp")));
        final long keyId = SafeguardFields.keyId(call.principal().apiKey());
        final int id = instrument.instrumentId();
        final Outcome outcome = cluster.perpetuals().observe(id, source - 1, keyId, priceTicks, timeNs).join();
        final ResultCode code = outcome.code();
        final var actor = new AuditLog.Actor(call.principal().user().userId(), call.principal().apiKey(),
            call.request().remoteAddress());
        audit(new PriceSampler.Feed(actor, id, source, code), instrument, priceTicks, outcome.timestampNs(), parameters);
        if (code == ResultCode.NOT_AUTHORISED) {
            throw TradingCode.NOT_AUTHORISED.error("The source " + source + " of this market belongs to another key, or " +
                "this key has another source there. Give each source its own feeder, or change the source_keys.");
        }
        if (code == ResultCode.INVALID_SETTING) {
            throw TradingCode.INVALID_SETTING.error("The source " + source +
                " has no weight in the source_weights of this market.");
        }
        RequestErrors.requireOk(code);
        return new Done("Recorded Price");
    }

    /** The entry follows the price, so that a failure of the audit log cannot make an index stale. */
    private void audit(
        final PriceSampler.Feed feed, final Instrument market, final long priceTicks, final long nowNs,
        final Parameters request) {
        final boolean isDue = sampler.take(feed, priceTicks, nowNs);
        if (!isDue) {
            return;
        }
        try {
            final long entryId = log.begin(feed.actor(), route.method() + ' ' + route.path(), market.symbol(),
                Json.text(request.shown(route.fields())));
            log.end(entryId, feed.outcome().name(), null);
        } catch (final RuntimeException failure) {
            sampler.forget(feed);
            LOG.error("the audit entry of a price of {} is left to the next price: {}", market.symbol(), failure.toString());
        }
    }
}
