package io.bourse.benchmarks;

import exchange.core2.core.ExchangeApi;
import exchange.core2.core.ExchangeCore;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.api.ApiAddUser;
import exchange.core2.core.common.api.ApiAdjustUserBalance;
import exchange.core2.core.common.api.ApiCancelOrder;
import exchange.core2.core.common.api.ApiNop;
import exchange.core2.core.common.api.ApiPlaceOrder;
import exchange.core2.core.common.api.binary.BatchAddSymbolsCommand;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import io.bourse.embedded.Exchange;
import io.bourse.embedded.Market;
import io.bourse.embedded.NewOrder;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.Order;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.TimeInForce;
import io.bourse.engine.book.Side;
import org.agrona.collections.MutableLong;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The interfaces of {@code bench embedded}. Each checks balances, and numbers the orders from 1. */
enum EmbeddedApi {
    NAMES("Exchange, with names") {
        @Override
        Played play(final List<Message> flow) {
            final Exchange exchange = Exchange.withBalances();
            final String[] names = IntStream.rangeClosed(0, ACCOUNTS).mapToObj(id -> "user" + id).toArray(String[]::new);
            exchange.addAsset("B", 0);
            exchange.addAsset("Q", 0);
            exchange.addMarket(Market.of("B", "Q"));
            for (final String name : names) {
                exchange.deposit(name, "B", Long.toString(MONEY));
                exchange.deposit(name, "Q", Long.toString(MONEY));
            }
            final long startNs = System.nanoTime();
            long lots = 0;
            for (final Message it : flow) {
                if (it.isCancel()) {
                    exchange.cancel(names[it.account], it.orderId);
                } else {
                    lots += exchange.place(NewOrder.of(names[it.account], "B_Q", it.side, BigDecimal.valueOf(it.lots))
                        .limit(BigDecimal.valueOf(it.price))).filledQuantity().longValue();
                }
            }
            return new Played(System.nanoTime() - startNs, lots);
        }
    },
    PLAIN("Engine, with ticks and lots") {
        @Override
        Played play(final List<Message> flow) {
            final MutableLong traded = new MutableLong();
            final Engine engine = new Engine(EngineLimits.defaults(), new EngineListener() {
                @Override
                public void onTrade(
                    final Instrument instrument, final long tradeId, final Order maker, final Order taker, final long priceTicks,
                    final long lots, final long quoteAmount, final long makerFee, final long takerFee) {
                    traded.addAndGet(lots);
                }
            });
            final BareEngine bare = new BareEngine(engine);
            engine.markets().defineInstrument(bare.next(0), BareEngine.market("X", LOTS_MAX, 2 * MIDDLE));
            bare.openAccounts(ACCOUNTS, MONEY);
            final OrderRequest request = new OrderRequest();
            request.instrumentId = 1;
            request.orderType = OrderType.LIMIT.code();
            request.timeInForce = TimeInForce.GTC.code();
            final long startNs = System.nanoTime();
            for (final Message it : flow) {
                if (it.isCancel()) {
                    engine.cancelOrder(bare.next(it.account), it.orderId, ClientOrderId.NONE);
                } else {
                    request.side = it.side.code();
                    request.priceTicks = it.price;
                    request.quantityLots = it.lots;
                    engine.newOrder(bare.next(it.account), request);
                }
            }
            return new Played(System.nanoTime() - startNs, traded.get());
        }
    },
    /** Its direct book, with threads that block, because it needs more cores to spin. No command waits for its result. */
    EXCHANGE_CORE("exchange-core, ExchangeApi") {
        @Override
        Played play(final List<Message> flow) {
            final MutableLong traded = new MutableLong();
            final ExchangeCore core = ExchangeCore.builder().exchangeConfiguration(ExchangeConfiguration.defaultBuilder()
                .performanceCfg(PerformanceConfiguration.baseBuilder().waitStrategy(CoreWaitStrategy.BLOCKING)
                    .orderBookFactory(OrderBookDirectImpl::new).build()).build())
                .resultsConsumer((command, _) -> {
                    for (MatcherTradeEvent event = command.matcherEvent; event != null; event = event.nextEvent) {
                        traded.addAndGet(event.eventType == MatcherEventType.TRADE ? event.size : 0);
                    }
                }).build();
            core.startup();
            try {
                final ExchangeApi api = furnished(core.getApi());
                final long startNs = System.nanoTime();
                flow.forEach(it -> api.submitCommand(it.isCancel()
                    ? ApiCancelOrder.builder().uid(it.account).symbol(1).orderId(it.orderId).build()
                    : ApiPlaceOrder.builder().uid(it.account).symbol(1).orderId(it.orderId).price(it.price)
                        .reservePrice(it.price).size(it.lots).action(it.side == Side.BUY ? OrderAction.BID : OrderAction.ASK)
                        .orderType(exchange.core2.core.common.OrderType.GTC).build()));
                api.submitCommandAsync(ApiNop.builder().build()).join();
                return new Played(System.nanoTime() - startNs, traded.get());
            } finally {
                core.shutdown();
            }
        }

        private static ExchangeApi furnished(final ExchangeApi api) {
            api.submitBinaryDataAsync(new BatchAddSymbolsCommand(CoreSymbolSpecification.builder().symbolId(1)
                .type(SymbolType.CURRENCY_EXCHANGE_PAIR).baseCurrency(BareEngine.BASE).quoteCurrency(BareEngine.QUOTE)
                .baseScaleK(1).quoteScaleK(1).build())).join();
            for (int account = 1; account <= ACCOUNTS; account++) {
                api.submitCommand(ApiAddUser.builder().uid(account).build());
                for (final int asset : List.of(BareEngine.BASE, BareEngine.QUOTE)) {
                    api.submitCommand(
                        ApiAdjustUserBalance.builder().uid(account).currency(asset).amount(MONEY).transactionId(asset).build());
                }
            }
            api.submitCommandAsync(ApiNop.builder().build()).join();
            return api;
        }
    };

    private static final int ACCOUNTS = 1_000;
    private static final long MONEY = 1_000_000_000_000L;
    private static final long MIDDLE = 10_000;
    private static final int LOTS_MAX = 100;
    /** An order is cancelled when this many newer ones have been sent, unless it has been filled by then. */
    private static final int OPEN_ORDERS = 2_000;

    final String title;

    /** A limit order, or without lots the cancel of one. */
    record Message(int account, long orderId, Side side, long price, long lots) {
        boolean isCancel() {
            return lots == 0;
        }
    }

    record Played(long elapsedNs, long tradedLots) {
    }

    EmbeddedApi(final String title) {
        this.title = title;
    }

    /** Times the messages on a new exchange. */
    abstract Played play(List<Message> flow);

    /** Orders and cancels in turn. Accounts with odd ids buy and the others sell, and about a tenth of the orders cross. */
    static List<Message> flow(final int count) {
        final Random random = new Random(count);
        final List<Message> flow = new ArrayList<>();
        final Deque<Message> open = new ArrayDeque<>();
        for (long orderId = 1; flow.size() < count; orderId++) {
            final int account = 1 + random.nextInt(ACCOUNTS);
            final int sign = account % 2 == 1 ? 1 : -1;
            open.add(new Message(account, orderId, sign > 0 ? Side.BUY : Side.SELL, MIDDLE - sign * random.nextLong(-5, 50),
                1 + random.nextInt(LOTS_MAX)));
            flow.add(open.getLast());
            if (open.size() > OPEN_ORDERS) {
                final Message oldest = open.removeFirst();
                flow.add(new Message(oldest.account, oldest.orderId, oldest.side, 0, 0));
            }
        }
        return flow.subList(0, count);
    }
}
