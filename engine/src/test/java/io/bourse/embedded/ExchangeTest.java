package io.bourse.embedded;

import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;
import io.bourse.engine.SelfTradePrevention;
import io.bourse.engine.book.Side;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ExchangeTest {
    private static final Market MARKET = Market.of("MATIC", "USDT").tick("0.01").step("0.1").fees("-0.001", "0.002");

    @Test
    void shouldKeepBalancesAndRejectWhatTheyDoNotCover() {
        final Exchange exchange = listed(Exchange.withBalances());
        exchange.deposit("alice", "MATIC", "10");
        final NewOrder sale = NewOrder.sell("alice", "MATIC_USDT", "8").limit("2.5");
        final long orderId = exchange.place(sale).orderId();

        assertEquals(Optional.of(RejectReason.INSUFFICIENT_BALANCE), exchange.place(sale).rejection());
        assertEquals(new Balance(new BigDecimal("2"), new BigDecimal("8")), exchange.balance("alice", "MATIC"));
        assertFalse(exchange.withdraw("alice", "MATIC", "3"));
        assertFalse(exchange.cancel("bob", orderId));
        assertTrue(exchange.cancel("alice", orderId));
        assertTrue(exchange.withdraw("alice", "MATIC", "3"));
        assertEquals(new BigDecimal("7"), exchange.balance("alice", "MATIC").available());
    }

    @ParameterizedTest
    @CsvSource({"0, 1, true", "0, 1, false", "0, 1000, true", "2, 1, true", "6, 0.0001, true"})
    void shouldLetTheBuyerOfAShareOwnIt(final int decimals, final String step, final boolean isTaker) {
        final Exchange exchange = Exchange.withBalances();
        exchange.addAsset("SHARE", decimals);
        exchange.addAsset("USD", 6);
        exchange.addMarket(Market.of("SHARE", "USD").step(step).fees("0.001", "0.001"));
        final BigDecimal cost = new BigDecimal(step).movePointRight(2);
        final NewOrder buy = NewOrder.buy("bob", "SHARE_USD", step).limit("100");
        final NewOrder sell = NewOrder.sell("alice", "SHARE_USD", step).limit("100");
        exchange.deposit("alice", "SHARE", step);
        exchange.deposit("bob", "USD", cost.toPlainString());
        assertEquals(Optional.of(RejectReason.INSUFFICIENT_BALANCE), exchange.place(buy).rejection());
        exchange.deposit("bob", "USD", cost.movePointLeft(3).toPlainString());

        (isTaker ? List.of(sell, buy) : List.of(buy, sell)).forEach(exchange::place);

        assertEquals(step, exchange.balance("bob", "SHARE").available().toPlainString());
        assertEquals(new Balance(BigDecimal.ZERO, BigDecimal.ZERO), exchange.balance("bob", "USD"));
    }

    @Test
    void shouldMatchWithoutBalancesAndReportTheFees() {
        final Exchange exchange = listed(Exchange.withoutBalances());
        exchange.place(NewOrder.sell("alice", "MATIC_USDT", "8").limit("2.5"));

        final OrderResult result = exchange.place(NewOrder.buy("bob", "MATIC_USDT", "4"));

        assertEquals(OrderStatus.FILLED, result.status());
        assertEquals(List.of(new Trade(1, "MATIC_USDT", new BigDecimal("2.5"), new BigDecimal("4"), BigDecimal.TEN,
            new Trade.Party("alice", 1, Side.SELL, new BigDecimal("-0.01"), "USDT"),
            new Trade.Party("bob", 2, Side.BUY, new BigDecimal("0.02"), "USDT"))), result.trades());
        assertThrows(IllegalStateException.class, () -> exchange.deposit("bob", "USDT", "1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGoOnAfterEachRestoreLikeAnExchangeThatHasNotStopped(final boolean hasBalances) throws IOException {
        final Random random = new Random(Seeds.seed());
        final Exchange steady = listed(hasBalances ? Exchange.withBalances() : Exchange.withoutBalances());
        for (int i = 0; hasBalances && i < 6; i++) {
            steady.deposit("user " + i / 2, i % 2 == 0 ? "MATIC" : "USDT", "200");
        }
        Exchange restored = steady;
        for (int i = 0; i < 1_000; i++) {
            restored = i % 100 == 0 ? Exchange.restore(new ByteArrayInputStream(saved(restored))) : restored;
            final NewOrder market = NewOrder.of("user " + random.nextInt(4), "MATIC_USDT", Side.values()[random.nextInt(2)],
                BigDecimal.valueOf(random.nextInt(1, 90), 1));
            final NewOrder order = random.nextInt(6) == 0 ? market : market.limit(BigDecimal.valueOf(random.nextInt(95, 105), 2));
            assertEquals(steady.place(order), restored.place(order));
            assertEquals(steady.depth("MATIC_USDT", 5), restored.depth("MATIC_USDT", 5));
        }
        assertArrayEquals(saved(steady), saved(restored));
    }

    @Test
    void shouldRefuseASavedStateWithAnyByteChangedOrMissing() throws IOException {
        final byte[] saved = saved(listed(Exchange.withBalances()));
        for (int i = 0; i < saved.length; i += 7) {
            final byte[] changed = saved.clone();
            changed[i] ^= 1;
            final byte[] cutOff = Arrays.copyOf(saved, i);
            assertThrows(IOException.class, () -> Exchange.restore(new ByteArrayInputStream(changed)));
            assertThrows(IOException.class, () -> Exchange.restore(new ByteArrayInputStream(cutOff)));
        }
    }

    @Test
    void shouldNameTheCauseAndAValueThatWouldWork() throws IOException {
        final Exchange exchange = listed(Exchange.withBalances());
        exchange.addAsset("USD", 2);
        final byte[] before = saved(exchange);

        assertSays("such as BTC", () -> exchange.addAsset("btc", 8));
        assertSays("give it 7 decimals, or use the step 1",
            () -> exchange.addMarket(Market.of("MATIC", "USD").tick("0.01").step("0.00001")));
        assertSays("between -0.002 and 1", () -> exchange.addMarket(MARKET.fees("-0.003", "0.002")));
        assertSays("one of [MATIC_USDT]", () -> exchange.place(NewOrder.buy("bob", "MATIC_USD", "1")));
        assertSays("use 2.5 or 2.51", () -> exchange.place(NewOrder.buy("bob", "MATIC_USDT", "1").limit("2.505")));
        assertSays("must be between 0.1 and", () -> exchange.place(NewOrder.buy("bob", "MATIC_USDT", "1e999999999")));
        assertSays("no number such as", () -> exchange.deposit("bob", "USD", "1,5"));
        assertSays("call limit first", () -> NewOrder.buy("bob", "MATIC_USDT", "1").postOnly());
        assertSays("one of [MATIC_USDT]", () -> exchange.setState("MATIC_USD", InstrumentState.HALT));
        assertSays("a lower maxPrice", () -> exchange.place(NewOrder.buy("bob", "MATIC_USDT", "1e12")));
        assertSays("a higher maxPrice", () -> exchange.place(NewOrder.buy("bob", "MATIC_USDT", "1").stopLoss("1e12")));
        assertSays("0.02 for 2 %", () -> exchange.place(NewOrder.buy("bob", "MATIC_USDT", "1").trailing("2")));
        assertSays("must be between 1970", () -> exchange.advanceTime(Instant.MAX));
        assertSays("in a larger unit", () -> exchange.deposit("bob", "USD", "1e999999999"));
        assertArrayEquals(before, saved(exchange));
        assertEquals(List.of(), exchange.setState("MATIC_USDT", InstrumentState.HALT));
    }

    @Test
    void shouldKeepEveryTermOrNameTheContradiction() {
        final List<UnaryOperator<NewOrder>> terms = List.of(NewOrder::postOnly, NewOrder::immediateOrCancel, NewOrder::fillOrKill,
            NewOrder::day, it -> it.goodTill(Instant.EPOCH), it -> it.stopLoss("1"), it -> it.takeProfit("2"),
            it -> it.trailing("0.1"), it -> it.iceberg("1"), it -> it.immediateOrCancel().minimumQuantity("1"),
            it -> it.selfTradePrevention(SelfTradePrevention.DECREMENT), it -> it.limit("100"));
        final NewOrder order = NewOrder.buy("bob", "MATIC_USDT", "5").limit("99");
        for (final UnaryOperator<NewOrder> one : terms) {
            for (final UnaryOperator<NewOrder> other : terms) {
                // If a call dropped an earlier one, their order would matter.
                assertEquals(built(() -> one.apply(other.apply(order))), built(() -> other.apply(one.apply(order))));
            }
            assertEquals(one.apply(order.limit("100")), one.apply(order).limit("100"));
        }
        assertSays("leave out postOnly, or fillOrKill", () -> order.postOnly().fillOrKill());
        assertSays("OrderList.oco", () -> order.stopLoss("1").takeProfit("2"));
        assertSays("postOnly or a trigger", () -> OrderList.oco(order, order.stopLoss("1")));
    }

    @Test
    void shouldWithdrawBeyondTheLimitOfThirtyDaysWithoutAnyTime() {
        final Exchange exchange = listed(Exchange.withBalances());
        exchange.setLimit(Limit.TRANSFER_IDS_PER_ACCOUNT, 3);
        exchange.setLimit(Limit.TRANSFER_IDS, 3);
        for (int i = 0; i < 10; i++) {
            exchange.deposit("alice", "USDT", "1");
            assertTrue(exchange.withdraw("alice", "USDT", "1"));
        }
    }

    @Test
    void shouldSayWhyADepositDoesNotFitAndWhatWouldWork() {
        final Exchange exchange = Exchange.withBalances();
        exchange.addAsset("ETH", 18);
        exchange.addAsset("WETH", 16);
        assertSays("add it with 16 decimals or fewer, or call setLimit(Limit.SUPPLY_SHARES, 4)",
            () -> exchange.deposit("alice", "ETH", "1"));
        assertSays("add it with 14 decimals or fewer", () -> exchange.deposit("alice", "ETH", "100"));
        exchange.deposit("alice", "WETH", "1");
        exchange.setLimit(Limit.SUPPLY_SHARES, 4);
        List.of("alice", "bob", "carol", "dave").forEach(account -> exchange.deposit(account, "ETH", "1"));
        assertSays("all accounts together can hold at most 4.6", () -> exchange.deposit("erin", "ETH", "1"));
    }

    @Test
    void shouldKeepARaisedLimitInTheSavedState() throws IOException {
        final Exchange exchange = Exchange.withoutBalances();
        for (int i = 0; i < 256; i++) {
            exchange.addAsset("A" + i, 0);
        }
        assertSays("raise Limit.ASSETS from 256", () -> exchange.addAsset("B", 0));
        assertSays("between 256 and 380", () -> exchange.setLimit(Limit.ASSETS, 381));
        exchange.setLimit(Limit.ASSETS, 300);
        exchange.addAsset("B", 0);
        assertEquals(300, Exchange.restore(new ByteArrayInputStream(saved(exchange))).limit(Limit.ASSETS));
    }

    @Test
    void shouldRunABracketOrderWithoutBalancesAcrossARestore() throws IOException {
        final Exchange first = listed(Exchange.withoutBalances());
        final NewOrder buy = NewOrder.buy("bob", "MATIC_USDT", "4");
        final NewOrder sell = NewOrder.sell("alice", "MATIC_USDT", "4");
        final List<Long> ids = first.placeList(OrderList.otoco(NewOrder.sell("bob", "MATIC_USDT", "4").limit("2"),
            buy.limit("1").postOnly(), buy.stopLoss("3"))).orderIds();
        first.place(NewOrder.buy("carol", "MATIC_USDT", "4"));
        final Exchange exchange = Exchange.restore(new ByteArrayInputStream(saved(first)));
        List.of("3", "5").forEach(price -> exchange.place(sell.limit(price)));

        final List<Trade> trades = exchange.place(NewOrder.buy("carol", "MATIC_USDT", "4")).trades();

        assertEquals(ids.getLast(), trades.getLast().taker().orderId());
        assertEquals(new BigDecimal("20"), trades.getLast().amount());
        assertEquals(List.of(), exchange.openOrders("bob"));
        assertSays("needs balances", () -> exchange.place(NewOrder.byAmount("bob", "MATIC_USDT", Side.BUY, "5")));
    }

    @Test
    void shouldLetAListenerCallTheExchangeAndKeepTheEventsInOrder() {
        final Exchange exchange = listed(Exchange.withoutBalances());
        final List<Class<?>> kinds = new ArrayList<>();
        exchange.place(NewOrder.sell("alice", "MATIC_USDT", "1").limit("2"));
        exchange.place(NewOrder.sell("alice", "MATIC_USDT", "2").limit("3"));
        exchange.onEvent(event -> exchange.cancelAll("alice"));
        exchange.onEvent(event -> kinds.add(event.getClass()));

        final OrderResult result = exchange.place(NewOrder.buy("bob", "MATIC_USDT", "2"));

        assertEquals(List.of(3L, OrderStatus.FILLED, 2), List.of(result.orderId(), result.status(), result.trades().size()));
        assertEquals(List.of(Event.Accepted.class, Trade.class, Trade.class, Event.Cancelled.class), kinds);
    }

    /** In each file, alice has offered 8 at 2.5 with a deposit of 10, and bob has bought 4 of them. */
    @ParameterizedTest
    @ValueSource(strings = {"with-balances", "without-balances"})
    void shouldRestoreWhatAnEarlierReleaseHasSaved(final String kind) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("0.12.0-" + kind + ".bin")) {
            final Exchange exchange = Exchange.restore(in);
            assertEquals(new BigDecimal("4"), exchange.openOrder("alice", 1).orElseThrow().openQuantity());
            exchange.advanceTime(Instant.parse("2030-01-01T00:00:00Z"));
            exchange.place(NewOrder.buy("bob", "MATIC_USDT", "1").stopLoss("2.6"));
            exchange.amend("alice", 1, "2.6", null);

            final List<Trade> trades = exchange.place(NewOrder.buy("bob", "MATIC_USDT", "2")).trades();

            assertEquals(List.of("2: 5.2", "3: 2.6"), trades.stream().map(it -> it.id() + ": " + it.amount()).toList());
            if (kind.equals("with-balances")) {
                // Her rebates for 7 were paid in the asset of his fees.
                assertEquals(new Balance(new BigDecimal("2.007"), BigDecimal.ONE), exchange.balance("alice", "MATIC"));
            }
        }
    }

    private static Optional<NewOrder> built(final Supplier<NewOrder> calls) {
        try {
            return Optional.of(calls.get());
        } catch (final IllegalArgumentException contradiction) {
            return Optional.empty();
        }
    }

    private static void assertSays(final String part, final Executable call) {
        final String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static Exchange listed(final Exchange exchange) {
        exchange.addAsset("MATIC", 8);
        exchange.addAsset("USDT", 6);
        exchange.addMarket(MARKET);
        return exchange;
    }

    private static byte[] saved(final Exchange exchange) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        exchange.save(bytes);
        return bytes.toByteArray();
    }
}
