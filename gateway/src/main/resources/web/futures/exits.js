// The take profit and the stop loss of a position.

import { numberField, review } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { marketName, onStep, quoteOf } from '../margin.js';
import { t } from '../texts.js';
import { expectEnd } from '../trading.js';
import { account, marketOf, positionOf, priceText } from './data.js';
import { ask, button, carryOut, draft } from './forms.js';
import { isStopTooLate, priceForReturn, profitAt, returnAt } from './risk.js';

/** @typedef {import('../margin.js').Row} Row */

/** The `returns` are offered as buttons, in percent of the initial margin. */
export const EXITS = [{ type: 'TAKE_PROFIT', field: 'take_profit_price', label: t.exitProfit, returns: [10, 25, 50, 100] },
  { type: 'STOP_LOSS', field: 'stop_loss_price', label: t.exitLoss, returns: [-5, -10, -25, -50] }];

/** @type {(position: Row, type: string) => Row[]} Each entry can have exits of its own. The nearest comes first. */
export const exitsOf = (position, type) => account().exits.filter((exit) => exit.market === position.market && exit.order_type === type)
  .sort((a, b) => Math.abs(a.stop_price - position.mark_price) - Math.abs(b.stop_price - position.mark_price));

/** @type {(position: Row, type: string) => string} The prices of the exits, each with its quantity if that is only a part. */
export function exitsText(position, type) {
  const exits = exitsOf(position, type);
  const whole = exits.filter((exit) => exit.coverage !== 'PART').map((exit) => exit.stop_price);
  return [...new Set(exits.map((exit) => number(exit.stop_price) + (whole.includes(exit.stop_price) ? '' : ` (${number(exit.covered_quantity)})`)))]
    .join('; ') || '–';
}

/** @type {(position: Row, stop: string) => string[]} */
export const stopWarnings = (position, stop) => (isStopTooLate(position.position_quantity > 0, Number(stop), Number(position.liquidation_price))
  ? [t.stopTooLate(priceText(position, position.liquidation_price))] : []);

/** @param {Row} opened */
export function askExits(opened) {
  const { market } = opened;
  const subject = `exits ${market}`;
  const first = EXITS.map(({ type }) => exitsOf(opened, type)[0]?.stop_price ?? '');
  const prices = first.map(draft);
  let position = opened;
  ask(t.exits, () => {
    position = positionOf(market);
    return [review([[t.position, sizeText(position)], [t.entryPrice, priceText(position, position.entry_price)],
      [t.liquidationPrice, priceText(position, position.liquidation_price)]]),
    EXITS.map((exit, index) => exitFields(position, exit, prices[index])),
    stopWarnings(position, prices[1].value).map((text) => html`<p class="warning">${text}</p>`), html`<p>${t.positionExitsHint}</p>`];
  }, async (fields) => {
    // Only a field that the person has emptied removes an exit.
    const changes = EXITS.filter(({ type }, index) => fields[type] || first[index]);
    if (changes.length) {
      expectEnd(changes.filter(({ type }) => !fields[type]).flatMap(({ type }) => exitsOf(position, type)));
      await carryOut({ kind: 'setting', subject, label: `${t.exits}, ${marketName(marketOf(position))}`, path: 'futures/exits',
        body: { market, ...Object.fromEntries(changes.map(({ type, field }) => [field, fields[type] || '0'])) },
        seen: { position_quantity: position.position_quantity } });
    }
  }, subject);
}

/** A position in words, such as: Long 2 BTC. @param {Row} position */
export function sizeText(position) {
  const quantity = position.position_quantity;
  return Number(quantity) ? `${quantity > 0 ? t.long : t.short} ${number(quantity.replace('-', ''))} ${marketOf(position).base}` : '–';
}

/** @type {(position: Row, exit: Row) => [string, string]} */
function coverageLine(position, exit) {
  const quantity = `${number(exit.covered_quantity)} ${marketOf(position).base}`;
  const name = exit.entry_order_id ? t.exitOfEntry(number(exit.stop_price), exit.entry_order_id) : t.exitNow(number(exit.stop_price));
  return [name, /** @type {Row} */ (t.coverages)[exit.coverage](quantity)];
}

/** @type {(position: Row, exit: (typeof EXITS)[number], price: ReturnType<typeof draft>) => unknown} */
function exitFields(position, { type, label, returns }, price) {
  const at = Number(price.value);
  const isOpen = Boolean(Number(position.position_quantity));
  const choose = (/** @type {number} */ percent) => price.onValue(onStep(priceForReturn(position, percent), marketOf(position).tick_size));
  return [numberField({ name: type, label, unit: quoteOf(position), hint: t.optional, ...price }),
    isOpen ? html`<div class="shares">${returns.map((percent) => button(`${number(percent)} %`, () => choose(percent), label))}</div>` : nothing,
    review([...exitsOf(position, type).map((exit) => coverageLine(position, exit)), [t.expectedProfit, isOpen && at ? `${number(profitAt(position, at).toPrecision(4))} ${quoteOf(position)} (${number(returnAt(position, at), 1)} %)` : '–']])];
}
