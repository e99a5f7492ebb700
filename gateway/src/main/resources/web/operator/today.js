// The first view: what needs an operator, and how the day is going.

import { balance } from '../assets.js';
import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { get, PAGE } from './panel.js';
import { pendingWithdrawals } from './payments.js';
import { say } from './say.js';

/**
 * @typedef {import('./panel.js').Row} Row
 * @typedef {{title: string, view: string, read: () => Promise<{value: unknown, needsCare?: boolean}>}} Tile
 */

const DAY_MS = 86_400_000;

const open = (/** @type {Row[]} */ rows) => ({ value: rows.length < PAGE ? rows.length : `${PAGE}+`, needsCare: rows.length > 0 });

/** @param {Row[]} assets */
function waiting(assets) {
  const value = assets.reduce((sum, row) => sum + row.waiting_bookings, 0);
  return { value, needsCare: value > 0 };
}

/** @param {Row} report @param {string} field */
function sums(report, field) {
  const days = report.asset_days.filter((/** @type {Row} */ day) => Number(day[field]));
  return { value: days.length ? days.map((/** @type {Row} */ day) => html`<span>${balance(day[field], day.asset)} ${day.asset}</span>`) : 0 };
}

/** @param {Row} cluster */
function health({ health: own, members, gateways }) {
  const isWell = [own, ...gateways.map((/** @type {Row} */ each) => each.health)].every((each) => each?.status === 'ok') &&
    members.every((/** @type {Row} */ each) => !each.failure);
  return { value: isWell ? say`All is well` : say`Needs attention`, needsCare: !isWell };
}

/** @param {Row} risks */
function perpetuals({ perpetuals: markets, at_risk_count: calls }) {
  const listed = markets.filter((/** @type {Row} */ row) => row.state !== 'DELISTED');
  const problems = [...listed.filter((/** @type {Row} */ row) => row.is_index_stale).map((/** @type {Row} */ row) => say`${row.symbol} has no index`),
    ...markets.filter((/** @type {Row} */ row) => row.is_in_deficit).map((/** @type {Row} */ row) => say`${row.symbol} has a deficit`),
    ...calls ? [say`Margin calls: ${calls}`] : []];
  return { value: problems.length ? problems.map((text) => html`<span>${text}</span>`) : 0, needsCare: problems.length > 0 };
}

/** @type {() => Tile[]} */
function tiles() {
  const midnight = Date.now() - Date.now() % DAY_MS;
  const report = get('/overview/report', { from_time: midnight, before_time: midnight + DAY_MS });
  const [payments, withdrawals] = [get('/overview/payments'), get('/overview/withdrawals')];
  return [
    { title: say`Withdrawals to approve`, view: 'payments', read: async () => open((await withdrawals).to_approve) },
    { title: say`Withdrawals to pay`, view: 'payments',
      read: async () => open(pendingWithdrawals(await payments, await withdrawals).filter((row) => row.isByHand && !row.isHeld && !row.blocked)) },
    { title: say`Deposits to check`, view: 'payments',
      read: async () => open((await payments).open_deposits.filter((/** @type {Row} */ row) => row.deposit_status !== 'PENDING')) },
    { title: say`Open bookings`, view: 'bank', read: async () => waiting(await get('admin/bank-bookings')) },
    { title: say`Proposals`, view: 'proposals', read: async () => open(await get('admin/proposals')) },
    { title: say`Wallet problems`, view: 'payments',
      read: async () => open((await get('admin/wallets')).filter((/** @type {Row} */ row) => row.network_state !== 'OPEN')) },
    { title: say`Problems of perpetuals`, view: 'perpetuals', read: async () => perpetuals(await get('admin/perpetuals')) },
    { title: say`Cluster`, view: 'cluster', read: async () => health(await get('/overview/cluster')) },
    { title: say`Volume today (UTC)`, view: 'reports', read: async () => sums(await report, 'volume') },
    { title: say`Revenue today (UTC)`, view: 'reports', read: async () => sums(await report, 'revenue') },
    { title: say`New customers today (UTC)`, view: 'users', read: async () => ({ value: number((await get('/overview/sign-ups')).today) }) },
  ];
}

/** A tile that cannot be read must not hide the others, because they say why. @param {{status?: number}} error */
const unknown = (error) => (error.status === 401 ? Promise.reject(error) : { value: say`unknown`, needsCare: true });

/** @type {import('./panel.js').View<Row[]>} */
export const today = {
  title: say`Today`,
  read: () => Promise.all(tiles().map(async (tile) => ({ ...tile, ...await tile.read().catch(unknown) }))),
  draw: (all) => html`<div class="tiles">${all.map(({ title, view, value, needsCare }) => html`<a href="#/${view}"
    class=${needsCare ? 'care' : ''}><h2>${title}</h2><strong>${value}</strong></a>`)}</div>`,
};
