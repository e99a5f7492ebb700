// The account panel: open orders, history, fills and balances.

import { balance as shown } from './assets.js';
import { table } from './controls.js';
import { decimalsOf } from './decimals.js';
import { html, nothing } from './lib/lit-html-3.3.3/lit-html.js';
import { moment, number, padded } from './locale.js';
import { holdings, isPerpetual, marketName } from './margin.js';
import { averagePrice, filledPercent, isOpen, isStop, isWaiting, worth } from './orders.js';
import { changed, state } from './state.js';
import { t } from './texts.js';
import { cancel, cancelAll, futuresAccount, isDemo, loadFills, loadHistory } from './trading.js';

const TABS = ['orders', 'history', 'fills', 'balances'];
const FUNDS = ['deposit', 'withdraw'];

export function accountButton() {
  const { user } = state;
  return user ? html`<a class="button" id="account" href="#/wallet">${user.token ? user.name : t.demoUser(user.userId.slice(0, 4))}</a>`
    : html`<button type="button" id="account" @click=${() => changed({ dialog: { name: 'logIn' } })}>${t.logIn}</button>`;
}

export function accountPanel() {
  const { accountTab, own, market, user } = state;
  const count = state.futures?.openPositions().length ?? 0;
  const tabs = count || isPerpetual(market.symbol) || !TABS.includes(accountTab) ? ['positions', ...TABS, 'income'] : TABS;
  const labels = { positions: `${t.positions} (${count})`, income: t.income,
    orders: `${t.openOrders} (${own.orders.length})`, history: t.history, fills: t.fills, balances: t.balances };
  const isHere = own.orders.some((order) => order.market === market.symbol);
  return html`
    <div class="head"><h2 class="unseen">${t.account}</h2>
      <div class="segments">${tabs.map((tab) => html`<button type="button" aria-pressed=${accountTab === tab}
        @click=${() => choose(tab)}>${labels[tab]}</button>`)}</div>
      <span class="space"></span>
      ${user && accountTab === 'orders' ? html`<button type="button" ?disabled=${!isHere}
        @click=${() => cancelAll(market.symbol)}>${t.cancelAll(marketName(market))}</button>` : nothing}
      ${user && (accountTab === 'history' || accountTab === 'fills') ? html`<a class="button"
        href=${accountTab === 'fills' ? '#/trades' : '#/orders'}>${t.allAndCsv}</a>` : nothing}
      ${user && accountTab === 'balances' ? FUNDS.map((name) => html`<a class="button" href=${`#/${name}`}>${t[name]}</a>`) : nothing}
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
    case 'positions':
      return state.futures?.positionTable();
    case 'income':
      return state.futures?.incomeTable();
    case 'history': return table(historyTable());
    case 'fills': return table(fillTable());
    case 'balances': return table(balanceTable());
    default: return table(orderTable());
  }
}

const marketOf = (row) => state.markets.find((market) => market.symbol === row.market);
const priceDecimals = (row) => decimalsOf(marketOf(row)?.tick_size ?? '1');
const price = (row, value) => (value && Number(value) ? padded(value, priceDecimals(row)) : '–');
const side = (row) => html`<span class=${row.side === 'BUY' ? 'up' : 'down'}>${row.side === 'BUY' ? t.buy : t.sell}</span>`;

/** The open orders of the same list. They act together, so none can be amended. */
const linked = (order) => state.own.orders.filter((each) => order.order_list_id && each.order_list_id === order.order_list_id);

/** Why the exchange has sent an order, by its label. */
const FORCED_CAUSES = ['LIQUIDATION', 'TAKEOVER', 'DELEVERAGING', 'SETTLEMENT', 'INSURANCE'];

function kind(row) {
  if (row.liquidation) {
    return t.incomeCauses[FORCED_CAUSES[Number(row.strategy_type ?? 0)]];
  }
  if (row.order_list_id && !isStop(row) && isTarget(row)) {
    return t.kinds.TAKE_PROFIT_LIMIT;
  }
  return isStop(row) && row.trailing_delta ? t.kinds.TRAILING_STOP : t.kinds[row.order_type];
}

/** Whether a limit order of a list takes a profit. An entry never waits, only reduces, or has a stop on its own side. */
const isTarget = (order) => order.is_pending || order.reduce_only || linked(order).some((each) => isStop(each) && each.side === order.side);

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

const market = [t.market, (row) => (marketOf(row) ? marketName(marketOf(row)) : row.market)];
const when = [t.time, (row) => moment(row.timestamp), 'right'];

function orderTable() {
  return {
    rows: state.own.orders,
    key: (row) => row.order_id,
    kind: (row) => (linked(row).length < 2 ? '' : linked(row)[0] === row ? 'linked' : 'linked further'),
    empty: t.noOrders,
    columns: [market, [t.type, kind], [t.side, side], [t.trigger, trigger, 'right'], [t.price, (row) => price(row, row.price), 'right'],
      [t.quantity, (row) => (row.close_position ? t.closePosition : number(row.quantity)), 'right'],
      [t.filled, (row) => `${filledPercent(row)} %`, 'right'],
      [t.validity, validity], when, [t.actions, buttons, 'buttons']],
  };
}

function buttons(order) {
  return html`${isWaiting(order) || linked(order).length > 1 ? nothing : html`<button type="button" aria-label=${t.amendTitle(order.order_id)}
      @click=${() => changed({ dialog: { name: 'amend', order } })}>${t.amend}</button>`}
    <button type="button" aria-label=${`${t.cancel} ${order.order_id}`} @click=${() => cancel(order.order_id)}>${t.cancel}</button>`;
}

const pastOrders = () => state.own.history.filter((order) => !isOpen(order));

/** An order that closes a position has no quantity of its own before it is triggered. */
function pastQuantity(row) {
  if (row.close_position && !Number(row.filled_quantity)) {
    return t.closePosition;
  }
  return Number(row.quantity) ? number(row.quantity) : '–';
}

/** The fee of a liquidation is in the futures ledger. */
const fee = (row) => (state.own.history.some((order) => order.liquidation && order.order_id === row.order_id)
  ? `→ ${t.income}` : `${number(row.fee)} ${row.fee_asset}`);

export const PAST_ORDER_COLUMNS = [market, [t.type, kind], [t.side, side], [t.price, (row) => price(row, row.price), 'right'],
  [t.quantity, pastQuantity, 'right'],
  [t.filled, (row) => number(row.filled_quantity), 'right'],
  [t.average, (row) => price(row, averagePrice(row, priceDecimals(row))), 'right'],
  [t.status, (row) => t.statuses[row.order_status] ?? row.order_status], [t.order, (row) => row.order_id, 'right'],
  [t.time, (row) => moment(row.updated), 'right']];

export const FILL_COLUMNS = [market, [t.side, side], [t.price, (row) => price(row, row.price), 'right'],
  [t.quantity, (row) => number(row.quantity), 'right'],
  [t.value, (row) => `${number(row.quote_quantity)} ${marketOf(row)?.quote ?? ''}`, 'right'],
  [t.feeTitle, fee, 'right'],
  [t.role, (row) => (row.is_maker ? t.maker : t.taker)], [t.order, (row) => row.order_id, 'right'], when];

const historyTable = () => ({ rows: state.isHistoryRead ? pastOrders() : null, empty: t.noHistory, columns: PAST_ORDER_COLUMNS });

const fillTable = () => ({ rows: state.own.fills, empty: t.noFills, columns: FILL_COLUMNS });

/**
 * The columns that add up the holdings. That of futures appears only for a user who has a futures wallet.
 * @type {(rows: any[]) => import('./controls.js').Column<any>[]}
 */
export const totalColumns = (rows) => [...rows.some((row) => row.futures) ? [[t.inFutures, 'futures']] : [], [t.total, 'total']]
  .map(([title, name]) => [title, (row) => row[name] && shown(row[name], row.asset), 'right']);

function balanceTable() {
  const rows = holdings(state.own.balances, futuresAccount());
  return {
    rows,
    empty: t.noBalances,
    columns: [[t.asset, (row) => row.asset], [t.available, (row) => shown(row.available, row.asset), 'right'],
      [t.reserved, (row) => shown(row.locked, row.asset), 'right'], ...totalColumns(rows),
      [t.worth, value, 'right']],
  };
}

/** Values a balance at the last price. The result is empty if the asset has no such price. */
function value(balance) {
  const traded = state.markets.find((each) => each.base === balance.asset && state.tickers.get(each.symbol)?.trades);
  return traded && Number(balance.total) >= 0 ? `${number(worth(balance.total, state.tickers.get(traded.symbol).lastPrice))} ${traded.quote}` : '–';
}
