// A client of ccxt whose URLs lead to the exchange of the test.
import ccxt from 'ccxt';
import { socketUrl, until, url } from './harness.js';

export const SYMBOL = 'SOL/USDC';
const LEVELS = 20;

function moved(address) {
  return typeof address !== 'string' ? Object.fromEntries(Object.entries(address).map(([name, each]) => [name, moved(each)])) :
    address.replace(/^(https|wss):\/\/[^/]+/, (whole, scheme) => (scheme === 'wss' ? socketUrl : url));
}

export function client(options, name = 'binance') {
  const exchange = new ccxt.pro[name](options);
  exchange.urls.api = moved(exchange.urls.api);
  return exchange;
}

/** Waits until the book that watchOrderBook builds from updates equals the exchange's book. */
export async function awaitSameBook(exchange, symbol = SYMBOL) {
  await until('same book', async () => {
    const now = await exchange.fetchOrderBook(symbol, LEVELS);
    const built = exchange.orderbooks[symbol];
    return built.nonce === now.nonce && JSON.stringify(built.bids.slice(0, LEVELS)) === JSON.stringify(now.bids);
  });
}
