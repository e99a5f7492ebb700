import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decimalsFor, marketFor } from '../../main/resources/web/operator/proposal.js';

test('the decimals leave room for ten times the supply', () => {
  assert.deepEqual(['21000000', '120000000', '100000000000', '589000000000000', '1'.padEnd(19, '0')].map(decimalsFor), [10, 9, 6, 2, -1]);
});

test('one step at one tick is a whole number of minor units', () => {
  const grid = (...terms) => Object.values(marketFor(...terms)).slice(0, 3).join(' ');
  assert.equal(grid(92_345.67, 10, 6), '1 0.000001 92346');
  assert.equal(grid(0.000_012_34, 2, 10), '0.000000001 100 0.00001234');
  assert.equal(grid(150, 9, 2), '0.01 1 150');
  assert.equal(grid(14_000_000, 8, 0), '1000 0.001 14000000');
});
