import com.binance.connector.client.impl.SpotClientImpl;
import com.binance.connector.client.impl.WebSocketApiClientImpl;
import com.binance.connector.client.impl.WebSocketStreamClientImpl;
import com.binance.connector.client.impl.spot.Market;
import com.binance.connector.client.impl.spot.Trade;
import com.binance.connector.client.impl.spot.UserData;
import com.binance.connector.client.impl.websocketapi.WebSocketApiAccount;
import com.binance.connector.client.impl.websocketapi.WebSocketApiAuth;
import com.binance.connector.client.impl.websocketapi.WebSocketApiGeneral;
import com.binance.connector.client.impl.websocketapi.WebSocketApiMarket;
import com.binance.connector.client.impl.websocketapi.WebSocketApiTrade;
import com.binance.connector.client.impl.websocketapi.WebSocketApiUserDataStream;
import com.binance.connector.client.utils.signaturegenerator.HmacSignatureGenerator;
import com.binance.connector.client.utils.websocketcallback.WebSocketMessageCallback;
import org.json.JSONArray;
import org.json.JSONObject;
import org.json.JSONTokener;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Tests the unmodified binance-connector-java. Arguments: URL of the gateway, API key, API secret. */
final class BinanceConnectorJava {
    private static final String SYMBOL = "SOLUSDC";
    private static final Harness HARNESS = new Harness();

    private BinanceConnectorJava() {
    }

    public static void main(final String[] arguments) throws Exception {
        final String socketUrl = arguments[0].replaceFirst("^http", "ws");
        final SpotClientImpl client = new SpotClientImpl(arguments[1], arguments[2], arguments[0]);
        final Market market = client.createMarket();
        final Trade trade = client.createTrade();
        HARNESS.test("market data", () -> marketData(market));
        HARNESS.test("orders", () -> orders(trade));
        HARNESS.test("streams", () -> streams(new WebSocketStreamClientImpl(socketUrl), client));
        final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
        final WebSocketApiClientImpl socket = new WebSocketApiClientImpl(
            arguments[1], new HmacSignatureGenerator(arguments[2]), socketUrl + "/ws-api/v3");
        socket.connect(responses::add);
        HARNESS.test("WebSocket API", () -> socketApi(socket, responses, trade));
        HARNESS.without(".*[sS]or.*Order|sorOrder", "there are no other venues").without(".*Margin.*", "not for spot trading")
            .without("connect|close.*|account|auth|general|market|trade|userDataStream", "used by the methods that are called")
            .finish(Market.class, Trade.class, UserData.class, WebSocketStreamClientImpl.class, WebSocketApiAccount.class,
                WebSocketApiAuth.class, WebSocketApiGeneral.class, WebSocketApiMarket.class, WebSocketApiTrade.class,
                WebSocketApiUserDataStream.class);
    }

    private static void marketData(final Market market) throws Exception {
        expect(market, "ping", "");
        expect(market, "time", "serverTime");
        expect(market, "exchangeInfo", "symbols");
        for (final String name : List.of("depth", "averagePrice", "ticker24H", "tickerSymbol", "bookTicker", "ticker",
            "tradingDayTicker")) {
            final String member = "depth".equals(name) ? "bids" : "averagePrice".equals(name) ? "mins" : "symbol";
            expect(market, name, member, "symbol", SYMBOL);
        }
        for (final String name : List.of("trades", "historicalTrades", "aggTrades")) {
            expect(market, name, "0", "symbol", SYMBOL);
        }
        expect(market, "klines", "0", "symbol", SYMBOL, "interval", "1m");
        expect(market, "uiKlines", "0", "symbol", SYMBOL, "interval", "1m");
    }

    private static void orders(final Trade trade) throws Exception {
        final Object[] limit = {"symbol", SYMBOL, "side", "BUY", "type", "LIMIT", "timeInForce", "GTC", "quantity", 0.5,
            "price", 40};
        expect(trade, "testNewOrder", "", limit);
        final Object id = expect(trade, "newOrder", "orderId", limit);
        expect(trade, "getOrder", "status", "symbol", SYMBOL, "orderId", id);
        expect(trade, "getOpenOrders", "0", "symbol", SYMBOL);
        expect(trade, "cancelReplace", "newOrderResponse", with(limit, "cancelReplaceMode", "STOP_ON_FAILURE",
            "cancelOrderId", id));
        expect(trade, "cancelOpenOrders", "0", "symbol", SYMBOL);
        final Object other = expect(trade, "newOrder", "orderId", limit);
        expect(trade, "cancelOrder", "status", "symbol", SYMBOL, "orderId", other);
        expect(trade, "getOrders", "0", "symbol", SYMBOL);
        expect(trade, "newOrder", "fills", "symbol", SYMBOL, "side", "BUY", "type", "MARKET", "quantity", 0.1);
        expect(trade, "myTrades", "0", "symbol", SYMBOL);
        expect(trade, "account", "balances");
        expect(trade, "rateLimitOrder", "0");
        expect(trade, "commission", "standardCommission", "symbol", SYMBOL);
        expect(trade, "preventedMatches", "", "symbol", SYMBOL, "preventedMatchId", 1);
        expect(trade, "sorAllocations", "", "symbol", SYMBOL);
    }

    private static void streams(final WebSocketStreamClientImpl streams, final SpotClientImpl client) throws Exception {
        final UserData user = client.createUserData();
        final Object listenKey = expect(user, "createListenKey", "listenKey");
        expect(user, "extendListenKey", "", "listenKey", listenKey);
        final Map<String, String> heard = new ConcurrentHashMap<>();
        final Map<String, Object[]> given = new LinkedHashMap<>();
        for (final String name : List.of("aggTradeStream", "tradeStream", "miniTickerStream", "symbolTicker", "bookTicker")) {
            given.put(name, new Object[] {SYMBOL});
        }
        given.put("klineStream", new Object[] {SYMBOL, "1m"});
        given.put("allMiniTickerStream", new Object[0]);
        given.put("allTickerStream", new Object[0]);
        given.put("rollingWindowTicker", new Object[] {SYMBOL, "1h"});
        given.put("allRollingWindowTicker", new Object[] {"1h"});
        given.put("partialDepthStream", new Object[] {SYMBOL, 5, 100});
        given.put("diffDepthStream", new Object[] {SYMBOL, 1000});
        given.put("listenUserStream", new Object[] {listenKey});
        given.put("combineStreams", new Object[] {new ArrayList<>(List.of("solusdc@trade", "solusdc@depth"))});
        for (final Map.Entry<String, Object[]> each : given.entrySet()) {
            final WebSocketMessageCallback callback = message -> heard.put(each.getKey(), message);
            final Object[] all = Arrays.copyOf(each.getValue(), each.getValue().length + 1);
            all[all.length - 1] = callback;
            invoke(streams, each.getKey(), all);
        }
        final long endMs = System.currentTimeMillis() + Harness.LIMIT_MS;
        while (heard.size() < given.size() && System.currentTimeMillis() < endMs) {
            // Connections are opened one after the other, without a notification.
            expect(client.createTrade(), "newOrder", "fills", "symbol", SYMBOL, "side", "BUY", "type", "MARKET", "quantity", 0.1);
            Thread.sleep(200);
        }
        Harness.check(heard.keySet().equals(given.keySet()), "heard only of " + heard.keySet());
        Harness.check(heard.get("combineStreams").contains("\"stream\":\"solusdc@"), heard.get("combineStreams"));
        expect(user, "closeListenKey", "", "listenKey", listenKey);
        streams.closeAllConnections();
    }

    private static void socketApi(final WebSocketApiClientImpl socket, final BlockingQueue<String> responses,
        final Trade trade) throws Exception {
        for (final String name : List.of("ping", "serverTime", "exchangeInfo")) {
            ask(responses, socket.general(), name, new JSONObject());
        }
        for (final String name : List.of("depth", "recentTrades", "historicalTrades", "aggTrades", "avgPrice")) {
            ask(responses, socket.market(), name, SYMBOL, new JSONObject());
        }
        ask(responses, socket.market(), "klines", SYMBOL, "1m", new JSONObject());
        ask(responses, socket.market(), "uiKlines", SYMBOL, "1m", new JSONObject());
        for (final String name : List.of("ticker24H", "ticker", "tickerPrice", "tickerBook", "tickerTradingDay")) {
            ask(responses, socket.market(), name, new JSONObject().put("symbol", SYMBOL));
        }
        final JSONObject limit = new JSONObject().put("timeInForce", "GTC").put("quantity", 0.5).put("price", 40);
        ask(responses, socket.trade(), "testNewOrder", SYMBOL, "BUY", "LIMIT", new JSONObject(limit.toMap()));
        final JSONObject order = (JSONObject) ask(responses, socket.trade(), "newOrder", SYMBOL, "BUY", "LIMIT",
            new JSONObject(limit.toMap()));
        final long id = order.getLong("orderId");
        ask(responses, socket.trade(), "getOrder", SYMBOL, new JSONObject().put("orderId", id));
        final JSONObject replaced = (JSONObject) ask(responses, socket.trade(), "cancelReplaceOrder", SYMBOL, "STOP_ON_FAILURE",
            "BUY", "LIMIT", new JSONObject(limit.toMap()).put("cancelOrderId", id));
        ask(responses, socket.trade(), "getOpenOrders", new JSONObject().put("symbol", SYMBOL));
        ask(responses, socket.trade(), "cancelOrder", SYMBOL,
            new JSONObject().put("orderId", replaced.getJSONObject("newOrderResponse").getLong("orderId")));
        ask(responses, socket.trade(), "newOrder", SYMBOL, "BUY", "LIMIT", new JSONObject(limit.toMap()));
        ask(responses, socket.trade(), "cancelAllOpenOrders", SYMBOL, new JSONObject());
        final long first = newPair(responses, socket);
        // The REST client has no method to enter an order list.
        expect(trade, "getOCOOrder", "listOrderStatus", "orderListId", first);
        expect(trade, "getOCOOrders", "0");
        expect(trade, "getOpenOCOOrders", "0");
        expect(trade, "cancelOCO", "orderReports", "symbol", SYMBOL, "orderListId", first);
        final long second = newPair(responses, socket);
        ask(responses, socket.trade(), "getOcoOrder", new JSONObject().put("orderListId", second));
        ask(responses, socket.trade(), "getOpenOcoOrders", new JSONObject());
        ask(responses, socket.trade(), "cancelOcoOrder", SYMBOL, new JSONObject().put("orderListId", second));
        for (final String name : List.of("accountStatus", "accountRateLimitsOrders", "accountAllOcoOrders")) {
            ask(responses, socket.account(), name, new JSONObject());
        }
        for (final String name : List.of(
            "accountAllOrders", "accountTradeHistory", "accountAllocations", "accountCommissionRates")) {
            ask(responses, socket.account(), name, SYMBOL, new JSONObject());
        }
        ask(responses, socket.account(), "accountPreventedMatches", SYMBOL, new JSONObject().put("preventedMatchId", 1));
        for (final String name : List.of("logon", "status", "logout")) {
            ask(responses, socket.auth(), name, new JSONObject());
        }
        final JSONObject started =
            (JSONObject) ask(responses, socket.userDataStream(), "userDataStreamStart", new JSONObject());
        ask(responses, socket.userDataStream(), "userDataStreamPing", started.getString("listenKey"), new JSONObject());
        ask(responses, socket.userDataStream(), "userDataStreamStop", started.getString("listenKey"), new JSONObject());
        socket.close();
    }

    private static long newPair(final BlockingQueue<String> responses, final WebSocketApiClientImpl socket) throws Exception {
        return ((JSONObject) ask(responses, socket.trade(), "newOcoOrder", SYMBOL, "BUY", 41.0, 0.5,
            new JSONObject().put("stopPrice", 2000).put("stopLimitPrice", 2001).put("stopLimitTimeInForce", "GTC")))
            .getLong("orderListId");
    }

    /** Sends a request of the WebSocket API and returns its result. */
    private static Object ask(final BlockingQueue<String> responses, final Object api, final String name, final Object... given)
        throws Exception {
        invoke(api, name, given);
        final String text = responses.poll(Harness.LIMIT_MS, TimeUnit.MILLISECONDS);
        Harness.check(text != null, "no answer to " + name);
        final JSONObject response = new JSONObject(text);
        Harness.check(response.getInt("status") == 200, name + ": " + text);
        return response.get("result");
    }

    /** Calls a method and returns a member or element of its response; the whole answer if {@code member} is empty. */
    private static Object expect(final Object api, final String name, final String member, final Object... parameters)
        throws Exception {
        final Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i].toString(), parameters[i + 1]);
        }
        final boolean takesMap = Arrays.stream(api.getClass().getMethods())
            .anyMatch(method -> method.getName().equals(name) && method.getParameterCount() == 1);
        final Object response = new JSONTokener(invoke(api, name, takesMap ? new Object[] {map} : new Object[0]).toString())
            .nextValue();
        if (member.isEmpty()) {
            return response;
        }
        final Object found = response instanceof final JSONArray array ? array.opt(Integer.parseInt(member)) :
            ((JSONObject) response).opt(member);
        Harness.check(found != null, name + " answers " + response);
        return found;
    }

    private static Object invoke(final Object api, final String name, final Object... given) throws Exception {
        final Method method = Arrays.stream(api.getClass().getMethods())
            .filter(each -> each.getName().equals(name) && each.getParameterCount() == given.length).findFirst().orElseThrow();
        return HARNESS.call(name, () -> method.invoke(api, given));
    }

    private static Object[] with(final Object[] parameters, final Object... more) {
        final Object[] all = Arrays.copyOf(parameters, parameters.length + more.length);
        System.arraycopy(more, 0, all, parameters.length, more.length);
        return all;
    }
}
