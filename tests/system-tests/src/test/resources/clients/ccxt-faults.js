// Tests ccxt streams while the leader and the gateway fail. The program retries after network errors, as the ccxt manual advises,
// until a marker file signals that the faults are over.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import ccxt from 'ccxt';
import { awaitSameBook, client, SYMBOL } from './ccxt-client.js';
import { apiKey, secret, until } from './harness.js';

const PRICE = 37.77;
const PAUSE_MS = 200;
const OVER = new URL('faults-are-over', import.meta.url);

const exchange = client({ apiKey, secret });
await exchange.loadHttpProxyAgent();
await exchange.loadMarkets();
const problems = [];

function note(name, error) {
  if (!(error instanceof ccxt.NetworkError)) {
    problems.push(`${name}: ${error.stack}`);
  }
}

/** While the port is closed, the library also rejects its internal promises. */
process.on('unhandledRejection', (error) => note('library', error));

async function goOnAfter(name, error) {
  note(name, error);
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
}

/** Watches a stream until the program ends. Returns one list of received values per connection. */
function watch(name, valuesOf) {
  const connections = [[]];
  (async () => {
    for (;;) {
      try {
        connections.at(-1).push(...valuesOf(await exchange[name](SYMBOL)));
      } catch (error) {
        connections.push([]);
        await goOnAfter(name, error);
      }
    }
  })();
  return connections;
}

const books = watch('watchOrderBook', (book) => [book.nonce]);
const trades = watch('watchTrades', (all) => all.map((trade) => Number(trade.id)));
const orders = watch('watchOrders', (all) =>
  all.filter((order) => order.price === PRICE && order.status === 'canceled').map((order) => order.id));

/** Ids of orders whose end the exchange has acknowledged. */
const ended = [];

async function trade() {
  try {
    const order = await exchange.createOrder(SYMBOL, 'limit', 'buy', 0.01, PRICE);
    await exchange.cancelOrder(order.id, SYMBOL);
    ended.push(order.id);
    await exchange.createOrder(SYMBOL, 'market', 'buy', 0.01);
  } catch (error) {
    await goOnAfter('trade', error);
  }
}

await until('subscription to orders', async () => {
  await trade();
  return orders.flat().length > 0;
});
while (!existsSync(OVER)) {
  await trade();
}
const count = ended.length;
await until('update after the faults', async () => {
  await trade();
  return orders.at(-1).some((id) => ended.indexOf(id) >= count);
});
await awaitSameBook(exchange);

assert.deepEqual(problems, []);
for (const ids of orders.filter((each) => each.length > 0)) {
  const expected = ended.slice(ended.indexOf(ids.find((id) => ended.includes(id))), ended.indexOf(ids.at(-1)) + 1);
  assert.deepEqual(expected.filter((id) => !ids.includes(id)), [], 'updates of orders are missing');
}
for (const ids of trades) {
  assert.deepEqual(ids, ids.map((id, i) => ids[0] + i), 'trades are missing');
}
for (const nonces of books) {
  assert(nonces.every((nonce, i) => i === 0 || nonce >= nonces[i - 1]), 'the book went back');
}
// Fetch the orders that closed while there was no connection.
const missed = ended.filter((id) => !orders.flat().includes(id));
for (const id of missed) {
  assert.equal((await exchange.fetchOrder(id, SYMBOL)).status, 'canceled');
}
// A cancel may have failed during a fault.
for (const order of await exchange.fetchOpenOrders(SYMBOL)) {
  await exchange.cancelOrder(order.id, SYMBOL);
}
console.log(`${ended.length} orders, ${trades.flat().length} trades and ${books.flat().length} books watched over ` +
  `${orders.filter((each) => each.length > 0).length} connections; ${missed.length} orders ended between them`);
process.exit(0);
