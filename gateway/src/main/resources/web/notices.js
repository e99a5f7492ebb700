// Puts into words what has become of an order or a payment.

import { decimalsOf } from './decimals.js';
import { number, padded } from './locale.js';
import { sumOf } from './numbers.js';
import { averagePrice, isOpen, isStop, summary } from './orders.js';
import { dismiss, notify, state } from './state.js';
import { t } from './texts.js';

/** @typedef {import('./margin.js').Row} Row */

/** @type {(order: Row) => Row | undefined} */
const marketOf = (order) => state.markets.find((/** @type {Row} */ each) => each.symbol === order.market);

/** An order in words, such as: Buy 2 SOL at 150.50. @param {Row} order */
export function describe(order) {
  const { base, quote, tick_size: tick } = /** @type {Row} */ (marketOf(order));
  const [size, asset] = Number(order.quantity) ? [order.quantity, base] : [order.quote_quantity, quote];
  return t.orderText(order.side === 'BUY' ? t.buy : t.sell, number(size), asset, Number(order.price) ? number(order.price, decimalsOf(tick)) : null);
}

/** One notice for all fills of an order that come together. @param {Row} fill */
export function tellFill(fill) {
  const isShown = state.notices.some((/** @type {Row} */ notice) => notice.key === `fill ${fill.order_id}`);
  tellTraded({ ...fill, fills: isShown ? state.own.fills.filter((/** @type {Row} */ each) => each.order_id === fill.order_id) : [fill] });
}

/** Only the response to a single order has its fills. @param {Row} order */
function tellTraded(order) {
  const market = marketOf(order);
  if (!market) {
    return;
  }
  const decimals = decimalsOf(market.tick_size);
  const { quantity, price } = order.fills?.length ? summary(order.fills, decimals) : { quantity: order.executed_quantity,
    price: averagePrice({ filled_quantity: order.executed_quantity, filled_quote_quantity: order.executed_quote_quantity }, decimals) };
  const exact = padded(price, decimals);
  const tell = order.side === 'BUY' ? t.bought : t.sold;
  dismiss(order.order_id);
  notify(tell(number(quantity), market.base, order.fills?.length === 1 ? exact : t.onAverage(exact)), 'good', `fill ${order.order_id}`);
}

/**
 * Tells the state in which the exchange has left an order. Returns false if there is nothing to tell it with.
 * @param {Row} order with the fields of its request and those of its response or lookup
 * @param {string} [listType]
 */
export function tellOrder(order, listType) {
  const { order_id: id, executed_quantity: executed } = order;
  const market = marketOf(order);
  if (!id || !market) {
    return false;
  }
  const hasTraded = Number(executed) > 0;
  if (hasTraded) {
    tellTraded(order);
  }
  if (order.order_status.startsWith('EXPIRED')) {
    const rest = Number(order.quantity) ? sumOf([order.quantity, `-${executed}`]) : '0';
    const text = !hasTraded ? t.expired(id) : Number(rest) ? t.restExpired(id, number(rest), market.base) : t.endedOrder(id);
    notify(listType && !hasTraded ? `${text} ${t.withoutExits}` : text, 'bad', `end ${id}`);
  } else if (order.order_status === 'CANCELLED') {
    notify(t.cancelled(id), 'good', id);
  } else if (isOpen(order) && listType) {
    notify(listType === 'OCO' ? t.placedPair(id) : t.withExits(id), 'good', id);
  } else if (isOpen(order) && !hasTraded) {
    notify((isStop(order) ? t.parked : t.resting)(describe(order)), 'good', id);
  }
  return true;
}

/** The withdrawals that are being cancelled from this page, as asset and amount. @type {Set<string>} */
const recalled = new Set();

/** @type {(asset: string, quantity: string) => void} Keeps the refund of a withdrawal from being told as a failure. */
export const expectRefund = (asset, quantity) => { recalled.add(`${asset} ${sumOf([quantity])}`); };

/** @type {(amount: string, asset: string) => string} Two reports tell of a paid withdrawal, in either order, and share a notice. */
const paidKey = (amount, asset) => `paid ${sumOf([amount])} ${asset}`;

/** Only the report of a withdrawal has its fee. @param {Row} report */
export function tellFee({ withdrawal_status: status, quantity, withdrawal_fee: fee, asset }) {
  if (status === 'SETTLED' && Number(fee) > 0) {
    const net = sumOf([quantity, `-${fee}`]);
    notify(`${t.paidOut(number(quantity), asset)} ${t.afterFee(number(fee), number(net), asset)}`, 'good', paidKey(quantity, asset));
  }
}

/**
 * The change of the balance tells of every payment, whether a network, an operator or a correction has made it.
 * @type {(report: Row, before: Row) => void}
 */
export function tellPayment({ cause, asset, available, locked }, before) {
  const tell = /** @type {Row} */ ({ DEPOSIT: t.deposited, WITHDRAWAL_SETTLED: t.paidOut, WITHDRAWAL_REJECTED: t.notPaidOut })[cause];
  if (tell) {
    const isRefund = cause === 'WITHDRAWAL_REJECTED';
    const amount = sumOf(cause === 'DEPOSIT' ? [available, `-${before.available}`] : [before.locked, `-${locked}`]);
    const key = cause === 'WITHDRAWAL_SETTLED' ? paidKey(amount, asset) : undefined;
    const isTold = isRefund ? recalled.delete(`${asset} ${amount}`) : state.notices.some((/** @type {Row} */ notice) => notice.key === key);
    if (Number(amount) > 0 && !isTold) {
      notify(tell(number(amount), asset), isRefund ? 'bad' : 'good', key);
    }
  }
}
