package io.bourse.system;

import io.bourse.client.rest.RestClient;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The part of a {@link StoredExchange} with a market maker, whose orders, amendments and ledger entries are packed. */
final class StoredBlocks implements StoredExchange.Part {
    private static final String API = "/api/v1";
    /** This is more than a block holds. */
    private static final int ORDERS_PER_ROUND = 55;

    private final RestClient maker;
    private int orderCount;

    StoredBlocks(final ExchangeProcess exchange) {
        maker = RestClient.anonymous(exchange.url()).newUser();
        maker.post(API + "/user/deposit", Map.of("asset", "USDC", "quantity", "1000", "idempotency_key", "in")).ok();
    }

    @Override
    public void trade(final ExchangeProcess exchange) {
        quote(exchange);
        orderCount += ORDERS_PER_ROUND;
    }

    private void quote(final ExchangeProcess exchange) {
        final RestClient user = maker.at(exchange.url());
        for (int i = 0; i < ORDERS_PER_ROUND; i++) {
            final String name = "quote-" + (orderCount + i);
            final String id = StoredExchange.order(user, "BUY price=" + (100 + i % 20) + " quantity=2 client_order_id=" + name);
            user.send("PUT", API + "/order", "{\"order_id\":\"" + id + "\",\"quantity\":\"1\"}").ok();
            user.delete(API + "/order?order_id=" + id).ok();
        }
    }

    @Override
    public void read(final BiConsumer<RestClient, String> ask) {
        ask.accept(maker, "/orders?status=all");
        ask.accept(maker, "/order?client_order_id=quote-5");
        ask.accept(maker, "/user/ledger?limit=1000");
    }

    /** Each kind of record is in a sealed block and in an open one. */
    @Override
    public void assertStored(final ExchangeProcess exchange) {
        final Database database = exchange.database();
        final String ofMaker = " where account_id = " + database.accountsByUser().get(maker.userId());
        for (final String table : List.of("order_blocks", "amendment_blocks", "ledger_blocks")) {
            assertTrue(database.number("select count(*) from " + table + ofMaker) > 0, table + " has no block");
        }
        assertEquals(List.of("AMENDMENTS", "LEDGER", "ORDERS"),
            database.texts("select distinct kind::text from open_blocks" + ofMaker + " and length(records) > 0 order by 1"));
    }

    /** New records join the stored ones, and none is lost or doubled. */
    @Override
    public void assertGoesOn(final ExchangeProcess exchange) {
        quote(exchange);
        StoredExchange.awaitStored(exchange);
        final RestClient user = maker.at(exchange.url());
        final int count = orderCount + ORDERS_PER_ROUND;
        assertEquals(count, user.get(API + "/orders?status=all").ok().json().size());
        final List<String> causes = user.get(API + "/user/ledger?limit=1000").ok().json().findValuesAsString("cause");
        assertEquals(count, Collections.frequency(causes, "ORDER_LOCKED"));
        // Both the amendment and the cancel release money.
        assertEquals(2 * count, Collections.frequency(causes, "ORDER_RELEASED"));
    }
}
