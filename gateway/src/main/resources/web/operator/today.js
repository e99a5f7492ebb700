// The first view: what needs an operator, and how the day is going.

import { balance } from '../assets.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { get, link, PAGE, panel, status } from './panel.js';
import { pendingDeposits, pendingWithdrawals } from './payments.js';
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

/** What a new exchange needs, until it has a market and a deposit. @param {Promise<Row>} payments @returns {Promise<Row[]>} */
async function firstSteps(payments) {
  const [{ credits }, markets] = await Promise.all([payments, get('markets')]);
  if (credits.length && markets.length) {
    return [];
  }
  const [controls, operators, assets, limits, banks, networks] = await Promise.all(['admin/controls', '/overview/operators', 'assets',
    'admin/withdrawal-limits', 'admin/banks', 'networks'].map((path) => get(path)));
  return [
    controls.is_strict && { title: say`Add a second operator`, view: 'operators',
      isDone: operators.filter((/** @type {Row} */ row) => row.role === 'OPERATOR' && row.username).length > 1,
      hint: say`Money moves only when two operators agree. The second one approves under Proposals what the first one has sent.` },
    { title: say`List two assets`, view: 'assets', isDone: assets.length > 1, hint: say`Begin with the currency in which prices are quoted.` },
    controls.is_strict && { title: say`Agree on thresholds`, view: 'assets', isDone: limits.some((/** @type {Row} */ row) => row.deposit_approval_above),
      hint: say`Under Limits, choose up to which amounts one operator is enough. The second operator approves them.` },
    { title: say`Connect a bank account or a wallet`, view: 'assets', isDone: banks.length || networks.length,
      hint: controls.is_strict ? say`The second operator approves a new bank account.` : null },
    { title: say`List a market`, view: 'markets', isDone: markets.length, hint: say`It takes orders when you set its state to TRADING.` },
  ].filter(Boolean);
}

/** @type {(payments: Promise<Row>) => Tile[]} */
function tiles(payments) {
  const midnight = Date.now() - Date.now() % DAY_MS;
  const report = get('/overview/report', { from_time: midnight, before_time: midnight + DAY_MS });
  const proposals = get('admin/proposals');
  const withdrawals = Promise.all([payments, get('/overview/withdrawals')]).then((lists) => pendingWithdrawals(...lists));
  const ofWithdrawals = (/** @type {(row: Row) => boolean} */ isWanted) => async () => open((await withdrawals).filter(isWanted));
  return [
    { title: say`Withdrawals to approve`, view: 'payments', read: ofWithdrawals((row) => row.may_approve) },
    { title: say`Withdrawals to pay`, view: 'payments', read: ofWithdrawals((row) => row.may_pay && row.isByHand) },
    { title: say`Held withdrawals`, view: 'payments', read: ofWithdrawals((row) => row.hold_reason && !row.may_approve) },
    { title: say`Deposits to check`, view: 'payments',
      read: async () => open(pendingDeposits(await payments, await proposals).filter((row) => row.deposit_status !== 'PENDING')) },
    { title: say`Open bookings`, view: 'bank', read: async () => waiting(await get('admin/bank-bookings')) },
    { title: say`Proposals`, view: 'proposals', read: async () => open(await proposals) },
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

/** @type {import('./panel.js').View<Row[][]>} */
export const today = {
  title: say`Today`,
  read() {
    const payments = get('/overview/payments');
    // The tiles tell of a failure.
    return Promise.all([firstSteps(payments).catch(() => []),
      Promise.all(tiles(payments).map(async (tile) => ({ ...tile, ...await tile.read().catch(unknown) })))]);
  },
  draw: ([steps, all]) => [
    steps.some((row) => !row.isDone) ? panel(say`First steps`, steps, { Step: (row) => link(row.title, row.view, {}), Note: (row) => row.hint,
      State: (row) => status(Boolean(row.isDone), row.isDone ? say`done` : say`still open`) }) : nothing,
    html`<div class="tiles">${all.map(({ title, view, value, needsCare }) => html`<a href="#/${view}"
      class=${needsCare ? 'care' : ''}><h2>${title}</h2><strong>${value}</strong></a>`)}</div>`],
};
