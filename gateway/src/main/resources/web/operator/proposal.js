// Proposes the terms of a new asset and a new market. This module does not access the DOM.

import { shortText } from '../decimals.js';

/** The most minor units that the exchange holds of an asset. */
const HOLDING_MAX = 2n ** 62n - 1n;
const DECIMALS_MAX = 10;
/** The supply may grow by this factor. */
const SUPPLY_RESERVE = 10n;
const PRICE_DIGITS = 5;

/** @type {(exponent: number) => string} */
const powerOfTen = (exponent) => (exponent < 0 ? shortText(1n, -exponent) : String(10n ** BigInt(exponent)));

/**
 * The most decimals of the ledger that leave room for a supply; -1 if none do. They may be more than those of the chain, so that
 * a price step times a quantity step is still a whole number of minor units.
 * @param {string} supply in coins
 */
export function decimalsFor(supply) {
  const coins = (BigInt(supply.split('.')[0]) + 1n) * SUPPLY_RESERVE;
  let decimals = DECIMALS_MAX;
  while (decimals >= 0 && coins * 10n ** BigInt(decimals) > HOLDING_MAX) {
    decimals--;
  }
  return decimals;
}

/**
 * Steps that give a price five digits and a quantity that is worth little, as far as the decimals of both assets allow.
 * @param {number} price
 * @param {number} baseDecimals
 * @param {number} quoteDecimals
 */
export function marketFor(price, baseDecimals, quoteDecimals) {
  const magnitude = Number(price.toExponential().split('e')[1]);
  const tick = Math.max(magnitude - PRICE_DIGITS + 1, -quoteDecimals);
  const step = Math.max(-baseDecimals, -quoteDecimals - tick, -magnitude - 3);
  const ticks = BigInt(Math.max(1, Math.round(price / 10 ** tick)));
  return { tick_size: powerOfTen(tick), step_size: powerOfTen(step),
    reference_price: tick < 0 ? shortText(ticks, -tick) : String(ticks * 10n ** BigInt(tick)),
    maker_fee_ppm: 1000, taker_fee_ppm: 2000 };
}
