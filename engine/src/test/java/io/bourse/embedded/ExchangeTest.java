package io.bourse.embedded;

import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;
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
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;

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
        assertArrayEquals(before, saved(exchange));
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
