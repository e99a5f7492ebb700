// What a position risks and earns. These are estimates for the page, and this module does not access the DOM.

import { quoteOf } from '../margin.js';

/**
 * @typedef {import('../margin.js').Row} Row
 * @typedef {import('../margin.js').Account} Account
 */

const isIsolated = (/** @type {Row} */ position) => position.margin_mode === 'ISOLATED';

/** @type {(position: Row, account: Account) => {equity: number, maintenance: number}} Of all that shares the position's margin. */
function backing(position, { wallets, positions }) {
  if (isIsolated(position)) {
    return { equity: Number(position.isolated_balance) + Number(position.unrealised_profit), maintenance: Number(position.maintenance_margin) };
  }
  const asset = quoteOf(position);
  return { equity: Number(wallets.find((each) => each.asset === asset)?.equity ?? 0),
    maintenance: positions.filter((each) => quoteOf(each) === asset && !isIsolated(each)).reduce((sum, each) => sum + Number(each.maintenance_margin), 0) };
}

/** @type {(position: Row, account: Account) => number} The maintenance margin in percent of the equity. Liquidation begins at 100. */
export function marginRatio(position, account) {
  const { equity, maintenance } = backing(position, account);
  return equity > maintenance ? 100 * maintenance / equity : 100;
}

/** @type {(position: Row, price: number) => number} */
export const profitAt = (position, price) => position.position_quantity * (price - position.entry_price);

/** @type {(position: Row, price: number) => number} The profit in percent of the initial margin. */
export const returnAt = (position, price) => Math.sign(position.position_quantity) * (price / position.entry_price - 1) * position.leverage * 100;

/** @type {(position: Row, percent: number) => number} */
export const priceForReturn = (position, percent) =>
  position.entry_price * (1 + Math.sign(position.position_quantity) * percent / 100 / position.leverage);

/** @type {(isLong: boolean, stop: number, liquidation: number) => boolean} Whether the liquidation comes before the stop loss. */
export const isStopTooLate = (isLong, stop, liquidation) => stop > 0 && liquidation > 0 && (isLong ? stop <= liquidation : stop >= liquidation);
