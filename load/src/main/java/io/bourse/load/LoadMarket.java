package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.MarketDataReader;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The market in which generated load trades.
 *
 * @param exchange    the exchange of the market
 * @param instrument  definition of the market
 * @param middleTicks middle between the best bid and ask; a default price if one of them is missing
 */
public record LoadMarket(ExchangeAddress exchange, Instrument instrument, long middleTicks, boolean hasOrders) {
    private static final long DEFAULT_MIDDLE_TICKS = 10_000;
    private static final String AMOUNT = "1000000";
    private static final int RETRIES_MAX = 10;

    /**
     * Reads the market from the market data in Redis.
     *
     * @throws LoadException if Redis does not answer or the market does not exist
     */
    public static LoadMarket of(final Path dataFolder, final String symbol) throws IOException {
        final ExchangeAddress exchange = ExchangeAddress.of(dataFolder);
        try (MarketDataReader reader = MarketDataReader.connect(exchange.redisUrl())) {
            final Instrument instrument = reader.instruments().stream().filter(it -> it.symbol().equals(symbol)).findFirst()
                .orElseThrow(() -> new LoadException("there is no market " + symbol + "; there are " +
                    reader.instruments().stream().map(Instrument::symbol).toList()));
            final JsonNode depth = RestClient.JSON.readTree(reader.depth(symbol, 1));
            final JsonNode bid = depth.path("bids").path(0).path(0);
            final JsonNode ask = depth.path("asks").path(0).path(0);
            return new LoadMarket(exchange, instrument, bid.isMissingNode() || ask.isMissingNode() ? DEFAULT_MIDDLE_TICKS :
                (instrument.parsePrice(bid.asString()) + instrument.parsePrice(ask.asString())) / 2,
                !bid.isMissingNode() || !ask.isMissingNode());
        } catch (final MarketDataException e) {
            throw new LoadException("market data does not respond at Redis (" + e.getMessage() + "); is the exchange up?", e);
        }
    }

    /** Order size in lots that satisfies the minimum quantity and the minimum notional of the market. */
    public long unitLots() {
        return Math.max(instrument.minQuantityLots(),
            instrument.minNotional() / (instrument.quoteUnitsPerTickLot() * (middleTicks / 2)) + 1);
    }

    /**
     * Creates funded users through the REST interface.
     *
     * @throws LoadException if the exchange rejects a request
     */
    public RestClient[] newUsers(final int count) throws InterruptedException {
        final RestClient rest = RestClient.anonymous(exchange.httpUrl());
        final RestClient[] users = new RestClient[count];
        for (int i = 0; i < count; i++) {
            final JsonNode user = post(rest, "/api/v1/users", Map.of());
            users[i] = RestClient.signed(exchange.httpUrl(),
                user.path("user_id").asString(), user.path("api_key").asString(), user.path("api_secret").asString());
            for (final String asset : new String[]{instrument.base().symbol(), instrument.quote().symbol()}) {
                post(rest, "/api/v1/user/deposit", Map.of("user_id", users[i].userId(), "asset", asset, "quantity",
                    AMOUNT, "idempotency_key", "load-" + asset));
            }
        }
        return users;
    }

    /**
     * Sends a request that may be executed more than once. This is harmless: an extra user is not used, and a deposit has an
     * idempotency key.
     */
    private static JsonNode post(final RestClient rest, final String path, final Map<String, String> fields)
        throws InterruptedException {
        final RestClient.Response response = rest.postPatiently(path, fields, RETRIES_MAX);
        if (!response.isOk()) {
            throw new LoadException("the exchange refuses to open accounts: " + response);
        }
        return response.json();
    }
}
