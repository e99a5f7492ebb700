// The order ticket model: fields, estimates and conversion to an order. This module does not access the DOM.

import { affordable, taken } from './book.js';
import { decimalsOf, parse, rescale, shortText, text } from './decimals.js';
import { isPerpetual } from './margin.js';
import { warningsOf } from './review.js';

/** The fields of each order kind. `type` is the API order type. With `postOnly`, LIMIT becomes LIMIT_MAKER. */
export const KINDS = {
  LIMIT: { type: 'LIMIT', hasPrice: true },
  MARKET: { type: 'MARKET' },
  STOP_LOSS: { type: 'STOP_LOSS', hasStop: true },
  STOP_LOSS_LIMIT: { type: 'STOP_LOSS_LIMIT', hasPrice: true, hasStop: true },
  TAKE_PROFIT: { type: 'TAKE_PROFIT', hasStop: true },
  TAKE_PROFIT_LIMIT: { type: 'TAKE_PROFIT_LIMIT', hasPrice: true, hasStop: true },
  TRAILING_STOP: { type: 'STOP_LOSS', hasTrail: true },
  // One-cancels-the-other: a limit order and a stop on opposite sides of the market price.
  OCO: { type: 'LIMIT_MAKER', hasPrice: true, hasStop: true, isPair: true },
};

export const TIMES_IN_FORCE = ['GTC', 'IOC', 'FOK', 'DAY', 'GTD'];
/** In units of the quote asset. */
const FIRST_ORDER_VALUE = 100n;
export const STP_MODES = ['NONE', 'EXPIRE_TAKER', 'EXPIRE_MAKER', 'EXPIRE_BOTH', 'DECREMENT'];

/** Returns an empty ticket. A ticket is valid for one market only. */
export function emptyTicket(market, side = 'BUY', kind = 'LIMIT') {
  return { market: market.symbol, side, kind, price: '', quantity: '', amount: '', isByAmount: false, stop: '', trail: '',
    timeInForce: 'GTC', expires: '', postOnly: false, display: '', stp: 'NONE',
    profit: '', loss: '', pricing: 'FIXED', offset: '', minimum: '', activation: '' };
}

/** Returns the pricing modes available for the ticket. */
export function pricings(ticket) {
  return ticket.kind !== 'LIMIT' ? [] : ['FIXED', 'PRIMARY_PEG', ticket.postOnly ? 'SLIDE' : 'MARKET_PEG'];
}

export const pricingOf = (ticket) => (pricings(ticket).includes(ticket.pricing) ? ticket.pricing : 'FIXED');

/** Whether the exchange takes the price from the book. The price of the ticket is then an optional cap. */
export const isPegged = (ticket) => pricingOf(ticket).endsWith('_PEG');

export const canHaveMinimum = (ticket) => ticket.kind === 'LIMIT' && !ticket.postOnly && ticket.timeInForce === 'IOC';

/** Which times in force a kind of order may have. */
export function timesInForce(ticket) {
  const isResting = KINDS[ticket.kind].hasPrice && !ticket.postOnly;
  return ticket.kind === 'MARKET' || KINDS[ticket.kind].isPair ? [] : TIMES_IN_FORCE.filter((each) => isResting || each !== 'IOC' && each !== 'FOK');
}

/** Whether a part of the order can be hidden. */
export function canHide(ticket) {
  const { hasPrice, isPair } = KINDS[ticket.kind];
  return Boolean(hasPrice) && !isPair && !isPerpetual(ticket.market) && !['IOC', 'FOK'].includes(ticket.timeInForce);
}

export function isByAmount(ticket) {
  return ticket.kind === 'MARKET' && ticket.side === 'BUY' && ticket.isByAmount;
}

/** Whether exit orders can be attached. They require a known quantity, and in a perpetual an order that is not a stop. */
export function hasExits(ticket) {
  return isPerpetual(ticket.market) ? ['MARKET', 'LIMIT'].includes(ticket.kind) && !ticket.reduceOnly
    : !isByAmount(ticket) && !KINDS[ticket.kind].isPair;
}

/** Returns the market's scales and steps in integer units. */
export function unitsOf(market) {
  const priceDecimals = decimalsOf(market.tick_size);
  const quantityDecimals = decimalsOf(market.step_size);
  return {
    priceDecimals,
    quantityDecimals,
    valueDecimals: priceDecimals + quantityDecimals,
    tick: parse(market.tick_size, priceDecimals),
    step: parse(market.step_size, quantityDecimals),
  };
}

/** Returns a percentage of a decimal, rounded down to a multiple of `step`, which is in units of `decimals`. */
export function shareOf(percent, whole, decimals, step) {
  const units = rescale(parse(whole, decimalsOf(whole)), decimalsOf(whole), decimals);
  return units * BigInt(percent) / 100n / step * step;
}

/** The price that bounds the value of an order: its limit, else its trigger. */
function orderPrice(ticket, units) {
  const { hasPrice, hasStop } = KINDS[ticket.kind];
  return hasPrice ? parse(ticket.price, units.priceDecimals) : hasStop ? parse(ticket.stop, units.priceDecimals) : null;
}

/**
 * Estimates the order against the current book: its `value`, `average` price and immediately filled part (`now`).
 * Unknown values are null.
 */
export function estimate(ticket, market, book) {
  const units = unitsOf(market);
  const { hasPrice, hasStop, hasTrail } = KINDS[ticket.kind];
  const isBuy = ticket.side === 'BUY';
  // In an auction nothing trades at the prices of the book.
  const levels = market.state !== 'AUCTION' && book?.levels(isBuy ? 'asks' : 'bids') || [];
  const price = orderPrice(ticket, units);
  let quantity = parse(ticket.quantity, units.quantityDecimals);
  if (isByAmount(ticket)) {
    const amount = parse(ticket.amount, units.valueDecimals);
    quantity = amount && affordable(levels, amount, units.step);
  }
  const nothing = { value: null, average: null, now: null, isThin: false };
  if (!quantity) {
    return nothing;
  }
  if (hasPrice && !price || pricingOf(ticket) !== 'FIXED' || ticket.kind === 'MARKET' && market.state === 'AUCTION') {
    return nothing;
  }
  const waits = hasStop || hasTrail;
  const now = waits || ticket.postOnly && hasPrice ? { quantity: 0n, amount: 0n } : taken(levels, quantity, price, isBuy);
  const isThin = ticket.kind === 'MARKET' && now.quantity < quantity;
  if (!price && !now.quantity) {
    return { ...nothing, isThin };
  }
  // The remainder is valued at the order's price. The remainder of a market order expires.
  const value = now.amount + (price ? (quantity - now.quantity) * price : 0n);
  const counted = price ? quantity : now.quantity;
  return {
    value,
    average: value / counted,
    now: now.quantity,
    isThin,
  };
}

/** The warnings about the prices of a ticket. `last` is the price of the last trade. */
export function ticketWarnings(ticket, market, book, last) {
  const { priceDecimals } = unitsOf(market);
  const { hasPrice, hasStop, isPair } = KINDS[ticket.kind];
  const shown = (units) => (units ? text(units, priceDecimals) : null);
  const price = ticket.kind === 'MARKET' ? shown(estimate(ticket, market, book).average) : hasPrice && ticket.price;
  const prices = { bid: shown(book.levels('bids')[0]?.[0]), ask: shown(book.levels('asks')[0]?.[0]), last,
    isAuction: market.state === 'AUCTION' };
  const { side, stop } = ticket;
  // The limit and the stop of a pair are two orders.
  const found = isPair ? [...warningsOf({ side, price }, prices), ...warningsOf({ side, stop }, prices)]
    : warningsOf({ side, price, stop: hasStop && stop, exits: hasExits(ticket) ? [ticket.profit, ticket.loss] : [] }, prices);
  return isPerpetual(ticket.market) || !isReversed(ticket, Number(price || hasStop && stop)) ? found
    : [...found, { kind: isPair ? 'wrongPair' : 'wrongSide', isSerious: true }];
}

/** Whether a linked order lies on the unusual side of a price. A spot market accepts that, and then executes it at once. */
function isReversed(ticket, price) {
  const sign = ticket.side === 'BUY' ? 1 : -1;
  const isOn = (wanted, other) => !Number(other) || !price || Math.sign(other - price) === wanted;
  return KINDS[ticket.kind].isPair ? !isOn(sign, ticket.stop) : hasExits(ticket) && !(isOn(sign, ticket.profit) && isOn(-sign, ticket.loss));
}

/** Suggests a small marketable first order as `{price, quantity}`. Returns null if there are no asks. */
export function firstOrder(market, book) {
  const units = unitsOf(market);
  const [price] = book.levels('asks')[0] ?? [];
  if (!price) {
    return null;
  }
  const quantity = FIRST_ORDER_VALUE * 10n ** BigInt(units.valueDecimals) / price / units.step * units.step;
  const least = parse(market.min_quantity, units.quantityDecimals);
  return { price: text(price, units.priceDecimals),
    quantity: shortText(quantity > least ? quantity : least, units.quantityDecimals) };
}

/** Validates a numeric field. Returns `{text}` in the API format, or an error. */
function checked(ticket, field, decimals, step) {
  const number = parse(ticket[field], decimals);
  if (!ticket[field].trim()) {
    return { field, problem: 'missing' };
  }
  if (number === null || number % step !== 0n) {
    return { field, problem: parse(ticket[field], 30) === null ? 'notANumber' : 'offGrid', values: shortText(step, decimals) };
  }
  return number === 0n ? { field, problem: 'zero' } : { text: shortText(number, decimals) };
}

/**
 * Builds the linked orders. Returns `{exits, listType}`, or an error as `orderOf` does. Exit orders close the position, and two
 * of them form an OCO pair. For an OCO ticket the linked order is the stop. The exchange decides whether their prices suit
 * the entry.
 */
export function exitsOf(ticket, market) {
  const units = unitsOf(market);
  const isBuy = ticket.side === 'BUY';
  if (KINDS[ticket.kind].isPair) {
    const stop = checked(ticket, 'stop', units.priceDecimals, units.tick);
    if (stop.problem) {
      return stop;
    }
    const quantity = shortText(parse(ticket.quantity, units.quantityDecimals), units.quantityDecimals);
    return { listType: 'OCO', exits: [{ side: ticket.side, quantity, type: 'STOP_LOSS', stop_price: stop.text }] };
  }
  const fields = hasExits(ticket) ? ['profit', 'loss'].filter((field) => ticket[field].trim()) : [];
  const exits = [];
  for (const field of fields) {
    const price = checked(ticket, field, units.priceDecimals, units.tick);
    if (price.problem) {
      return price;
    }
    const quantity = shortText(parse(ticket.quantity, units.quantityDecimals), units.quantityDecimals);
    const common = { side: isBuy ? 'SELL' : 'BUY', quantity };
    if (isPerpetual(ticket.market)) {
      exits.push({ ...common, type: field === 'loss' ? 'STOP_LOSS' : 'TAKE_PROFIT', stop_price: price.text, reduce_only: true, trigger_on_mark: true });
    } else {
      exits.push(field === 'loss' ? { ...common, type: 'STOP_LOSS', stop_price: price.text }
        : { ...common, type: fields.length === 2 ? 'LIMIT_MAKER' : 'LIMIT', price: price.text });
    }
  }
  return { exits, listType: exits.length === 2 ? 'OTOCO' : 'OTO' };
}

/**
 * Builds the API order. Returns `{order}` or `{field, problem, values}`, where `problem` is a text key. This validation gives
 * immediate feedback next to the field. The exchange validates the order again.
 */
export function orderOf(ticket, market, nowMs) {
  const units = unitsOf(market);
  const { type, hasPrice, hasStop, hasTrail, isPair } = KINDS[ticket.kind];
  const order = { market: market.symbol, side: ticket.side, type: ticket.postOnly && type === 'LIMIT' ? 'LIMIT_MAKER' : type };
  const numbers = [
    hasTrail && ['trail', 2, 1n, 'trailing_delta'],
    hasStop && !isPair && ['stop', units.priceDecimals, units.tick, 'stop_price'],
    hasTrail && ticket.activation && ['activation', units.priceDecimals, units.tick, 'stop_price'],
    isPegged(ticket) && Number(ticket.offset) !== 0 && ['offset', 0, 1n, 'peg_offset'],
    canHaveMinimum(ticket) && ticket.minimum && ['minimum', units.quantityDecimals, units.step, 'minimum_quantity'],
    hasPrice && (ticket.price || !isPegged(ticket)) && ['price', units.priceDecimals, units.tick, 'price'],
    isByAmount(ticket) ? ['amount', units.valueDecimals, 1n, 'quote_quantity']
      : ['quantity', units.quantityDecimals, units.step, 'quantity'],
    canHide(ticket) && ticket.display.trim() && ['display', units.quantityDecimals, units.step, 'display_quantity'],
  ].filter(Boolean);
  for (const [field, decimals, step, name] of numbers) {
    const number = checked(ticket, field, decimals, step);
    if (number.problem) {
      return number;
    }
    // The user enters a percentage. The API takes basis points.
    order[name] = ['trailing_delta', 'peg_offset'].includes(name) ? Number(parse(ticket[field], decimals)) : number.text;
  }
  if (timesInForce(ticket).length) {
    order.time_in_force = timesInForce(ticket).includes(ticket.timeInForce) ? ticket.timeInForce : 'GTC';
  }
  if (order.time_in_force === 'GTD') {
    const expires = Date.parse(ticket.expires);
    if (!(expires > nowMs)) {
      return { field: 'expires', problem: 'past' };
    }
    order.expire_time = expires;
  }
  if (pricingOf(ticket) !== 'FIXED') {
    order.pricing = ticket.pricing;
  }
  if (ticket.stp !== 'NONE') {
    order.stp_mode = ticket.stp;
  }
  return { order: { ...order, ...(ticket.reduceOnly && { reduce_only: true }), ...(hasStop && ticket.triggerOnMark && { trigger_on_mark: true }) } };
}
