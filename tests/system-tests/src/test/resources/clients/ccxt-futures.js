// The class binanceusdm of ccxt, unmodified. It includes the calls that freqtrade makes through it.
import assert from 'node:assert/strict';
import ccxt from 'ccxt';
import { awaitSameBook, client } from './ccxt-client.js';
import { apiKey, noted, run, secret, until } from './harness.js';

const SYMBOL = 'BTC/USDC:USDC';
const plain = client({ apiKey, secret, enableRateLimit: false }, 'binanceusdm');
await plain.loadHttpProxyAgent();
const exchange = noted(plain);
await exchange.loadMarkets();
const near = (price) => assert(Math.abs(price / 95_000 - 1) < 0.1, `${price} is far from the market`);
const position = async () => (await exchange.fetchPositions([SYMBOL]))[0];

/** @type {(request: Promise<unknown>, type: Function, code: number) => Promise<void>} */
const fails = (request, type, code) => assert.rejects(request, { name: type.name, message: new RegExp(`"code":"?${code}`) });

await run({
  async markets() {
    const { linear, swap, active, precision, contractSize } = exchange.market(SYMBOL);
    assert.deepEqual([linear, swap, active, precision.price, precision.amount, contractSize], [true, true, true, 0.1, 0.001, 1]);
    const [first, second] = (await exchange.fetchLeverageTiers())[SYMBOL];
    assert.deepEqual([first.maxLeverage, first.maintenanceMarginRate, Number(second.info.cum)], [20, 0.025, second.minNotional / 40]);
    assert.equal((await exchange.fetchTradingFee(SYMBOL)).taker, 0.0005);
    assert.equal((await exchange.fetchPositionMode(SYMBOL)).hedged, false);
    assert.equal((await exchange.fapiPrivateGetMultiAssetsMargin()).multiAssetsMargin, false);
    await fails(exchange.setPositionMode(true), ccxt.BadRequest, -1130);
  },
  async transfers() {
    const total = async () => (await exchange.fetchBalance()).USDC.total;
    const before = await total();
    await exchange.transfer('USDC', 700, 'spot', 'swap');
    await exchange.futuresTransfer('USDC', 200, 2);
    assert.equal(await total() - before, 500);
  },
  async positions() {
    await exchange.setMarginMode('isolated', SYMBOL);
    await exchange.setLeverage(10, SYMBOL);
    assert.equal((await exchange.fetchLeverage(SYMBOL)).longLeverage, 10);
    assert.equal((await exchange.fetchMarginMode(SYMBOL)).marginMode, 'isolated');
    const order = await exchange.createOrder(SYMBOL, 'market', 'buy', 0.01);
    assert.deepEqual([order.status, order.filled], ['closed', 0.01]);
    const held = await position();
    assert.deepEqual([held.side, held.contracts, held.marginMode], ['long', 0.01, 'isolated']);
    assert(Math.abs(held.liquidationPrice / held.entryPrice - 0.9 / 0.975) < 0.005);
    await exchange.addMargin(SYMBOL, 50);
    await exchange.reduceMargin(SYMBOL, 11);
    assert.equal(Math.round(held.liquidationPrice - (await position()).liquidationPrice), 4000);
    assert.equal((await exchange.fetchAccountPositions([SYMBOL]))[0].contracts, 0.01);
    const [trade] = await exchange.fetchMyTrades(SYMBOL);
    assert.deepEqual([trade.order, trade.fee.currency, trade.side], [order.id, 'USDC', 'buy']);
    assert((await exchange.fetchLedger()).some((entry) => entry.amount === trade.fee.cost && entry.direction === 'out'));
    assert.deepEqual([await exchange.fetchFundingHistory(SYMBOL), await exchange.fetchMyLiquidations(SYMBOL)], [[], []]);
  },
  async stops() {
    const stop = await exchange.createOrder(SYMBOL, 'stop', 'sell', 0.01, 79_000, { stopPrice: 80_000, reduceOnly: true, workingType: 'MARK_PRICE' });
    await exchange.createOrder(SYMBOL, 'market', 'sell', 0.01, undefined, { takeProfitPrice: 120_000, closePosition: true });
    const waiting = () => exchange.fetchOpenOrders(SYMBOL, undefined, undefined, { trigger: true });
    assert.deepEqual((await waiting()).map((each) => each.triggerPrice), [80_000, 120_000]);
    await exchange.cancelOrder(stop.id, SYMBOL, { trigger: true });
    assert.equal((await exchange.fetchOrder(stop.id, SYMBOL, { trigger: true })).status, 'canceled');
    await exchange.cancelAllOrders(SYMBOL, { trigger: true });
    assert.deepEqual(await waiting(), []);
  },
  async orders() {
    const [first, second] = await exchange.createOrders([1, 2, 3].map((i) => ({ symbol: SYMBOL, type: 'limit', side: 'buy', amount: 0.001, price: 80_000 + i })));
    assert.equal((await exchange.editOrder(first.id, SYMBOL, 'limit', 'buy', 0.002, 81_000)).price, 81_000);
    assert.equal((await exchange.fetchOpenOrder(first.id, SYMBOL)).amount, 0.002);
    assert.deepEqual((await exchange.cancelOrders([first.id, second.id], SYMBOL)).map((each) => each.status), ['canceled', 'canceled']);
    await exchange.cancelAllOrders(SYMBOL);
    assert.deepEqual((await exchange.fetchOrders(SYMBOL)).filter((each) => !each.triggerPrice).map((each) => each.status), ['closed', 'canceled', 'canceled', 'canceled']);
    const sent = await exchange.createOrderWs(SYMBOL, 'limit', 'buy', 0.001, 80_000);
    assert.equal((await exchange.cancelOrderWs(sent.id, SYMBOL)).status, 'canceled');
  },
  async errors() {
    await exchange.createOrder(SYMBOL, 'limit', 'buy', 0.001, 80_000, { clientOrderId: 'taken' });
    const ask = (await exchange.fetchOrderBook(SYMBOL)).asks[0][0];
    const { free } = (await exchange.fetchBalance()).USDC;
    for (const method of ['createOrder', 'createOrderWs']) {
      const buy = (amount, price, more) => exchange[method](SYMBOL, price ? 'limit' : 'market', 'buy', amount, price, more);
      await fails(buy(0.001, ask * 1.02, { postOnly: true }), ccxt.InvalidOrder, -5022);
      await fails(buy(0.001, 80_000, { timeInForce: 'FOK' }), ccxt.InvalidOrder, -5021);
      await fails(buy(0.001, undefined, { reduceOnly: true }), ccxt.InvalidOrder, -2022);
      await fails(buy(0.001, 80_000, { clientOrderId: 'taken', postOnly: true }), ccxt.InvalidOrder, -4116);
      await fails(buy(0.001, 1), ccxt.InvalidOrder, -4164);
      await fails(buy(0.001, undefined, { stopLossPrice: 80_000 }), ccxt.OrderImmediatelyFillable, -2021);
      await fails(buy(9, 80_000), ccxt.OperationRejected, -2027);
      await fails(buy(0.001, 80_000, { positionSide: 'LONG' }), ccxt.OperationRejected, -4061);
      await fails(buy(1e9, 80_000), ccxt.BadRequest, -4005);
    }
    await fails(exchange.addMargin(SYMBOL, 2 * free), ccxt.InsufficientFunds, -2019);
    await fails(exchange.cancelOrder('999999999', SYMBOL), ccxt.OrderNotFound, -2011);
    await fails(exchange.fapiDataGetBasis(), ccxt.OperationFailed, -1000);
    await exchange.cancelAllOrders(SYMBOL);
  },
  async stopsOnTheWebSocket() {
    for (const more of [{ stopLossPrice: 80_000.04 }, { stopPrice: 80_000 }, { trailingPercent: 1, trailingTriggerPrice: 120_000 }]) {
      await exchange.createOrderWs(SYMBOL, 'market', 'sell', 0.01, undefined, { ...more, reduceOnly: true });
    }
    const waiting = await exchange.fetchOpenOrders(SYMBOL, undefined, undefined, { trigger: true });
    assert.deepEqual(waiting.map((each) => each.triggerPrice), [80_000, 80_000, 120_000]);
    await exchange.cancelAllOrders(SYMBOL, { trigger: true });
  },
  async histories() {
    const changes = await exchange.fetchMarginAdjustmentHistory(SYMBOL);
    assert.deepEqual(changes.map((each) => [each.type, each.amount]), [['add', 50], ['reduce', 11]]);
    const transfers = await exchange.fetchTransfers('USDC', undefined, undefined, { fromAccount: 'linear', toAccount: 'spot' });
    assert.deepEqual(transfers.map((each) => each.amount), [200]);
    assert.equal((await exchange.fetchOpenInterestHistory(SYMBOL))[0].timestamp % 300_000, 0);
  },
  async prices() {
    const funding = await exchange.fetchFundingRate(SYMBOL);
    assert.equal(funding.fundingTimestamp % 28_800_000, 0);
    assert.equal((await exchange.fetchFundingIntervals([SYMBOL]))[SYMBOL].interval, '8h');
    assert((await exchange.fetchFundingRateHistory(SYMBOL)).length <= 1);
    assert((await exchange.fetchOpenInterest(SYMBOL)).openInterestAmount >= 0.01);
    [funding.markPrice, funding.indexPrice, (await exchange.fetchTickers())[SYMBOL].last, (await exchange.fetchBidsAsks())[SYMBOL].bid,
      (await exchange.fetchTrades(SYMBOL))[0].price, (await exchange.fetchLastPrices())[SYMBOL].price, (await exchange.fetchOHLCV(SYMBOL)).at(-1)[4],
      (await exchange.fetchMarkOHLCV(SYMBOL, '8h', 0))[0][4], (await exchange.fetchIndexOHLCV(SYMBOL, '5m'))[0][4]].forEach(near);
  },
  async streams() {
    assert.equal((await exchange.watchPositions([SYMBOL]))[0].contracts, 0.01);
    const news = Promise.all([exchange.watchOrders(SYMBOL), exchange.watchMyTrades(SYMBOL), exchange.watchBalance(), exchange.watchTrades(SYMBOL),
      exchange.watchOHLCV(SYMBOL), exchange.watchTicker(SYMBOL)]);
    near((await exchange.watchMarkPrice(SYMBOL)).markPrice);
    await exchange.watchOrderBook(SYMBOL);
    const { id } = await exchange.createOrder(SYMBOL, 'market', 'sell', 5, undefined, { reduceOnly: true });
    const [[order], [fill], balance, [trade], [bar], ticker] = await news;
    assert.deepEqual([order.id, order.reduceOnly, fill.order, balance.USDC.total > 0], [id, true, id, true]);
    [trade.price, bar[4], ticker.last].forEach(near);
    await until('closed position', () => Object.values(plain.positions).flat().some((each) => each.contracts === 0));
    await awaitSameBook(plain, SYMBOL);
  },
}, Object.keys(plain.has).filter((name) => plain.has[name] && typeof plain[name] === 'function'),
[[/./, 'they are for other products or statistics, or variants of a method that is called']]);
