package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.database.MarkSeries;
import io.bourse.persistence.query.FuturesHistory;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The routes of {@code /futures/data}. The timestamp of a row is the start of its period. */
public final class FuturesStatisticsEndpoints {
    private static final int ROWS = 30;
    private static final int ROWS_MAX = 500;
    private static final int RATIO_DECIMALS = 4;

    private final Catalogue catalogue;
    private final PublicBars publicBars;

    public FuturesStatisticsEndpoints(final Catalogue catalogue, final PublicBars publicBars) {
        this.catalogue = catalogue;
        this.publicBars = publicBars;
    }

    /** Adds its routes. */
    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /futures/data/openInterestHist", Endpoint.shared(5, this::openInterest));
        endpoints.put("GET /futures/data/takerlongshortRatio", Endpoint.shared(5, this::takerVolumes));
    }

    private HttpResponse openInterest(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final List<FuturesHistory.Candle> lots = publicBars.candles(it, MarkSeries.OPEN_INTEREST,
            period(call), FuturesMarketEndpoints.window(call, ROWS, ROWS_MAX));
        if (lots.isEmpty()) {
            return HttpResponse.ok(List.of());
        }
        final FuturesHistory.Window same = new FuturesHistory.Window(TimeUnit.MILLISECONDS.toNanos(lots.getFirst().startMs()),
            TimeUnit.MILLISECONDS.toNanos(lots.getLast().startMs()), true, ROWS_MAX);
        final Map<Long, Long> markTicks = publicBars.candles(it, MarkSeries.MARK, period(call), same)
            .stream().collect(Collectors.toMap(FuturesHistory.Candle::startMs, FuturesHistory.Candle::open));
        return HttpResponse.ok(lots.stream().map(row -> Json.object("symbol", MarketEndpoints.symbol(it),
            "sumOpenInterest", it.quantityText(row.open()), "CMCCirculatingSupply", "0", "timestamp", row.startMs(),
            "sumOpenInterestValue", it.quoteText(row.open() * markTicks.get(row.startMs()) * it.quoteUnitsPerTickLot())))
            .toList());
    }

    private HttpResponse takerVolumes(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final FuturesHistory.Window window = FuturesMarketEndpoints.window(call, ROWS, ROWS_MAX);
        final long toMs = Math.min(Spelling.ms(window.toNs()), System.currentTimeMillis()) + 1;
        return HttpResponse.ok(publicBars.klines(it, period(call), Spelling.ms(window.fromNs()), toMs, window.limit()).stream()
            .map(bar -> volumes(it, bar.startMs(), bar.takerBuyLots(), bar.volumeLots() - bar.takerBuyLots())).toList());
    }

    private static Map<String, Object> volumes(final Instrument it, final long startMs, final long buyLots, final long sellLots) {
        final BigDecimal ratio = sellLots == 0 ? BigDecimal.ZERO :
            BigDecimal.valueOf(buyLots).divide(BigDecimal.valueOf(sellLots), RATIO_DECIMALS, RoundingMode.HALF_UP);
        return Json.object("buySellRatio", ratio.toPlainString(), "buyVol", it.quantityText(buyLots),
            "sellVol", it.quantityText(sellLots), "timestamp", startMs);
    }

    private static String period(final Call call) {
        call.form().required("period");
        return call.form().choice("period", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "12h", "1d");
    }
}
