// binance, unmodified.
import assert from 'node:assert/strict';
import { MainClient, WebsocketAPIClient, WebsocketClient } from 'binance';
import { SYMBOL, apiKey, inbox, methodsOf, noted, run, secret, socketUrl, url } from './harness.js';

const logger = { trace() {}, info() {}, error() {}, silly() {}, debug() {}, notice() {}, warning() {} };
const options = { api_key: apiKey, api_secret: secret, beautify: false, wsUrl: socketUrl };
const plain = new MainClient({ ...options, baseUrl: url, disableTimeSync: true });
const rest = noted(plain);
const plainSocket = new WebsocketAPIClient({ ...options, attachEventListeners: false }, logger);
const socket = noted(plainSocket);
const symbol = SYMBOL;
const limit = { symbol, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', quantity: 0.5 };
const market = { symbol, side: 'BUY', type: 'MARKET', quantity: 0.1 };
const result = async (call) => (await call).result;

const buyPair = { symbol, side: 'BUY', quantity: 0.5, belowType: 'LIMIT_MAKER', belowPrice: 41, aboveType: 'STOP_LOSS_LIMIT',
  aboveStopPrice: 2000, abovePrice: 2001, aboveTimeInForce: 'GTC' };
const working = { symbol, workingType: 'LIMIT', workingSide: 'BUY', workingPrice: 41, workingQuantity: 0.5, workingTimeInForce: 'GTC',
  pendingSide: 'SELL', pendingQuantity: 0.5 };
const one = { ...working, pendingType: 'LIMIT', pendingPrice: 2000, pendingTimeInForce: 'GTC' };
const bracket = { ...working, pendingAboveType: 'LIMIT_MAKER', pendingAbovePrice: 2000, pendingBelowType: 'STOP_LOSS',
  pendingBelowStopPrice: 40 };

const tests = {
  async marketData() {
    assert.deepEqual(await rest.testConnectivity(), {});
    assert.equal((await rest.getExchangeInfo({ symbol })).symbols.length, 1);
    assert.equal((await rest.getExecutionRules({ symbol })).symbolRules.length, 1);
    assert((await rest.getOrderBook({ symbol })).bids.length > 0);
    assert((await rest.getRecentTrades({ symbol })).length > 0);
    assert.equal((await rest.getHistoricalTrades({ symbol, fromId: 1, limit: 1 }))[0].id, 1);
    assert((await rest.getAggregateTrades({ symbol })).length > 0);
    assert.equal((await rest.getKlines({ symbol, interval: '1m', limit: 1 })).length, 1);
    assert.equal((await rest.getUIKlines({ symbol, interval: '1m', limit: 1 })).length, 1);
    assert((await rest.getAvgPrice({ symbol })).price > 0);
    assert((await rest.get24hrChangeStatistics({ symbol })).lastPrice > 0);
    assert((await rest.getTradingDayTicker({ symbols: [symbol] }))[0].lastPrice > 0);
    assert((await rest.getSymbolPriceTicker({ symbol })).price > 0);
    assert((await rest.getSymbolOrderBookTicker({ symbol })).askPrice > 0);
    assert((await rest.getRollingWindowTicker({ symbol, windowSize: '2h' })).lastPrice > 0);
  },
  async orders() {
    await rest.testNewOrder({ ...limit, price: 40 });
    const order = await rest.submitNewOrder({ ...limit, price: 40 });
    assert.equal((await rest.getOrder({ symbol, orderId: order.orderId })).status, 'NEW');
    const replaced = await rest.replaceOrder(
      { ...limit, price: 41, cancelReplaceMode: 'STOP_ON_FAILURE', cancelOrderId: order.orderId });
    assert((await rest.getOpenOrders({ symbol })).length > 0);
    await rest.cancelOrder({ symbol, orderId: replaced.newOrderResponse.orderId });
    await rest.submitNewOrder({ ...limit, price: 40 });
    assert.equal((await rest.cancelAllSymbolOrders({ symbol })).length, 1);
    assert((await rest.getAllOrders({ symbol })).length >= 3);
    await assert.rejects(rest.submitNewOrder({ ...limit, price: 40.001 }), { code: -1013 });
  },
  async orderLists() {
    const older = await rest.submitNewOCO({ symbol, side: 'BUY', quantity: 0.5, price: 41, stopPrice: 2000, stopLimitPrice: 2001,
      stopLimitTimeInForce: 'GTC' });
    assert.equal(older.contingencyType, 'OCO');
    assert.equal((await rest.cancelOCO({ symbol, orderListId: older.orderListId })).orderReports.length, 2);
    const pair = await rest.submitNewOrderList(buyPair);
    assert.equal((await rest.getOCO({ orderListId: pair.orderListId })).listOrderStatus, 'EXECUTING');
    assert.equal((await rest.submitNewOrderListOTO(one)).orders.length, 2);
    assert.equal((await rest.submitNewOrderListOTOCO(bracket)).orders.length, 3);
    assert.equal((await rest.getAllOpenOCO()).length, 3);
    assert.equal((await rest.cancelAllSymbolOrders({ symbol })).length, 7);
    assert((await rest.getAllOCO({})).length >= 4);
  },
  async account() {
    await rest.submitNewOrder(market);
    assert((await rest.getAccountInformation()).balances.length > 0);
    assert((await rest.getAccountTradeList({ symbol })).length > 0);
    assert((await rest.getOrderRateLimit()).length > 0);
    assert.deepEqual(await rest.getPreventedMatches({ symbol, preventedMatchId: 1 }), []);
    assert.deepEqual(await rest.getAllocations({ symbol }), []);
    assert.equal((await rest.getCommissionRates({ symbol })).symbol, symbol);
    const { listenKey } = await rest.getSpotUserDataListenKey();
    assert.deepEqual(await rest.keepAliveSpotUserDataListenKey(listenKey), {});
    assert.deepEqual(await rest.closeSpotUserDataListenKey(listenKey), {});
  },
  async socketMarketData() {
    assert.deepEqual(await result(socket.testSpotConnectivity()), {});
    assert((await result(socket.getSpotServerTime())).serverTime > 0);
    assert.equal((await result(socket.getSpotExchangeInfo({ symbol }))).symbols.length, 1);
    assert.equal((await result(socket.getSpotExecutionRules({ symbol }))).symbolRules.length, 1);
    for (const name of ['getSpotOrderBook', 'getSpotRecentTrades', 'getSpotHistoricalTrades', 'getSpotAggregateTrades',
      'getSpotAveragePrice', 'getSpot24hrTicker', 'getSpotTradingDayTicker', 'getSpotTicker', 'getSpotSymbolPriceTicker',
      'getSpotSymbolOrderBookTicker']) {
      assert(await result(socket[name]({ symbol })), name);
    }
    assert((await result(socket.getSpotKlines({ symbol, interval: '1m' }))).length > 0);
    assert((await result(socket.getSpotUIKlines({ symbol, interval: '1m' }))).length > 0);
  },
  async socketTrading() {
    // With an HMAC key the library signs each request, and leaves the time to its caller.
    const now = (fields) => ({ ...fields, timestamp: Date.now() });
    const low = (price, fields) => now({ ...limit, price, ...fields });
    assert.deepEqual(await result(socket.testSpotOrder(low(40))), {});
    const { orderId } = await result(socket.submitNewSpotOrder(low(40)));
    assert.equal((await result(socket.getSpotOrderStatus(now({ symbol, orderId })))).status, 'NEW');
    await result(socket.amendSpotOrderKeepPriority(now({ symbol, orderId, newQty: 0.4 })));
    const replaced = await result(socket.cancelReplaceSpotOrder(
      low(41, { cancelReplaceMode: 'STOP_ON_FAILURE', cancelOrderId: orderId })));
    assert.equal((await result(socket.getSpotOpenOrders(now({ symbol })))).length, 1);
    await result(socket.cancelSpotOrder(now({ symbol, orderId: replaced.newOrderResponse.orderId })));
    await result(socket.submitNewSpotOrder(low(40)));
    assert.equal((await result(socket.cancelAllSpotOpenOrders(now({ symbol })))).length, 1);
    const pair = await result(socket.placeSpotOCOOrderList(now(buyPair)));
    const named = { symbol, orderListId: pair.orderListId };
    assert.equal((await result(socket.getSpotOrderListStatus(now({ orderListId: pair.orderListId })))).listOrderStatus, 'EXECUTING');
    assert.equal((await result(socket.cancelSpotOrderList(now(named)))).orderReports.length, 2);
    const older = await result(socket.placeSpotOrderList(now({ symbol, side: 'BUY', quantity: 0.5, price: 41, stopPrice: 900 })));
    assert.equal((await result(socket.cancelSpotOrderList(now({ symbol, orderListId: older.orderListId })))).orderReports.length, 2);
    await result(socket.placeSpotOTOOrderList(now(one)));
    await result(socket.placeSpotOTOCOOrderList(now(bracket)));
    assert.equal((await result(socket.cancelAllSpotOpenOrders(now({ symbol })))).length, 5);
    for (const name of ['getSpotAccountInformation', 'getSpotOrderRateLimits', 'getSpotAllOrders', 'getSpotMyTrades',
      'getSpotPreventedMatches', 'getSpotAllocations', 'getSpotAccountCommission', 'getSpotAllOrderLists',
      'getSpotOpenOrderLists']) {
      assert(await result(socket[name](now({ symbol }))), name);
    }
    assert((await result(socket.getSpotSessionStatus())).serverTime > 0);
  },
  async streams() {
    const box = inbox();
    const plainStreams = new WebsocketClient(options, logger);
    const streams = noted(plainStreams);
    plainStreams.on('message', box.add);
    plainStreams.on('exception', (error) => console.log('exception', error));
    streams.subscribeSpotTrades(symbol, 'main');
    streams.subscribeSpotAggregateTrades(symbol, 'main');
    streams.subscribeSpotKline(symbol, '1m', 'main');
    streams.subscribeSpotSymbolBookTicker(symbol, 'main');
    streams.subscribeSpotPartialBookDepth(symbol, 5, 1000, 'main');
    streams.subscribeSpotDiffBookDepth(symbol, 100, 'main');
    streams.subscribeSpotSymbol24hrTicker?.(symbol, 'main');
    streams.subscribeSpotSymbolMini24hrTicker?.(symbol, 'main');
    streams.subscribeSpotAllMini24hrTickers?.('main');
    streams.subscribeSpotAll24hrTickers?.('main');
    const buying = setInterval(() => plain.submitNewOrder(market).catch(() => {}), 300);
    try {
      for (const name of ['trade', 'aggTrade', 'kline', 'depthUpdate', '24hrTicker', '24hrMiniTicker']) {
        await box.first(name, (message) => (message.e ?? message.data?.e) === name);
      }
      await box.first('top of the book', (message) => (message.bids ?? message.data?.bids)?.length === 5);
    } finally {
      clearInterval(buying);
      plainStreams.closeAll(true);
    }
  },
};

const isOfSpot = (method) => /api\/v3/.test(method.toString()) && !/sapi\/v3/.test(method.toString());
await run(tests, [...methodsOf(plain, isOfSpot), ...methodsOf(plainSocket, (method, name) => /Spot/.test(name)),
  ...Object.getOwnPropertyNames(WebsocketClient.prototype).filter((name) => /^subscribeSpot/.test(name))], [
  [/OPO/, 'not offered'],
  [/SOR/, 'there are no other venues'],
  [/^amendOrderKeepPriority$/, 'asks for it at /fapi/v1'],
  [/BlockTrades|ReferencePrice/, 'not offered'],
  [/^subscribeSpotUserDataStream|^subscribeUserData|unsubscribe/i, 'reads its listen key from a fixed host'],
]);
