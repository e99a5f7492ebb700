import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isStopTooLate, marginRatio, priceForReturn, profitAt, returnAt } from '../../main/resources/web/futures/risk.js';

// The example of docs/clients/perpetuals.md
const NONE = { market: 'A_B-PERP', position_quantity: '0', margin_mode: 'CROSS', leverage: 10 };
const LONG = { ...NONE, position_quantity: '2000', entry_price: '100', mark_price: '100', maintenance_margin: '7500' };
const ISOLATED = { ...LONG, margin_mode: 'ISOLATED', isolated_balance: '20000', unrealised_profit: '0' };

const account = (...positions) => ({ wallets: [{ asset: 'B', equity: '25000' }], positions });

test('only the other cross positions of the asset use the same margin', () => {
  const others = [{ ...LONG, market: 'C_B-PERP' }, { ...LONG, market: 'A_D-PERP' }, { ...ISOLATED, market: 'E_B-PERP' }];
  assert.deepEqual([marginRatio(LONG, account(LONG, ...others)), marginRatio(ISOLATED, account(ISOLATED))], [60, 37.5]);
});

test('a short gains when the price falls', () => {
  const short = { ...LONG, position_quantity: '-2000' };
  assert.deepEqual([priceForReturn(short, 50), Math.round(returnAt(short, 95)), profitAt(short, 95)], [95, 50, 10_000]);
});

test('a stop beyond the liquidation price protects nobody', () => {
  assert.deepEqual([[true, 70, 87], [true, 88, 87], [false, 111, 110], [false, 109, 110], [false, 109, 0], [true, 0, 87]]
    .map((each) => isStopTooLate(...each)), [true, false, true, false, false, false]);
});
