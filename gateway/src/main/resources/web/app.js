// Entry point of the trading page: selects a market, subscribes to its data and renders the views.

import { api } from './api.js';
import { isLookedUp, openAttempts, send } from './attempts.js';
import { INTERVALS } from './bars.js';
import { Book } from './book.js';
import { brand, languageChoice, revealCurrentLink } from './controls.js';
import { firstBook } from './first-book.js';
import { html, nothing, render } from './lib/lit-html-3.3.3/lit-html.js';
import { language, moment, time } from './locale.js';
import { isPerpetual } from './margin.js';
import { changed, dismiss, drawWith, state } from './state.js';
import { Stream } from './stream.js';
import { t } from './texts.js';
import { act, begin, edit, isDemo, loadFills, loadRates, newTicket, onOutcome } from './trading.js';
import { accountButton, accountPanel } from './view-account.js';
import { depthChart, marketHead, marketList, orderBook, tradeList } from './view-market.js';
import { orderTicket } from './view-ticket.js';

const HEALTH_MS = 4000;
const RETRY_MS = 2000;
const TRADES_MAX = 60;
const TABS = { markets: t.markets, chart: t.chart, trade: t.trade, orders: t.ordersTab };

let chart = null;
let isChartWanted = false;
let areDialogsWanted = false;
let dialogs = null;
let pages = null;
let arePagesWanted = false;
let areFuturesWanted = false;
let marketUpdateCount = 0;
const stream = new Stream((live) => changed({ live, liveSince: Date.now() }));

/** The addresses of the account's pages begin with a slash; any other is the symbol of a market. */
const isOnPage = () => location.hash.startsWith('#/');

const marketInAddress = () => state.markets.find((market) => location.hash === `#${market.symbol}`);

function choose(market) {
  if (market === state.market) {
    changed({ tab: 'trade' });
    return;
  }
  const before = state.market;
  if (before) {
    stream.unsubscribe(`depth.${before.symbol}`);
    stream.unsubscribe(`trade.${before.symbol}`);
    stream.unsubscribe(`market.${before.symbol}`);
  }
  const { symbol } = market;
  changed({ market, trades: [], tab: before ? 'trade' : state.tab });
  if (state.accountTab === (isPerpetual(symbol) ? 'orders' : 'positions')) {
    changed({ accountTab: isPerpetual(symbol) ? 'positions' : 'orders' });
  }
  newTicket(market);
  loadFills([market]);
  if (!isOnPage()) {
    history.replaceState(null, '', `#${symbol}`);
  }
  followBook(market);
  stream.subscribe(`trade.${symbol}`, onTrade, () => loadTrades(symbol));
  stream.subscribe(`market.${symbol}`, (update) => {
    marketUpdateCount++;
    if (update.taker_fee_ppm !== state.market.taker_fee_ppm || update.maker_fee_ppm !== state.market.maker_fee_ppm) {
      loadRates();
    }
    onMarket(update);
  });
}

function followBook(market) {
  state.book?.close();
  const book = new Book(market, () => api.depth(market.symbol), changed);
  changed({ book, step: null });
  // Load the book now to show it early, and again after subscribing so that no update is missed.
  book.start();
  stream.subscribe(`depth.${market.symbol}`, (update) => book.onUpdate(update), () => book.start());
  chart?.show(market).then(() => changed());
}

/** Applies the state and rules of the selected market. The book and the chart restart if the tick or lot size changes. */
function onMarket(market) {
  const before = state.market;
  changed({ market, markets: state.markets.map((each) => (each.symbol === market.symbol ? market : each)) });
  if (market.tick_size !== before.tick_size || market.step_size !== before.step_size) {
    followBook(market);
  }
}

async function loadTrades(symbol) {
  try {
    const trades = (await api.trades(symbol, TRADES_MAX)).map((trade) => (
      { id: trade.id, price: trade.price, quantity: trade.quantity, time: trade.timestamp, isSell: trade.isBuyerMaker }));
    if (symbol === state.market.symbol) {
      const newer = state.trades.filter((trade) => !trades.length || trade.id > trades[0].id);
      changed({ trades: [...newer, ...trades].slice(0, TRADES_MAX) });
    }
  } catch {
    setTimeout(() => symbol === state.market.symbol && loadTrades(symbol), RETRY_MS);
  }
}

function onTrade({ t: id, p: price, q: quantity, T: at, m: isSell, s: symbol }) {
  if (symbol !== state.market.symbol || id <= state.trades[0]?.id) {
    return;
  }
  const trade = { id, price, quantity, time: at, isSell };
  changed({ trades: [trade, ...state.trades].slice(0, TRADES_MAX) });
  chart?.onTrade(trade);
}

async function loadMarkets() {
  const updateCount = marketUpdateCount;
  const markets = await api.markets();
  const before = state.markets;
  changed({ markets, areMarketsRead: true });
  const added = markets.filter((market) => !before.some((each) => each.symbol === market.symbol));
  for (const { symbol } of added) {
    stream.subscribe(`ticker.${symbol}`, (ticker) => {
      state.tickers.set(symbol, ticker);
      changed();
    });
  }
  if (added.length) {
    loadTickers();
  }
  if (markets.length && !state.market) {
    choose(marketInAddress() ?? markets.find((market) => market.state !== 'DELISTED') ?? markets[0]);
    const first = await firstBook;
    if (first?.symbol === state.market.symbol && !state.book.isReady()) {
      state.book.read(first.depth);
    }
  } else if (state.market) {
    // An update that came meanwhile may be newer than the answer.
    onMarket(updateCount === marketUpdateCount && markets.find((market) => market.symbol === state.market.symbol) || state.market);
  }
}

/** Polls the list of markets and the health status, which are not streamed. */
async function look() {
  if (!document.hidden || !state.market) {
    await loadMarkets().catch(() => {});
    const health = await api.health().catch((error) => (error.status === 503 ? error.answer : null));
    changed({ health });
  }
  setTimeout(look, state.market ? HEALTH_MS : 1000);
}

async function loadTickers() {
  const tickers = await api.tickers().catch(() => []);
  tickers.filter((ticker) => !state.tickers.has(ticker.symbol)).forEach((ticker) => state.tickers.set(ticker.symbol, ticker));
  changed();
}

/** Imports a module lazily and retries on failure. */
async function later(path) {
  for (;;) {
    try {
      return await import(path);
    } catch {
      await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    }
  }
}

async function loadDialogs() {
  dialogs = await later('./dialogs.js');
  changed();
}

async function loadPages() {
  pages = await later('./account/pages.js');
  changed();
}

async function loadChart() {
  chart = new (await later('./chart.js')).Chart(await later('./lib/lightweight-charts-5.4.0.js'), document.getElementById('candles'),
    (order, price) => changed({ dialog: { name: 'amend', order, price } }));
  await chart.show(state.market);
  changed();
}

/** Returns a warning if the displayed data may be stale, otherwise null. */
function warning() {
  const { live, liveSince, health, market } = state;
  if (live !== 'live') {
    return live === 'silent' ? t.silent(time(liveSince)) : t.connecting;
  }
  if (health && health.cluster !== 'connected') {
    return t.noLeader;
  }
  if (health && health.market_data.status !== 'fresh') {
    return t.staleData;
  }
  if (market?.state === 'AUCTION') {
    return t.auction(market.auction_end_time && time(market.auction_end_time));
  }
  if (market && market.state !== 'TRADING') {
    return t.notTrading(`${market.base}/${market.quote}`, t.states[market.state]);
  }
  if (state.futures?.isStale()) {
    return t.errors.STALE_INDEX;
  }
  if (health && health.persistence.status !== 'fresh') {
    return t.staleHistory;
  }
  const changes = Object.entries(market?.announced_rules ?? {}).filter(([name, value]) => value !== market[name]);
  return changes.length ? t.announced(moment(market.effective_time), changes.map((change) => change.join(' ')).join(', ')) : null;
}

/** The desk stays in the document behind a page of the account, because the chart lives in its elements. */
function desk() {
  const panel = (name, label, content) => html`<section class=${`panel ${name}`} aria-label=${label}>${content}</section>`;
  return html`
    <main data-tab=${state.tab} class=${state.live === 'live' ? '' : 'old'} ?hidden=${isOnPage()}>
      ${panel('markets', t.markets, marketList(choose))}
      ${panel('chart', t.chart, chartPanel())}
      ${panel('book', t.book, orderBook())}
      ${panel('trades', t.trades, tradeList())}
      ${panel('ticket', t.ticket, orderTicket())}
      ${panel('account', t.account, accountPanel())}
    </main>
    <nav aria-label=${brand.name} ?hidden=${isOnPage()}>${Object.entries(TABS).map(([tab, label]) => html`<button type="button"
      aria-current=${state.tab === tab ? 'page' : 'false'} @click=${() => openTab(tab)}>${label}${
      tab === 'orders' && state.own.orders.length ? ` (${state.own.orders.length})` : nothing}</button>`)}
      <button type="button" @click=${() => { location.hash = '/wallet'; }}>${t.wallet}</button></nav>`;
}

/** A request whose outcome is not known stays in sight on every page. */
function attemptLine(attempt) {
  const { request } = attempt;
  const again = () => act(async () => onOutcome(attempt, await send(request)));
  return html`<p><span>${t.stillOpen(request?.label ?? t.earlierRequest)} ${isLookedUp(attempt) ? t.beingChecked : t.safeToRepeat}</span>
    ${request && !isLookedUp(attempt) ? html`<button type="button" @click=${again}>${t.tryAgain}</button>` : nothing}</p>`;
}

function page(account) {
  const text = warning() ?? (state.market || isOnPage() ? null : state.areMarketsRead ? t.noMarketYet : t.loading);
  if (!state.market && !state.areMarketsRead) {
    return html`<p class="banner" role="status">${text ?? t.loading}</p>`;
  }
  const link = (url, label) => (url ? html`<a href=${url} rel="noopener" target="_blank">${label}</a>` : nothing);
  return html`
    <header><img src=${brand.logo} alt="" width="22" height="22"><strong class="brand">${brand.name}</strong>
      ${isOnPage() ? html`<h1>${account?.title}</h1>` : state.market ? marketHead() : html`<h1>${t.markets}</h1>`}<span class="space"></span>
      ${isOnPage() ? html`<a class="button" id="desk" href=${`#${state.market?.symbol ?? ''}`}>${t.trade}</a>`
        : html`<a class="button" id="to-wallet" href="#/wallet">${t.wallet}</a>`}${accountButton()}</header>
    <p class="banner" role="status" ?hidden=${!text}>${text ?? nothing}</p>
    <div class="attempts" role="status">${openAttempts().map(attemptLine)}</div>
    ${state.market ? desk() : isOnPage() ? nothing : html`<main></main>`}${account?.content ?? nothing}
    <footer>${link(brand.terms, t.terms)}${link(brand.support, t.support)}<span>${t.charts} <a href="https://www.tradingview.com/" rel="noopener" target="_blank">TradingView Lightweight
      Charts™</a>, Copyright (c) 2026 TradingView, Inc.</span>${isDemo ? html`<span>${t.simulated}</span>` : nothing}
      <span class="keys" ?hidden=${isOnPage()}>${t.shortcuts}</span><span class="space"></span>
      ${languageChoice()}</footer>
    <div class="notices" role="log" aria-label=${t.notices}>${state.notices.map(({ key, text: said, kind }) => html`<div
      class=${`notice ${kind}`}><span>${said}</span><button type="button" class="close" aria-label=${t.dismiss}
      @click=${() => dismiss(key)}>×</button></div>`)}</div>
    ${dialogs?.dialog() ?? nothing}`;
}

/** Opens a tab of the phone layout and scrolls to the top. */
function openTab(tab) {
  changed({ tab });
  scrollTo(0, 0);
}

function chartPanel() {
  const isPrice = state.chartTab === 'price';
  return html`<div class="head"><h2 class="unseen">${t.chart}</h2><div class="segments">${['price', 'depth'].map((tab) => html`<button
      type="button" aria-pressed=${state.chartTab === tab} @click=${() => changed({ chartTab: tab })}>${t[tab]}</button>`)}</div>
    <span class="space"></span>
    ${isPrice ? html`<div class="segments" role="group" aria-label=${t.interval}>${INTERVALS.map((interval) => html`<button
      type="button" aria-pressed=${chart?.interval === interval}
      @click=${() => chart?.choose(interval).then(() => changed())}>${interval.label}</button>`)}</div>` : nothing}</div>
    <div id="candles" ?hidden=${!isPrice}><p id="legend"></p>
      <p class="empty" ?hidden=${!chart?.isEmpty() || state.trades.length}>${t.noChart}</p></div>
    ${isPrice ? nothing : depthChart()}`;
}

drawWith(() => {
  if (isOnPage() && !arePagesWanted) {
    arePagesWanted = true;
    loadPages();
  }
  const account = isOnPage() && state.areMarketsRead ? pages?.accountPage() : null;
  render(page(account), document.body);
  revealCurrentLink();
  if (state.areMarketsRead) {
    document.getElementById('first-book')?.remove();
    // Defer loading the dialogs until the book is shown.
    if (!areDialogsWanted && (state.book?.isReady() || state.dialog)) {
      areDialogsWanted = true;
      loadDialogs();
    }
    if (!areFuturesWanted && (areDialogsWanted || isOnPage()) && state.markets.some((market) => isPerpetual(market.symbol))) {
      areFuturesWanted = true;
      later('./futures/views.js').then((futures) => changed({ futures }));
    }
    state.futures?.follow(stream);
    dialogs?.showDialog();
  }
  if (account) {
    document.title = `${account.title} · ${brand.name}`;
  } else if (state.market && !isOnPage()) {
    // Load the chart only when it is visible: its library is larger than the rest of the page.
    if (!isChartWanted && state.book.isReady() && document.getElementById('candles').offsetWidth) {
      isChartWanted = true;
      loadChart();
    }
    chart?.showOwn(state.own.orders, state.own.fills);
    chart?.showLevels(state.futures?.chartLevels() ?? []);
    document.title = `${document.getElementById('last').textContent} ${state.market.base}/${state.market.quote} · ${brand.name}`;
  }
});

const KEYS = {
  b: () => focusTicket('BUY'),
  s: () => focusTicket('SELL'),
  o: () => showTab('orders', '.account button'),
  '/': () => showTab('markets', '#search'),
};

function focusTicket(side) {
  edit({ side });
  showTab('trade', '[name=quantity], [name=amount]');
}

function showTab(tab, selector) {
  changed({ tab });
  requestAnimationFrame(() => document.querySelector(selector)?.focus());
}

document.addEventListener('keydown', (event) => {
  const isTyping = event.target.closest('input, select, textarea, dialog');
  if (!isTyping && !event.ctrlKey && !event.metaKey && !event.altKey && state.market && !isOnPage() && KEYS[event.key]) {
    event.preventDefault();
    KEYS[event.key]();
  }
});

addEventListener('hashchange', () => {
  const market = marketInAddress();
  if (market && market !== state.market) {
    choose(market);
  }
  // A page of the account may have been loaded already, because the address changes before this event.
  changed(isOnPage() ? {} : { visitCount: state.visitCount + 1 });
});

// A resize may make the chart visible.
addEventListener('resize', () => changed());
document.documentElement.lang = language;
changed();
begin(stream);
await look();
