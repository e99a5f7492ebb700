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

/** @type {(before: string | undefined, limit: number) => Promise<Entry[]>} */
const read = (before, limit) => own.get('user/ledger', { before, limit });

/** Saves every change of a total balance between two dates, oldest first. @param {import('./frame.js').Query} dates */
export async function saveLedger(dates) {
  const { fromMs = 0, beforeMs = Infinity } = period(dates);
  const change = (/** @type {Entry} */ row) => sumOf([row.available_change, row.locked_change]);
  const parts = [];
  let count = 0;
  for await (const page of pages(read, (row) => row.ledger_id, PAGE, fromMs)) {
    const moves = page.filter((row) => row.timestamp < beforeMs && Number(change(row))).reverse();
    parts.unshift(new Blob([csv(moves.map((row) => [row.ledger_id, new Date(row.timestamp).toISOString(),
      row.cause.replace('_SETTLED', ''), row.asset, change(row), sumOf([row.available, row.locked]), row.cause_id]))]));
    count += moves.length;
    notify(t.exporting(number(count)), 'good', 'export');
  }
  save(`ledger-${dates.from}-${dates.to}.csv`, [csv([['id', 'timestamp', 'type', 'asset', 'amount', 'balance', 'cause_id']]), ...parts]);
  notify(t.exported(number(count)), 'good', 'export');
}
