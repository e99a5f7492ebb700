import assert from 'node:assert/strict';
import { test } from 'node:test';
import { warningsOf } from '../../main/resources/web/review.js';

const MARKET = { bid: '1499', ask: '1501', last: '1500' };
const warnings = (order, market = MARKET) => warningsOf(order, market).map(({ kind, isSerious }) => kind + (isSerious ? '!' : '')).join();

test('a price through the book needs a confirmation, also if that side is empty', () => {
  assert.equal(warnings({ side: 'SELL', price: '2.2' }), 'far!');
  assert.equal(warnings({ side: 'SELL', price: '2.2' }, { last: '1500' }), 'far!');
  assert.equal(warnings({ side: 'BUY', price: '1577' }), 'far!');
  assert.equal(warnings({ side: 'BUY', price: '1576' }), '');
  assert.equal(warnings({ side: 'BUY', price: '1577' }, { ...MARKET, isAuction: true }), '');
  assert.equal(warnings({ side: 'BUY', price: '1577' }, {}), '');
});

test('a distant limit is pointed out, and a distant trigger needs a confirmation', () => {
  assert.equal(warnings({ side: 'BUY', price: '1.5' }), 'distant');
  assert.equal(warnings({ side: 'SELL', stop: '1.4' }), 'distant!');
  assert.equal(warnings({ side: 'SELL', stop: '1400', price: '1390' }), '');
  assert.equal(warnings({ side: 'SELL', stop: '1400', price: '1.39' }), 'far!');
  assert.equal(warnings({ side: 'BUY', price: '1490', exits: ['1600', '1.4'] }), 'distant!');
});
