// The arithmetic of positions in perpetuals. This module does not access the DOM.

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

/** @type {(quantity: number, step: string) => string} Rounds down to a multiple of the step. */
export function onStep(quantity, step) {
  const count = BigInt(Math.max(0, Math.floor(Number((quantity / Number(step)).toPrecision(14)))));
  return shortText(count * (parse(step, decimalsOf(step)) ?? 0n), decimalsOf(step));
}

export const countdown = (/** @type {number} */ ms) => new Date(Math.max(0, ms)).toISOString().slice(11, 19);
