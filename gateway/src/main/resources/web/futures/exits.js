// The take profit and the stop loss of a position.

import { api } from '../api.js';
import { numberField, review } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { exitOrder, exitsOfPosition, onStep, quoteOf } from '../margin.js';
import { state } from '../state.js';
import { t } from '../texts.js';
import { cancelQuietly } from '../trading.js';
import { marketOf, positionOf, priceText } from './data.js';
import { ask, button, draft } from './forms.js';
import { isStopTooLate, priceForReturn, profitAt, returnAt } from './risk.js';

/** @typedef {import('../margin.js').Row} Row */

/** The `returns` are offered as buttons, in percent of the initial margin. */
export const EXITS = [{ type: 'TAKE_PROFIT', label: t.exitProfit, returns: [10, 25, 50, 100] },
  { type: 'STOP_LOSS', label: t.exitLoss, returns: [-5, -10, -25, -50] }];

/** @type {(position: Row, type: string) => string[]} Each entry can have exits of its own. */
export const exitPrices = (position, type) => exitsOfPosition(state.own.orders, position, type).map((order) => order.stop_price);

/** @type {(position: Row, type: string) => string} */
const exitPrice = (position, type) => exitPrices(position, type)[0] ?? '';

/** @type {(position: Row, stop: string) => string[]} */
export const stopWarnings = (position, stop) => (isStopTooLate(position.position_quantity > 0, Number(stop), Number(position.liquidation_price))
  ? [t.stopTooLate(priceText(position, position.liquidation_price))] : []);

/** @type {(position: Row, type: string, price: string) => Promise<void>} One exit for the whole position replaces all others. */
async function setExit(position, type, price) {
  const old = exitsOfPosition(state.own.orders, position, type);
  if (price === exitPrice(position, type)) {
    return;
  }
  // The new order comes first, so that a rejection leaves the position protected.
  if (price) {
    await api.createOrder(exitOrder(position, type, price));
  }
  for (const order of old) {
    await cancelQuietly(order.order_id);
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
