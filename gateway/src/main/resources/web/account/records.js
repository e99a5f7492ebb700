// The user's orders and trades, with filters and complete exports.

import { own } from '../api.js';
import { choice, dateField, save } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { marketName } from '../margin.js';
import { csv, isOpen } from '../orders.js';
import { notify, state } from '../state.js';
import { t } from '../texts.js';
import { act } from '../trading.js';
import { FILL_COLUMNS, PAST_ORDER_COLUMNS } from '../view-account.js';
import { button, card, filters, linkButton, period, rows } from './frame.js';
import { pages } from './paging.js';

/**
 * @typedef {import('./frame.js').Row & {timestamp: number}} Row
 * @typedef {import('./frame.js').Query} Query
 * @typedef {object} Kind
 * @property {string} name of the page and of its file
 * @property {(query: Query) => Promise<(string | undefined)[]>} markets those that are read one after the other
 * @property {(parameters: object) => Promise<Row[]>} read
 * @property {(row: Row) => string | number} idOf
 * @property {string[]} fields of the file
 */

const SHOWN = 100;
const SHOWN_MAX = 1000;
const PAGE = 1000;
/** The screen does not search further for rows that fit its filters. The file does. */
const PAGES_MAX = 5;

/** @type {Kind} */
const ORDERS = {
  name: 'orders',
  markets: async ({ market }) => [market],
  read: (parameters) => own.get('orders', { status: 'all', ...parameters }),
  idOf: (row) => row.order_id,
  fields: ['market', 'order_id', 'client_order_id', 'order_type', 'side', 'price', 'stop_price', 'quantity', 'filled_quantity',
    'filled_quote_quantity', 'order_status'],
};

/** @type {Kind} */
const TRADES = {
  name: 'trades',
  markets: async ({ market }) => (market ? [market]
    : (await own.get('user/markets')).filter((/** @type {Row} */ each) => each.has_traded).map((/** @type {Row} */ each) => each.market)),
  read: (parameters) => own.get('user/trades', parameters),
  idOf: (row) => row.trade_id,
  fields: ['market', 'side', 'price', 'quantity', 'quote_quantity', 'fee', 'fee_asset', 'order_id', 'trade_id'],
};

/** @param {Kind} kind @param {Query} query @param {string | undefined} market @param {number} limit */
async function* wanted(kind, query, market, limit) {
  const { fromMs = 0, beforeMs } = period(query);
  const fits = (/** @type {Row} */ row) => (!query.side || row.side === query.side) &&
    (!query.status || (isOpen(row) ? 'NEW' : row.order_status).startsWith(query.status));
  for await (const page of pages((before) => kind.read({ market, before, limit, before_time: beforeMs }), kind.idOf, limit, fromMs)) {
    yield page.filter(fits);
  }
}

/** @param {Kind} kind @param {Query} query */
async function newest(kind, query) {
  const count = Math.min(Number(query.count) || SHOWN, SHOWN_MAX);
  const all = [];
  let isWhole = true;
  for (const market of await kind.markets(query)) {
    const found = [];
    let pageCount = 0;
    for await (const page of wanted(kind, query, market, query.side || query.status ? PAGE : Math.min(PAGE, count + 3))) {
      found.push(...page);
      if (found.length > count || ++pageCount === PAGES_MAX) {
        isWhole = false;
        break;
      }
    }
    all.push(...found);
  }
  return { list: all.sort((a, b) => b.timestamp - a.timestamp).slice(0, count), count, isWhole: isWhole && all.length <= count };
}

/** Saves all rows that fit the filters, with exact numbers and UTC times. @param {Kind} kind @param {Query} query */
async function download(kind, query) {
  const parts = [new Blob([csv([['timestamp', ...kind.fields]])])];
  let count = 0;
  for (const market of await kind.markets(query)) {
    for await (const page of wanted(kind, query, market, PAGE)) {
      parts.push(new Blob([csv(page.map((row) => [new Date(row.timestamp).toISOString(), ...kind.fields.map((name) => row[name])]))]));
      count += page.length;
      notify(t.exporting(number(count)), 'good', 'export');
    }
  }
  save(`${kind.name}.csv`, parts);
  notify(t.exported(number(count)), 'good', 'export');
}

/** @type {(kind: Kind, title: string, empty: string, columns: any[]) => import('./frame.js').Page<Awaited<ReturnType<typeof newest>>>} */
const page = (kind, title, empty, columns) => ({
  title,
  load: (query) => newest(kind, query),
  draw: ({ list, count, isWhole }, query) => card(title, [
    filters(kind.name,
      choice('market', t.market, [['', t.all], ...state.markets.map((/** @type {Row} */ each) => [each.symbol, marketName(each)])],
        query.market),
      choice('side', t.side, [['', t.all], ['BUY', t.buy], ['SELL', t.sell]], query.side),
      kind === ORDERS ? choice('status', t.status, [['', t.all], ...Object.entries(t.statuses)
        .filter(([name]) => ['NEW', 'FILLED', 'CANCELLED', 'EXPIRED'].includes(name))], query.status) : nothing,
      dateField('from', t.from, query.from), dateField('to', t.to, query.to)),
    rows({ rows: list, empty, columns }),
    isWhole ? nothing : html`<p>${t.onlyNewest} ${count < SHOWN_MAX ? linkButton(t.showMore, kind.name, { ...query, count: String(SHOWN_MAX) })
      : nothing}</p>`,
  ], button(t.download, () => act(() => download(kind, query)))),
});

export const orders = page(ORDERS, t.ordersTab, t.noHistory, PAST_ORDER_COLUMNS);
export const trades = page(TRADES, t.ownTrades, t.noFills, FILL_COLUMNS);
