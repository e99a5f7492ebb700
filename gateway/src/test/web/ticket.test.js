import assert from 'node:assert/strict';
import { test } from 'node:test';
import { emptyTicket, estimate, exitsOf, firstOrder, orderOf, shareOf, ticketWarnings } from '../../main/resources/web/ticket.js';

const MARKET = { symbol: 'SOL_USDC', base: 'SOL', quote: 'USDC', tick_size: '0.01', step_size: '0.001', maker_fee_ppm: 200,
  taker_fee_ppm: 500 };
const NOW = Date.parse('2026-12-17T22:00:00Z');
const LEVELS = { asks: [[15000n, 2000n], [15100n, 5000n]], bids: [[14900n, 3000n]] };
const BOOK = { levels: (side) => LEVELS[side] };
const ticket = (fields) => ({ ...emptyTicket(MARKET), ...fields });
const order = (fields) => orderOf(ticket(fields), MARKET, NOW);

test('a price far through the book is noticed, one far away from it is not', () => {
  const far = (side, price) => ticketWarnings(ticket({ side, price, quantity: '1' }), MARKET, BOOK).some(({ isSerious }) => isSerious);
  assert.deepEqual([far('BUY', '1500'), far('BUY', '157.51'), far('SELL', '14.9')], [true, true, true]);
  assert.deepEqual([far('BUY', '157.5'), far('BUY', '15'), far('SELL', '1490'), far('SELL', '')], [false, false, false, false]);
});

test('options are sent only with the orders that show them', () => {
  const all = { quantity: '2', pricing: 'PRIMARY_PEG', offset: '3', minimum: '1', activation: '140', trail: '1' };
  const common = { market: 'SOL_USDC', side: 'BUY', quantity: '2', type: 'LIMIT', time_in_force: 'GTC' };
  assert.deepEqual(order(all).order, { ...common, pricing: 'PRIMARY_PEG', peg_offset: 3 });
  assert.deepEqual(order({ ...all, pricing: 'SLIDE', price: '150', timeInForce: 'IOC' }).order,
    { ...common, price: '150', time_in_force: 'IOC', minimum_quantity: '1' });
  assert.deepEqual(order({ ...all, pricing: 'SLIDE', price: '150', postOnly: true }).order,
    { ...common, type: 'LIMIT_MAKER', price: '150', pricing: 'SLIDE' });
  assert.deepEqual(order({ ...all, kind: 'TRAILING_STOP' }).order, { ...common, type: 'STOP_LOSS', trailing_delta: 100, stop_price: '140' });
});

test('in an auction an order is valued at its limit, not at the book', () => {
  const { average, now } = estimate(ticket({ price: '155', quantity: '1' }), { ...MARKET, state: 'AUCTION' }, BOOK);
  assert.deepEqual([average, now], [15500n, 0n]);
});

test('each kind of order has the fields of its kind and no other', () => {
  const all = { price: '150', quantity: '2.50', stop: '149', trail: '1.25', amount: '12.5', display: '' };
  const common = { market: 'SOL_USDC', side: 'BUY', quantity: '2.5' };
  const expected = {
    LIMIT: { type: 'LIMIT', price: '150', time_in_force: 'GTC' },
    MARKET: { type: 'MARKET' },
    STOP_LOSS: { type: 'STOP_LOSS', stop_price: '149', time_in_force: 'GTC' },
    STOP_LOSS_LIMIT: { type: 'STOP_LOSS_LIMIT', stop_price: '149', price: '150', time_in_force: 'GTC' },
    TAKE_PROFIT: { type: 'TAKE_PROFIT', stop_price: '149', time_in_force: 'GTC' },
    TAKE_PROFIT_LIMIT: { type: 'TAKE_PROFIT_LIMIT', stop_price: '149', price: '150', time_in_force: 'GTC' },
    TRAILING_STOP: { type: 'STOP_LOSS', trailing_delta: 125, time_in_force: 'GTC' },
  };
  for (const [kind, fields] of Object.entries(expected)) {
    assert.deepEqual(order({ ...all, kind }).order, { ...common, ...fields }, kind);
  }
  assert.deepEqual(order({ ...all, kind: 'MARKET', isByAmount: true }).order,
    { market: 'SOL_USDC', side: 'BUY', type: 'MARKET', quote_quantity: '12.5' });
  assert.equal(order({ ...all, kind: 'MARKET', isByAmount: true, side: 'SELL' }).order.quantity, '2.5');
});

test('terms: post only, hidden quantity, expiry, self-trade prevention', () => {
  const limit = { price: '150', quantity: '2' };
  assert.equal(order({ ...limit, postOnly: true, timeInForce: 'IOC' }).order.type, 'LIMIT_MAKER');
  assert.equal(order({ ...limit, postOnly: true, timeInForce: 'IOC' }).order.time_in_force, 'GTC');
  assert.equal(order({ ...limit, display: '0.5' }).order.display_quantity, '0.5');
  assert.equal(order({ ...limit, display: '0.5', timeInForce: 'FOK' }).order.display_quantity, undefined);
  assert.equal(order({ ...limit, stp: 'EXPIRE_BOTH' }).order.stp_mode, 'EXPIRE_BOTH');
  assert.equal(order({ ...limit, timeInForce: 'GTD', expires: '2026-12-18T00:00:00Z' }).order.expire_time, NOW + 7_200_000);
  assert.deepEqual(order({ ...limit, timeInForce: 'GTD', expires: '2026-12-17T00:00:00Z' }), { field: 'expires', problem: 'past' });
});

test('what is wrong is said at its field, and nothing is rounded', () => {
  assert.deepEqual(order({ price: '', quantity: '1' }), { field: 'price', problem: 'missing' });
  assert.deepEqual(order({ price: '150', quantity: '' }), { field: 'quantity', problem: 'missing' });
  assert.equal(order({ price: '150.001', quantity: '1' }).problem, 'offGrid');
  assert.equal(order({ price: '1,500', quantity: '1' }).problem, 'notANumber');
  assert.equal(order({ price: '150', quantity: '0.000' }).problem, 'zero');
  assert.equal(order({ price: '150', quantity: '1e3' }).problem, 'notANumber');
});

test('value and average price come from the book', () => {
  const market = estimate(ticket({ kind: 'MARKET', quantity: '4' }), MARKET, BOOK);
  assert.equal(market.value, 15000n * 2000n + 15100n * 2000n);
  assert.equal(market.average, 15050n);
  assert.equal(market.isThin, false);
  assert.equal(estimate(ticket({ kind: 'MARKET', quantity: '100' }), MARKET, BOOK).isThin, true);

  const sale = estimate(ticket({ kind: 'MARKET', side: 'SELL', quantity: '1' }), MARKET, BOOK);
  assert.equal(sale.value, 14900n * 1000n);

  const limit = estimate(ticket({ price: '150.5', quantity: '4' }), MARKET, BOOK);
  assert.equal(limit.now, 2000n);
  assert.equal(limit.value, 15000n * 2000n + 15050n * 2000n);
  assert.equal(estimate(ticket({ price: '', quantity: '4' }), MARKET, BOOK).value, null);
});

test('a share of the largest order is rounded down to its step', () => {
  assert.equal(shareOf(100, '1000.999999', 3, 1n), 1000999n);
  assert.equal(shareOf(50, '1.235', 3, 1n), 617n);
  assert.equal(shareOf(75, '2', 3, 200n), 1400n);
});

test('take profit and stop close the entry, and one cancels the other', () => {
  const exits = (fields) => exitsOf(ticket({ price: '150', quantity: '2', ...fields }), MARKET);
  const stop = { side: 'SELL', quantity: '2', type: 'STOP_LOSS', stop_price: '140' };
  assert.deepEqual(exits({}).exits, []);
  assert.deepEqual(exits({ profit: '165', loss: '140' }).exits,
    [{ side: 'SELL', quantity: '2', type: 'LIMIT_MAKER', price: '165' }, stop]);
  assert.deepEqual(exits({ profit: '165' }).exits, [{ side: 'SELL', quantity: '2', type: 'LIMIT', price: '165' }]);
  assert.deepEqual(exits({ loss: '140' }).exits, [stop]);
  assert.equal(exits({ side: 'SELL', profit: '140', loss: '165' }).exits[1].side, 'BUY');
  assert.equal(exits({ profit: '149' }).exits.length, 1);
  assert.deepEqual(exits({ loss: '150.001' }), { field: 'loss', problem: 'offGrid', values: '0.01' });
  assert.equal(exits({ kind: 'MARKET', price: '', loss: '140' }).exits.length, 1);
  assert.deepEqual(exits({ kind: 'MARKET', isByAmount: true, amount: '9', loss: '140' }).exits, []);
});

test('of a pair one is a limit and the other a stop beyond the market', () => {
  const pair = { kind: 'OCO', side: 'SELL', price: '165', stop: '140', quantity: '2', timeInForce: 'IOC', display: '1' };
  assert.deepEqual(order(pair).order, { market: 'SOL_USDC', side: 'SELL', type: 'LIMIT_MAKER', price: '165', quantity: '2' });
  assert.deepEqual(exitsOf(ticket(pair), MARKET),
    { listType: 'OCO', exits: [{ side: 'SELL', quantity: '2', type: 'STOP_LOSS', stop_price: '140' }] });
  assert.equal(exitsOf(ticket({ ...pair, stop: '' }), MARKET).problem, 'missing');
});

test('a linked order on the unusual side is pointed out on spot, and left to the exchange in a perpetual', () => {
  const kinds = (fields) => ticketWarnings(ticket({ price: '150', quantity: '2', ...fields }), MARKET, BOOK).map(({ kind }) => kind);
  assert.deepEqual([{ profit: '149' }, { side: 'SELL', loss: '140' }, { profit: '165', loss: '140' }, { market: 'A_B-PERP', profit: '149' }].map(kinds),
    [['wrongSide'], ['wrongSide'], [], []]);
  assert.deepEqual([{ kind: 'OCO', side: 'SELL', stop: '166' }, { kind: 'OCO', stop: '140' }, { kind: 'OCO', stop: '166' }].map(kinds),
    [['wrongPair'], ['wrongPair'], []]);
});

test('the first order is small and trades at once', () => {
  const market = { ...MARKET, min_quantity: '0.001' };
  assert.deepEqual(firstOrder(market, BOOK), { price: '150.00', quantity: '0.666' });
  assert.equal(firstOrder({ ...market, min_quantity: '2' }, BOOK).quantity, '2');
  assert.equal(firstOrder(market, { levels: () => [] }), null);
});
