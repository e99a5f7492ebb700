package io.bourse.gateway.api.admin;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.business.listings.StressScenario;
import io.bourse.gateway.business.listings.TermFields;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.persistence.database.MarkSeries;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.History;
import io.bourse.schema.ResultCode;
import io.bourse.wire.SourceTail;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** The operator's analyses of perpetuals. They read PostgreSQL, so they cost the members nothing. */
public final class PerpetualRiskResource {
    private static final String PATH = "/api/v1/admin/perpetuals";
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
    private static final BigDecimal RISE_PERCENT_MAX = BigDecimal.valueOf(1_000);
    /** The most minutes in one response with the history of an index source. */
    private static final int SOURCE_MINUTES_MAX = 1_000;

    private final Catalogue catalogue;
    private final Futures futures;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public PerpetualRiskResource(
        final Catalogue catalogue, final Futures futures, final History history, final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.futures = futures;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    /** Its routes. */
    public List<Route> routes() {
        return List.of(
            Route.get(PATH + "/stress", INSPECT, many(StressScenario.StressedMarket.class, this::stress),
                Field.decimal("move_percent"), Field.text("market"), Field.text("brackets")),
            Route.get(PATH + "/{symbol}/sources", INSPECT, many(SourceMinute.class, this::minutes), Field.integer("source"),
                Field.integer("before_time"), Field.integer("limit")));
    }

    private List<StressScenario.StressedMarket> stress(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final BigDecimal percent = new BigDecimal(parameters.text("move_percent", "0"));
        if (percent.compareTo(HUNDRED.negate()) <= 0 || percent.compareTo(RISE_PERCENT_MAX) > 0) {
            throw RequestCode.OUT_OF_RANGE.error("The field move_percent must be above -100 and at most 1000.");
        }
        final String symbol = parameters.text("brackets") == null ? parameters.text("market") : parameters.required("market");
        final int chosenId = symbol == null ? 0 : futures.instrument(symbol).instrumentId();
        catalogue.refreshIfIncomplete();
        final StressScenario scenario = new StressScenario();
        for (final Instrument it : catalogue.perpetuals()) {
            final Perpetual market = futures.market(it);
            final long markTicks = market.mark().markTicks();
            if (chosenId == 0 || chosenId == it.instrumentId()) {
                final long priceTicks = HUNDRED.add(percent).multiply(BigDecimal.valueOf(markTicks))
                    .divide(HUNDRED, 0, RoundingMode.HALF_UP).longValue();
                scenario.addMarket(it, market.mark(), terms(parameters, it, market.terms()),
                    Math.min(priceTicks, it.maxPriceTicks()));
            } else {
                scenario.addMarket(it, market.mark(), market.terms(), markTicks);
            }
        }
        readYourWrites.awaitAll();
        history.futures().forEachMargin(scenario::addMargin);
        return scenario.results();
    }

    private static PerpetualTerms terms(final Parameters parameters, final Instrument instrument, final PerpetualTerms present) {
        final List<PerpetualTerms.Bracket> brackets = TermFields.brackets(parameters, instrument, present.brackets());
        final boolean areRising = IntStream.range(1, brackets.size()).allMatch(i ->
            brackets.get(i).floor() > brackets.get(i - 1).floor() &&
            brackets.get(i).maintenancePpm() > brackets.get(i - 1).maintenancePpm());
        if (brackets.getFirst().floor() != 0 || !areRising) {
            throw RequestErrors.of(ResultCode.INVALID_BRACKETS);
        }
        return new PerpetualTerms(present.values(), present.weights(), brackets);
    }

    private List<SourceMinute> minutes(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final Instrument market = futures.instrument(parameters.required("symbol"));
        parameters.required("source");
        final MarkSeries series = MarkSeries.ofSource(parameters.count("source", 1, SourceTail.SOURCES) - 1);
        final long beforeNs = TimeUnit.MILLISECONDS.toNanos(parameters.number("before_time", Long.MAX_VALUE));
        final var window = new FuturesHistory.Window(0, beforeNs - 1, false, parameters.count("limit", 60, SOURCE_MINUTES_MAX));
        return history.futures().candles(market.instrumentId(), series, "1m", window).reversed().stream()
            .map(it -> new SourceMinute(it.startMs(), market.priceText(it.open()), market.priceText(it.high()),
                market.priceText(it.low()), market.priceText(it.close()))).toList();
    }

    record SourceMinute(long timestamp, String open, String high, String low, String close) {
    }
}
