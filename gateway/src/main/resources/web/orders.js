// The user's orders, balances and fills, updated from reports on the private stream. The functions are pure, and applying a
// report is idempotent.

import { decimalsOf, parse, shortText, text } from './decimals.js';

const FILLS_MAX = 500;
const HISTORY_MAX = 500;
const STOPS = ['STOP_LOSS', 'STOP_LOSS_LIMIT', 'TAKE_PROFIT', 'TAKE_PROFIT_LIMIT'];

/** Orders that never rest are placed in `history` on their first report. */
export const NOTHING = { orders: [], history: [], balances: [], fills: [] };

export const isStop = (order) => STOPS.includes(order.order_type);

export const isOpen = (order) => ['NEW', 'PARTIALLY_FILLED'].includes(order.order_status);

/** Whether the order is an untriggered stop or an exit order that is waiting for its working order. */
export const isWaiting = (order) => isStop(order) && !order.triggered || Boolean(order.is_pending);

/** The state after a report. */
export function withReport(state, report) {
  const change = (fields) => withChange(state, report, fields);
  switch (report.e) {
    case 'order': return isOpen(report) ? withOrder(state, { ...report, filled_quantity: '0', remaining_quantity: report.quantity })
      : change(() => ({ order_status: report.order_status, filled_quantity: report.filled_quantity }));
    case 'fill': return withFill(state, report);
    // Activation of an exit order is also reported as an amendment.
    case 'amended': return change(() => ({ price: report.price, quantity: report.quantity, filled_quantity: report.filled_quantity,
      prevented_quantity: less(report.quantity, report.filled_quantity, report.remaining_quantity), is_pending: false,
      ...report.stop_price && { stop_price: report.stop_price } }));
    case 'triggered': return change(() => ({ triggered: report.timestamp, stop_price: report.stop_price, is_pending: false }));
    case 'prevented': return change((order) => (
      { prevented_quantity: less(order.quantity, order.filled_quantity, report.remaining_quantity) }));
    case 'balance': return withBalance(state, report);
    default: return state;
  }
}

/** Adds an order to the open orders or the history. Orders that fill or expire immediately are never shown as open. */
function withOrder(state, order) {
  const isSame = (each) => each.order_id === order.order_id;
  const without = (list) => list.filter((each) => !isSame(each));
  const within = (list) => (list.some(isSame) ? list.map((each) => (isSame(each) ? order : each)) : [order, ...list]);
  const isImmediate = order.order_type === 'MARKET' || ['IOC', 'FOK'].includes(order.time_in_force);
  return isOpen(order) && (isWaiting(order) || !isImmediate)
    ? { ...state, orders: within(state.orders), history: without(state.history) }
    : { ...state, orders: without(state.orders), history: within(state.history).slice(0, HISTORY_MAX) };
}

/** Applies a report to its order; `fields` returns what changes. */
function withChange(state, report, fields) {
  const order = [...state.orders, ...state.history].find((each) => each.order_id === report.order_id);
  return order ? withOrder(state, { ...order, remaining_quantity: report.remaining_quantity ?? order.remaining_quantity,
    updated: report.timestamp, ...fields(order) }) : state;
}

function withFill(state, fill) {
  const isKnown = state.fills.some((each) => isSameFill(each, fill));
  const fills = isKnown ? state.fills : [fill, ...state.fills].slice(0, FILLS_MAX);
  return withChange({ ...state, fills }, fill, (order) => {
    const own = fills.filter((each) => each.order_id === order.order_id);
    const known = sum(own.map((each) => each.quantity));
    // An order by quote amount has no quantity.
    const filled = Number(order.quantity) ? less(order.quantity, order.prevented_quantity ?? '0', fill.remaining_quantity) : known;
    return {
      order_status: Number(fill.remaining_quantity) ? order.order_status : 'FILLED',
      filled_quantity: filled,
      // Without all of its fills the value of an order is not known.
      filled_quote_quantity: known === filled ? sum(own.map((each) => each.quote_quantity)) : null,
    };
  });
}

/** Merges past orders into the history, most recently closed first, without duplicates. */
export function withPastOrders(state, past) {
  const byId = new Map([...state.history, ...past.filter((order) => !isOpen(order))].map((order) => [order.order_id, order]));
  const time = (order) => order.updated ?? order.timestamp;
  return { ...state, history: [...byId.values()].sort((a, b) => time(b) - time(a)).slice(0, HISTORY_MAX) };
}

/** Merges past fills into the state, newest first, without duplicates. */
export function withPastFills(state, past) {
  const added = past.filter((fill) => !state.fills.some((each) => isSameFill(each, fill)));
  return { ...state, fills: [...state.fills, ...added].sort((a, b) => b.timestamp - a.timestamp).slice(0, FILLS_MAX) };
}

function isSameFill(a, b) {
  return a.market === b.market && a.trade_id === b.trade_id && a.order_id === b.order_id;
}

function sum(numbers) {
  const decimals = Math.max(...numbers.map(decimalsOf));
  return shortText(numbers.reduce((units, number) => units + parse(number, decimals), 0n), decimals);
}

/** Subtracts `parts` from `whole`. The result is at least 0. */
function less(whole, ...parts) {
  const decimals = Math.max(...[whole, ...parts].map(decimalsOf));
  const units = parse(whole, decimals) - parse(sum(parts), decimals);
  return shortText(units > 0n ? units : 0n, decimals);
}

function withBalance(state, { asset, available, locked }) {
  const others = state.balances.filter((balance) => balance.asset !== asset);
  const balances = [...others, { asset, available, locked }].sort((a, b) => (a.asset < b.asset ? -1 : 1));
  return { ...state, balances };
}

/** Returns the total quantity and average price of fills. The average is rounded down to the finest price scale involved. */
export function summary(fills, marketDecimals) {
  const priceDecimals = Math.max(marketDecimals, ...fills.map((fill) => decimalsOf(fill.price)));
  const quantityDecimals = Math.max(...fills.map((fill) => decimalsOf(fill.quantity)));
  let quantity = 0n;
  let amount = 0n;
  for (const fill of fills) {
    const units = parse(fill.quantity, quantityDecimals);
    quantity += units;
    amount += units * parse(fill.price, priceDecimals);
  }
  return { quantity: text(quantity, quantityDecimals), price: text(amount / quantity, priceDecimals) };
}

/** Returns the average price of a past order, or null if it has no fills or its value is unknown. */
export function averagePrice(order, priceDecimals) {
  if (!order.filled_quote_quantity) {
    return null;
  }
  const quantityDecimals = decimalsOf(order.filled_quantity);
  const quoteDecimals = decimalsOf(order.filled_quote_quantity);
  const quantity = parse(order.filled_quantity, quantityDecimals);
  const scale = 10n ** BigInt(quantityDecimals + priceDecimals);
  return quantity ? text(parse(order.filled_quote_quantity, quoteDecimals) * scale / quantity / 10n ** BigInt(quoteDecimals),
    priceDecimals) : null;
}

/** Returns quantity x price, rounded down to the scale of the price. */
export function worth(quantity, price) {
  const scale = 10n ** BigInt(decimalsOf(quantity));
  return text(parse(quantity, decimalsOf(quantity)) * parse(price, decimalsOf(price)) / scale, decimalsOf(price));
}

/** Returns the filled percentage, rounded down to an integer. */
export function filledPercent(order) {
  const decimals = Math.max(decimalsOf(order.quantity), decimalsOf(order.filled_quantity));
  const quantity = parse(order.quantity, decimals);
  return quantity ? Number(parse(order.filled_quantity, decimals) * 100n / quantity) : 0;
}

/**
 * Formats rows as CSV. Text that a spreadsheet would evaluate as a formula gets an apostrophe in front. A spreadsheet that splits
 * at semicolons or tabs ignores the quotes within a line, so a cell may also begin after one of those or a line break.
 */
export function csv(rows) {
  const cell = (value) => {
    const given = String(value ?? '');
    const plain = /^-?\d+(\.\d+)?$/.test(given) ? given : given.replace(/(?<=^|[;\t\r\n])(?=[\s"]*[=+@-])/g, "'");
    return /[",;\t\r\n]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
  };
  return rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}
