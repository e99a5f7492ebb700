// @binance/spot, unmodified.
import assert from 'node:assert/strict';
import { Spot } from '@binance/spot';
import { SYMBOL, apiKey, inbox, methodsOf, noted, run, secret, socketUrl, url } from './harness.js';

const client = new Spot({
  configurationRestAPI: { apiKey, apiSecret: secret, basePath: url },
  configurationWebsocketAPI: { apiKey, apiSecret: secret, wsURL: `${socketUrl}/ws-api/v3` },
  configurationWebsocketStreams: { wsURL: socketUrl },
});
const rest = noted(client.restAPI);
const rawSocket = await client.websocketAPI.connect();
const socket = noted(rawSocket);
const rawStreams = await client.websocketStreams.connect();
const streams = noted(rawStreams);


/** Returns the payload of a WebSocket API message or a REST response. */
async function data(call) {
  const answer = await call;
  return typeof answer.data === 'function' ? answer.data() : answer.data;
}

const limit = { symbol: SYMBOL, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', quantity: 0.5 };
const market = { symbol: SYMBOL, side: 'BUY', type: 'MARKET', quantity: 0.1 };

/** Tests shared by REST and the WebSocket API, whose method names differ. */
function sharedTests(api, names) {
  return {
    async general() {
      await data(api.ping());
      assert(Math.abs(Number((await data(api.time())).serverTime) - Date.now()) < 5000);
      const info = await data(api.exchangeInfo({ symbol: SYMBOL }));
      assert.equal(info.symbols[0].baseAsset, 'SOL');
      assert.deepEqual(info.symbols[0].filters.map((filter) => filter.filterType),
        ['PRICE_FILTER', 'LOT_SIZE', 'MARKET_LOT_SIZE', 'MAX_NUM_ORDERS', 'NOTIONAL', 'ICEBERG_PARTS', 'TRAILING_DELTA']);
      const band = (await data(api.exchangeInfo({ symbol: 'BTCUSDT' }))).symbols[0].filters.at(-1);
      assert.deepEqual([band.filterType, Number(band.multiplierDown), Number(band.multiplierUp)], ['PERCENT_PRICE', 0.5, 1.5]);
    },
    async executionRules() {
      assert.equal((await data(api.executionRules({ symbol: SYMBOL }))).symbolRules[0].symbol, SYMBOL);
    },
    async olderPair() {
      const pair = await data(api[names.olderOco]({ symbol: SYMBOL, side: 'BUY', quantity: 0.5, price: 41, stopPrice: 900 }));
      const cancelled = await data(api[names.cancelList]({ symbol: SYMBOL, orderListId: pair.orderListId }));
      assert.deepEqual(cancelled.orderReports.map((order) => order.type).sort(), ['LIMIT_MAKER', 'STOP_LOSS']);
    },
    async marketData() {
      const depth = await data(api.depth({ symbol: SYMBOL, limit: 5 }));
      assert(Number(depth.bids[0][0]) < Number(depth.asks[0][0]));
      const trades = await data(api[names.trades]({ symbol: SYMBOL, limit: 3 }));
      assert(trades.length > 0);
      const old = await data(api[names.historicalTrades]({ symbol: SYMBOL, fromId: 1, limit: 2 }));
      assert.deepEqual(old.map((trade) => Number(trade.id)), [1, 2]);
      const aggregated = await data(api[names.aggTrades]({ symbol: SYMBOL, fromId: 2, limit: 1 }));
      assert.equal(Number(aggregated[0].a), 2);
      for (const name of ['klines', 'uiKlines']) {
        const bars = await data(api[name]({ symbol: SYMBOL, interval: '1m', limit: 3 }));
        assert(Number(bars.at(-1)[2]) >= Number(bars.at(-1)[3]));
      }
      assert.equal((await data(api.avgPrice({ symbol: SYMBOL }))).mins, 5);
    },
    async tickers() {
      const last = Number((await data(api.tickerPrice({ symbol: SYMBOL }))).price);
      assert(last > 0);
      for (const name of ['ticker', 'ticker24hr', 'tickerTradingDay']) {
        const ticker = await data(api[name]({ symbol: SYMBOL }));
        assert(Number(ticker.highPrice) >= Number(ticker.lowPrice) && Number(ticker.count) > 0, JSON.stringify(ticker));
      }
      assert((await data(api[names.bookTicker]({ symbol: SYMBOL }))).bidPrice > 0);
    },
    async orders() {
      await data(api.orderTest({ ...limit, price: 42.5 }));
      const order = await data(api[names.newOrder]({ ...limit, price: 42.5 }));
      assert.equal(order.status, 'NEW');
      const one = { symbol: SYMBOL, orderId: order.orderId };
      assert.equal(Number((await data(api[names.getOrder](one))).price), 42.5);
      assert((await data(api[names.openOrders]({ symbol: SYMBOL }))).some((each) => each.orderId === order.orderId));
      const amended = await data(api.orderAmendKeepPriority({ ...one, newQty: 0.4 }));
      assert.equal(Number(amended.amendedOrder.qty), 0.4);
      const replaced = await data(api.orderCancelReplace(
        { ...limit, price: 43, cancelReplaceMode: 'STOP_ON_FAILURE', cancelOrderId: order.orderId }));
      assert.equal(replaced.cancelResult, 'SUCCESS');
      assert.equal((await data(api[names.cancelOrder]({ symbol: SYMBOL, orderId: replaced.newOrderResponse.orderId }))).status,
        'CANCELED');
      await data(api[names.newOrder]({ ...limit, price: 44 }));
      assert.equal((await data(api[names.cancelAll]({ symbol: SYMBOL }))).length, 1);
      assert((await data(api.allOrders({ symbol: SYMBOL }))).length >= 3);
    },
    async orderLists() {
      const pair = await data(api[names.oco]({ symbol: SYMBOL, side: 'BUY', quantity: 0.5, belowType: 'LIMIT_MAKER', belowPrice: 41,
        aboveType: 'STOP_LOSS_LIMIT', aboveStopPrice: 2000, abovePrice: 2001, aboveTimeInForce: 'GTC' }));
      assert.equal(pair.contingencyType, 'OCO');
      assert.equal((await data(api[names.getList]({ orderListId: pair.orderListId }))).listOrderStatus, 'EXECUTING');
      const cancelled = await data(api[names.cancelList]({ symbol: SYMBOL, orderListId: pair.orderListId }));
      assert.equal(cancelled.orderReports.length, 2);
      const working = { symbol: SYMBOL, workingType: 'LIMIT', workingSide: 'BUY', workingPrice: 41, workingQuantity: 0.5,
        workingTimeInForce: 'GTC', pendingSide: 'SELL', pendingQuantity: 0.5 };
      const one = await data(api[names.oto]({ ...working, pendingType: 'LIMIT', pendingPrice: 2000, pendingTimeInForce: 'GTC' }));
      const bracket = await data(api[names.otoco]({ ...working, pendingAboveType: 'LIMIT_MAKER', pendingAbovePrice: 2000,
        pendingBelowType: 'STOP_LOSS', pendingBelowStopPrice: 40 }));
      assert.deepEqual([one.orders.length, bracket.orders.length], [2, 3]);
      assert.deepEqual((await data(api[names.openLists]())).map((list) => list.orderListId), [one.orderListId, bracket.orderListId]);
      assert.equal((await data(api[names.cancelAll]({ symbol: SYMBOL }))).length, 5);
      assert.equal((await data(api[names.allLists]())).at(-1).listOrderStatus, 'ALL_DONE');
    },
    async account() {
      const bought = await data(api[names.newOrder](market));
      assert.equal(bought.status, 'FILLED');
      assert.equal((await data(api.myTrades({ symbol: SYMBOL }))).at(-1).orderId, bought.orderId);
      const account = await data(api[names.account]({ omitZeroBalances: true }));
      assert(account.balances.some((balance) => balance.asset === 'SOL' && balance.free > 0));
      const rates = await data(api.accountCommission({ symbol: SYMBOL }));
      assert.equal(Number(rates.standardCommission.taker), 0.0005);
      const filters = await data(api.myFilters({ symbol: SYMBOL }));
      assert.equal(filters.exchangeFilters[0].maxNumOrders, 100000);
      const limits = await data(api[names.orderLimits]());
      assert(Number(limits.find((each) => each.interval === 'DAY').count) > 0);
      assert.deepEqual(await data(api.myPreventedMatches({ symbol: SYMBOL, preventedMatchId: 1 })), []);
      assert.deepEqual(await data(api.myAllocations({ symbol: SYMBOL })), []);
    },
  };
}

const restNames = { trades: 'getTrades', historicalTrades: 'historicalTrades', aggTrades: 'aggTrades',
  bookTicker: 'tickerBookTicker', newOrder: 'newOrder', getOrder: 'getOrder', openOrders: 'getOpenOrders',
  cancelOrder: 'deleteOrder', cancelAll: 'deleteOpenOrders', account: 'getAccount', orderLimits: 'rateLimitOrder',
  allLists: 'allOrderList', openLists: 'openOrderList', oco: 'orderListOco', oto: 'orderListOto', otoco: 'orderListOtoco',
  getList: 'getOrderList', cancelList: 'deleteOrderList', olderOco: 'orderOco' };
const socketNames = { trades: 'tradesRecent', historicalTrades: 'tradesHistorical', aggTrades: 'tradesAggregate',
  bookTicker: 'tickerBook', newOrder: 'orderPlace', getOrder: 'orderStatus', openOrders: 'openOrdersStatus',
  cancelOrder: 'orderCancel', cancelAll: 'openOrdersCancelAll', account: 'accountStatus',
  orderLimits: 'accountRateLimitsOrders', allLists: 'allOrderLists', openLists: 'openOrderListsStatus',
  oco: 'orderListPlaceOco', oto: 'orderListPlaceOto', otoco: 'orderListPlaceOtoco', getList: 'orderListStatus',
  cancelList: 'orderListCancel', olderOco: 'orderListPlace' };

/** The first message of a stream. */
async function heard(handle, what = 'update') {
  const box = inbox();
  handle.on('message', box.add);
  return box.first(what, () => true);
}

const tests = {
  async streams() {
    const symbol = SYMBOL.toLowerCase();
    const opened = {
      trade: streams.trade({ symbol }), aggTrade: streams.aggTrade({ symbol }),
      depth: streams.diffBookDepth({ symbol, updateSpeed: '100ms' }), top: streams.partialBookDepth({ symbol, levels: '5' }),
      best: streams.bookTicker({ symbol }), kline: streams.kline({ symbol, interval: '1m' }), mini: streams.miniTicker({ symbol }),
      ticker: streams.ticker({ symbol }), all: streams.allMiniTicker(), average: streams.avgPrice({ symbol }),
      window: streams.rollingWindowTicker({ symbol, windowSize: '1h' }),
      windows: streams.allMarketRollingWindowTicker({ windowSize: '1h' }),
    };
    const first = Object.fromEntries(Object.entries(opened).map(([name, handle]) => [name, heard(handle, name)]));
    await data(rest.newOrder(market));
    const told = Object.fromEntries(await Promise.all(Object.entries(first).map(async ([name, one]) => [name, await one])));
    assert.equal(told.trade.s, SYMBOL);
    assert.equal(told.aggTrade.f, told.aggTrade.l);
    assert(told.depth.u >= told.depth.U);
    assert(Number(told.top.bids[0][0]) < Number(told.top.asks[0][0]));
    assert(Number(told.best.b) < Number(told.best.a));
    assert.equal(told.kline.k.i, '1m');
    assert.equal(told.ticker.e, '24hrTicker');
    assert.equal(told.mini.e, '24hrMiniTicker');
    assert(told.all.length > 0 && told.windows.length > 0);
    assert(Number(told.average.w) > 0);
    assert.equal(told.window.e, '1hTicker');
    assert(streams.isSubscribed(`${symbol}@trade`));
    streams.unsubscribe([`${symbol}@trade`]);
  },
  async userData() {
    const subscribed = await socket.userDataStreamSubscribeSignature();
    const box = inbox();
    subscribed.stream.on('message', box.add);
    const order = await data(rest.newOrder({ ...limit, price: 41 }));
    const report = await box.first('report', (event) => event.e === 'executionReport' && event.i === order.orderId);
    assert.equal(report.X, 'NEW');
    await box.first('balances', (event) => event.e === 'outboundAccountPosition');
    assert.equal((await data(socket.sessionSubscriptions())).length, 1);
    await data(socket.userDataStreamUnsubscribe());
    await data(rest.deleteOrder({ symbol: SYMBOL, orderId: order.orderId }));
  },
  async session() {
    await data(socket.sessionLogon());
    assert.equal((await data(socket.sessionStatus())).apiKey, apiKey);
    await socket.userDataStreamSubscribe();
    await data(socket.sessionLogout());
    assert.equal((await data(socket.sessionStatus())).apiKey, null);
  },
  async errors() {
    await assert.rejects(rest.newOrder({ ...limit, price: 1e7 }), /Filter failure: PRICE_FILTER/);
    await assert.rejects(rest.getOrder({ symbol: SYMBOL, orderId: 999999999 }), /Order does not exist/);
  },
};
for (const [name, test] of Object.entries(sharedTests(rest, restNames))) {
  tests[`rest ${name}`] = test;
}
for (const [name, test] of Object.entries(sharedTests(socket, socketNames))) {
  tests[`socket ${name}`] = test;
}

await run(tests, [client.restAPI, rawSocket, rawStreams].flatMap((api) => methodsOf(api)), [
  [/Opo(co)?$/, 'not offered'],
  [/^sor/, 'there are no other venues'],
  [/[bB]lockTrade|referencePrice|klineOffset|orderAmendments/, 'not offered'],
  [/^(on|off|disconnect|isConnected|pingServer|subscribe|userData)$|^send/, 'used by the methods that are called'],
]);
