// @binance/derivatives-trading-usds-futures, unmodified. The lists of fields include those that hummingbot reads.
import assert from 'node:assert/strict';
import { DerivativesTradingUsdsFutures } from '@binance/derivatives-trading-usds-futures';
import { apiKey, inbox, methodsOf, noted, run, secret, socketUrl, url } from './harness.js';
import { assertComplete } from './usds-models.js';

const symbol = 'BTCUSDC';
const client = new DerivativesTradingUsdsFutures({
  configurationRestAPI: { apiKey, apiSecret: secret, basePath: url, timeout: 20_000 },
  configurationWebsocketAPI: { apiKey, apiSecret: secret, wsURL: `${socketUrl}/ws-fapi/v1` },
  configurationWebsocketStreams: { wsURL: socketUrl },
});
const rest = noted(client.restAPI);
const socket = noted(await client.websocketAPI.connect());
const streams = noted(await client.websocketStreams.connect());
const BID = { symbol, side: 'BUY', type: 'LIMIT', timeInForce: 'GTX', quantity: 0.001, price: 80_000 };
const heard = inbox();

async function data(call) {
  const answer = await call;
  return typeof answer.data === 'function' ? answer.data() : answer.data;
}

const has = (value, names) => names.split(' ').forEach((name) => assert(JSON.stringify(value).includes(`"${name}":`), `${name} in ${JSON.stringify(value)}`));

await run({
  async streams() {
    const { listenKey } = await data(rest.startUserDataStream());
    [streams.userData(listenKey), streams.aggregateTradeStreams({ symbol }), streams.diffBookDepthStreams({ symbol }),
      streams.individualSymbolBookTickerStreams({ symbol }), streams.markPriceStream({ symbol })].forEach((stream) => stream.on('message', heard.add));
    has(await heard.first('mark', (event) => event.e === 'markPriceUpdate'), 's i p T r');
    await rest.changeMarginType({ symbol, marginType: 'CROSSED' }).catch((error) => assert.match(error.message, /No need to change/));
    assert.equal((await data(rest.changeInitialLeverage({ symbol, leverage: 5 }))).leverage, 5);
    has(await data(rest.newOrder({ symbol, side: 'SELL', type: 'MARKET', quantity: 0.002 })), 'orderId updateTime');
    for (const [kind, names] of Object.entries({ ORDER_TRADE_UPDATE: 'c t N n ps i T L l X', ACCOUNT_UPDATE: 'B wb cw P ps pa up ep',
      aggTrade: 's m a E p q', depthUpdate: 's pu u U b a', bookTicker: 'b B a A' })) {
      has(await heard.first(kind, (event) => event.e === kind && event.o?.x !== 'NEW'), names);
    }
  },
  async orders() {
    await rest.testOrder(BID);
    await rest.testOrder({ ...BID, price: 20000 });
    const { orderId } = await data(socket.newOrder({ ...BID, newClientOrderId: 'one' }));
    assert.equal(Number((await data(rest.modifyOrder({ symbol, orderId, side: 'BUY', quantity: 0.002, price: 80_001 }))).price), 80_001);
    has(await data(rest.queryOrder({ symbol, origClientOrderId: 'one' })), 'updateTime status clientOrderId orderId');
    assert.equal((await data(rest.cancelOrder({ symbol, origClientOrderId: 'one' }))).status, 'CANCELED');
    await assert.rejects(rest.cancelOrder({ symbol, orderId }), /Unknown order sent/);
    await assert.rejects(rest.queryOrder({ symbol, origClientOrderId: 'none' }), /Order does not exist/);
    const [first] = await data(rest.placeMultipleOrders({ batchOrders: [BID, BID] }));
    await rest.cancelMultipleOrders({ symbol, orderIdList: [first.orderId] });
    assert.equal((await data(rest.currentAllOpenOrders({ symbol }))).length, 1);
    await rest.cancelAllOpenOrders({ symbol });
    const { algoId } = await data(rest.newAlgoOrder({ algoType: 'CONDITIONAL', symbol, side: 'BUY', type: 'STOP_MARKET', triggerPrice: 120_000, closePosition: 'true' }));
    assert.equal((await data(rest.queryAlgoOrder({ algoId }))).algoStatus, 'NEW');
    await rest.cancelAlgoOrder({ algoId });
    await heard.first('cancelled stop', (event) => event.e === 'ALGO_UPDATE' && event.o.X === 'CANCELED');
  },
  async queries() {
    for (const [method, names] of Object.entries({
      checkServerTime: 'serverTime', exchangeInformation: 'pair contractType status marginAsset minQty stepSize tickSize notional',
      orderBook: 'lastUpdateId bids asks', ticker24hrPriceChangeStatistics: 'lastPrice', markPrice: 'indexPrice markPrice nextFundingTime lastFundingRate',
      accountInformationV2: 'assets availableBalance walletBalance', accountInformationV3: 'totalMaintMargin', futuresAccountBalanceV3: 'crossUnPnl',
      positionInformationV2: 'positionSide unRealizedProfit entryPrice positionAmt leverage', positionInformationV3: 'liquidationPrice',
      accountTradeList: 'orderId positionSide commissionAsset commission id time price qty quoteQty', getIncomeHistory: 'income time',
      getCurrentPositionMode: 'dualSidePosition', futuresAccountConfiguration: 'canTrade', symbolConfiguration: 'maxNotionalValue',
      notionalAndLeverageBrackets: 'cum', userCommissionRate: 'takerCommissionRate', positionAdlQuantileEstimation: 'adlQuantile',
      allOrders: 'avgPrice', queryAllAlgoOrders: 'algoStatus', recentTradesList: 'qty', oldTradesLookup: 'qty', openInterest: 'openInterest',
    })) {
      has(await data(rest[method]({ symbol })), names);
    }
    assert.equal((await data(socket.positionInformationV2({ symbol })))[0].positionAmt, '-0.002');
    await rest.keepaliveUserDataStream();
    await rest.closeUserDataStream();
  },
  async documentedResponses() {
    const results = [];
    const call = async (method, more = {}) => {
      results.push([method, await data(rest[method]({ symbol, ...more }))]);
      return results.at(-1)[1];
    };
    const { orderId } = await call('newOrder', BID);
    const { algoId } = await call('newAlgoOrder', { algoType: 'CONDITIONAL', side: 'BUY', type: 'STOP_MARKET', triggerPrice: 120_000, quantity: 0.001 });
    await call('testOrder', BID);
    await call('modifyOrder', { orderId, side: 'BUY', quantity: 0.002, price: 80_001 });
    for (const method of `exchangeInformation orderBook recentTradesList oldTradesLookup compressedAggregateTradesList markPrice openInterest
      ticker24hrPriceChangeStatistics symbolPriceTicker symbolPriceTickerV2 symbolOrderBookTicker getFundingRateInfo openInterestStatistics
      takerBuySellVolume queryInsuranceFundBalanceSnapshot continuousContractKlineCandlestickData accountInformationV2 accountInformationV3
      futuresAccountBalanceV2 futuresAccountBalanceV3 futuresAccountConfiguration symbolConfiguration notionalAndLeverageBrackets
      getBnbBurnStatus queryUserRateLimit positionAdlQuantileEstimation getIncomeHistory allOrders queryAllAlgoOrders currentAllOpenOrders
      currentAllAlgoOpenOrders positionInformationV2 positionInformationV3 autoCancelAllOpenOrders accountTradeList userCommissionRate`.split(/\s+/)) {
      await call(method, { period: '5m', pair: symbol, contractType: 'PERPETUAL', interval: '1m', countdownTime: 0 });
    }
    for (const method of ['queryOrder', 'queryCurrentOpenOrder', 'queryAlgoOrder', 'cancelOrder', 'cancelAlgoOrder']) {
      await call(method, { orderId, algoId });
    }
    assertComplete(results);
  },
  async documentedStreams() {
    const connection = await new DerivativesTradingUsdsFutures({ configurationWebsocketStreams: { wsURL: socketUrl } }).websocketStreams.connect();
    const terms = { symbol, pair: symbol.toLowerCase(), contractType: 'perpetual', interval: '1m', levels: 5 };
    const methods = `aggregateTradeStreams allMarketMiniTickersStream allMarketTickersStreams continuousContractKlineCandlestickStreams
      contractInfoStream individualSymbolMiniTickerStream individualSymbolTickerStreams klineCandlestickStreams markPriceStream
      markPriceStreamForAllMarket allBookTickersStream diffBookDepthStreams individualSymbolBookTickerStreams partialBookDepthStreams`.split(/\s+/);
    assertComplete(await Promise.all(methods.map((method) => new Promise((resolve) => {
      connection[method](terms).on('message', (event) => resolve([method, event]));
    }))));
  },
}, [client.restAPI, streams].flatMap((each) => methodsOf(each)), [[/./, 'they are for other products or statistics, or ccxt calls their routes']]);
