package io.bourse.gateway.api.rest;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.Protections;
import io.bourse.client.cluster.QuoteRequests;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.QuoteForm;
import io.bourse.gateway.trading.orders.QuoteForm.RejectedSide;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Mass quotes and market-maker protection. */
public final class QuoteResource {
    private static final int WINDOW_MS_MAX = 3_600_000;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final QuoteRequests requests;

    public QuoteResource(final ClusterRequests cluster, final Catalogue catalogue) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        requests = new QuoteRequests(cluster);
    }

    public List<Route> routes() {
        final Field quoteSet = Field.integer("quote_set");
        return List.of(
            Route.post("/api/v1/quotes", TRADE, one(Quoted.class, this::quote), quoteSet,
            Field.objects("quotes", Field.text("market"),
                Field.decimal("bid_price"), Field.decimal("bid_quantity"), Field.decimal("ask_price"),
                Field.decimal("ask_quantity"))).failing("Failed to Quote"),
            Route.post("/api/v1/quotes/protection", TRADE, one(Done.class, this::protect), quoteSet, Field.integer("window_ms"),
                Field.integer("max_lots"), Field.integer("max_fills"),
                Field.integer("max_net_lots")),
            Route.get("/api/v1/quotes/protection", READ, many(Protection.class, this::protections)));
    }

    private Quoted quote(final HttpCall call) {
        final List<Parameters> quotes = call.parameters().objects("quotes");
        if (quotes.isEmpty() || quotes.size() > QuoteRequests.QUOTES_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The field quotes must have 1 to " + QuoteRequests.QUOTES_MAX + " entries.");
        }
        final QuoteForm form = new QuoteForm();
        quotes.forEach(quote -> form.add(catalogue.instrument(quote.required("market")), side(quote, "bid"), side(quote, "ask")));
        final Outcome outcome = awaitOk(requests.massQuote(call.principal().accountId(), quoteSet(call), form.quotes()));
        final Stream<RejectedSide> byEngine = outcome.rejectedQuotes().stream().map(side ->
            new RejectedSide(catalogue.instrument(side.instrumentId()), side.side(), RequestErrors.of(side.reason())));
        return new Quoted("Quoted", Stream.concat(form.rejectedSides().stream(), byEngine).map(Rejected::of).toList());
    }

    private static QuoteForm.Texts side(final Parameters quote, final String name) {
        return new QuoteForm.Texts(
            Optional.ofNullable(quote.text(name + "_price")), Optional.ofNullable(quote.text(name + "_quantity")));
    }

    private Done protect(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final long windowNs = TimeUnit.MILLISECONDS.toNanos(parameters.count("window_ms", 0, WINDOW_MS_MAX));
        final int maxFills = parameters.number("max_fills", 0) == 0 ? 0 : parameters.count("max_fills", 0, Integer.MAX_VALUE);
        final Protections.Limits limits =
            new Protections.Limits(windowNs, parameters.number("max_lots", 0), maxFills, parameters.number("max_net_lots", 0));
        awaitOk(requests.resetProtection(call.principal().accountId(), quoteSet(call), limits));
        return new Done("Set Protection");
    }

    private List<Protection> protections(final HttpCall call) {
        return requests.protections(call.principal().accountId()).join().quoteSets().stream().map(Protection::of).toList();
    }

    private static int quoteSet(final HttpCall call) {
        return call.parameters().count("quote_set", 1, Integer.MAX_VALUE);
    }

    record Protection(
        int quoteSet, boolean isTriggered, long windowMs, long maxLots, int maxFills, long maxNetLots, long windowLots,
        long windowFills, long windowNetLots) {

        private static Protection of(final Protections.Status set) {
            final Protections.Limits limits = set.limits();
            return new Protection(set.quoteSetId(), set.isTriggered(), TimeUnit.NANOSECONDS.toMillis(limits.windowNs()),
                limits.maxLots(), limits.maxFills(), limits.maxNetLots(), set.lots(), set.fills(), set.netLots());
        }
    }

    record Quoted(String status, List<Rejected> rejected) {
    }

    record Rejected(String market, String side, String code, String reason) {
        private static Rejected of(final RejectedSide rejected) {
            return new Rejected(rejected.instrument().symbol(), rejected.side().name(), rejected.reason().code().name(),
                rejected.reason().getMessage());
        }
    }
}
