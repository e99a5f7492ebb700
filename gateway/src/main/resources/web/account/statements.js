// The user's figures: statements, fees and the proof of reserves.

import { api, call, own } from '../api.js';
import { assetLabel, balance, exact } from '../assets.js';
import { dateField, review, save } from '../controls.js';
import { shortText } from '../decimals.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, percent } from '../locale.js';
import { csv } from '../orders.js';
import { state } from '../state.js';
import { errorText, t } from '../texts.js';
import { act } from '../trading.js';
import { button, card, code, filters, period, rows } from './frame.js';
import { FUTURES, saveLedger } from './ledger.js';

/** @typedef {import('./frame.js').Row} Row */

const PARTS = Object.entries(t.statementParts);
const { opening, transferred, fees_paid: feesPaid, closing } = t.statementParts;
const FUTURES_PARTS = Object.entries({ opening, transferred, ...t.futuresParts, fees_paid: feesPaid, closing });

/** This month so far, unless the address names other dates. @param {import('./frame.js').Query} query */
function dates(query) {
  const today = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  return { from: `${today.slice(0, 8)}01`, to: today, ...query };
}

/** @type {(lines: Row[], parts: string[][]) => unknown} */
const sheet = (lines, parts) => rows({ rows: lines, empty: t.noMovements, columns: [[t.asset, (row) => assetLabel(row.asset)],
  ...parts.map(([name, title]) => /** @type {import('../controls.js').Column<Row>} */ ([title, (row) => balance(row[name], row.asset), 'right']))] });

/** @param {string} file @param {Row[]} lines @param {string[][]} parts */
function download(file, lines, parts) {
  const names = ['asset', ...parts.map(([name]) => name)];
  return button(t.download, () => save(file, [csv([names, ...lines.map((line) => names.map((name) => line[name]))])]));
}

/** @type {import('./frame.js').Page<{lines?: Row[], futures?: Row[], problem?: string}>} */
export const statements = {
  title: t.statements,
  async load(query) {
    const { fromMs, beforeMs } = period(dates(query));
    /** @type {(path: string, parts: string[][]) => Promise<Row[]>} */
    const read = async (path, parts) => (await own.get(path, { from_time: fromMs, before_time: beforeMs }))
      .filter((/** @type {Row} */ line) => parts.some(([name]) => Number(line[name])));
    try {
      return { lines: await read('user/statement', PARTS), futures: await read('futures/statement', FUTURES_PARTS) };
    } catch (error) {
      return { problem: errorText(error) };
    }
  },
  draw({ lines = [], futures = [], problem }, query) {
    const { from, to } = dates(query);
    return [card(t.statements, [filters('statements', dateField('from', t.from, from), dateField('to', t.to, to)),
      problem ? html`<p class="problem" role="alert">${problem}</p>` : sheet(lines, PARTS), html`<p>${t.statementHint}</p>`],
    lines.length ? [button(t.taxLedger, () => act(() => saveLedger({ from, to }))), download(`statement-${from}-${to}.csv`, lines, PARTS)] : undefined),
    futures.length ? card(t.futuresWallets, sheet(futures, FUTURES_PARTS), [button(t.taxLedger, () => act(() => saveLedger({ from, to }, FUTURES))),
      download(`futures-statement-${from}-${to}.csv`, futures, FUTURES_PARTS)]) : nothing];
  },
};

/** @type {import('./frame.js').Page<Row[][]>} */
export const fees = {
  title: t.fees,
  load: () => Promise.all([api.ownMarkets(), call('GET', 'banks'), call('GET', 'networks')]),
  draw: ([markets, banks, networks]) => [card(t.fees, [rows({ rows: markets, empty: t.noMarketYet, columns: [
    [t.market, (row) => row.market.replace('_', '/')], [t.makerFee, (row) => percent(row.maker_fee_ppm), 'right'],
    [t.takerFee, (row) => percent(row.taker_fee_ppm), 'right'],
  ] }), html`<p>${t.feeHint}</p>`]), paymentFees([...banks, ...networks])],
};

/** @param {Row[]} methods */
const paymentFees = (methods) => (!methods.length ? nothing : card(t.transfers, rows({ rows: methods, empty: '', columns: [
  [t.asset, (row) => assetLabel(row.asset)], [t.network, (row) => row.network ?? t.bank], [t.minDeposit, (row) => exact(row.min_deposit, row.asset), 'right'],
  [t.minWithdrawal, (row) => exact(row.min_withdrawal, row.asset), 'right'], [t.withdrawalFee, (row) => exact(row.withdrawal_fee, row.asset), 'right'],
] })));

/** @type {import('./frame.js').Page<Row | null>} */
export const reserves = {
  title: t.reserves,
  load: () => own.get('user/reserves').catch((error) => (error.code === 'NO_RESERVES' ? null : Promise.reject(error))),
  draw(proof) {
    if (!proof) {
      return card(t.reserves, html`<p>${t.noReserves}</p>`);
    }
    const mine = (/** @type {Row} */ tree) => proof.leaves.filter((/** @type {Row} */ leaf) => leaf.asset === tree.asset)
      .reduce((/** @type {bigint} */ sum, /** @type {Row} */ leaf) => sum + BigInt(leaf.units), 0n);
    return card(t.reserves, [
      html`<div class="stack">${review([[t.time, moment(proof.timestamp)], [t.root, code(proof.root)]])}</div>`,
      rows({ rows: proof.trees, empty: t.noBalances, columns: [[t.asset, (row) => assetLabel(row.asset)],
        [t.yourBalance, (row) => exact(shortText(mine(row), row.decimals), row.asset), 'right'],
        [t.allBalances, (row) => exact(shortText(BigInt(row.units), row.decimals), row.asset), 'right']] }),
      html`<p>${t.reservesHint}</p><p>${code(`node verify-reserves.mjs proof.json ${state.user.id ?? state.user.userId} ROOT`)}</p>`,
    ], button(t.saveProof, () => save('proof.json', [JSON.stringify(proof)])));
  },
};
