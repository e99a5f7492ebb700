// What the trading page adds for perpetuals. This module is loaded only if the exchange lists one.

import { balance } from '../assets.js';
import { review } from '../controls.js';
import { decimalsOf } from '../decimals.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number, padded, percent } from '../locale.js';
import { countdown, largestQuantity, onStep, unitCost } from '../margin.js';
import { state } from '../state.js';
import { t } from '../texts.js';
import { estimate, hasExits, KINDS } from '../ticket.js';
import { edit, ownMarket } from '../trading.js';
import { account, perpetuals, positionOf, priceText, walletOf } from './data.js';
import { askLeverage, askMode, askTransfer, askValue, button } from './forms.js';
import { MODES } from './positions.js';
import { isStopTooLate, liquidationAfter } from './risk.js';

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

/** A market order is margined at the prices of its fills, which the page expects within this part of the mark price. */
const EXPECTED_SLIPPAGE = 0.003;

function entry() {
  const { ticket } = state;
  const market = ownMarket();
  const isBuy = ticket.side === 'BUY';
  const mark = kind().hasStop && Number(ticket.stop) || Number(chosen()?.mark_price);
  const price = kind().hasPrice ? Number(ticket.price) || mark : mark * (1 + (isBuy ? 1 : -1) * EXPECTED_SLIPPAGE);
  return { isBuy, price, mark, leverage: positionOf(market.symbol).leverage, feePpm: market.taker_fee_ppm };
}

/** @param {number} share in percent of the largest order, or of the position for a reduce-only order */
export function useShare(share) {
  const { ticket, market } = state;
  const held = Number(positionOf(market.symbol).position_quantity);
  const largest = ticket.reduceOnly ? Math.abs(held)
    : largestQuantity(entry(), Number(walletOf(market.quote)?.available ?? 0), held, chosen()?.brackets ?? []);
  edit({ quantity: onStep(Number.isFinite(largest) ? largest * share / 100 : 0, market.step_size) });
}

/** The price at which the ticket's order is expected to fill. */
function fillPrice() {
  const { average } = estimate(state.ticket, state.market, state.book);
  return average ? Number(average) / 10 ** decimalsOf(state.market.tick_size) : kind().hasPrice && Number(state.ticket.price) || entry().mark;
}

export function valueLink() {
  const { quote, step_size: step } = state.market;
  const use = (/** @type {number} */ value) => edit({ quantity: onStep(fillPrice() ? value / fillPrice() : 0, step) });
  return html`<button type="button" class="link" @click=${() => askValue(quote, use)}>${t.byValue(quote)}</button>`;
}

/** The liquidation price that the position would have after the ticket's order. */
function liquidation() {
  const { ticket, market } = state;
  const { isBuy, feePpm } = entry();
  const quantity = (isBuy ? 1 : -1) * Number(ticket.quantity);
  return quantity && !ticket.reduceOnly && walletOf(market.quote)
    ? liquidationAfter({ quantity, price: fillPrice(), feePpm }, positionOf(market.symbol), account(), chosen()?.brackets ?? []) : 0;
}

export const markPrice = () => chosen()?.mark_price;

/** Warns if the liquidation would come before the ticket's stop, which is either its exit or the order itself. */
export function ticketWarnings() {
  const { ticket } = state;
  const position = positionOf(ticket.market);
  const isBuy = ticket.side === 'BUY';
  const isClosingStop = ticket.kind.startsWith('STOP_LOSS') && isBuy === position.position_quantity < 0;
  const price = isClosingStop ? Number(position.liquidation_price) : liquidation();
  const isTooLate = isClosingStop ? isStopTooLate(!isBuy, Number(ticket.stop), price) : hasExits(ticket) && isStopTooLate(isBuy, Number(ticket.loss), price);
  return isTooLate ? [{ text: t.stopTooLate(priceText(ticket, price)), isSerious: true }] : [];
}

/** The names and values that stand above the ticket's button. */
export function ticketFigures() {
  const { ticket, market: { quote } } = state;
  const cost = ticket.reduceOnly ? 0 : Number(ticket.quantity) * unitCost(entry());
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
