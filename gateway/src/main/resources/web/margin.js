// The arithmetic and the orders of positions in perpetuals. This module does not access the DOM.

import { decimalsOf, parse, shortText } from './decimals.js';
import { sumOf } from './numbers.js';

/** @typedef {Record<string, any>} Row An object of a response. */

export const isPerpetual = (/** @type {string} */ symbol) => symbol.endsWith('-PERP');

export const marketName = (/** @type {Row} */ { symbol, base, quote }) => `${base}/${quote}${isPerpetual(symbol) ? ' PERP' : ''}`;

/** @typedef {{wallets: Row[], positions: Row[]}} Account */

export const quoteOf = (/** @type {Row} */ position) => position.market.replace(/^.*_|-PERP$/g, '');

/**
 * The futures wallets together with their isolated positions, which the API counts apart. `balance` then equals the statement.
 * @type {(account: Account) => Row[]}
 */
export const wholeWallets = ({ wallets, positions }) => wallets.map((wallet) => {
  const backed = positions.filter((each) => quoteOf(each) === wallet.asset);
  const isolated = sumOf(backed.map((each) => each.isolated_balance));
  const profit = sumOf(backed.map((each) => each.unrealised_profit));
  const balance = sumOf([wallet.wallet_balance, isolated]);
  return { ...wallet, isolated, profit, balance, equity: sumOf([balance, profit]) };
});

/**
 * The spot balances with the equity in `futures`, and the `total` of both. These two are missing while the account is unknown.
 * @type {(balances: Row[], account: Account | null) => Row[]}
 */
export function holdings(balances, account) {
  if (!account) {
    return balances;
  }
  const wallets = wholeWallets(account);
  return [...new Set([...balances, ...wallets].map((row) => row.asset))].map((asset) => {
    const { available = '0', locked = '0' } = balances.find((row) => row.asset === asset) ?? {};
    const futures = wallets.find((row) => row.asset === asset)?.equity;
    return { asset, available, locked, futures, total: sumOf([available, locked, futures ?? '0']) };
  });
}

const closingSide = (/** @type {Row} */ position) => (Number(position.position_quantity) > 0 ? 'SELL' : 'BUY');

/** It is reduce-only, so sending it twice cannot open the opposite position. @param {Row} position */
export const closingOrder = (position) => ({ market: position.market, side: closingSide(position), type: 'MARKET',
  quantity: position.position_quantity.replace('-', ''), reduce_only: true });

/** @type {(position: Row, type: string, price: string) => Row} */
export const exitOrder = (position, type, price) => ({ market: position.market, side: closingSide(position), type, stop_price: price,
  close_position: true, ends_with_position: true, trigger_on_mark: true });

/** @type {(orders: Row[], position: Row, type: string) => Row[]} The exits of an entry that has not traded belong to no position yet. */
export const exitsOfPosition = (orders, position, type) => orders.filter((order) => order.market === position.market &&
  order.order_type === type && order.side === closingSide(position) && (order.close_position || order.order_list_id && !order.is_pending));

/** @type {(quantity: number, step: string) => string} Rounds down to a multiple of the step. */
export function onStep(quantity, step) {
  const count = BigInt(Math.max(0, Math.floor(Number((quantity / Number(step)).toPrecision(14)))));
  return shortText(count * (parse(step, decimalsOf(step)) ?? 0n), decimalsOf(step));
}

/** @typedef {{isBuy: boolean, price: number, mark: number, leverage: number, feePpm: number}} Entry */

/** What one unit of a new position needs: its margin, its open loss and its fee. @param {Entry} entry */
export const unitCost = ({ isBuy, price, mark, leverage, feePpm }) =>
  Math.max(price, mark) * (1 / leverage + feePpm / 1e6) + Math.max(0, isBuy ? price - mark : mark - price);

/** @type {(entry: Entry, available: number, held: number, brackets: Row[]) => number} An estimate of the largest order. */
export function largestQuantity(entry, available, held, brackets) {
  const cap = Number(brackets.findLast((bracket) => bracket.max_leverage >= entry.leverage)?.notional_cap ?? 0);
  const along = entry.isBuy ? held : -held;
  return Math.min(Math.max(0, available) / unitCost(entry) + Math.max(0, -along), cap / Math.max(entry.price, entry.mark) - along);
}

export const countdown = (/** @type {number} */ ms) => new Date(Math.max(0, ms)).toISOString().slice(11, 19);
