// ccxt, unmodified: only the hosts of its URLs are changed.
import assert from 'node:assert/strict';
import ccxt from 'ccxt';
import { awaitSameBook, client, SYMBOL } from './ccxt-client.js';
import { apiKey, noted, run, secret, until } from './harness.js';

const plain = client({ apiKey, secret });
const exchange = noted(plain);
// The library requires this before it opens a WebSocket without TLS.
await plain.loadHttpProxyAgent();
const tests = {
  async fetchTime() {
    assert(Math.abs(await exchange.fetchTime() - Date.now()) < 5000);
  },
  async loadMarkets() {
    const markets = await exchange.loadMarkets();
    assert.deepEqual(Object.keys(markets).sort(), ['BTC/USDT', 'ETH/USDT', 'SOL/USDC']);
    const market = markets[SYMBOL];
    assert.equal(market.precision.price, 0.01);
    assert.equal(market.precision.amount, 0.001);
    assert.equal(market.limits.amount.max, 100000);
    assert.equal(market.active, true);
    assert.equal(plain.currencies.SOL.code, 'SOL');
    assert.equal((await exchange.fetchMarkets()).length, 3);
    assert((await exchange.fetchCurrencies()).SOL);
    assert.equal((await exchange.fetchStatus()).status, 'ok');
  },
  async fees() {
    assert.equal((await exchange.fetchTradingFee(SYMBOL)).taker, 0.0005);
    assert.equal((await exchange.fetchTradingFees())[SYMBOL].taker, 0.0005);
    assert((await exchange.fetchTransactionFees()).withdraw);
    assert((await exchange.fetchDepositWithdrawFees()).SOL);
  },
  async fetchOrderBook() {
    const book = await exchange.fetchOrderBook(SYMBOL, 5);
    assert(book.bids.length > 0 && book.bids[0][0] < book.asks[0][0]);
    assert(book.nonce > 0);
    assert((await exchange.fetchL2OrderBook(SYMBOL)).asks.length > 0);
  },
  async fetchTicker() {
    const ticker = await exchange.fetchTicker(SYMBOL);
    assert(ticker.bid > 0 && ticker.ask > ticker.bid, JSON.stringify(ticker));
  },
  async fetchTickers() {
    assert.deepEqual(Object.keys(await exchange.fetchTickers([SYMBOL, 'BTC/USDT'])).sort(), ['BTC/USDT', SYMBOL]);
    assert.equal(Object.keys(await exchange.fetchTickers()).length, 3);
  },
  async fetchBidsAsks() {
    assert((await exchange.fetchBidsAsks())[SYMBOL].bid > 0);
  },
  async fetchBalance() {
    const balance = await exchange.fetchBalance();
    assert(balance.USDC.free > 0);
    assert(Math.abs(balance.USDC.total - balance.USDC.free - balance.USDC.used) < 1e-6);
  },
  async createMarketOrder() {
    const order = await exchange.createOrder(SYMBOL, 'market', 'buy', 0.1);
    assert.equal(order.status, 'closed');
    assert.equal(order.filled, 0.1);
    assert.equal(order.fee.currency, 'SOL');
    const trades = await exchange.fetchMyTrades(SYMBOL);
    assert.equal(trades.at(-1).order, order.id);
    assert.equal(trades.at(-1).takerOrMaker, 'taker');
    assert.equal((await exchange.fetchMyTrades(SYMBOL, order.timestamp - 1000, 1)).length, 1);
    assert.equal((await exchange.fetchOrderTrades(order.id, SYMBOL)).at(-1).order, order.id);
  },
  async fetchTrades() {
    const trades = await exchange.fetchTrades(SYMBOL, undefined, 5);
    assert(trades.length > 0 && trades[0].price > 0);
    const since = await exchange.fetchTrades(SYMBOL, trades.at(-1).timestamp);
    assert(since.some((trade) => trade.id === trades.at(-1).id));
    const plain = await exchange.fetchTrades(SYMBOL, undefined, 5, { method: 'publicGetTrades' });
    assert(plain[0].timestamp <= plain.at(-1).timestamp);
  },
  async fetchLastPrices() {
    assert((await exchange.fetchLastPrices([SYMBOL]))[SYMBOL].price > 0);
  },
  async fetchOHLCV() {
    const bars = await exchange.fetchOHLCV(SYMBOL, '1m', undefined, 10);
    assert(bars.length > 0);
    const [time, open, high, low, close] = bars.at(-1);
    assert(time % 60000 === 0 && high >= Math.max(open, close) && low <= Math.min(open, close));
  },
  async orderFromEntryToCancel() {
    const order = await exchange.createOrder(SYMBOL, 'limit', 'buy', 0.5, 42.5);
    assert.equal(order.status, 'open');
    assert.equal((await exchange.fetchOrder(order.id, SYMBOL)).price, 42.5);
    assert.equal((await exchange.fetchOrder(undefined, SYMBOL, { clientOrderId: order.clientOrderId })).id, order.id);
    assert((await exchange.fetchOpenOrders(SYMBOL)).some((open) => open.id === order.id));
    assert.equal((await exchange.cancelOrder(order.id, SYMBOL)).status, 'canceled');
    assert.equal((await exchange.fetchOrder(order.id, SYMBOL)).status, 'canceled');
    assert.equal((await exchange.fetchOrders(SYMBOL)).at(-1).id, order.id);
    assert((await exchange.fetchClosedOrders(SYMBOL)).length > 0);
  },
  async everyWayToEnterAnOrder() {
    const open = [
      await exchange.createLimitOrder(SYMBOL, 'buy', 0.5, 40), await exchange.createLimitBuyOrder(SYMBOL, 0.5, 40),
      await exchange.createLimitSellOrder(SYMBOL, 0.01, 9000), await exchange.createPostOnlyOrder(SYMBOL, 'limit', 'buy', 0.5, 40),
      await exchange.createStopOrder(SYMBOL, 'limit', 'sell', 0.01, 40, 41),
      await exchange.createStopLimitOrder(SYMBOL, 'sell', 0.01, 40, 41),
      await exchange.createTriggerOrder(SYMBOL, 'limit', 'sell', 0.01, 40, 41),
      await exchange.createStopLossOrder(SYMBOL, 'limit', 'sell', 0.01, 40, 41),
      await exchange.createTakeProfitOrder(SYMBOL, 'limit', 'sell', 0.01, 9000, 9000),
      await exchange.createTrailingPercentOrder(SYMBOL, 'limit', 'sell', 0.01, 40, 5, undefined,
        { stopLossOrTakeProfit: 'stopLoss' }),
      await exchange.createLimitOrderWs(SYMBOL, 'buy', 0.5, 40), await exchange.createOrderWs(SYMBOL, 'limit', 'buy', 0.5, 40),
    ];
    assert.equal(new Set(open.map((order) => order.id)).size, open.length);
    assert.equal((await exchange.fetchOpenOrdersWs(SYMBOL)).length, open.length);
    const edited = await exchange.editOrder(open[0].id, SYMBOL, 'limit', 'buy', 0.5, 39);
    const again = await exchange.editOrderWs(edited.id, SYMBOL, 'limit', 'buy', 0.5, 38);
    assert.equal((await exchange.fetchOrderWs(again.id, SYMBOL)).price, 38);
    assert.equal((await exchange.cancelOrderWs(again.id, SYMBOL)).status, 'canceled');
    assert.equal((await exchange.cancelAllOrdersWs(SYMBOL)).length, open.length - 1);
    assert((await exchange.fetchOrdersWs(SYMBOL)).length > open.length);
    assert((await exchange.fetchCanceledOrders(SYMBOL)).length >= open.length);
    assert((await exchange.fetchCanceledAndClosedOrders(SYMBOL)).length >= open.length);
  },
  async everyWayToTradeAtOnce() {
    for (const order of [await exchange.createMarketOrder(SYMBOL, 'buy', 0.1), await exchange.createMarketBuyOrder(SYMBOL, 0.1),
      await exchange.createMarketSellOrder(SYMBOL, 0.1), await exchange.createMarketOrderWithCost(SYMBOL, 'buy', 20),
      await exchange.createMarketBuyOrderWithCost(SYMBOL, 20), await exchange.createMarketOrderWs(SYMBOL, 'buy', 0.1)]) {
      assert.equal(order.status, 'closed', JSON.stringify(order));
    }
    assert((await exchange.fetchMyTradesWs(SYMBOL)).length >= 6);
    assert((await exchange.fetchTradesWs(SYMBOL)).length > 0);
    assert((await exchange.fetchOHLCVWs(SYMBOL, '1m')).length > 0);
    assert((await exchange.fetchBalanceWs()).info.balances.length > 0);
  },
  async watchOrderBook() {
    let cents = 0;
    const changing = setInterval(() => plain.createOrder(SYMBOL, 'limit', 'buy', 0.01, (3000 + (cents += 37) % 100) / 100,
      { timeInForce: 'GTC' }).catch(() => {}), 100);
    let nonce = 0;
    for (let i = 0; i < 30; i++) {
      const book = await exchange.watchOrderBook(SYMBOL);
      assert(book.nonce > nonce && book.bids[0][0] < book.asks[0][0]);
      nonce = book.nonce;
    }
    clearInterval(changing);
    await plain.cancelAllOrders(SYMBOL);
    await awaitSameBook(plain);
    assert((await exchange.watchOrderBookForSymbols([SYMBOL])).bids.length > 0);
    await exchange.unWatchOrderBook(SYMBOL);
  },
  async watchMarkets() {
    const buying = setInterval(() => plain.createOrder(SYMBOL, 'market', 'buy', 0.01).catch(() => {}), 300);
    try {
      assert((await exchange.watchTrades(SYMBOL))[0].price > 0);
      assert((await exchange.watchTradesForSymbols([SYMBOL]))[0].amount > 0);
      assert((await exchange.watchTicker(SYMBOL)).last > 0);
      assert((await exchange.watchTickers([SYMBOL]))[SYMBOL].last > 0);
      assert((await exchange.watchBidsAsks([SYMBOL]))[SYMBOL].bid > 0);
      assert((await exchange.watchOHLCV(SYMBOL, '1m'))[0][4] > 0);
      assert((await exchange.watchOHLCVForSymbols([[SYMBOL, '5m']]))[SYMBOL]['5m'][0][4] > 0);
      await exchange.unWatchTrades(SYMBOL);
      await exchange.unWatchTicker(SYMBOL);
      await exchange.unWatchOHLCV(SYMBOL, '1m');
    } finally {
      clearInterval(buying);
    }
  },
  async endStreams() {
    const buying = setInterval(() => plain.createOrder(SYMBOL, 'market', 'buy', 0.01).catch(() => {}), 300);
    try {
      for (const [name, argument] of [['OrderBookForSymbols', [SYMBOL]], ['TradesForSymbols', [SYMBOL]],
        ['OHLCVForSymbols', [[SYMBOL, '5m']]], ['Tickers', [SYMBOL]], ['BidsAsks', [SYMBOL]]]) {
        assert(await exchange[`watch${name}`](argument), name);
        await exchange[`unWatch${name}`](argument);
      }
    } finally {
      clearInterval(buying);
    }
  },
  async limitsAndSellByCost() {
    assert.equal((await exchange.fetchTradingLimits([SYMBOL]))[SYMBOL].max, 100000);
    assert((await exchange.fetchCurrenciesWs()).SOL);
    const sold = await exchange.createMarketSellOrderWithCost(SYMBOL, 20);
    assert(sold.filled > 0 && sold.cost <= 20);
  },
  async watchOrders() {
    const seen = [];
    const watching = (async () => {
      while (!seen.includes('canceled')) {
        seen.push(...(await exchange.watchOrders(SYMBOL)).filter((order) => order.price === 37).map((order) => order.status));
      }
    })();
    const balance = exchange.watchBalance();
    await until('subscription', () => Object.values(plain.clients).some((socket) => socket.subscriptions.spot));
    await new Promise((resolve) => setTimeout(resolve, 500));
    const order = await plain.createOrder(SYMBOL, 'limit', 'buy', 0.5, 37);
    await until('open order', () => seen.includes('open'));
    await plain.cancelOrder(order.id, SYMBOL);
    await watching;
    assert.deepEqual([...new Set(seen)], ['open', 'canceled']);
    assert((await balance).USDC.free > 0);
    const fills = exchange.watchMyTrades(SYMBOL);
    await plain.createOrder(SYMBOL, 'market', 'buy', 0.1);
    assert.equal((await fills)[0].takerOrMaker, 'taker');
  },
  async stopsAndPostOnly() {
    await exchange.createOrder(SYMBOL, 'limit', 'buy', 0.5, 42.5, { postOnly: true });
    const stop = await exchange.createOrder(SYMBOL, 'limit', 'sell', 0.01, 40, { stopLossPrice: 41 });
    assert.equal((await exchange.fetchOrder(stop.id, SYMBOL)).triggerPrice, 41);
    assert.equal((await exchange.cancelAllOrders(SYMBOL)).length, 2);
    assert.equal((await exchange.fetchOpenOrders(SYMBOL)).length, 0);
  },
  async errors() {
    const buy = (amount, price, params) => exchange.createOrder(SYMBOL, 'limit', 'buy', amount, price, params);
    await assert.rejects(buy(90000, 10000), ccxt.InsufficientFunds);
    await assert.rejects(buy(1, 99999, { postOnly: true }), ccxt.OrderImmediatelyFillable);
    await assert.rejects(exchange.cancelOrder('999999999', SYMBOL), ccxt.OrderNotFound);
    await assert.rejects(exchange.fetchOrder('999999999', SYMBOL), ccxt.OrderNotFound);
    await assert.rejects(exchange.publicGetDepth({ symbol: 'NOSUCH' }), ccxt.BadSymbol);
    await assert.rejects(exchange.privatePostOrder({ symbol: 'SOLUSDC', side: 'BUY', type: 'LIMIT', timeInForce: 'GTC',
      quantity: '1', price: '1.001' }), ccxt.InvalidOrder);
    await assert.rejects(client({ apiKey, secret: 'wrong' }).fetchBalance(), ccxt.AuthenticationError);
    await assert.rejects(client({ apiKey: 'unknown', secret }).fetchBalance(), ccxt.AuthenticationError);
    await assert.rejects(exchange.privateGetAccount({ timestamp: Date.now() - 70000 }), ccxt.InvalidNonce);
  },
};

const known = Object.entries(plain.has).filter(([name, has]) => has && /[a-z][A-Z]/.test(name) && typeof plain[name] === 'function')
  .map(([name]) => name);
await run(tests, known, [
  [/Funding|Greeks|Leverage|Liquidation|LongShort|Margin|Mark[OP]|Mark(Price)|OpenInterest|Option|Position|Premium|Settlement|Index|ADL|Borrow|Interest|ReduceOnly/, 'not for spot trading'],
  [/^(createOrders|editOrders|cancelOrders|fetchOpenOrder|fetchOrderBookWs|fetchTickerWs)$/, 'the library does this for contracts only'],
  [/Convert|Deposit|Withdraw|withdraw|transfer|Transfer|Ledger|TransactionFee$/, 'needs a chain (chains/ccxt-wallet.js), or is a part of /api/v1'],
  [/^watchOrdersForSymbols$/, 'the library does not implement it'],
]);
