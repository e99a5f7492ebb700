// The tables of positions, of what they have earned and paid, and of the futures wallets.

import { balance } from '../assets.js';
import { send } from '../attempts.js';
import { review, table } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';
import { marketName, onStep, quoteOf, wholeWallets } from '../margin.js';
import { describe, tellOrder } from '../notices.js';
import { isPaused } from '../preview.js';
import { changed, notify, state } from '../state.js';
import { t } from '../texts.js';
import { emptyTicket } from '../ticket.js';
import { edit } from '../trading.js';
import { account, ledger, marketOf, openPositions, positionOf, priceText } from './data.js';
import { askExits, EXITS, exitsOf, exitsText, sizeText, stopWarnings } from './exits.js';
import { ask, askMargin, askTransfer, button } from './forms.js';
import { marginRatio, returnAt } from './risk.js';

/** @typedef {import('../margin.js').Row} Row */

/** @type {Record<string, string>} */
export const MODES = t.marginModes;
/** @type {Record<string, string>} */
const CAUSES = t.incomeCauses;
/** @type {Record<string, string>} */
const REASONS = { LIQUIDATION: t.whyLiquidated, TAKEOVER: t.whyLiquidated, DELEVERAGING: t.whyDeleveraged };
/** The margin ratio of a margin call. */
const DANGEROUS_PERCENT = 100 / 1.2;
const ENTRIES_SHOWN = 5;

/** @type {(value: string, text: unknown) => unknown} */
const signed = (value, text) => html`<span class=${Number(value) < 0 ? 'down' : 'up'}>${text}</span>`;

/** @type {(market: string) => string[]} Warns of the orders that could open a position again. */
const entryWarnings = (market) => state.own.orders
  .filter((/** @type {Row} */ order) => order.market === market && !order.reduce_only && !order.close_position).slice(0, ENTRIES_SHOWN)
  .map((/** @type {Row} */ order) => t.staysOpen(describe({ ...order, quantity: order.remaining_quantity })));

/** @param {Row} opened */
function close(opened) {
  const { market } = opened;
  const subject = `close ${market}`;
  const name = marketName(marketOf(opened));
  let position = opened;
  ask(t.closePosition, () => {
    position = positionOf(market);
    const value = Math.abs(position.position_quantity * (position.mark_price ?? 0));
    return review([[t.market, name], [t.type, t.kinds.MARKET], [t.position, sizeText(position)],
      [t.value, `${number(value.toPrecision(6))} ${quoteOf(position)}`]], entryWarnings(market));
  }, async () => {
    const { position_quantity: quantity } = position;
    const order = await send({ kind: 'order', subject, label: `${t.closePosition}, ${name}`, path: 'order/close', body: { market },
      seen: { position_quantity: quantity } });
    tellOrder({ quantity: quantity.replace('-', ''), ...order });
    if (order.order_status !== 'FILLED') {
      notify(t.notClosed, 'bad');
    }
  }, subject);
}

/** Puts a reduce-only order into the ticket, where its type, price and share can be chosen. @param {Row} position */
function reduce(position) {
  const market = marketOf(position);
  const side = position.position_quantity > 0 ? 'SELL' : 'BUY';
  const quantity = position.position_quantity.replace('-', '');
  const fill = () => {
    edit({ ...emptyTicket(market, side), quantity, price: onStep(Number(position.mark_price), market.tick_size), reduceOnly: true });
    changed({ tab: 'trade' });
  };
  if (market.symbol === state.market.symbol) {
    fill();
  } else {
    addEventListener('hashchange', fill, { once: true });
    location.hash = market.symbol;
  }
}

/** Explains the user's last fill if the exchange has forced it. */
function forcedFill() {
  const entry = ledger()?.find((each) => each.quantity_change);
  if (!entry || !REASONS[entry.cause]) {
    return [];
  }
  const { market, mark_price: mark } = entry.position_after;
  return [`${moment(entry.timestamp)}, ${market}: ${REASONS[entry.cause]} ${t.forcedFill(number(mark),
    number(entry.quantity_change.replace('-', '')), number(entry.price), `${number(entry.fee)} ${entry.asset}`)}`];
}

/** @param {Row} position */
function ratio(position) {
  const percent = marginRatio(position, account());
  return html`<abbr class=${percent > DANGEROUS_PERCENT ? 'down' : ''} title=${t.marginRatioHint}>${number(percent, 1)} %</abbr>`;
}

export function positionTable() {
  const rows = openPositions().filter(marketOf);
  const price = (/** @type {string} */ name) => (/** @type {Row} */ row) => priceText(row, row[name]);
  const warnings = [...isPaused() ? [t.positionsPaused] : [], ...forcedFill(),
    ...new Set(rows.flatMap((row) => exitsOf(row, 'STOP_LOSS').flatMap((stop) => stopWarnings(row, stop.stop_price)).map((text) => `${row.market}: ${text}`)))];
  return [warnings.map((text) => html`<p class="warning">${text}</p>`),
    table({ rows, key: (row) => row.market, empty: t.noPositions, columns: [
      [t.market, (row) => html`<a href=${`#${row.market}`}>${marketName(marketOf(row))}</a><br>${
        signed(row.position_quantity, row.position_quantity > 0 ? t.long : t.short)}`],
      [t.quantity, (row) => html`${number(row.position_quantity)}<br><small>${
        number(Math.abs(row.position_quantity * row.mark_price).toPrecision(6))} ${quoteOf(row)}</small>`, 'right'],
      [t.entryPrice, price('entry_price'), 'right'], [t.markPrice, price('mark_price'), 'right'],
      [t.liquidationPrice, price('liquidation_price'), 'right'], [t.marginRatio, ratio, 'right'],
      [t.profit, (row) => signed(row.unrealised_profit,
        html`${balance(row.unrealised_profit, quoteOf(row))}<br>${number(returnAt(row, Number(row.mark_price)), 2)} %`), 'right'],
      [t.margin, (row) => html`${MODES[row.margin_mode]} ${row.leverage}×<br>${row.margin_mode === 'CROSS' ? nothing
        : button(number(row.isolated_balance, 2), () => askMargin(row, quoteOf(row)), t.margin)}`],
      ['TP / SL', (row) => button(EXITS.map(({ type }) => exitsText(row, type)).join(' / '), () => askExits(row), t.exits)],
      [t.actions, (row) => [button(t.reduce, () => reduce(row)), button(t.closePosition, () => close(row))], 'buttons']] })];
}

export const incomeTable = () => table({ rows: ledger()?.filter((row) => CAUSES[row.cause]) ?? null, empty: t.noIncome, columns: [
  [t.time, (row) => moment(row.timestamp)], [t.market, (row) => row.position_after?.market], [t.type, (row) => CAUSES[row.cause]],
  [t.quantity, (row) => number(row.quantity_change), 'right'], [t.price, (row) => number(row.price), 'right'],
  [t.profit, (row) => signed(row.amount, html`${balance(row.amount, row.asset)} ${row.asset}`), 'right'],
  [t.feeTitle, (row) => balance(row.fee, row.asset), 'right']] });

export const walletTable = () => table({ rows: wholeWallets(account()), key: (row) => row.asset, empty: t.noBalances, columns: [
  [t.asset, (row) => row.asset],
  ...Object.entries({ balance: t.walletBalance, isolated: t.ofItIsolated, profit: t.unrealisedProfit, equity: t.equity, available: t.available })
    .map(([name, title]) => /** @type {import('../controls.js').Column<Row>} */ ([title, (row) => balance(row[name], row.asset), 'right'])),
  [t.actions, (row) => button(t.moveMargin, () => askTransfer(row.asset)), 'buttons']] });
