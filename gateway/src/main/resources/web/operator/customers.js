// Finds a customer, and shows everything about one.

import { clientName } from '../clients.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';
import { holdings, wholeWallets } from '../margin.js';
import { isOpen } from '../orders.js';
import { nameOf, ofUser } from './actions.js';
import { buttons } from './confirmation.js';
import { amount, assetCell, code, get, holding, link, PAGE, panel, searchForm, status, userLink } from './panel.js';
import { networkOf } from './requests.js';
import { inWords, say } from './say.js';

/**
 * @typedef {import('../margin.js').Account} Account
 * @typedef {import('./panel.js').Row} Row
 * @typedef {import('./panel.js').Query} Query
 * @typedef {import('./panel.js').Columns} Columns
 */

const WANTED = say`Name, email, id, order, address, reference or API key`;

const when = (/** @type {Row} */ row) => moment(row.timestamp);
const blocked = (/** @type {Row} */ row) => status(!row.blocked, row.trading_only ? say`trading blocked` : row.blocked ? say`blocked` : say`active`);

/** @type {Columns} */
export const SESSION = { Address: (row) => row.address, Client: (row) => clientName(row.client), Opened: (row) => moment(row.opened),
  'Last used': (row) => moment(row.used) };

const orderQuantity = (/** @type {Row} */ row) => (row.close_position && !Number(row.filled_quantity) ? say`whole position` : number(row.quantity));

/** @type {Columns} */
const ORDER = { Order: (row) => row.order_id, Time: when, Market: (row) => row.market, Side: (row) => inWords(row.side),
  Type: (row) => inWords(row.order_type), Trigger: amount('stop_price'), Price: amount('price'),
  Quantity: Object.assign((/** @type {Row} */ row) => orderQuantity(row), { kind: 'right' }),
  Filled: amount('filled_quantity'),
  Status: (row) => (isOpen(row) ? inWords('OPEN') : inWords(row.order_status) + (row.close_reason ? `: ${inWords(row.close_reason)}` : '')),
  Actions: (row) => (isOpen(row) ? buttons({ label: say`Cancel order`, method: 'DELETE', path: 'order', body: { order_id: row.order_id },
    title: say`Cancel order ${row.order_id}: ${inWords(row.side)} ${orderQuantity(row)} in ${row.market}`,
    effect: say`The order ends, and its money is available to the customer again.` }) : '') };

/** @type {(name: string) => (row: Row) => string} A column with a price that is not on the grid of its market. */
const computedPrice = (name) => Object.assign((/** @type {Row} */ row) => number(row[name] && Number(row[name]).toPrecision(6)), { kind: 'right' });

/** @type {(position: Row, userId: string) => object} */
const closing = ({ market, position_quantity: quantity }, userId) => ({ label: say`Close position`, title: market, path: `admin/perpetuals/${market}/close-position`,
  body: { customer_id: userId, position_quantity: quantity }, lines: [[say`Position`, number(quantity)]],
  effect: say`A market order closes as much of the position as the book takes within the price range.`,
  result: (/** @type {Row} */ response) => say`The position is now ${number(response.position_quantity)}.` });

const orderId = (/** @type {Row} */ row) => row.order_id;

/** @type {import('./panel.js').View<Row[][]>} */
export const customers = {
  title: say`Users`,
  read: (query) => Promise.all([get('/overview/users', query),
    /^\d{1,18}$/.test(query.search ?? '') ? get('/overview/orders', { order_id: query.search }) : []]),
  draw([rows, orders], query) {
    return [
      panel(say`Users`, rows, { User: userLink, Account: (row) => row.account_id, State: blocked },
        html`${rows.length === PAGE ? link(say`Older`, 'users', { ...query, before: rows[PAGE - 1].account_id }) : nothing}
          ${searchForm('users', query, WANTED)}`),
      orders.length ? panel(say`Order with this id`, orders, { User: (row) => userLink(row.user), ...ORDER }, nothing, orderId) : nothing];
  },
};

/**
 * The parts of a customer's page.
 * @type {Record<string, {title: string, read: (path: string, query: Query, futures: Promise<Account>) => Promise<Row[][]>,
 *   draw: (lists: Row[][], query: Query) => unknown}>}
 */
const TABS = {
  orders: {
    title: say`Orders`,
    read: (path, { before, after }) => Promise.all([get(`${path}/orders`, { after, limit: PAGE }),
      get(`${path}/orders`, { status: 'all', before, limit: PAGE })]),
    draw: ([open, all], query) => [panel(say`Open orders`, open, ORDER, more(say`Later`, open, query, { after: open.at(-1)?.order_id }), orderId),
      panel(say`All orders`, all, ORDER, more(say`Older`, all, query, { before: all.at(-1)?.order_id }), orderId)],
  },
  positions: {
    title: say`Positions`,
    async read(path, query, futures) {
      const { positions, wallets } = await futures;
      return [positions.filter((/** @type {Row} */ row) => Number(row.position_quantity) !== 0), wholeWallets({ positions, wallets })];
    },
    draw: ([positions, wallets], { id }) => [
      panel(say`Positions`, positions, { Market: (row) => row.market, Quantity: amount('position_quantity'),
        Leverage: (row) => `${inWords(row.margin_mode)} ${row.leverage}×`, 'Entry price': computedPrice('entry_price'), 'Mark price': amount('mark_price'),
        'Liquidation price': computedPrice('liquidation_price'), 'Unrealised profit': amount('unrealised_profit'),
        Actions: (row) => buttons(closing(row, id)) }, nothing, (row) => row.market),
      panel(say`Futures wallets`, wallets, { Asset: assetCell, Balance: holding('balance'), 'Of which isolated': holding('isolated'),
        'Unrealised profit': holding('profit'), Equity: holding('equity'), Available: holding('available') })],
  },
  trades: {
    title: say`Trades`,
    async read(path, { market, before }) {
      const traded = (await get(`${path}/user/markets`)).filter((/** @type {Row} */ each) => each.has_traded);
      const chosen = market ?? traded[0]?.market;
      return [traded, chosen ? await get(`${path}/user/trades`, { market: chosen, before, limit: PAGE }) : []];
    },
    draw: ([traded, trades], query) => panel(trades.length ? say`Trades in ${trades[0].market}` : say`Trades`, trades, { Time: when,
      Order: (row) => link(row.order_id, 'users', { search: row.order_id }), Side: (row) => inWords(row.side), Price: amount('price'),
      Quantity: amount('quantity'), Value: amount('quote_quantity'), Fee: amount('fee', 'fee_asset'),
      Role: (row) => inWords(row.is_maker ? 'MAKER' : 'TAKER') },
    [traded.map(({ market }) => link(market, 'user', { id: query.id, tab: 'trades', market })),
      more(say`Older`, trades, query, { before: String(trades.at(-1)?.trade_id + 1) })]),
  },
  ledger: {
    title: say`Ledger`,
    read: (path, { before }) => Promise.all([get(`${path}/user/ledger`, { before })]),
    draw: ([entries], query) => panel(say`Ledger`, entries, { Time: when, Asset: (row) => row.asset, Cause: (row) => inWords(row.cause),
      'Id of the cause': (row) => row.cause_id, 'Available changes by': amount('available_change'), 'Locked changes by': amount('locked_change'),
      Available: amount('available'), Locked: amount('locked') }, more(say`Older`, entries, query, { before: entries.at(-1)?.ledger_id })),
  },
  transfers: {
    title: say`Transfers`,
    read: (path, { before }) => Promise.all([get(`${path}/user/transfers`, { before }), get(`${path}/user/deposits`),
      get(`${path}/user/withdrawals`)]),
    draw: ([transfers, deposits, payouts], query) => [
      panel(say`Transfers`, transfers, { Time: when, Type: (row) => inWords(row.transfer_type), Amount: amount('quantity', 'asset'),
        Status: (row) => inWords(row.transfer_status), Withdrawal: (row) => row.withdrawal_id },
      more(say`Older`, transfers, query, { before: transfers.at(-1)?.transfer_id })),
      panel(say`Payments`, [...deposits, ...payouts].sort((a, b) => b.timestamp - a.timestamp), { Time: when,
        Type: (row) => inWords(row.deposit_status ? 'DEPOSIT' : 'WITHDRAWAL'), Amount: amount('quantity', 'asset'), Network: networkOf,
        Status: (row) => inWords(row.deposit_status ?? row.withdrawal_status), Address: code('address'), Transaction: code('transaction_id') })],
  },
};

/** @type {(label: string, rows: Row[], query: Query, from: Query) => unknown} */
const more = (label, rows, query, from) => (rows.length === PAGE ? link(label, 'user', { ...query, ...from }) : nothing);

const tabOf = (/** @type {Query} */ { tab }) => (Object.hasOwn(TABS, tab) ? TABS[tab] : TABS.orders);

/** @type {import('./panel.js').View<[Row, Row[], Row[][], Row[], Account | null]>} */
export const customer = {
  parent: customers,
  read(query) {
    const path = `/overview/users/${encodeURIComponent(query.id)}`;
    const futures = get('admin/perpetuals/positions', { customer_id: query.id });
    // Without the futures account, the page leaves the totals empty and shows the rest.
    return Promise.all([get(path), get('assets'), tabOf(query).read(path, query, futures), get('levels'), futures.catch(() => null)]);
  },
  draw: ([found, assets, lists, levels, futures], query) => [
    panel(say`User ${nameOf(found)}`, [found], { Id: code('user_id'), Account: (row) => row.account_id, State: blocked,
      'Fee tier': (row) => row.fee_tier, 'Audit log': (row) => link(say`Entries`, 'audit', { search: row.user_id }) },
    buttons(...ofUser(found, assets, levels))),
    panel(say`Access`, [found], { Email: (row) => row.mail_address, 'Authenticator app': (row) => (row.has_app ? say`on` : say`off`),
      Passkeys: (row) => row.passkeys, Level: (row) => (row.level.name ? `${row.level.level} (${row.level.name})` : row.level.level), 'Bank reference': code('personal_reference') }),
    panel(say`Balances`, holdings(found.balances, futures), { Asset: assetCell, Available: holding('available'), Locked: holding('locked'),
      'In futures': holding('futures'), Total: holding('total') }),
    html`<div class="tabs">${Object.entries(TABS).map(([tab, each]) => html`<a href="#user?${new URLSearchParams({ id: query.id, tab })}"
      aria-current=${each === tabOf(query)}>${each.title}</a>`)}</div>`,
    tabOf(query).draw(lists, query),
    panel(say`API keys`, found.keys, { Key: code('api_key'), Name: (row) => row.name, Scopes: (row) => row.scopes.join(', '),
      Networks: (row) => row.addresses.join(', ') || say`all`, Created: (row) => moment(row.created),
      Expires: (row) => row.expires && moment(row.expires) }),
    panel(say`Logins`, found.log_ins, SESSION),
  ],
};
