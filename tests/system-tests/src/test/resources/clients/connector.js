// @binance/connector, unmodified.
import assert from 'node:assert/strict';
import connector from '@binance/connector';
import { SYMBOL, apiKey, inbox, methodsOf, noted, run, secret, socketUrl, until, url } from './harness.js';

const logger = { info() {}, debug() {}, warn() {}, error() {}, log() {} };
const plain = new connector.Spot(apiKey, secret, { baseURL: url, logger });
const rest = noted(plain);
const data = async (call) => (await call).data;
const limit = { timeInForce: 'GTC', quantity: 0.5 };
/** Prices of a pair to buy: a limit below, a stop above. */
const stops = { belowPrice: 41, aboveStopPrice: 2000, abovePrice: 2001, aboveTimeInForce: 'GTC' };

/** Opens a connection with an inbox for its messages. */
async function connected(type, given, options) {
  const box = inbox();
  let isOpen = false;
  const plainSocket = new type(...given, { logger, callbacks: {
    open: () => { isOpen = true; }, message: (text) => box.add(JSON.parse(text)) }, ...options });
  return { socket: noted(plainSocket), plainSocket, box, isOpen: () => until('connection', () => isOpen) };
}

const api = await connected(connector.WebsocketAPI, [apiKey, secret], { wsURL: `${socketUrl}/ws-api/v3` });
const streams = await connected(connector.WebsocketStream, [], { wsURL: socketUrl, combinedStreams: true });
await api.isOpen();
let idCount = 0;

/** Calls a method of the WebSocket API, whose options come last, and waits for its answer. */
async function asked(name, ...given) {
  const id = `request ${++idCount}`;
  api.socket[name](...given.slice(0, -1), { ...given.at(-1), id });
  const answer = await api.box.first(`answer to ${name}`, (message) => message.id === id);
  assert.equal(answer.status, 200, JSON.stringify(answer));
  return answer.result;
}

const tests = {
  async marketData() {
    assert.deepEqual(await data(rest.ping()), {});
    assert(Math.abs((await data(rest.time())).serverTime - Date.now()) < 5000);
    assert.equal((await data(rest.exchangeInfo({ symbols: [SYMBOL, 'BTCUSDT'] }))).symbols.length, 2);
    assert((await data(rest.depth(SYMBOL, { limit: 5 }))).bids.length > 0);
    assert((await data(rest.trades(SYMBOL))).length > 0);
    assert.equal((await data(rest.historicalTrades(SYMBOL, { fromId: 1, limit: 1 })))[0].id, 1);
    assert((await data(rest.aggTrades(SYMBOL))).length > 0);
    assert.equal((await data(rest.klines(SYMBOL, '1m', { limit: 1 })))[0].length, 12);
    assert.equal((await data(rest.uiklines(SYMBOL, '1m', { limit: 1 })))[0].length, 12);
    assert((await data(rest.avgPrice(SYMBOL))).price > 0);
    assert((await data(rest.ticker24hr(SYMBOL))).lastPrice > 0);
    assert((await data(rest.tickerPrice(SYMBOL))).price > 0);
    assert((await data(rest.bookTicker(SYMBOL))).askPrice > 0);
    assert((await data(rest.rollingWindowTicker(SYMBOL, [], { windowSize: '15m' }))).lastPrice > 0);
  },
  async orders() {
    assert.deepEqual(await data(rest.newOrderTest(SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 })), {});
    const order = await data(rest.newOrder(SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 }));
    assert.equal((await data(rest.getOrder(SYMBOL, { orderId: order.orderId }))).status, 'NEW');
    assert((await data(rest.openOrders({ symbol: SYMBOL }))).length > 0);
    const replaced = await data(rest.cancelAndReplace(SYMBOL, 'BUY', 'LIMIT', 'STOP_ON_FAILURE',
      { ...limit, price: 41, cancelOrderId: order.orderId }));
    assert.equal(replaced.newOrderResult, 'SUCCESS');
    await assert.rejects(rest.cancelAndReplace(SYMBOL, 'BUY', 'LIMIT', 'STOP_ON_FAILURE',
      { ...limit, price: 41, cancelOrderId: order.orderId }), (error) => error.response.data.data.newOrderResult === 'NOT_ATTEMPTED');
    const newId = replaced.newOrderResponse.orderId;
    assert.equal((await data(rest.cancelOrder(SYMBOL, { orderId: newId }))).status, 'CANCELED');
    await data(rest.newOrder(SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 }));
    assert.equal((await data(rest.cancelOpenOrders(SYMBOL))).length, 1);
    assert((await data(rest.allOrders(SYMBOL))).length >= 3);
    const pair = await data(rest.newOCOOrder(SYMBOL, 'BUY', 0.5, 'STOP_LOSS_LIMIT', 'LIMIT_MAKER', stops));
    assert.equal((await data(rest.getOCOOrder({ orderListId: pair.orderListId }))).listOrderStatus, 'EXECUTING');
    assert.equal((await data(rest.getOpenOCOOrders())).length, 1);
    assert.equal((await data(rest.cancelOCOOrder(SYMBOL, { orderListId: pair.orderListId }))).orderReports.length, 2);
    assert((await data(rest.getOCOOrders())).length > 0);
  },
  async account() {
    await data(rest.newOrder(SYMBOL, 'BUY', 'MARKET', { quantity: 0.1 }));
    assert((await data(rest.account())).canTrade);
    assert((await data(rest.myTrades(SYMBOL))).length > 0);
    assert((await data(rest.orderCount()))[0].count > 0);
    assert.equal((await data(rest.systemStatus())).status, 0);
    assert((await data(rest.coinInfo())).some((coin) => coin.coin === 'SOL'));
    assert((await data(rest.assetDetail())).SOL.depositStatus);
    assert.equal((await data(rest.tradeFee({ symbol: SYMBOL })))[0].symbol, SYMBOL);
  },
  async listenKeys() {
    const { listenKey } = await data(rest.createListenKey());
    assert.deepEqual(await data(rest.renewListenKey(listenKey)), {});
    const user = await connected(connector.WebsocketStream, [], { wsURL: socketUrl });
    user.socket.userData(listenKey);
    await user.isOpen();
    const order = await until('report', async () => {
      // The stream starts, without a notification, once the gateway has read the open orders.
      const entered = await data(rest.newOrder(SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 }));
      await data(rest.cancelOrder(SYMBOL, { orderId: entered.orderId }));
      return user.box.heard.find((event) => event.e === 'executionReport');
    });
    assert.equal(order.s, SYMBOL);
    assert.deepEqual(await data(rest.closeListenKey(listenKey)), {});
    await assert.rejects(rest.renewListenKey(listenKey), (error) => error.response.data.code === -1125);
    user.plainSocket.disconnect();
  },
  async streams() {
    streams.socket.trade(SYMBOL);
    await streams.isOpen();
    const { socket, box } = streams;
    socket.aggTrade(SYMBOL);
    socket.kline(SYMBOL, '1m');
    socket.miniTicker();
    socket.ticker(SYMBOL);
    socket.rollingWindowTicker('1h', SYMBOL);
    socket.bookTicker(SYMBOL);
    socket.partialBookDepth(SYMBOL, '10', '100ms');
    socket.diffBookDepth(SYMBOL, '1000ms');
    await until('subscriptions', () => box.heard.filter((message) => message.result === null).length >= 8);
    await data(rest.newOrder(SYMBOL, 'BUY', 'MARKET', { quantity: 0.1 }));
    const name = SYMBOL.toLowerCase();
    for (const stream of [`${name}@trade`, `${name}@aggTrade`, `${name}@kline_1m`, '!miniTicker@arr', `${name}@ticker`,
      `${name}@ticker_1h`, `${name}@bookTicker`, `${name}@depth10@100ms`, `${name}@depth@1000ms`]) {
      assert((await box.first(stream, (message) => message.stream === stream)).data);
    }
  },
  async socketMarketData() {
    assert.deepEqual(await asked('ping', {}), {});
    assert((await asked('time', {})).serverTime > 0);
    assert((await asked('exchangeInfo', { symbols: [SYMBOL] })).symbols.length === 1);
    for (const name of ['orderbook', 'trades', 'historicalTrades', 'aggTrades']) {
      assert(await asked(name, SYMBOL, {}), name);
    }
    api.socket.avgPrice(SYMBOL);
    assert.equal((await api.box.first('average', (message) => message.result?.mins)).status, 200);
    assert.equal((await asked('klines', SYMBOL, '1m', { limit: 1 })).length, 1);
    assert.equal((await asked('uiKlines', SYMBOL, '1m', { limit: 1 })).length, 1);
    for (const name of ['ticker', 'ticker24hr', 'tickerPrice', 'tickerBook'].filter((each) => api.plainSocket[each])) {
      assert.equal((await asked(name, { symbol: SYMBOL })).symbol, SYMBOL);
    }
  },
  async socketTrading() {
    assert.deepEqual(await asked('testNewOrder', SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 }), {});
    const order = await asked('newOrder', SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 });
    assert.equal((await asked('getOrder', SYMBOL, { orderId: order.orderId })).status, 'NEW');
    const replaced = await asked('cancelReplaceOrder', SYMBOL, 'STOP_ON_FAILURE', 'BUY', 'LIMIT',
      { ...limit, price: 41, cancelOrderId: order.orderId });
    assert.equal((await asked('openOrders', SYMBOL, {})).length, 1);
    await asked('cancelOrder', SYMBOL, { orderId: replaced.newOrderResponse.orderId });
    await asked('newOrder', SYMBOL, 'BUY', 'LIMIT', { ...limit, price: 40 });
    assert.equal((await asked('cancelOpenOrders', SYMBOL, {})).length, 1);
    assert((await asked('account', {})).balances.length > 0);
    assert((await asked('orderLimit', {})).length > 0);
    assert((await asked('orderHistory', SYMBOL, {})).length > 0);
    assert((await asked('myTrades', SYMBOL, {})).length > 0);
    assert.deepEqual(await asked('preventedMatches', SYMBOL, { preventedMatchId: 1 }), []);
    const { orderListId } = await asked('newOCOOrder', SYMBOL, 'BUY', 0.5, 'STOP_LOSS_LIMIT', 'LIMIT_MAKER', stops);
    assert.equal((await asked('getOCOOrder', { orderListId })).listOrderStatus, 'EXECUTING');
    assert.equal((await asked('getOCOOpenOrders', {})).length, 1);
    assert.equal((await asked('cancelOCOOrder', SYMBOL, { orderListId })).orderReports.length, 2);
    assert((await asked('ocoOrderHistory', {})).length > 0);
  },
  async socketListenKeys() {
    api.socket.startUserDataStream();
    const { result } = await api.box.first('listen key', (message) => message.result?.listenKey);
    for (const name of ['pingUserDataStream', 'stopUserDataStream']) {
      const count = api.box.heard.length;
      api.socket[name](result.listenKey);
      assert.equal((await until(name, () => api.box.heard[count])).status, 200);
    }
  },
};

const isOfSpot = (method) => /'\/api\/v3|system\/status|tradeFee|assetDetail|config\/getall/.test(method.toString());
const isOfSocket = (method) => /sendMessage|sendSignature|this\.subscribe\(/.test(method.toString());
await run(tests, [...methodsOf(plain, isOfSpot), ...methodsOf(api.plainSocket, isOfSocket),
  ...methodsOf(streams.plainSocket, isOfSocket)], [
  [/^send/, 'used by the methods that are called'],
]);
