import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countdown, holdings, onStep } from '../../main/resources/web/margin.js';

test('a quantity is rounded down, but loses no step to binary fractions', () => {
  assert.deepEqual([onStep(0.3, '0.1'), onStep(0.0149, '0.005'), onStep(-1, '1')], ['0.3', '0.01', '0']);
});

test('the countdown stops at zero', () => assert.deepEqual([countdown(3_723_000), countdown(-5)], ['01:02:03', '00:00:00']));

test('a total includes isolated margin and all open profit, and is missing while the futures are unknown', () => {
  const spot = [{ asset: 'USDC', available: '10', locked: '5' }];
  const account = { wallets: [{ asset: 'USDC', wallet_balance: '871.37' }, { asset: 'USDT', wallet_balance: '1000000' }], positions: [
    { market: 'BTC_USDC-PERP', isolated_balance: '4101.52', unrealised_profit: '-2.89' },
    { market: 'ETH_USDC-PERP', isolated_balance: '0', unrealised_profit: '30' }] };
  assert.deepEqual(holdings(spot, account).map((row) => [row.futures, row.total]), [['5000', '5015'], ['1000000', '1000000']]);
  assert.equal(holdings(spot, null)[0].total, undefined);
});
