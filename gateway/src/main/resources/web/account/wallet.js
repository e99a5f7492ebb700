// The wallet: what the user has, and what has come and gone.

import { own } from '../api.js';
import { assetLabel, assetOption, balance } from '../assets.js';
import { send } from '../attempts.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';
import { holdings, isPerpetual } from '../margin.js';
import { expectRefund } from '../notices.js';
import { sumOf } from '../numbers.js';
import { changed, notify, state } from '../state.js';
import { t } from '../texts.js';
import { futuresAccount } from '../trading.js';
import { totalColumns } from '../view-account.js';
import { ask, button, card, code, coins, linkButton, rows } from './frame.js';

/** @typedef {import('./frame.js').Row} Row */

const PAGE = 50;
/** More than a user can have pending. */
const RECENT = 1000;

let search = '';

/** @type {import('./frame.js').Page<Row[][]>} */
export const wallet = {
  title: t.wallet,
  isLive: true,
  load: ({ before }) => Promise.all([own.get('user/transfers', { limit: RECENT }), own.get('user/transfers', { limit: PAGE, before }),
    own.get('user/deposits'), own.get('user/withdrawals', { limit: RECENT })]),
  draw([recent, transfers, deposits, payouts]) {
    const incoming = deposits.filter((row) => row.deposit_status !== 'CREDITED');
    const futures = state.futures?.account().wallets.length ? card(t.futuresWallets, html`<div class="rows">${state.futures.walletTable()}</div>`) : nothing;
    return [balances(recent), futures, incoming.length ? depositCard(t.pendingDeposits, incoming) : nothing, history(transfers, payouts)];
  },
};

const spotMarkets = () => state.markets.filter((/** @type {Row} */ market) => !isPerpetual(market.symbol));

/** The asset in which most markets are quoted. */
function currency() {
  const quotes = spotMarkets().map((/** @type {Row} */ market) => market.quote);
  const count = (/** @type {string} */ asset) => quotes.filter((/** @type {string} */ each) => each === asset).length;
  return quotes.toSorted((/** @type {string} */ a, /** @type {string} */ b) => count(b) - count(a))[0];
}

/**
 * The prices of assets by the last trades of the fewest markets. They are only for an estimate.
 * @type {(unit: string, markets: Row[]) => Map<string, number>}
 */
function pricesIn(unit, markets) {
  const prices = new Map([[unit, 1]]);
  for (const [known, price] of prices) {
    for (const { symbol, base, quote } of markets.filter((each) => each.base === known || each.quote === known)) {
      const last = Number(state.tickers.get(symbol)?.lastPrice);
      const other = base === known ? quote : base;
      if (last && !prices.has(other)) {
        prices.set(other, other === base ? price * last : price / last);
      }
    }
  }
  return prices;
}

/** Leads to a market of the asset, preferably the one against the currency. @param {string} asset @param {string} unit */
function tradeLink(asset, unit) {
  /** @type {Row[]} */
  const markets = spotMarkets().filter((/** @type {Row} */ each) => each.state !== 'DELISTED' && [each.base, each.quote].includes(asset));
  const market = markets.find((each) => each.quote === unit) ?? markets[0];
  return market ? html`<a class="button" href=${`#${market.symbol}`}>${t.trade}</a>` : nothing;
}

function tools() {
  const find = (/** @type {{target: HTMLInputElement}} */ { target }) => {
    search = target.value;
    changed();
  };
  return html`<div class="filters"><input type="search" class="field" aria-label=${t.searchAssets} placeholder=${t.searchAssets} .value=${search}
    @input=${find}>${button(state.isExact ? t.shortAmounts : t.exactAmounts, () => changed({ isExact: !state.isExact }))}</div>`;
}

/** @param {Row[]} transfers */
function balances(transfers) {
  const unit = currency();
  const account = futuresAccount();
  const prices = pricesIn(unit, [...new Set([...spotMarkets(), ...state.markets])]);
  /** @type {Row[]} */
  const held = holdings(state.own.balances, account).map((row) => {
    const leaving = sumOf(transfers.filter((each) => each.asset === row.asset && each.transfer_status === 'PENDING')
      .map((each) => each.quantity));
    const price = prices.get(row.asset) ?? 0;
    return { ...row, leaving, price, worth: Number(row.total ?? 0) * price };
  }).filter((/** @type {Row} */ row) => [row.available, row.locked, row.futures].some(Number))
    .sort((/** @type {Row} */ a, /** @type {Row} */ b) => b.worth - a.worth);
  const found = held.filter((row) => assetOption(row.asset)[1].toLowerCase().includes(search.trim().toLowerCase()));
  const totalWorth = held.reduce((sum, row) => sum + row.worth, 0);
  const unpriced = held.filter((row) => !row.price).map((row) => row.asset);
  const about = (/** @type {number} */ worth) => `≈ ${number(worth.toFixed(worth < 1 ? 6 : 2), worth && worth < 1 ? undefined : 2)} ${unit}`;
  return card(t.balances, html`${unit ? html`<p class="total"><small>${t.totalValue}</small>
      <strong>${account ? about(totalWorth) : t.loading}</strong>
      ${unpriced.length ? html`<small>${t.withoutPrice(unpriced.join(', '))}</small>` : nothing}</p>` : nothing}
    ${held.length ? tools() : nothing}${rows({ rows: found, key: (row) => row.asset, empty: held.length ? t.noSuchAsset : t.noBalances, columns: [
    [t.asset, (row) => assetLabel(row.asset)], [t.available, (row) => balance(row.available, row.asset), 'right'],
    [t.inOrders, (row) => balance(sumOf([row.locked, `-${row.leaving}`]).replace(/^-.*/, '0'), row.asset), 'right'],
    [t.beingWithdrawn, (row) => balance(row.leaving, row.asset), 'right'], ...totalColumns(held),
    [t.worth, (row) => (row.worth ? html`${about(row.worth)}<meter value=${row.worth / totalWorth} aria-label=${t.portion}></meter>` : null), 'right'],
    [t.actions, ({ asset }) => [tradeLink(asset, unit), linkButton(t.deposit, 'deposit', { asset }), linkButton(t.withdraw, 'withdraw', { asset })], 'buttons'],
  ] })}`, [linkButton(t.deposit, 'deposit'), linkButton(t.withdraw, 'withdraw')]);
}

/** @type {(title: string, deposits: Row[], needed?: number) => unknown} `needed` is the number of confirmations. */
export const depositCard = (title, deposits, needed) => card(title, rows({ rows: deposits, empty: t.noDeposits, columns: [
  [t.time, (row) => moment(row.timestamp)], [t.amount, (row) => coins(row.quantity, row.asset), 'right'],
  [t.network, (row) => row.network], [t.transaction, (row) => code(row.transaction_id)],
  [t.status, (row) => (row.deposit_status === 'PENDING' ? t.confirming(row.confirmations, needed) : paymentState(row.deposit_status))],
] }));

const paymentState = (/** @type {string} */ name) => /** @type {Row} */ (t.paymentStates)[name];

/** @type {(row: Row) => void} */
const cancel = (row) => ask(t.cancelWithdrawal, html`<p>${coins(row.quantity, row.asset)}</p>`, async () => {
  const label = `${t.cancelWithdrawal}, ${coins(row.quantity, row.asset)}`;
  expectRefund(row.asset, row.quantity);
  await send({ kind: 'setting', subject: `cancel ${row.withdrawal_id}`, label, method: 'DELETE', path: `user/withdrawals/${row.withdrawal_id}`, body: {} });
  notify(t.carriedOut(label));
});

/** @type {(transfer: Row, payout?: Row) => string} */
const statusOf = (transfer, payout) => (payout?.is_cancelled ? t.paymentStates.CANCELLED
  : [paymentState(payout?.withdrawal_status ?? transfer.transfer_status), payout?.reason].filter(Boolean).join(': '));

/** @param {Row} row */
function transferType(row) {
  if (row.is_of_margin) {
    return row.transfer_type === 'TRANSFER_OUT' ? t.toFutures : t.toSpot;
  }
  return /** @type {Row} */ (t.transferTypes)[row.transfer_type];
}

/** @type {(row: Row, name: string) => unknown} A rejected withdrawal has cost nothing. */
const part = (row, name) => (row[name] && row.transfer_status !== 'REJECTED' ? coins(row[name], row.asset) : null);

/** @param {Row[]} transfers @param {Row[]} payouts */
function history(transfers, payouts) {
  const payout = (/** @type {Row} */ row) => payouts.find((each) => each.withdrawal_id === row.withdrawal_id);
  return card(t.transfers, rows({ rows: transfers, key: (row) => row.transfer_id, empty: t.noTransfers, columns: [
    [t.time, (row) => moment(row.timestamp)], [t.type, transferType],
    [t.amount, (row) => coins(row.quantity, row.asset), 'right'],
    [t.feeTitle, (row) => part(row, 'withdrawal_fee'), 'right'], [t.netAmount, (row) => part(row, 'net_quantity'), 'right'],
    [t.status, (row) => statusOf(row, payout(row))],
    [t.toAddress, (row) => code(payout(row)?.address)], [t.transaction, (row) => code(payout(row)?.transaction_id)],
    [t.actions, (row) => (payout(row)?.is_cancellable ? button(t.cancelWithdrawal, () => cancel(row)) : ''), 'buttons'],
  ] }), transfers.length === PAGE ? linkButton(t.older, 'wallet', { before: transfers[PAGE - 1].transfer_id }) : nothing);
}
