package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The part of a {@link StoredExchange} with a backstop maker, who takes liquidated positions in fills outside the book. */
final class StoredBackstop implements StoredExchange.Part {
    private static final String API = "/api/v1";
    private static final String MARKET = "THIN_USDC-PERP";
    private static final String OFFER = "/futures/backstop?market=" + MARKET;
    private static final String NOTIONAL = "20000";
    private static final int QUANTITY = 10;
    /** The labels {@code strategy_type} of the two orders of a takeover. */
    private static final String LIQUIDATED = "1";
    private static final String RECEIVED = "4";

    private final RestClient seller;
    private final RestClient maker;
    private final List<RestClient> victims = new ArrayList<>();

    /** The book of the market has no bids, and its fund takes no position. */
    StoredBackstop(final ExchangeProcess exchange) {
        final RestClient operator = exchange.operator();
        operator.post(API + "/admin/assets", Map.of("symbol", "THIN", "decimals", 6)).ok();
        operator.post(API + "/admin/perpetuals", Map.of("base", "THIN", "quote", "USDC", "tick_size", "0.01", "step_size", "0.1",
            "price", "100", "source_weights", "1", "resume_ms", "0", "mark_clamp_bps", "0")).ok();
        operator.post(API + "/admin/perpetuals/" + MARKET + "/terms",
            Map.of("reopen_ms", "0", "liquidation_wait_ms", "0", "fund_max_quantity", "0")).ok();
        seller = StoredPerpetual.newTrader(exchange, "10000");
        maker = StoredPerpetual.newTrader(exchange, "10000");
        maker.post(API + "/futures/backstop", Map.of("market", MARKET, "backstop_notional", NOTIONAL)).ok();
    }

    @Override
    public void trade(final ExchangeProcess exchange) {
        victims.add(liquidate(exchange));
    }

    @Override
    public void read(final BiConsumer<RestClient, String> ask) {
        ask.accept(maker, OFFER);
        ask.accept(maker, "/futures/ledger?cause=INSURANCE");
        for (final RestClient user : Stream.concat(Stream.of(maker), victims.stream()).toList()) {
            ask.accept(user, "/orders?status=all");
            ask.accept(user, "/user/trades?market=" + MARKET);
        }
    }

    @Override
    public void assertStored(final ExchangeProcess exchange) {
        assertTakeovers(exchange, victims.size());
    }

    /** The stored offer gets the next liquidated position too. */
    @Override
    public void assertGoesOn(final ExchangeProcess exchange) {
        liquidate(exchange);
        StoredExchange.awaitStored(exchange);
        assertTakeovers(exchange, victims.size() + 1);
    }

    private void assertTakeovers(final ExchangeProcess exchange, final int count) {
        final RestClient user = maker.at(exchange.url());
        assertEquals(NOTIONAL, user.get(API + OFFER).ok().text("backstop_notional"));
        final JsonNode account = user.get(API + "/futures/account").ok().json();
        assertEquals(QUANTITY * count, account.at("/positions/0/position_quantity").asDouble(), account::toString);
        assertEquals(count, user.get(API + "/user/trades?market=" + MARKET).ok().json().size());
        final List<String> labels = Stream.of(LIQUIDATED, RECEIVED)
            .flatMap(label -> Collections.nCopies(count, label).stream()).toList();
        assertEquals(labels, exchange.database().texts(
            "select strategy_type::text from orders where is_off_book(flags, strategy_type) and status = 'FILLED' order by 1"));
    }

    /** Opens a long for a new user, and lowers the mark price until it is gone. Returns that user. */
    private RestClient liquidate(final ExchangeProcess exchange) {
        final RestClient victim = StoredPerpetual.newTrader(exchange, "110");
        final String terms = " price=100 quantity=" + QUANTITY + " market=" + MARKET;
        StoredPerpetual.awaitMark(exchange, MARKET, 100);
        StoredExchange.order(seller.at(exchange.url()), "SELL" + terms);
        StoredExchange.order(victim, "BUY" + terms);
        Await.until("a takeover", Duration.ofSeconds(60), () -> {
            StoredPerpetual.awaitMark(exchange, MARKET, 91);
            return victim.get(API + "/orders?status=all").ok().json().findValuesAsString("strategy_type").contains(LIQUIDATED);
        });
        StoredPerpetual.awaitMark(exchange, MARKET, 100);
        return victim;
    }
}
