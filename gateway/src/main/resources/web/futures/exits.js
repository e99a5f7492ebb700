// The take profit and the stop loss of a position.

import { api } from '../api.js';
import { numberField, review } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { exitOf, exitOrder, onStep, quoteOf } from '../margin.js';
import { changed, state } from '../state.js';
import { errorText, t } from '../texts.js';
import { hasExits } from '../ticket.js';
import { cancelQuietly } from '../trading.js';
import { marketOf, positionOf, priceText } from './data.js';
import { ask, button, draft } from './forms.js';
import { isStopTooLate, priceForReturn, profitAt, returnAt } from './risk.js';

/** @typedef {import('../margin.js').Row} Row */

/** The `returns` are offered as buttons, in percent of the initial margin. */
export const EXITS = [{ type: 'TAKE_PROFIT', label: t.exitProfit, returns: [10, 25, 50, 100] },
  { type: 'STOP_LOSS', label: t.exitLoss, returns: [-5, -10, -25, -50] }];

/** @type {(position: Row, type: string) => string} */
export const exitPrice = (position, type) => exitOf(state.own.orders, position, type)?.stop_price ?? '';

/** @type {(position: Row, stop: string) => string[]} */
export const stopWarnings = (position, stop) => (isStopTooLate(position.position_quantity > 0, Number(stop), Number(position.liquidation_price))
  ? [t.stopTooLate(priceText(position, position.liquidation_price))] : []);

/** @type {(position: Row, type: string, price: string) => Promise<void>} An empty price removes the exit. */
async function setExit(position, type, price) {
  const old = exitOf(state.own.orders, position, type);
  if (price === (old?.stop_price ?? '')) {
    return;
  }
  // The new order comes first, so that a rejection leaves the position protected.
  if (price) {
    await api.createOrder(exitOrder(position, type, price));
  }
  if (old) {
    await cancelQuietly(old.order_id);
  }
}

/** Sends the exits of a ticket after its order. The exchange takes them for an open position, or for a resting entry. @param {Row} ticket */
export async function protect(ticket) {
  const position = { market: ticket.market, position_quantity: ticket.side === 'BUY' ? '1' : '-1' };
  const wanted = hasExits(ticket) ? [['STOP_LOSS', ticket.loss], ['TAKE_PROFIT', ticket.profit]] : [];
  try {
    for (const [type, price] of wanted.filter(([, each]) => each)) {
      await setExit(position, type, price);
    }
  } catch (error) {
    changed({ dialog: { title: t.exits, body: () => review([], [t.notProtected, errorText(error)]) } });
  }
}

/** @param {Row} opened */
export function askExits(opened) {
  const prices = EXITS.map(({ type }) => draft(exitPrice(opened, type)));
  ask(t.exits, () => {
    const position = positionOf(opened.market);
    return [EXITS.map((exit, index) => exitFields(position, exit, prices[index])),
      review([[t.entryPrice, priceText(position, position.entry_price)], [t.liquidationPrice, priceText(position, position.liquidation_price)]],
        stopWarnings(position, prices[1].value)), html`<p>${t.positionExitsHint}</p>`];
  }, async (fields) => {
    for (const { type } of EXITS) {
      await setExit(opened, type, fields[type]);
    }
  });
}

/** @type {(position: Row, exit: (typeof EXITS)[number], price: ReturnType<typeof draft>) => unknown} */
function exitFields(position, { type, label, returns }, price) {
  const at = Number(price.value);
  const isOpen = Boolean(Number(position.position_quantity));
  const choose = (/** @type {number} */ percent) => price.onValue(onStep(priceForReturn(position, percent), marketOf(position).tick_size));
  return [numberField({ name: type, label, unit: quoteOf(position), hint: t.optional, ...price }),
    isOpen ? html`<div class="shares">${returns.map((percent) => button(`${number(percent)} %`, () => choose(percent), label))}</div>` : nothing,
    review([[t.expectedProfit, isOpen && at ? `${number(profitAt(position, at).toPrecision(4))} ${quoteOf(position)} (${number(returnAt(position, at), 1)} %)` : '–']])];
}
