// Asks the exchange what the ticket's order would cost, and how large it can be.

import { own } from './api.js';
import { decimalsOf, parse } from './decimals.js';
import { isPerpetual } from './margin.js';
import { changed, state } from './state.js';
import { isByAmount, KINDS, unitsOf } from './ticket.js';

/** @typedef {import('./margin.js').Row} Row */

/** The figures of a market order move with the book, and those of a perpetual with the mark price. */
const REFRESH_MS = 3000;

/** @type {{query: string, account: unknown, ms: number, response: Row | null}} */
let read = { query: '', account: null, ms: 0, response: null };
let isReading = false;

/** Requests extend a session, so a page that nobody uses stops asking. Reports still arrive. */
const UNATTENDED_MS = 5 * 60_000;
let touchedMs = Date.now();
for (const kind of ['pointerdown', 'pointermove', 'keydown']) {
  addEventListener(kind, () => { touchedMs = Date.now(); }, { passive: true });
}
export const isPaused = () => Boolean(state.user?.token) && Date.now() - touchedMs > UNATTENDED_MS;

const isSpot = () => !isPerpetual(state.market.symbol);
const route = () => (isSpot() ? 'order/preview' : 'futures/preview');
const account = () => (isSpot() ? state.own.balances : state.futures?.account());

/** The terms of the ticket that are filled in and valid. @returns {Row} */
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
  const size = isByAmount(ticket) ? { quote_quantity: parse(ticket.amount, unitsOf(market).valueDecimals) ? ticket.amount : undefined }
    : { quantity: valid(ticket.quantity, market.step_size) };
  return { market: market.symbol, side: ticket.side, reduce_only: isSpot() ? undefined : Boolean(ticket.reduceOnly),
    ...size, price: valid(price, market.tick_size),
    stop_price: valid(hasStop ? ticket.stop : '', market.tick_size) };
}

/** Whether the ticket is a market order, or has a price from which the cost of a buy follows. */
export const isPriced = () => state.ticket.kind === 'MARKET' || Boolean(query().price ?? query().stop_price);

/** @returns {Promise<Row>} */
export const largestOrder = () => own.get(route(), { ...query(), quantity: undefined, quote_quantity: undefined });

/** Reads the preview now. After a failure there is none, and the exchange still judges the order itself. */
export async function readPreview() {
  const asked = query();
  const next = { query: JSON.stringify(asked), account: account(), ms: Date.now() };
  const response = asked.quantity || asked.quote_quantity ? await own.get(route(), asked).catch(() => null) : null;
  read = next.ms < read.ms ? read : { ...next, response };
  changed();
}

/**
 * The preview of the ticket, or null until it has been read. It is read only while the page shows it.
 * @param {boolean} isFixed whether only a change of the ticket leads to a new request
 */
export function preview(isFixed = false) {
  const isCurrent = read.query === JSON.stringify(query());
  const isOld = read.account !== account() || Date.now() - read.ms > REFRESH_MS;
  if (state.user && !isReading && (!isCurrent || isOld && !isFixed && !isPaused() && !location.hash.startsWith('#/'))) {
    isReading = true;
    readPreview().finally(() => { isReading = false; });
  }
  return isCurrent ? read.response : null;
}
