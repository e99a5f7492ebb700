package io.bourse.deploy.admin.doctor;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.gateway.business.listings.IndexQuorum;
import io.bourse.schema.InstrumentState;
import tools.jackson.databind.JsonNode;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Names the terms of perpetuals that the members accept, but under which a promise to customers does not hold. */
final class PerpetualChecks {
    private static final String SUBJECT = "perpetuals";
    private static final int SAFE_SOURCES = 3;
    private static final int SAFE_TOLERANCE_BASIS_POINTS = 100;
    private static final int SAFE_RANGE_BASIS_POINTS = 300;
    /** With fewer ticks in its price, the rounding of one tick approaches the maintenance margin. */
    private static final int SAFE_PRICE_TICKS = 200;

    private final Report report;
    private final boolean isDemo;

    PerpetualChecks(final Report report, final boolean isDemo) {
        this.report = report;
        this.isDemo = isDemo;
    }

    void run(final Supplier<List<String>> gatewayUrls) {
        try {
            final Optional<String> url = gatewayUrls.get().stream()
                .filter(each -> HealthCheck.of(each).status() != 0).findFirst();
            url.ifPresentOrElse(each -> run(RestClient.anonymous(each)), () -> onUnreadable("no gateway responds"));
        } catch (final IllegalArgumentException | UncheckedIOException e) {
            onUnreadable(e.getMessage());
        }
    }

    private void run(final RestClient gateway) {
        final RestClient.Response perpetuals = gateway.get("/api/v1/perpetuals");
        final RestClient.Response markets = gateway.get("/api/v1/markets?with_perpetuals=true");
        if (!perpetuals.isOk() || !markets.isOk()) {
            onUnreadable("the gateway is not ready");
            return;
        }
        for (final JsonNode perpetual : perpetuals.json()) {
            if (!InstrumentState.DELISTED.name().equals(perpetual.path("state").asString())) {
                checkIndex(perpetual);
                checkLiquidation(perpetual);
                markets.json().valueStream().filter(it -> it.path("symbol").equals(perpetual.path("symbol")))
                    .forEach(it -> checkRules(it, perpetual.path("mark_price").asDouble()));
            }
        }
    }

    private void checkIndex(final JsonNode market) {
        final JsonNode terms = market.path("terms");
        final IndexQuorum quorum = IndexQuorum.of(name -> terms.path(name).asString("any"));
        warnIf(quorum.keys().size() < SAFE_SOURCES, market, "has fewer than three sources", "add some to source_weights");
        final String weights = quorum.keys().size() < 2 ? ",\"source_weights\":\"1,1,1\"" : "";
        final String mended = (quorum.hasStrongKey() ? ",\"source_keys\":\"first\"" : "") +
            (quorum.isOneSource() ? weights + ",\"min_sources\":2" : "");
        failIf(quorum.isOneSource(), market, "lets one source set the index", mended);
        failIf(quorum.hasStrongKey(), market, "lets one feeder key set the index", mended);
        warnIf(terms.path("index_tolerance_bps").asInt() > SAFE_TOLERANCE_BASIS_POINTS, market,
            "counts a source that is far from the others", "set index_tolerance_bps to 50");
        warnIf(terms.path("index_jump_bps").asInt() == 0, market, "lets a lone source jump", "set index_jump_bps to 1000");
    }

    private void checkLiquidation(final JsonNode market) {
        final JsonNode terms = market.path("terms");
        warnIf(terms.path("reopen_ms").asInt() == 0, market, "liquidates before makers can quote again",
            "set reopen_ms to 10000");
        warnIf(terms.path("liquidation_wait_ms").asInt() == 0, market, "does not wait for the book",
            "set liquidation_wait_ms to 5000");
        warnIf(terms.path("fund_range_bps").asInt() < SAFE_RANGE_BASIS_POINTS, market, "has a fund that may not sell in a crash",
            "set fund_range_bps to 500");
        warnIf(market.path("fund_equity").asDouble() <= 0, market, "has an empty fund", "pay in what bourse stress shows");
    }

    private void checkRules(final JsonNode market, final double markPrice) {
        warnIf(markPrice > 0 && markPrice < SAFE_PRICE_TICKS * market.path("tick_size").asDouble(), market,
            "has a tick of more than 0.5 % of its price, at which traders can drain its fund",
            "schedule its delisting, and list it again with a finer tick");
        warnIf(market.path("price_range_bps").asInt() < SAFE_RANGE_BASIS_POINTS, market,
            "keeps stops from a book that leads the index",
            "set price_range_bps to 500");
        if (market.path("price_band_bps").asInt() == 0) {
            final String symbol = market.path("symbol").asString();
            report.check(false, unsafe(), SUBJECT, symbol + " trades at any price",
                "run " + Report.api("markets/" + symbol + "/rules", "\"price_band_bps\":1000"));
        }
        warnIf(market.path("min_notional").asDouble() == 0, market, "takes orders of any value", "set min_notional");
    }

    /** Each of the fields that mend the terms begins with a comma. */
    private void failIf(final boolean isUnsafe, final JsonNode market, final String fact, final String fields) {
        if (isUnsafe) {
            final String symbol = market.path("symbol").asString();
            report.check(false, unsafe(), SUBJECT, symbol + ' ' + fact,
                "start a feeder with its own key for each source, and run " +
                    Report.api("perpetuals/" + symbol + "/terms", fields.substring(1)));
        }
    }

    private Report.Level unsafe() {
        return isDemo ? Report.Level.WARNING : Report.Level.FAILURE;
    }

    private void warnIf(final boolean isUnsafe, final JsonNode market, final String fact, final String advice) {
        if (isUnsafe) {
            report.check(false, Report.Level.WARNING, SUBJECT, market.path("symbol").asString() + ' ' + fact, advice);
        }
    }

    private void onUnreadable(final String cause) {
        report.remind(SUBJECT, "their terms were not checked: " + cause);
    }
}
