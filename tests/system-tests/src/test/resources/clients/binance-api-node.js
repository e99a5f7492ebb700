// binance-api-node, unmodified.
import assert from 'node:assert/strict';
import factory from 'binance-api-node';
import { SYMBOL, apiKey, inbox, noted, run, secret, socketUrl, url } from './harness.js';

const plain = (factory.default ?? factory)(
  { apiKey, apiSecret: secret, httpBase: url, wsBase: `${socketUrl}/ws`, wsApi: `${socketUrl}/ws-api/v3` });
const client = noted(plain);
const socket = noted(plain.ws);
/** Whether it is an empty object; the library makes them without a prototype. */
const isEmpty = (answer) => Object.keys(answer).length === 0;
const limit = { symbol: SYMBOL, side: 'BUY', type: 'LIMIT', quantity: '0.5' };

const tests = {
  async marketData() {
    assert.equal(await client.ping(), true);
    assert(Math.abs(await client.time() - Date.now()) < 5000);
    assert.equal((await client.exchangeInfo({ symbol: SYMBOL })).symbols.length, 1);
    assert((await client.book({ symbol: SYMBOL })).bids[0].price > 0);
    assert((await client.aggTrades({ symbol: SYMBOL })).length > 0);
    assert((await client.candles({ symbol: SYMBOL, interval: '1m', limit: 1 }))[0].close > 0);
    assert((await client.trades({ symbol: SYMBOL })).length > 0);
    assert.equal((await client.tradesHistory({ symbol: SYMBOL, fromId: 1, limit: 1 }))[0].id, 1);
    assert((await client.dailyStats({ symbol: SYMBOL })).lastPrice > 0);
    assert((await client.prices())[SYMBOL] > 0);
    assert((await client.avgPrice({ symbol: SYMBOL })).price > 0);
    assert((await client.allBookTickers())[SYMBOL].askPrice > 0);
  },
  async orders() {
    assert(isEmpty(await client.orderTest({ ...limit, price: '40' })));
    const order = await client.order({ ...limit, price: '40' });
    assert.equal((await client.getOrder({ symbol: SYMBOL, orderId: order.orderId })).status, 'NEW');
    const updated = await client.updateOrder({ ...limit, price: '41', cancelOrderId: order.orderId,
      cancelReplaceMode: 'STOP_ON_FAILURE' });
    assert((await client.openOrders({ symbol: SYMBOL })).length > 0);
    await client.cancelOrder({ symbol: SYMBOL, orderId: updated.newOrderResponse.orderId });
    await client.order({ ...limit, price: '40' });
    assert.equal((await client.cancelOpenOrders({ symbol: SYMBOL })).length, 1);
    assert((await client.allOrders({ symbol: SYMBOL })).length >= 3);
    const pair = await client.orderOco({ symbol: SYMBOL, side: 'BUY', quantity: '0.5', price: '41', stopPrice: '2000',
      stopLimitPrice: '2001' });
    assert.equal((await client.getOrderOco({ orderListId: pair.orderListId })).listOrderStatus, 'EXECUTING');
    assert.equal((await client.cancelOrderOco({ symbol: SYMBOL, orderListId: pair.orderListId })).listOrderStatus, 'ALL_DONE');
    assert((await client.allOrdersOCO({})).length > 0);
    await assert.rejects(client.order({ ...limit, quantity: '90000', price: '9000' }), { code: -2010 });
  },
  async account() {
    await client.order({ symbol: SYMBOL, side: 'BUY', type: 'MARKET', quantity: '0.1' });
    assert((await client.accountInfo()).balances.length > 0);
    assert((await client.myTrades({ symbol: SYMBOL })).length > 0);
    assert((await client.tradeFee()).length > 0);
    assert((await client.assetDetail()).SOL);
    assert((await client.accountCoins()).length > 0);
    assert((await client.capitalConfigs()).length > 0);
    const { listenKey } = await client.getDataStream();
    assert(isEmpty(await client.keepDataStream({ listenKey })));
    assert(isEmpty(await client.closeDataStream({ listenKey })));
  },
  async streams() {
    const told = {};
    const follow = (name, ...given) => {
      told[name] = inbox();
      return socket[name](...given, told[name].add);
    };
    const ends = [follow('depth', SYMBOL), follow('partialDepth', { symbol: SYMBOL, level: 5 }), follow('candles', SYMBOL, '1m'),
      follow('trades', [SYMBOL]), follow('aggTrades', SYMBOL), follow('bookTicker', SYMBOL), follow('ticker', SYMBOL),
      follow('allTickers'), follow('allTickersDeprecated'), follow('miniTicker', SYMBOL), follow('allMiniTickers'),
      follow('customSubStream', `${SYMBOL.toLowerCase()}@trade`)];
    const user = inbox();
    ends.push(await socket.user(user.add));
    const isHeard = () => Object.values(told).every((box) => box.heard.length > 0);
    const endMs = Date.now() + 25_000;
    while (!isHeard() && Date.now() < endMs) {
      // Connections are opened one after the other, without a notification.
      await client.order({ symbol: SYMBOL, side: 'BUY', type: 'MARKET', quantity: '0.1' });
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    assert.deepEqual(Object.keys(told).filter((name) => told[name].heard.length === 0), []);
    assert.equal(told.trades.heard[0].symbol, SYMBOL);
    assert((await user.first('fill', (event) => event.executionType === 'TRADE')).commission > 0);
    const pair = await client.orderOco({ symbol: SYMBOL, side: 'BUY', quantity: '0.5', price: '41', stopPrice: '2000',
      stopLimitPrice: '2001' });
    await client.cancelOrderOco({ symbol: SYMBOL, orderListId: pair.orderListId });
    const done = await user.first('end of the order list', (event) => event.listOrderStatus === 'ALL_DONE');
    assert.deepEqual([done.orderListId, done.orders.length], [pair.orderListId, 2]);
    ends.forEach((end) => end());
  },
};

const isOfOthers = /futures|delivery|portfolio|papi|margin|sub|universal|dust|savings|funding|convert|rebate|pay|mining|bnb/i;
await run(tests, [...Object.keys(plain), ...Object.keys(plain.ws)].filter((name) => name !== 'ws' && !isOfOthers.test(name)), [
  [/withdraw|deposit|accountSnapshot|apiRestrictions/, 'needs a chain, or is a part of /api/v1'],
  [/getInfo|privateRequest|publicRequest/, 'no requests of their own'],
]);
