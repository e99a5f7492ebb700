// What is pointed out before a price is sent, from the ticket, the amend dialog or the chart. This module does not access the DOM.

/** A price this much worse than the best price is probably a mistake. */
export const FAR_PERCENT = 5;
/** So is a price that is so many times higher or lower than the market. */
const DISTANT_FACTOR = 5;

/**
 * @typedef {{kind: 'far' | 'distant', price: string, isSerious: boolean}} Warning A serious one needs a confirmation.
 * @typedef {string | null | undefined} Price
 */

/**
 * @param {{side: string, price?: Price, stop?: Price, exits?: Price[]}} order `price` is the limit, or the average of a market order
 * @param {{bid?: Price, ask?: Price, last?: Price, isAuction?: boolean}} market
 * @returns {Warning[]}
 */
export function warningsOf({ side, price, stop, exits = [] }, { bid, ask, last, isAuction }) {
  const isBuy = side === 'BUY';
  const usual = Number(last) || (Number(bid) && Number(ask) ? (Number(bid) + Number(ask)) / 2 : 0);
  // A stop meets the book when that has reached its trigger.
  const best = Number(stop) || (isAuction ? 0 : Number(isBuy ? ask : bid) || Number(last));
  const worse = (isBuy ? Number(price) - best : best - Number(price)) * 100;
  const isFar = Number(price) > 0 && best > 0 && worse > best * FAR_PERCENT;
  /** @type {(each: Price, from: number, isSerious: boolean) => Warning[]} */
  const distant = (each, from, isSerious) => (each && Number(each) > 0 && from > 0 &&
    Math.max(Number(each) / from, from / Number(each)) >= DISTANT_FACTOR ? [{ kind: 'distant', price: each, isSerious }] : []);
  return [
    // A limit far behind the book costs nothing, but a trigger there protects nobody.
    ...isFar ? [/** @type {Warning} */ ({ kind: 'far', price, isSerious: true })] : distant(price, usual, false),
    ...distant(stop, usual, true),
    ...exits.flatMap((exit) => distant(exit, Number(price) || usual, true)),
  ];
}
