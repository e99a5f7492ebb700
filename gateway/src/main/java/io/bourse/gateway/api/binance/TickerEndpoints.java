package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.marketdata.MarketDataView;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prices and statistics. */
public final class TickerEndpoints {
    private static final Pattern WINDOW = Pattern.compile("([1-9][0-9]?)([mhd])");
    /** Fields that {@code type=MINI} omits. */
    private static final Set<String> FULL_ONLY = Set.of("priceChange", "priceChangePercent", "weightedAvgPrice",
        "prevClosePrice", "lastQty", "bidPrice", "bidQty", "askPrice", "askQty");

    private final Catalogue catalogue;
    private final Tickers tickers;

    public TickerEndpoints(final Catalogue catalogue, final MarketDataView marketData, final PublicBars publicBars) {
        this.catalogue = catalogue;
        this.tickers = new Tickers(marketData, publicBars);
    }

    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /api/v3/ticker/24hr", Endpoint.shared(2, call -> all(call, tickers::day)));
        endpoints.put("GET /api/v3/ticker/price", Endpoint.shared(2, call -> all(call, tickers::price)));
        endpoints.put("GET /api/v3/ticker/bookTicker", Endpoint.shared(2, call -> all(call, tickers::best)));
        endpoints.put("GET /api/v3/ticker", Endpoint.shared(4, this::window));
        endpoints.put("GET /api/v3/ticker/tradingDay", Endpoint.shared(4, this::tradingDay));
        endpoints.put("GET /api/v3/avgPrice", Endpoint.shared(2, call -> {
            call.form().required("symbol");
            return all(call, tickers::average);
        }));
    }

    private HttpResponse window(final Call call) {
        final Matcher window = WINDOW.matcher(call.form().text("windowSize") == null ? "1d" : call.form().text("windowSize"));
        final TimeUnit unit = !window.matches() ? null : switch (window.group(2)) {
            case "m" -> TimeUnit.MINUTES;
            case "h" -> TimeUnit.HOURS;
            default -> TimeUnit.DAYS;
        };
        final int count = unit == null ? 0 : Integer.parseInt(window.group(1));
        if (unit == null || count > (unit == TimeUnit.MINUTES ? 59 : unit == TimeUnit.HOURS ? 23 : 7)) {
            throw RequestCode.BAD_NUMBER.error("Illegal characters found in parameter 'windowSize'; " +
                "legal values are 1m to 59m, 1h to 23h and 1d to 7d.");
        }
        // A week of 1-minute bars would exceed the limit of one query.
        final int barMinutes = unit == TimeUnit.DAYS ? 5 : 1;
        final long barMs = barMinutes * Tickers.MINUTE_MS;
        return some(call, instrument -> tickers.since(instrument,
            System.currentTimeMillis() / barMs * barMs + barMs - unit.toMillis(count), barMinutes + "m"));
    }

    private HttpResponse tradingDay(final Call call) {
        MarketEndpoints.requireUtc(call);
        return some(call, instrument -> tickers.since(
            instrument, System.currentTimeMillis() / Tickers.DAY_MS * Tickers.DAY_MS, "1m"));
    }

    private HttpResponse some(final Call call, final Function<Instrument, Map<String, Object>> ticker) {
        if (call.form().symbols().isEmpty()) {
            throw RequestCode.MISSING_FIELD.error("Param 'symbol' or 'symbols' must be sent, but both were empty/null!");
        }
        return all(call, ticker);
    }

    /** Returns an object for {@code symbol}, else an array. */
    private HttpResponse all(final Call call, final Function<Instrument, Map<String, Object>> ticker) {
        if (call.form().text("symbol") != null && call.form().text("symbols") != null) {
            throw RequestCode.UNEXPECTED_FIELD.error("Send either the parameter 'symbol' or 'symbols'.");
        }
        final boolean isMini = "MINI".equals(call.form().choice("type", "FULL", "MINI"));
        final List<Instrument> instruments = MarketEndpoints.instruments(catalogue, call);
        final List<Map<String, Object>> all = instruments.stream().map(ticker).toList();
        if (isMini) {
            all.forEach(each -> each.keySet().removeAll(FULL_ONLY));
        }
        return HttpResponse.ok(call.form().text("symbol") == null ? all : all.getFirst());
    }
}
