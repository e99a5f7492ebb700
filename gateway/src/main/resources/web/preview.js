// Asks the exchange what the ticket's order would cost, and how large it can be.

import { own } from './api.js';
import { decimalsOf, parse } from './decimals.js';
import { isPerpetual } from './margin.js';
import { changed, state } from './state.js';
import { KINDS } from './ticket.js';

/** @typedef {import('./margin.js').Row} Row */

/** The figures of a perpetual move with the book and the mark price. */
const REFRESH_MS = 3000;

/** @type {{query: string, account: unknown, ms: number, response: Row | null}} */
let read = { query: '', account: null, ms: 0, response: null };
let isReading = false;

const isSpot = () => !isPerpetual(state.market.symbol);
const route = () => (isSpot() ? 'order/preview' : 'futures/preview');
const account = () => (isSpot() ? state.own.balances : state.futures?.account());

/** The terms of the ticket that are filled in and valid. */
function query() {
  const { ticket, market } = state;
  const { hasPrice, hasStop, isPair } = /** @type {Row} */ (KINDS)[ticket.kind];
  /** @type {(text: string, step: string) => string | undefined} */
  const valid = (text, step) => {
    const units = parse(text, decimalsOf(step));
    return units && units % (parse(step, decimalsOf(step)) ?? 1n) === 0n ? text : undefined;
  };
  // Of the two orders of a pair that buys, the stop needs more money.
  const price = hasPrice && !(isPair && ticket.side === 'BUY') ? ticket.price : '';
  return { market: market.symbol, side: ticket.side, reduce_only: isSpot() ? undefined : Boolean(ticket.reduceOnly),
    quantity: valid(ticket.quantity, market.step_size), price: valid(price, market.tick_size),
    stop_price: valid(hasStop ? ticket.stop : '', market.tick_size) };
}

/** Whether the ticket is a market order, or has a price from which the cost of a buy follows. */
export const isPriced = () => state.ticket.kind === 'MARKET' || Boolean(query().price ?? query().stop_price);

/** @returns {Promise<Row>} */
export const largestOrder = () => own.get(route(), { ...query(), quantity: undefined });

/** Reads the preview now. After a failure there is none, and the exchange still judges the order itself. */
export async function readPreview() {
  const asked = query();
  const next = { query: JSON.stringify(asked), account: account(), ms: Date.now() };
  const response = asked.quantity ? await own.get(route(), asked).catch(() => null) : null;
  read = next.ms < read.ms ? read : { ...next, response };
  changed();
}

/**
 * The preview of the ticket, or null until it has been read. It is read only while the page shows it.
 * @param {boolean} isPaused whether only a change of the ticket leads to a new request
 */
export function preview(isPaused) {
  const isCurrent = read.query === JSON.stringify(query());
  const isOld = read.account !== account() || Date.now() - read.ms > REFRESH_MS;
  if (state.user && !isReading && (!isCurrent || isOld && !isPaused && !location.hash.startsWith('#/'))) {
    isReading = true;
    readPreview().finally(() => { isReading = false; });
  }
  return isCurrent ? read.response : null;
}
