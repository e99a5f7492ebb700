// Asks the exchange what the ticket's order would cost, and how large it can be.

import { own } from '../api.js';
import { decimalsOf, parse } from '../decimals.js';
import { changed, state } from '../state.js';
import { KINDS } from '../ticket.js';
import { account, isPaused } from './data.js';

/** @typedef {import('../margin.js').Row} Row */

/** The figures move with the book and the mark price. */
const REFRESH_MS = 3000;

/** @type {{query: string, account: unknown, ms: number, response: Row | null}} */
let read = { query: '', account: null, ms: 0, response: null };
let isReading = false;

/** The terms of the ticket that are filled in and valid. */
function query() {
  const { ticket, market } = state;
  const { hasPrice, hasStop } = /** @type {Row} */ (KINDS)[ticket.kind];
  /** @type {(text: string, step: string) => string | undefined} */
  const valid = (text, step) => {
    const units = parse(text, decimalsOf(step));
    return units && units % (parse(step, decimalsOf(step)) ?? 1n) === 0n ? text : undefined;
  };
  return { market: market.symbol, side: ticket.side, reduce_only: Boolean(ticket.reduceOnly), quantity: valid(ticket.quantity, market.step_size),
    price: valid(hasPrice ? ticket.price : '', market.tick_size), stop_price: valid(hasStop ? ticket.stop : '', market.tick_size) };
}

/** @returns {Promise<number>} */
export const largestQuantity = async () => Number((await own.get('futures/preview', { ...query(), quantity: undefined })).max_quantity);

/** Reads the preview now. After a failure there is none, and the exchange still judges the order itself. */
export async function readPreview() {
  const asked = query();
  const next = { query: JSON.stringify(asked), account: account(), ms: Date.now() };
  const response = asked.quantity ? await own.get('futures/preview', asked).catch(() => null) : null;
  read = next.ms < read.ms ? read : { ...next, response };
  changed();
}

/** The preview of the ticket, or null until it has been read. It is read only while the page shows it. */
export function preview() {
  const isCurrent = read.query === JSON.stringify(query());
  const isOld = read.account !== account() || Date.now() - read.ms > REFRESH_MS;
  if (state.user && !isReading && (!isCurrent || isOld && !isPaused() && !location.hash.startsWith('#/'))) {
    isReading = true;
    readPreview().finally(() => { isReading = false; });
  }
  return isCurrent ? read.response : null;
}
