package io.bourse.engine.oracle;

import io.bourse.embedded.Event;
import io.bourse.embedded.Exchange;
import io.bourse.embedded.Market;
import io.bourse.embedded.MarketRules;
import io.bourse.embedded.NewOrder;
import io.bourse.embedded.OrderList;
import io.bourse.embedded.OrderResult;
import io.bourse.embedded.OrderState;
import io.bourse.embedded.Trade;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Limit;
import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderStatus;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.SelfTradePrevention;
import io.bourse.engine.book.Side;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Makes random calls of an {@link Exchange}, gives the oracle the same in ticks and lots, and compares all that follows. */
class EmbeddedOracleTest {
    private static final List<String> ASSETS = List.of("A", "B", "Q");
    private static final int ACCOUNTS = 3;
    private static final long AMOUNT_MAX = (1L << 62) - 1;
    /** The fields of the oracle's events that an {@link Event} has too. */
    private static final Map<EventKind, String> COMPARED = Map.of(
        EventKind.ACCEPTED, "order account instrument side type tif price quantity stop trailing display expires list",
        EventKind.TRADE, "instrument trade maker taker price lots quote makerFee takerFee makerFeeAsset takerFeeAsset",
        EventKind.PREVENTED, "maker taker price makerLots takerLots makerRemaining takerRemaining",
        EventKind.AMENDED, "order price quantity remaining keeps", EventKind.TRIGGERED, "order stop remaining",
        EventKind.CANCELLED, "order remaining executed reason", EventKind.EXPIRED, "order remaining executed reason",
        EventKind.STATE, "instrument state", EventKind.INDICATION, "instrument price lots surplus");

    private final Random random = new Random(Seeds.seed());
    private final NaiveEngine oracle = new NaiveEngine(EngineLimits.defaults());
    private final List<Event> events = new ArrayList<>();
    private final Set<EventKind> seen = EnumSet.noneOf(EventKind.class);
    private Exchange exchange = Exchange.withBalances();
    private long nowNs;
    private long deadlineNs;
    private long transferId;

    private record Drawn(NewOrder order, long[] fields) {
    }

    @Test
    void shouldReportWhatTheOracleDoesAlsoAfterRestores() throws IOException {
        list();
        for (int i = 0; i < 5_000; i++) {
            if (i % 97 == 0) {
                final ByteArrayOutputStream saved = new ByteArrayOutputStream();
                exchange.save(saved);
                exchange = Exchange.restore(new ByteArrayInputStream(saved.toByteArray()));
                exchange.onEvent(events::add);
            }
            final int account = 1 + random.nextInt(ACCOUNTS);
            call(account, 1 + random.nextInt(2));
            compareState(account);
        }
        assertTrue(seen.containsAll(COMPARED.keySet()), seen::toString);
    }

    private void list() {
        oracle.execute(new Command(CommandKind.LOGON, 0, 0, new long[] {EngineDriver.GATEWAY_ID, 1}));
        expect(CommandKind.RULES, 0, RuleLevel.newest().code());
        for (final String asset : ASSETS) {
            exchange.addAsset(asset, 4);
            expect(CommandKind.DEFINE_ASSET, 0, asset.charAt(0), 0, 4);
        }
        for (int base = 1; base <= 2; base++) {
            exchange.addMarket(
                Market.of(ASSETS.get(base - 1), "Q").tick("0.01").step("0.1").fees("-0.001", "0.02").maxPrice("10"));
            expect(CommandKind.DEFINE_INSTRUMENT, 0, 'A' + base, 0, 100, 1_000, 1, AMOUNT_MAX / 10 / 1_000, 1_000, 0, AMOUNT_MAX,
                base, 3, -1_000, 20_000, 0, 0, 0, 0, InstrumentState.TRADING.code(), 0);
        }
        for (int account = 1; account <= ACCOUNTS; account++) {
            expect(CommandKind.CREATE_ACCOUNT, 0, 0, account, 0);
            for (int asset = 1; asset <= ASSETS.size(); asset++) {
                exchange.deposit("" + account, ASSETS.get(asset - 1), "40");
                expect(CommandKind.DEPOSIT, account, asset, 400_000, 0, ++transferId);
            }
        }
        // With these budgets, many commands leave work behind.
        for (final Limit limit : List.of(Limit.TRIGGERS_PER_COMMAND, Limit.EXPIRIES_PER_COMMAND)) {
            exchange.setLimit(limit, 1);
            expect(CommandKind.SET_LIMIT, 0, limit.code(), 1);
        }
    }

    private void call(final int account, final int market) {
        final String name = "" + account;
        final List<OrderState> open = exchange.openOrders(name);
        final OrderState some = open.isEmpty() ? null : open.get(random.nextInt(open.size()));
        final long orderId = some == null ? 1 : some.orderId();
        final int kind = random.nextInt(100);
        if (kind < 55) {
            final Drawn it = draw(account, market, random.nextInt(2), 1 + random.nextInt(30), 1 + random.nextInt(10));
            compare(exchange.place(it.order), CommandKind.NEW_ORDER, account, it.fields);
        } else if (kind < 63) {
            placeList(account, market);
        } else if (kind < 70) {
            final long ticks = random.nextBoolean() ? Long.MIN_VALUE : price();
            final long lots = random.nextBoolean() ? Long.MIN_VALUE : 1 + random.nextInt(30);
            compare(exchange.amend(name, orderId, ticks < 0 ? null : text(ticks, 2), lots < 0 ? null : text(lots, 1)),
                CommandKind.AMEND, account, orderId, 0, 0, 0, 0, ticks, lots);
        } else if (kind < 73 && some != null) {
            final Drawn it = draw(account, market(some.market()), some.side().code(), 9, 1 + random.nextInt(7));
            final long[] fields = Arrays.copyOf(it.fields, CommandKind.REPLACE.fieldCount());
            fields[Command.ORIGINAL] = orderId;
            compare(exchange.replace(orderId, it.order), CommandKind.REPLACE, account, fields);
        } else if (kind < 80) {
            final boolean isCancelled = exchange.cancel(name, orderId);
            assertEquals(expect(CommandKind.CANCEL, account, orderId, 0, 0, 0, 0).get("reason") == 0, isCancelled);
        } else if (kind < 81) {
            final long count = exchange.cancelAll(name);
            assertEquals(expect(CommandKind.CANCEL_ALL, account, 0, 255, 0).get("count"), count);
        } else if (kind < 88) {
            nowNs += random.nextLong(2_000_000_000L);
            compareTrades(exchange.advanceTime(Instant.EPOCH.plusNanos(nowNs)));
            expect(CommandKind.TIMER, 0);
        } else if (kind < 96) {
            operate(market);
        } else {
            moveMoney(account, 1 + random.nextInt(ASSETS.size()));
        }
    }

    private void operate(final int market) {
        if (random.nextInt(8) > 0) {
            final InstrumentState state = InstrumentState.of(random.nextInt(3) > 0 ? 2 : Math.min(6, 3 + random.nextInt(6)));
            compareTrades(exchange.setState(symbol(market), state));
            expect(CommandKind.INSTRUMENT_STATE, 0, market, state.code());
            return;
        }
        final long keep = InstrumentChange.KEEP;
        final long minLots = 1 + random.nextInt(2);
        final long range = 300 * random.nextInt(3);
        final long band = 800 * random.nextInt(2);
        final long lengthMs = 1_500 * random.nextInt(2);
        exchange.setRules(symbol(market), MarketRules.of().minQuantity(text(minLots, 1)).maxQuantity("3").minAmount("0.1")
            .maxAmount("2.9").priceRange(text(range, 4)).priceBand(text(band, 4)).interruption(Duration.ofMillis(lengthMs)));
        expect(CommandKind.CHANGE_INSTRUMENT, 0, market, 0, keep, keep, minLots, 30, 1_000, 29_000, keep, keep, range, band, keep,
            keep, lengthMs);
    }

    private void moveMoney(final int account, final int asset) {
        final String symbol = ASSETS.get(asset - 1);
        final long units = 1 + random.nextInt(40_000);
        final int kind = random.nextInt(3);
        if (kind == 0) {
            exchange.deposit("" + account, symbol, text(2 * units, 4));
            expect(CommandKind.DEPOSIT, account, asset, 2 * units, 0, ++transferId);
        } else if (kind == 1) {
            assertEquals(expect(CommandKind.WITHDRAW, account, asset, units, 0, ++transferId, 1).get("reason") == 0,
                exchange.withdraw("" + account, symbol, text(units, 4)));
        } else {
            assertEquals(expect(CommandKind.TRANSFER, 0, account, asset, units, 0, ++transferId).get("reason") == 0,
                exchange.payOutFees("" + account, symbol, text(units, 4)));
        }
    }

    private void placeList(final int account, final int market) {
        final OrderListType type = OrderListType.of(1 + random.nextInt(3));
        final int side = random.nextInt(2);
        final long lots = 1 + random.nextInt(20);
        final List<Drawn> orders = new ArrayList<>();
        if (type != OrderListType.OCO) {
            orders.add(draw(account, market, 1 - side, lots, 8));
        }
        orders.add(draw(account, market, side, lots, random.nextBoolean() ? 3 : 6));
        if (type != OrderListType.OTO) {
            orders.add(draw(account, market, side, lots, 4 + random.nextInt(2)));
        }
        final long[] fields = new long[CommandKind.NEW_ORDER_LIST.fieldCount()];
        fields[Command.LIST_TYPE] = type.code();
        for (int i = 0; i < orders.size(); i++) {
            Command.setOrder(fields, i, orders.get(i).fields);
        }
        final var result = exchange.placeList(new OrderList(type, orders.stream().map(Drawn::order).toList()));
        assertEquals(events.stream().filter(Event.Accepted.class::isInstance).map(it -> ((Event.Accepted) it).order().orderId())
            .toList().reversed(), result.orderIds());
        compare(result.first(), CommandKind.NEW_ORDER_LIST, account, fields);
    }

    /** A type above 7 stands for a limit order without a minimum quantity. */
    private Drawn draw(final int account, final int market, final int side, final long lots, final int drawnType) {
        final int type = drawnType > 7 ? NaiveOrder.LIMIT : drawnType;
        final long[] it = Arrays.copyOf(new long[] {market, side, type, NaiveOrder.GTC, 0, lots}, Command.ORDER_FIELDS);
        if (type == NaiveOrder.MARKET) {
            it[Command.TIME_IN_FORCE] = NaiveOrder.IOC;
        }
        if (type == NaiveOrder.MARKET && lots > 20) {
            it[Command.QUANTITY] = 0;
            it[Command.AMOUNT] = 777 * lots;
            return new Drawn(NewOrder.byAmount("" + account, symbol(market), Side.of(side), text(777 * lots, 4)), it);
        }
        it[Command.PREVENTION] = random.nextInt(5);
        NewOrder order = NewOrder.of("" + account, symbol(market), Side.of(side), BigDecimal.valueOf(lots, 1))
            .selfTradePrevention(SelfTradePrevention.of((int) it[Command.PREVENTION]));
        if (type >= NaiveOrder.STOP_LOSS && random.nextInt(3) == 0) {
            it[Command.TRAILING] = 1 + random.nextInt(400);
            order = order.trailing(text(it[Command.TRAILING], 4));
        }
        if (type >= NaiveOrder.TAKE_PROFIT || type >= NaiveOrder.STOP_LOSS && it[Command.TRAILING] % 2 == 0) {
            it[Command.STOP] = price();
            final String stop = text(it[Command.STOP], 2);
            order = type >= NaiveOrder.TAKE_PROFIT ? order.takeProfit(stop) : order.stopLoss(stop);
        }
        if (type % 2 == 0) {
            return new Drawn(type == NaiveOrder.MARKET ? order : expiring(order, it), it);
        }
        order = limited(type == NaiveOrder.LIMIT_MAKER ? order.limit("9").postOnly() : order.limit("9"), it, drawnType);
        it[Command.PRICE] = price();
        return new Drawn(order.limit(text(it[Command.PRICE], 2)), it);
    }

    private NewOrder limited(final NewOrder order, final long[] it, final int drawnType) {
        final long part = 1 + random.nextLong(it[Command.QUANTITY]);
        final int kind = random.nextInt(8);
        if (kind < 2 && drawnType != NaiveOrder.LIMIT_MAKER) {
            it[Command.TIME_IN_FORCE] = kind == 0 ? NaiveOrder.IOC : NaiveOrder.FOK;
            it[Command.MINIMUM] = kind == 0 && drawnType == NaiveOrder.LIMIT ? part : 0;
            final NewOrder immediate = kind == 0 ? order.immediateOrCancel() : order.fillOrKill();
            return it[Command.MINIMUM] == 0 ? immediate : immediate.minimumQuantity(text(part, 1));
        }
        it[Command.DISPLAY] = kind == 2 ? part : 0;
        return expiring(kind == 2 ? order.iceberg(text(part, 1)) : order, it);
    }

    private NewOrder expiring(final NewOrder order, final long[] it) {
        final int kind = random.nextInt(3);
        if (kind == 0) {
            it[Command.TIME_IN_FORCE] = NaiveOrder.GTD;
            it[Command.EXPIRES] = nowNs + random.nextLong(3_000_000_000L);
            return order.goodTill(Instant.EPOCH.plusNanos(it[Command.EXPIRES]));
        }
        it[Command.TIME_IN_FORCE] = kind == 1 ? NaiveOrder.DAY : NaiveOrder.GTC;
        return kind == 1 ? order.day() : order;
    }

    private void compare(final OrderResult actual, final CommandKind kind, final int account, final long... fields) {
        compareTrades(actual.trades());
        final Map<String, Long> result = expect(kind, account, fields);
        assertEquals(result.get("reason"), (long) actual.rejection().map(RejectReason::code).orElse(0));
        assertEquals(result.get("reason") == 0 ? result.get("status") : OrderStatus.REJECTED.code(), actual.status().code());
        assertEquals(List.of(result.get("subject"), result.get("executed")),
            List.of(actual.orderId(), whole(actual.filledQuantity(), 1)));
    }

    private void compareTrades(final List<Trade> returned) {
        assertEquals(events.stream().filter(Trade.class::isInstance).toList(), returned);
    }

    private void compareState(final int account) {
        for (int asset = 1; asset <= ASSETS.size(); asset++) {
            final var balance = exchange.balance("" + account, ASSETS.get(asset - 1));
            assertEquals(oracle.state.account(account).available[asset].longValue(), whole(balance.available(), 4));
            assertEquals(oracle.state.account(account).locked[asset].longValue(), whole(balance.locked(), 4));
            assertEquals(oracle.state.fees().available[asset].longValue(),
                whole(exchange.collectedFees(ASSETS.get(asset - 1)), 4));
        }
        assertEquals(
            oracle.state.open.stream().filter(it -> it.accountId == account).map(it -> List.of(it.id, it.price, it.remaining,
                it.stop, it.location != NaiveOrder.Location.RESTING)).toList(),
            exchange.openOrders("" + account).stream().map(it -> List.of(it.orderId(), whole(it.price(), 2),
                whole(it.openQuantity(), 1), whole(it.stopPrice(), 2), it.isWaiting())).toList());
    }

    /** Lets the oracle execute a command and all that is then due, compares the events, and returns its result. */
    private Map<String, Long> expect(final CommandKind kind, final long account, final long... fields) {
        final List<String> expected = new ArrayList<>();
        final Command command = new Command(kind, nowNs, account, fields);
        final Map<String, Long> result = execute(command, expected);
        while (deadlineNs <= nowNs) {
            execute(new Command(CommandKind.TIMER, nowNs, 0, new long[0]), expected);
        }
        assertEquals(expected, events.stream().map(EmbeddedOracleTest::line).toList(), command::toString);
        events.clear();
        return result;
    }

    private Map<String, Long> execute(final Command command, final List<String> lines) {
        oracle.execute(command);
        final EventLog log = oracle.state.log;
        Map<String, Long> result = null;
        for (int i = 0; i < log.length();) {
            final EventKind kind = EventKind.VALUES[(int) log.at(i++)];
            final Map<String, Long> fields = new HashMap<>();
            for (int field = 0; field < kind.fieldCount(); field++) {
                fields.put(kind.fieldName(field), log.at(i++));
            }
            seen.add(kind);
            result = kind == EventKind.RESULT ? fields : result;
            deadlineNs = fields.getOrDefault("deadline", deadlineNs);
            if (COMPARED.containsKey(kind)) {
                lines.add(line(kind, Arrays.stream(COMPARED.get(kind).split(" ")).mapToLong(fields::get).toArray()));
            }
        }
        return result;
    }

    private static String line(final Event event) {
        return switch (event) {
            case Event.Accepted(OrderState it) -> line(EventKind.ACCEPTED, it.orderId(), Long.parseLong(it.account()),
                market(it.market()), it.side().code(), it.type().code(), it.timeInForce().code(), whole(it.price(), 2),
                whole(it.quantity(), 1), whole(it.stopPrice(), 2), whole(it.trailing(), 4), whole(it.displayQuantity(), 1),
                it.expiry() == null ? 0 : Duration.between(Instant.EPOCH, it.expiry()).toNanos(), it.listId());
            case Trade it -> line(EventKind.TRADE, market(it.market()), it.id(), it.maker().orderId(), it.taker().orderId(),
                whole(it.price(), 2), whole(it.quantity(), 1), whole(it.amount(), 4), whole(it.maker().fee(), 4),
                whole(it.taker().fee(), 4), ASSETS.indexOf(it.maker().feeAsset()) + 1, ASSETS.indexOf(it.taker().feeAsset()) + 1);
            case Event.PreventedMatch it -> line(EventKind.PREVENTED, it.maker().orderId(), it.taker().orderId(),
                whole(it.price(), 2), whole(it.makerQuantity(), 1), whole(it.takerQuantity(), 1),
                whole(it.maker().openQuantity(), 1), whole(it.taker().openQuantity(), 1));
            case Event.Amended(OrderState it, boolean keeps) -> line(EventKind.AMENDED, it.orderId(), whole(it.price(), 2),
                whole(it.quantity(), 1), whole(it.openQuantity(), 1), keeps ? 1 : 0);
            case Event.Triggered(OrderState it) ->
                line(EventKind.TRIGGERED, it.orderId(), whole(it.stopPrice(), 2), whole(it.openQuantity(), 1));
            case Event.Cancelled it -> ended(EventKind.CANCELLED, it.order(), it.reason().code());
            case Event.Expired it -> ended(EventKind.EXPIRED, it.order(), it.reason().code());
            case Event.StateChanged it -> line(EventKind.STATE, market(it.market()), it.state().code());
            case Event.AuctionIndicated it -> line(
                EventKind.INDICATION, market(it.market()), whole(it.price(), 2), whole(it.quantity(), 1), whole(it.surplus(), 1));
        };
    }

    private static String ended(final EventKind kind, final OrderState it, final int reason) {
        return line(kind, it.orderId(), whole(it.openQuantity(), 1), whole(it.filledQuantity(), 1), reason);
    }

    private static String line(final EventKind kind, final long... fields) {
        return kind + Arrays.toString(fields);
    }

    private long price() {
        return 94 + random.nextInt(13);
    }

    private static String symbol(final int market) {
        return ASSETS.get(market - 1) + "_Q";
    }

    private static int market(final String symbol) {
        return symbol.charAt(0) - 'A' + 1;
    }

    private static String text(final long count, final int decimals) {
        return BigDecimal.valueOf(count, decimals).toPlainString();
    }

    private static long whole(final BigDecimal value, final int decimals) {
        return value == null ? 0 : value.movePointRight(decimals).longValueExact();
    }
}
