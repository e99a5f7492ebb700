import org.knowm.xchange.ExchangeFactory;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.binance.BinanceExchange;
import org.knowm.xchange.binance.dto.marketdata.KlineInterval;
import org.knowm.xchange.binance.dto.trade.BinanceCancelOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceTradeHistoryParams;
import org.knowm.xchange.binance.dto.trade.OrderType;
import org.knowm.xchange.binance.service.BinanceAccountService;
import org.knowm.xchange.binance.service.BinanceAccountServiceRaw;
import org.knowm.xchange.binance.service.BinanceMarketDataService;
import org.knowm.xchange.binance.service.BinanceMarketDataServiceRaw;
import org.knowm.xchange.binance.service.BinanceTradeService;
import org.knowm.xchange.binance.service.BinanceTradeServiceRaw;
import org.knowm.xchange.currency.Currency;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.dto.Order;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.dto.trade.StopOrder;
import org.knowm.xchange.instrument.Instrument;
import org.knowm.xchange.service.trade.params.DefaultCancelAllOrdersByInstrument;
import org.knowm.xchange.service.trade.params.orders.DefaultQueryOrderParamInstrument;

import java.math.BigDecimal;

/** Tests the unmodified xchange-binance. Arguments: URL of the gateway, API key, API secret. */
final class XChange {
    private static final CurrencyPair PAIR = new CurrencyPair("SOL", "USDC");
    private static final Harness HARNESS = new Harness();

    private XChange() {
    }

    public static void main(final String[] arguments) throws Exception {
        final ExchangeSpecification specification = new BinanceExchange().getDefaultExchangeSpecification();
        specification.setSslUri(arguments[0]);
        specification.setHost("127.0.0.1");
        specification.setApiKey(arguments[1]);
        specification.setSecretKey(arguments[2]);
        final BinanceExchange exchange = (BinanceExchange) ExchangeFactory.INSTANCE.createExchange(specification);
        HARNESS.test("instruments", () ->
            Harness.check(exchange.getExchangeInstruments().contains(PAIR), exchange.getExchangeInstruments()));
        HARNESS.test("market data", () -> marketData((BinanceMarketDataService) exchange.getMarketDataService()));
        HARNESS.test("orders", () -> orders((BinanceTradeService) exchange.getTradeService()));
        HARNESS.test("account", () -> account((BinanceAccountService) exchange.getAccountService()));
        HARNESS.without(".*([fF]utur|Position|Leverage|[fF]unding|Margin|modifyOrder).*", "not for spot trading")
            .without(".*(withdraw|Withdraw|[dD]eposit|Transfer|Dividend|Fiat|Dust|SubUser|SimpleAccount).*",
                "money enters and leaves by /api/v1")
            .without(".*AllProducts|newOrder|testNewOrder", "used by the methods that are called")
            .without("changeOrder", "the library cancels without naming the market, which this API needs")
            .without("convertOrderBook|.*Params|.*Classes|.*ParamClass|getCommissionRateByInstrument",
                "sends no request of its own, or one for futures")
            .finish(BinanceMarketDataService.class, BinanceMarketDataServiceRaw.class, BinanceTradeService.class,
                BinanceTradeServiceRaw.class, BinanceAccountService.class, BinanceAccountServiceRaw.class);
    }

    private static void marketData(final BinanceMarketDataService market) throws Exception {
        final var book = HARNESS.call("getOrderBook", () -> market.getOrderBook(PAIR));
        Harness.check(book.getBids().get(0).getLimitPrice().compareTo(book.getAsks().get(0).getLimitPrice()) < 0, book);
        Harness.check(!HARNESS.call("getTrades", () -> market.getTrades((Instrument) PAIR)).getTrades().isEmpty(), "no trades");
        Harness.check(HARNESS.call("getTicker", () -> market.getTicker(PAIR)).getLast().signum() > 0, "no last price");
        Harness.check(HARNESS.call("getTickers", () -> market.getTickers(null)).size() == 3, "not three tickers");
        Harness.check("ONLINE".equals(HARNESS.call("getExchangeHealth", market::getExchangeHealth).name()), "not online");
        HARNESS.call("ping", () -> {
            market.ping();
            return null;
        });
        Harness.check(HARNESS.call("binanceTime", market::binanceTime).getServerTime() != null, "no time");
        Harness.check(HARNESS.call("getExchangeInfo", market::getExchangeInfo).getSymbols().size() == 3, "not three markets");
        Harness.check(HARNESS.call("lastKline", () ->
            market.lastKline(PAIR, KlineInterval.m1)).getClose().signum() > 0, "no bar");
        Harness.check(!HARNESS.call("klines", () -> market.klines(PAIR, KlineInterval.m1)).isEmpty(), "no bars");
        Harness.check(HARNESS.call("tickerPrice", () -> market.tickerPrice(PAIR)).getPrice().signum() > 0, "no price");
        Harness.check(HARNESS.call("tickerAllPrices", market::tickerAllPrices).size() == 3, "not three prices");
        Harness.check(HARNESS.call("tickerAllBookTickers", market::tickerAllBookTickers).size() == 3, "not three tops");
    }

    private static LimitOrder limit(final String price) {
        return new LimitOrder.Builder(Order.OrderType.BID, PAIR).originalAmount(new BigDecimal("0.5"))
            .limitPrice(new BigDecimal(price)).build();
    }

    private static void orders(final BinanceTradeService trade) throws Exception {
        HARNESS.call("placeTestOrder", () -> {
            trade.placeTestOrder(OrderType.LIMIT, limit("40"), new BigDecimal("40"), null);
            return null;
        });
        final String id = HARNESS.call("placeLimitOrder", () -> trade.placeLimitOrder(limit("40")));
        Harness.check(HARNESS.call("getOpenOrders", () -> trade.getOpenOrders(PAIR)).getOpenOrders().stream()
            .anyMatch(order -> order.getId().equals(id)), "the order is not open");
        final Order order = HARNESS.call("getOrder", () ->
            trade.getOrder(new DefaultQueryOrderParamInstrument(PAIR, id))).iterator().next();
        Harness.check(order.getStatus() == Order.OrderStatus.NEW, order);
        Harness.check(HARNESS.call("cancelOrder", () ->
            trade.cancelOrder(new BinanceCancelOrderParams(PAIR, id, null))), "not cancelled");
        HARNESS.call("placeStopOrder", () -> trade.placeStopOrder(new StopOrder.Builder(Order.OrderType.ASK, PAIR)
            .originalAmount(new BigDecimal("0.1")).stopPrice(new BigDecimal("41")).limitPrice(new BigDecimal("40"))
            .intention(StopOrder.Intention.STOP_LOSS).build()));
        Harness.check(HARNESS.call("cancelAllOrders", () ->
            trade.cancelAllOrders(new DefaultCancelAllOrdersByInstrument(PAIR))).size() > 0, "no order was cancelled");
        HARNESS.call("placeMarketOrder", () ->
            trade.placeMarketOrder(new MarketOrder(Order.OrderType.BID, new BigDecimal("0.1"), PAIR)));
        Harness.check(!HARNESS.call("getTradeHistory", () ->
            trade.getTradeHistory(new BinanceTradeHistoryParams(PAIR))).getUserTrades().isEmpty(), "no own trades");
        Harness.check(!HARNESS.call("allOrders", () -> trade.allOrders(PAIR, null, null)).isEmpty(), "no orders");
        final String listenKey = HARNESS.call("startUserDataStream", trade::startUserDataStream).getListenKey();
        HARNESS.call("keepAliveDataStream", () -> {
            trade.keepAliveDataStream(listenKey);
            return null;
        });
        HARNESS.call("closeDataStream", () -> {
            trade.closeDataStream(listenKey);
            return null;
        });
    }

    private static void account(final BinanceAccountService account) throws Exception {
        Harness.check(HARNESS.call("getAccountInfo", account::getAccountInfo).getWallet().getBalance(new Currency("USDC"))
            .getAvailable().signum() > 0, "no balance");
        Harness.check(HARNESS.call("getDynamicTradingFeesByInstrument", () ->
            account.getDynamicTradingFeesByInstrument()).containsKey(PAIR), "no fee");
        Harness.check(HARNESS.call("getAssetDetails", account::getAssetDetails).containsKey("SOL"), "no detail");
        Harness.check(HARNESS.call("requestAssetDetail", account::requestAssetDetail).containsKey("SOL"), "no detail");
        Harness.check(!HARNESS.call("currencyInfos", account::currencyInfos).isEmpty(), "no currencies");
        Harness.check(HARNESS.call("account", account::account).canTrade, "may not trade");
    }
}
