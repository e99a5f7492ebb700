// The dialogs of perpetuals: transfers, leverage, margin, and take profit with stop loss.

import { api, newId, own } from '../api.js';
import { choice, numberField, review } from '../controls.js';
import { whenSent } from '../dialogs.js';
import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { exitOf, exitOrder } from '../margin.js';
import { changed, state } from '../state.js';
import { t } from '../texts.js';
import { perpetuals, refresh, walletOf } from './data.js';

/** @typedef {import('../margin.js').Row} Row */

export const EXITS = Object.entries({ TAKE_PROFIT: t.exitProfit, STOP_LOSS: t.exitLoss });

/** @type {(title: string, content: () => unknown, action: (fields: Record<string, string>) => Promise<unknown>) => void} */
const ask = (title, content, action) => changed({ dialog: { title, body: () =>
  html`<form @submit=${whenSent((fields) => action(fields).finally(refresh))}>${content()}
    <button type="submit" class="main">${t.confirm}</button></form>` } });

/** @type {(asset: string, inward: string, outward: string) => unknown[]} */
const amountFields = (asset, inward, outward) => [choice('sign', t.direction, [['', inward], ['-', outward]]),
  numberField({ name: 'amount', label: t.quantity, unit: asset, isRequired: true })];

/** @param {string} asset */
export function askTransfer(asset) {
  const key = newId();
  const spot = () => state.own.balances.find((/** @type {Row} */ each) => each.asset === asset)?.available ?? '0';
  ask(t.moveMargin, () => [amountFields(asset, t.toFutures, t.toSpot),
    review([[t.toFutures, `≤ ${number(spot())}`], [t.toSpot, `≤ ${number(walletOf(asset)?.withdrawable ?? '0')}`]])],
  ({ sign, amount }) => own.post('futures/transfer', { asset, amount: sign + amount, idempotency_key: key }));
}

/** @type {(position: Row, asset: string) => void} */
export const askMargin = ({ market }, asset) => ask(t.margin, () => amountFields(asset, t.addMargin, t.removeMargin),
  ({ sign, amount }) => own.post('futures/margin', { market, amount: sign + amount }));

/** @param {Row} position */
export function askLeverage({ market, leverage }) {
  const { brackets = [], quote } = perpetuals.get(market) ?? {};
  ask(t.leverage, () => [numberField({ name: 'leverage', label: t.leverage, unit: '×', value: String(leverage), isRequired: true }),
    review(brackets.map((/** @type {Row} */ each) => [`${each.max_leverage}×`, `≤ ${number(each.notional_cap)} ${quote}`]), [t.leverageHint])],
  (fields) => own.post('futures/leverage', { market, ...fields }));
}

/** @param {Row} position */
export const askMode = ({ market, margin_mode: mode }) => ask(t.marginMode,
  () => [choice('margin_mode', t.marginMode, Object.entries(t.marginModes), mode), html`<p>${t.marginModeHint}</p>`],
  (fields) => own.post('futures/margin-mode', { market, ...fields }));

/** @param {Row} position @param {string} asset */
export function askExits(position, asset) {
  const present = (/** @type {string} */ type) => exitOf(state.own.orders, position, type);
  const fields = EXITS.map(([name, label]) => ({ name, label, unit: asset, hint: t.optional, value: present(name)?.stop_price }));
  ask(t.exits, () => [fields.map(numberField), review([[t.entryPrice, number(position.entry_price)],
    [t.liquidationPrice, number(position.liquidation_price)]]), html`<p>${t.positionExitsHint}</p>`], async (prices) => {
    for (const [type] of EXITS.filter(([each]) => prices[each] !== (present(each)?.stop_price ?? ''))) {
      const old = present(type);
      // The new order comes first, so that a rejection leaves the position protected.
      if (prices[type]) {
        await api.createOrder(exitOrder(position, type, prices[type]));
      }
      if (old) {
        await api.cancelOrder(old.order_id);
      }
    }
  });
}
