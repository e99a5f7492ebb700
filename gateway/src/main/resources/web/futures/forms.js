// The dialogs of perpetuals: transfers, leverage and margin.

import { send } from '../attempts.js';
import { choice, numberField, review } from '../controls.js';
import { whenSent } from '../dialogs.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { changed, notify, state } from '../state.js';
import { t } from '../texts.js';
import { account, perpetuals, positionOf, refresh, walletOf } from './data.js';

/** @typedef {import('../margin.js').Row} Row */

/** @type {(label: unknown, action: () => unknown, name?: string) => unknown} */
export const button = (label, action, name) => html`<button type="button" aria-label=${name ? `${name}: ${label}` : nothing}
  ?disabled=${!state.user} @click=${action}>${label}</button>`;

/** The value of a field that other controls can set too. @param {string} value */
export function draft(value) {
  const field = { value, onValue(/** @type {string} */ next) {
    field.value = next;
    changed();
  } };
  return field;
}

/** @type {(title: string, content: () => unknown, action: (fields: Record<string, string>) => Promise<unknown>, subject?: string) => void} */
export const ask = (title, content, action, subject) => changed({ dialog: { title, subject, body: () =>
  html`<form @submit=${whenSent((fields) => action(fields).finally(refresh))}>${content()}
    <button type="submit" class="main">${t.confirm}</button></form>` } });

/** Sends a request, and says that it has been carried out. @param {import('../attempts.js').Request} request */
export async function carryOut(request) {
  await send(request);
  notify(t.carriedOut(request.label), 'good', request.subject);
}

/** The direction is chosen beside the amount, and a minus sign must not reverse it. @param {string} amount */
function positive(amount) {
  if (!(Number(amount) > 0)) {
    throw new Error(t.problems.zero);
  }
  return amount;
}

/** @param {string} asset */
export function askTransfer(asset) {
  const [sign, amount] = [draft(''), draft('')];
  const most = () => (sign.value ? walletOf(asset)?.withdrawable
    : state.own.balances.find((/** @type {Row} */ each) => each.asset === asset)?.available) ?? '0';
  ask(t.moveMargin, () => [html`<div @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => sign.onValue(target.value)}>${
    choice('sign', t.direction, [['', t.toFutures], ['-', t.toSpot]], sign.value)}</div>`,
  numberField({ name: 'amount', label: t.quantity, unit: asset, isRequired: true, ...amount }),
  button(`${t.maximum}: ${number(most())} ${asset}`, () => amount.onValue(most()))], async (fields) => {
    await carryOut({ kind: 'payment', subject: 'transfer', label: `${fields.sign ? t.toSpot : t.toFutures}, ${number(fields.amount)} ${asset}`,
      path: 'futures/transfer', body: { asset, amount: fields.sign + positive(fields.amount) } });
    changed({ problem: null });
  });
}

/** @type {(position: Row, asset: string) => void} */
export function askMargin({ market }, asset) {
  const subject = `margin ${market}`;
  let seen = { balance: '0', sequence: 0 };
  ask(t.margin, () => {
    seen = { balance: positionOf(market).isolated_balance ?? '0', sequence: account().event_sequence };
    return [review([[t.margin, `${number(seen.balance)} ${asset}`]]), choice('sign', t.direction, [['', t.addMargin], ['-', t.removeMargin]]),
      numberField({ name: 'amount', label: t.quantity, unit: asset, isRequired: true })];
  }, async ({ sign, amount }) => carryOut({ kind: 'margin', subject, label: `${sign ? t.removeMargin : t.addMargin}, ${number(amount)} ${asset}`,
    path: 'futures/margin', body: { market, amount: sign + positive(amount) }, seen: { isolated_balance: seen.balance }, sequence: seen.sequence }),
  subject);
}

/** @type {(name: string, label: string, body: Row) => Promise<unknown>} */
const set = (name, label, body) => send({ kind: 'setting', subject: `${name} ${body.market}`, label, path: `futures/${name}`, body });

/** @param {Row} position */
export function askLeverage({ market, leverage }) {
  const { brackets = [], quote } = perpetuals.get(market) ?? {};
  const wanted = draft(String(leverage));
  ask(t.leverage, () => [numberField({ name: 'leverage', label: t.leverage, unit: '×', isRequired: true, ...wanted }),
    html`<input type="range" min="1" max=${brackets[0]?.max_leverage ?? leverage} aria-label=${t.leverage} .value=${wanted.value}
      @input=${(/** @type {{target: HTMLInputElement}} */ { target }) => wanted.onValue(target.value)}>`,
    review(brackets.map((/** @type {Row} */ each) => [`${each.max_leverage}×`, `≤ ${number(each.notional_cap)} ${quote}`]), [t.leverageHint])],
  (fields) => set('leverage', `${t.leverage} ${fields.leverage}×`, { market, ...fields }));
}

/** @param {Row} position */
export const askMode = ({ market, margin_mode: mode }) => ask(t.marginMode,
  () => [choice('margin_mode', t.marginMode, Object.entries(t.marginModes), mode), html`<p>${t.marginModeHint}</p>`],
  (fields) => set('margin-mode', t.marginMode, { market, ...fields }));

/** @type {(asset: string, use: (value: number) => void) => void} */
export const askValue = (asset, use) => ask(t.byValue(asset), () => numberField({ name: 'value', label: t.value, unit: asset, isRequired: true }),
  async ({ value }) => use(Number(value)));
