// What the trading page adds for perpetuals. This module is loaded only if the exchange lists one.

import { balance } from '../assets.js';
import { review } from '../controls.js';
import { decimalsOf } from '../decimals.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number, padded, percent } from '../locale.js';
import { countdown, onStep } from '../margin.js';
import { largestOrder, preview, readPreview } from '../preview.js';
import { state } from '../state.js';
import { errorText, t } from '../texts.js';
import { estimate, hasExits, KINDS } from '../ticket.js';
import { act, edit, ownMarket } from '../trading.js';
import { perpetuals, positionOf, priceText, walletOf } from './data.js';
import { askLeverage, askMode, askTransfer, askValue, button } from './forms.js';
import { MODES } from './positions.js';
import { isStopTooLate } from './risk.js';

export { account, follow, onConnected, onReport, openPositions } from './data.js';
export { incomeTable, positionTable, walletTable } from './positions.js';

/** @typedef {import('../margin.js').Row} Row */

const chosen = () => perpetuals.get(state.market.symbol);
const kind = () => /** @type {Row} */ (KINDS)[state.ticket.kind];

export const isStale = () => Boolean(chosen()?.is_index_stale);

/** @returns {[string, string][]} The names and values of the figures in the header. */
export function headFigures() {
  const it = chosen();
  const price = (/** @type {string} */ text) => (Number(text) ? padded(text, decimalsOf(state.market.tick_size)) : '–');
  return !it ? [] : [[t.markPrice, price(it.mark_price)],
    [t.nextFunding, `${number(it.funding_rate * 100, 4)} % / ${countdown(it.next_funding_time - it.timestamp)}`],
    [t.indexPrice, price(it.index_price)], [t.openInterest, `${number(it.open_interest)} ${state.market.base}`]];
}

export function ticketSettings() {
  const position = positionOf(state.market.symbol);
  const { quote } = state.market;
  return html`<div class="narrow">${review(headFigures())}</div>
    ${review([[t.available, html`${balance(walletOf(quote)?.available ?? '0', quote)} ${quote}`], [t.fee, percent(ownMarket().taker_fee_ppm)]])}
    ${button(t.moveMargin, () => askTransfer(quote))}
    <div class="sides">${button(MODES[position.margin_mode], () => askMode(position), t.marginMode)}
    ${button(`${position.leverage}×`, () => askLeverage(position), t.leverage)}</div>`;
}

export function ticketFlags() {
  /** @type {(name: string, label: string) => unknown} */
  const flag = (name, label) => html`<label class="check"><input type="checkbox" .checked=${Boolean(state.ticket[name])}
    @change=${(/** @type {{target: HTMLInputElement}} */ { target }) => edit({ [name]: target.checked })}>${label}</label>`;
  return [flag('reduceOnly', t.reduceOnly), kind().hasStop ? flag('triggerOnMark', t.triggerOnMark) : nothing];
}

/** The request for a share, until the ticket has its quantity. */
let sizing = Promise.resolve();

/** @param {number} share in percent of the largest order, or of the position for a reduce-only order */
export function useShare(share) {
  edit({ quantity: '' });
  const { ticket, market } = state;
  sizing = act(async () => {
    const largest = Number((await largestOrder()).max_quantity);
    if (state.ticket === ticket) {
      edit({ quantity: onStep(largest * share / 100, market.step_size) });
    }
  });
}

/** Waits for what the ticket needs before it is sent: a share, and the liquidation price with which its stop is compared. */
export async function awaitFigures() {
  await sizing;
  if (state.ticket.loss && !preview()) {
    await readPreview();
  }
}

/** The price at which the ticket's order is expected to fill. */
function fillPrice() {
  const { average } = estimate(state.ticket, state.market, state.book);
  return average ? Number(average) / 10 ** decimalsOf(state.market.tick_size)
    : kind().hasPrice && Number(state.ticket.price) || kind().hasStop && Number(state.ticket.stop) || Number(chosen()?.mark_price);
}

export function valueLink() {
  const { quote, step_size: step } = state.market;
  const use = (/** @type {number} */ value) => edit({ quantity: onStep(fillPrice() ? value / fillPrice() : 0, step) });
  return html`<button type="button" class="link" @click=${() => askValue(quote, use)}>${t.byValue(quote)}</button>`;
}

/** The liquidation price that the position would have after the ticket's order. */
const liquidation = () => Number(preview()?.liquidation_price ?? 0);

/** Why the exchange would refuse the order, and how much it would take. */
function refusals() {
  const { code, reason, max_quantity: most } = preview() ?? {};
  const instead = Number(most) ? ` ${t.atMost(number(most), state.market.base)}` : '';
  return code ? [{ text: errorText({ status: 409, code, message: reason }) + instead, isSerious: false }] : [];
}

/** Warns if the liquidation would come before the ticket's stop, which is either its exit or the order itself. */
export function ticketWarnings() {
  const { ticket } = state;
  const position = positionOf(ticket.market);
  const isBuy = ticket.side === 'BUY';
  const isClosingStop = ticket.kind.startsWith('STOP_LOSS') && isBuy === position.position_quantity < 0;
  const price = isClosingStop ? Number(position.liquidation_price) : liquidation();
  const isTooLate = isClosingStop ? isStopTooLate(!isBuy, Number(ticket.stop), price) : hasExits(ticket) && isStopTooLate(isBuy, Number(ticket.loss), price);
  return [...refusals(), ...isTooLate ? [{ text: t.stopTooLate(priceText(ticket, price)), isSerious: true }] : []];
}

/** The names and values that stand above the ticket's button. */
export function ticketFigures() {
  const { ticket, market: { quote } } = state;
  const cost = Number(preview()?.cost ?? 0);
  const price = liquidation();
  return [[t.margin, cost ? `≈ ${number(cost.toPrecision(5))} ${quote}` : '–'], [t.liquidationPrice, price ? `≈ ${priceText(ticket, price)}` : '–']];
}

/** The prices of the position that the chart draws as lines. */
export function chartLevels() {
  const position = positionOf(state.market.symbol);
  return [{ title: t.entryPrice, price: Number(position.entry_price), colour: 'accent' },
    { title: t.liquidationPrice, price: Number(position.liquidation_price), colour: 'second' }].filter((level) => level.price > 0);
}

/** A first order would be rejected without margin, so the page asks for that instead. Returns whether it has asked. */
export function asksForMargin() {
  const { quote } = state.market;
  const isNew = !walletOf(quote) && !state.ticket.reduceOnly;
  if (isNew) {
    askTransfer(quote);
  }
  return isNew;
}
