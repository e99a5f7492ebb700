// The account panel: open orders, history, fills and balances.

import { decimalsOf } from './decimals.js';
import { html, nothing } from './lib/lit-html-3.3.3.js';
import { moment, number, padded } from './locale.js';
import { averagePrice, csv, filledPercent, isOpen, isStop, isWaiting, total, worth } from './orders.js';
import { changed, state } from './state.js';
import { t } from './texts.js';
import { cancel, cancelAll, isDemo, loadFills, loadHistory } from './trading.js';

const TABS = ['orders', 'history', 'fills', 'balances'];
const FUNDS = ['deposit', 'withdraw'];

export function accountButton() {
  const { user } = state;
  const label = !user ? t.logIn : user.token ? user.name : t.demoUser(user.userId.slice(0, 4));
  return html`<button type="button" id="account" @click=${() => changed({ dialog: { name: user ? 'account' : 'logIn' } })}>
    ${label}</button>`;
}

export function accountPanel() {
  const { accountTab, own, market, user } = state;
  const labels = { orders: `${t.openOrders} (${own.orders.length})`, history: t.history, fills: t.fills, balances: t.balances };
  const isHere = own.orders.some((order) => order.market === market.symbol);
  return html`
    <div class="head"><h2 class="unseen">${t.account}</h2>
      <div class="segments">${TABS.map((tab) => html`<button type="button" aria-pressed=${accountTab === tab}
        @click=${() => choose(tab)}>${labels[tab]}</button>`)}</div>
      <span class="space"></span>
      ${user && accountTab === 'orders' ? html`<button type="button" ?disabled=${!isHere}
        @click=${() => cancelAll(market.symbol)}>${t.cancelAll(`${market.base}/${market.quote}`)}</button>` : nothing}
      ${user && (accountTab === 'history' || accountTab === 'fills') ? html`<button type="button" @click=${download}>
        ${t.download}</button>` : nothing}
      ${user && accountTab === 'balances' ? FUNDS.map((name) => html`<button type="button"
        @click=${() => changed({ dialog: { name, key: crypto.getRandomValues(new Uint32Array(4)).join('-') } })}>${t[name]}</button>`) : nothing}
    </div>
    <div class="rows" tabindex="0" role="group" aria-label=${labels[accountTab]}>${user ? content() : html`<p class="empty">${isDemo ? t.demoHint : t.signInHint}</p>`}</div>`;
}

function choose(accountTab) {
  changed({ accountTab });
  if (accountTab === 'history') {
    loadHistory();
  } else if (accountTab === 'fills') {
    loadFills();
  }
}

function content() {
  switch (state.accountTab) {
    case 'history': return table(historyTable());
    case 'fills': return table(fillTable());
    case 'balances': return table(balanceTable());
    default: return table(orderTable());
  }
}

/** A column is [title, text of a row, class]. On a phone each row is a card, where cells carry their titles. */
function table({ columns, rows, empty }) {
  if (!rows) {
    return html`<p class="empty">${t.loading}</p>`;
  }
  return rows.length ? html`<table>
    <thead><tr>${columns.map(([title, , kind]) => html`<th scope="col" class=${kind ?? ''}>${title}</th>`)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr>${columns.map(([title, cell, kind]) => html`<td class=${kind ?? ''} data-title=${title}>
      ${cell(row)}</td>`)}</tr>`)}</tbody></table>` : html`<p class="empty">${empty}</p>`;
}

const priceDecimals = (row) => decimalsOf(state.markets.find((market) => market.symbol === row.market)?.tick_size ?? '1');
const price = (row, value) => (value && Number(value) ? padded(value, priceDecimals(row)) : '–');
const side = (row) => html`<span class=${row.side === 'BUY' ? 'up' : 'down'}>${row.side === 'BUY' ? t.buy : t.sell}</span>`;
const kind = (row) => (isStop(row) && row.trailing_delta ? t.kinds.TRAILING_STOP : t.kinds[row.order_type]);

/** Formats the trigger price and status of a stop. */
function trigger(order) {
  if (!isStop(order)) {
    return '–';
  }
  const isRising = order.order_type.startsWith('STOP') === (order.side === 'BUY');
  const at = order.stop_price ? `${isRising ? '≥' : '≤'} ${price(order, order.stop_price)}` : '';
  const trail = order.trailing_delta ? t.trailing(number(String(order.trailing_delta / 100))) : '';
  return isWaiting(order) && trail ? trail : at || trail || '–';
}

function validity(order) {
  if (order.is_pending) {
    return t.afterEntry;
  }
  return order.expire_time ? t.expires(moment(order.expire_time)) : t.timesInForce[order.time_in_force];
}

const market = [t.market, (row) => row.market.replace('_', '/')];
const when = [t.time, (row) => moment(row.timestamp), 'right'];

function orderTable() {
  return {
    rows: state.own.orders,
    empty: t.noOrders,
    columns: [market, [t.type, kind], [t.side, side], [t.trigger, trigger, 'right'], [t.price, (row) => price(row, row.price), 'right'],
      [t.quantity, (row) => number(row.quantity), 'right'], [t.filled, (row) => `${filledPercent(row)} %`, 'right'],
      [t.timeInForce, validity], when, [t.actions, buttons, 'buttons']],
  };
}

function buttons(order) {
  return html`${isWaiting(order) ? nothing : html`<button type="button" aria-label=${t.amendTitle(order.order_id)}
      @click=${() => changed({ dialog: { name: 'amend', order } })}>${t.amend}</button>`}
    <button type="button" aria-label=${`${t.cancel} ${order.order_id}`} @click=${() => cancel(order.order_id)}>${t.cancel}</button>`;
}

const pastOrders = () => state.own.history.filter((order) => !isOpen(order));

function historyTable() {
  return {
    rows: state.isHistoryRead ? pastOrders() : null,
    empty: t.noHistory,
    columns: [market, [t.type, kind], [t.side, side], [t.price, (row) => price(row, row.price), 'right'],
      [t.quantity, (row) => (Number(row.quantity) ? number(row.quantity) : '–'), 'right'],
      [t.filled, (row) => number(row.filled_quantity), 'right'],
      [t.average, (row) => price(row, averagePrice(row, priceDecimals(row))), 'right'],
      [t.status, (row) => t.statuses[row.order_status] ?? row.order_status], [t.time, (row) => moment(row.updated), 'right']],
  };
}

function fillTable() {
  return {
    rows: state.own.fills,
    empty: t.noFills,
    columns: [market, [t.side, side], [t.price, (row) => price(row, row.price), 'right'],
      [t.quantity, (row) => number(row.quantity), 'right'],
      [t.value, (row) => `${number(row.quote_quantity)} ${row.market.split('_')[1]}`, 'right'],
      [t.feeTitle, (row) => `${number(row.fee)} ${row.fee_asset}`, 'right'],
      [t.role, (row) => (row.is_maker ? t.maker : t.taker)], [t.order, (row) => row.order_id, 'right'], when],
  };
}

function balanceTable() {
  return {
    rows: state.own.balances,
    empty: t.noBalances,
    columns: [[t.asset, (row) => row.asset], [t.available, (row) => number(row.available), 'right'],
      [t.inOrders, (row) => number(row.locked), 'right'], [t.total, (row) => number(total(row)), 'right'],
      [t.worth, value, 'right']],
  };
}

/** Values a balance at the last price. The result is empty if the asset has no such price. */
function value(balance) {
  const traded = state.markets.find((each) => each.base === balance.asset && state.tickers.get(each.symbol)?.trades);
  return traded ? `${number(worth(total(balance), state.tickers.get(traded.symbol).lastPrice))} ${traded.quote}` : '–';
}

/** Exports the table as CSV, with exact numbers and UTC times. */
function download() {
  const names = state.accountTab === 'fills'
    ? ['timestamp', 'market', 'side', 'price', 'quantity', 'quote_quantity', 'fee', 'fee_asset', 'order_id', 'trade_id']
    : ['timestamp', 'market', 'order_id', 'client_order_id', 'order_type', 'side', 'price', 'stop_price', 'quantity',
      'filled_quantity', 'filled_quote_quantity', 'order_status'];
  const rows = (state.accountTab === 'fills' ? state.own.fills : pastOrders())
    .map((row) => names.map((name) => (name === 'timestamp' ? new Date(row.timestamp).toISOString() : row[name] ?? '')));
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([csv([names, ...rows])], { type: 'text/csv' }));
  link.download = `bourse-${state.accountTab}.csv`;
  link.click();
  URL.revokeObjectURL(link.href);
}
