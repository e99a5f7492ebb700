// The ledger as one file for a tax tool.

import { own } from '../api.js';
import { save } from '../controls.js';
import { number } from '../locale.js';
import { sumOf } from '../numbers.js';
import { csv } from '../orders.js';
import { notify } from '../state.js';
import { t } from '../texts.js';
import { period } from './frame.js';
import { pages } from './paging.js';

/** @typedef {import('./frame.js').Row & {timestamp: number}} Entry */

const PAGE = 1000;

/** @typedef {{path: string, file: string, titles: string[], isMove: (row: Entry) => boolean, cells: (row: Entry) => unknown[], extras?: string[]}} Ledger */

const change = (/** @type {Entry} */ row) => sumOf([row.available_change, row.locked_change]);

/** @type {Ledger} */
const SPOT = { path: 'user/ledger', file: 'ledger', titles: ['amount', 'balance'], isMove: (row) => Number(change(row)) !== 0,
  cells: (row) => [change(row), sumOf([row.available, row.locked])], extras: ['withdrawal_fee', 'net_quantity'] };

/** @type {Ledger} */
export const FUTURES = { path: 'futures/ledger', file: 'futures-ledger', titles: ['amount', 'fee', 'market', 'quantity', 'price'],
  isMove: (row) => !['SETTINGS', 'MARGIN_CALL', 'ISOLATED_MARGIN'].includes(row.cause),
  cells: (row) => [row.amount, row.fee, row.position_after?.market, row.quantity_change, row.price] };

/** Saves every change of a total balance between two dates, oldest first. @param {import('./frame.js').Query} dates */
export async function saveLedger(dates, ledger = SPOT) {
  const { fromMs = 0, beforeMs = Infinity } = period(dates);
  /** @type {(before: string | undefined, limit: number) => Promise<Entry[]>} */
  const read = (before, limit) => own.get(ledger.path, { before, limit });
  const { extras = [] } = ledger;
  const parts = [];
  let count = 0;
  for await (const page of pages(read, (row) => row.ledger_id, PAGE, fromMs)) {
    const moves = page.filter((row) => row.timestamp < beforeMs && ledger.isMove(row)).reverse();
    parts.unshift(new Blob([csv(moves.map((row) => [row.ledger_id, new Date(row.timestamp).toISOString(),
      row.cause.replace('_SETTLED', ''), row.asset, ...ledger.cells(row), row.cause_id, ...extras.map((name) => row[name])]))]));
    count += moves.length;
    notify(t.exporting(number(count)), 'good', 'export');
  }
  save(`${ledger.file}-${dates.from}-${dates.to}.csv`, [csv([['id', 'timestamp', 'type', 'asset', ...ledger.titles, 'cause_id', ...extras]]), ...parts]);
  notify(t.exported(number(count)), 'good', 'export');
}
