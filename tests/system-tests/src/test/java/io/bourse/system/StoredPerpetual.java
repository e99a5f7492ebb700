package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.deploy.demo.DemoSetup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The part of a {@link StoredExchange} with positions, liquidations, and labelled and reduce-only orders. */
final class StoredPerpetual implements StoredExchange.Part {
    private static final String API = "/api/v1";
    private static final String MARKET = "SOL_USDC-PERP";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final RestClient seller;
    private final RestClient holder;
    private final List<RestClient> traders = new ArrayList<>();
    private final List<String> reducingIds = new ArrayList<>();

    StoredPerpetual(final Release release, final ExchangeProcess exchange) {
        exchange.operator().post(API + "/admin/perpetuals", Map.of("base", "SOL", "quote", "USDC",
            "tick_size", "0.01", "step_size", "0.1", "price", "100", "source_weights", "1", "resume_ms", "0",
            "mark_clamp_bps", "0")).ok();
        if (release.compareTo(Release.V0_11_0) >= 0) {
            exchange.operator().post(API + "/admin/perpetuals/" + MARKET + "/terms", Map.of("reopen_ms", "0")).ok();
        }
        seller = trader(exchange, "10000");
        holder = trader(exchange, "10000");
        seller.post(API + "/futures/margin-mode", Map.of("market", MARKET, "margin_mode", "ISOLATED")).ok();
    }

    /** A new long is liquidated into the holder's bid, and the holder offers a part of that position. */
    @Override
    public void trade(final ExchangeProcess exchange) {
        final RestClient victim = trader(exchange, "110");
        awaitMark(exchange, MARKET, 100);
        order(exchange, seller, "SELL price=100 quantity=10 strategy_id=5 strategy_type=6");
        order(exchange, victim, "BUY price=100 quantity=10");
        order(exchange, holder, "BUY price=91 quantity=10");
        Await.until("a liquidation", PATIENCE, () -> {
            awaitMark(exchange, MARKET, 91);
            return victim.get(API + "/futures/ledger").ok().json().findValuesAsString("cause").contains("LIQUIDATION");
        });
        awaitMark(exchange, MARKET, 100);
        reducingIds.add(order(exchange, holder, "SELL price=105 quantity=1 reduce_only=true strategy_id=7"));
        order(exchange, seller, "BUY type=STOP_LOSS stop_price=104 close_position=true trigger_on_mark=true");
    }

    /** The whole ledger would change if a round of funding fell into the test. */
    @Override
    public void read(final BiConsumer<RestClient, String> ask) {
        for (final RestClient user : traders) {
            Stream.of("/orders", "/orders?status=all", "/futures/ledger?cause=TRADE", "/futures/ledger?cause=LIQUIDATION")
                .forEach(path -> ask.accept(user, path));
        }
    }

    /** Closing the position must cancel the reduce-only orders, both from the snapshot and from the log. */
    @Override
    public void assertGoesOn(final ExchangeProcess exchange) {
        final RestClient user = holder.at(exchange.url());
        final int quantity = 10 * reducingIds.size();
        assertEquals(quantity, user.get(API + "/futures/account").ok().json().at("/positions/0/position_quantity").asDouble());
        awaitMark(exchange, MARKET, 100);
        order(exchange, seller, "BUY price=100 quantity=" + quantity);
        order(exchange, holder, "SELL price=100 quantity=" + quantity);
        for (final String id : reducingIds) {
            final RestClient.Response order = user.get(API + "/order?order_id=" + id).ok();
            assertEquals(List.of("REDUCE_ONLY", "7"), List.of(order.text("close_reason"), order.text("strategy_id")),
                order::toString);
        }
    }

    /** What an operator finds and does after a restore. */
    static void assertHaltedAndOpen(final ExchangeProcess exchange) {
        final RestClient operator = exchange.operator();
        for (final String market : operator.get(API + "/perpetuals").ok().json().findValuesAsString("symbol")) {
            Await.until("the halt of " + market, PATIENCE, () ->
                "HALT".equals(operator.get(API + "/perpetuals?symbol=" + market).ok().json().at("/0/state").asString()));
            operator.post(API + "/admin/markets/" + market + "/state", Map.of("state", "TRADING")).ok();
        }
    }

    private RestClient trader(final ExchangeProcess exchange, final String margin) {
        traders.add(newTrader(exchange, margin));
        return traders.getLast();
    }

    /** A new user with this many USDC in the futures wallet. */
    static RestClient newTrader(final ExchangeProcess exchange, final String margin) {
        final RestClient user = RestClient.anonymous(exchange.url()).newUser();
        user.post(API + "/user/deposit", Map.of("asset", "USDC", "quantity", margin, "idempotency_key", "in")).ok();
        user.post(API + "/futures/transfer", Map.of("asset", "USDC", "amount", margin, "idempotency_key", "margin")).ok();
        return user;
    }

    /** Reports an index price until it is the fresh mark price of a market without a clamp. */
    static void awaitMark(final ExchangeProcess exchange, final String market, final int price) {
        final RestClient feeder = exchange.client(exchange.credentials().path(DemoSetup.FEEDER));
        Await.until("the mark price " + price, PATIENCE, () -> {
            feeder.post(API + "/admin/index",
                Map.of("market", market, "source", 1, "price", price, "timestamp", System.currentTimeMillis())).ok();
            return exchange.operator().get(API + "/perpetuals").ok().json().valueStream()
                .filter(each -> each.path("symbol").asString().equals(market))
                .anyMatch(each -> each.path("mark_price").asDouble() == price && !each.path("is_index_stale").asBoolean());
        });
    }

    private static String order(final ExchangeProcess exchange, final RestClient user, final String terms) {
        return StoredExchange.order(user.at(exchange.url()), terms + " market=" + MARKET);
    }
}
