// The user's session, trading requests and execution reports.

import { api, identify, newId } from './api.js';
import { decimalsOf, shortText } from './decimals.js';
import { language, number, padded } from './locale.js';
import { isPerpetual } from './margin.js';
import { sumOf } from './numbers.js';
import { isOpen, isStop, NOTHING, summary, withPastFills, withPastOrders, withReport } from './orders.js';
import { FAR_PERCENT } from './review.js';
import { changed, dismiss, notify, state, store, stored } from './state.js';
import { errorText, t } from './texts.js';
import { emptyTicket, estimate, exitsOf, orderOf, ticketWarnings, unitsOf } from './ticket.js';

const DEMO_USER = 'bourse.user';
const SESSION = 'bourse.session';
/** Maximum number of markets for which past fills are loaded. */
const FILL_MARKETS_MAX = 50;
const RETRY_MS = 2000;
/** A second submit of an unchanged ticket within this time is ignored. */
const SAME_INTENTION_MS = 700;

/** Whether the exchange runs in demo mode, with play money. */
export const isDemo = document.documentElement.dataset.identity === 'demo';

const tabs = new BroadcastChannel(SESSION);
let stream;
let refreshTimer;
/** Reports buffered for each refresh in progress. */
const missed = new Set();
let refreshCount = 0;
let newestRefresh = 0;
/** Markets whose past fills are known. */
const readFills = new Set();
/** Orders cancelled from this page. Their cancel reports raise no notice. */
const asked = new Set();
/** The order in flight. Its id is reused until the outcome is known, which prevents duplicates. */
let intent = null;
let lastSentMs = 0;

/** A session expires after 15 minutes without a request. It is kept alive only while the user is active. */
const KEEP_SESSION_MS = 5 * 60_000;
let isSomebodyHere = false;

function keepSession() {
  for (const kind of ['pointerdown', 'pointermove', 'keydown']) {
    addEventListener(kind, () => { isSomebodyHere = true; }, { passive: true });
  }
  setInterval(() => {
    if (isSomebodyHere && state.user?.token) {
      isSomebodyHere = false;
      // Any request extends the session. The stream reports its expiry.
      loadRates();
    }
  }, KEEP_SESSION_MS);
}

export function begin(withStream) {
  stream = withStream;
  keepSession();
  const session = stored(SESSION, null, sessionStorage);
  const userId = isDemo ? stored(DEMO_USER, null) : null;
  enter(session ?? (userId && { userId }));
  // A session is stored for its tab only, so that it ends with the browser. A new tab asks the others for it.
  tabs.onmessage = ({ data }) => {
    if (!data && state.user?.token) {
      tabs.postMessage(state.user);
    } else if (data && !state.user?.token) {
      enter(data);
    }
  };
  if (!session) {
    tabs.postMessage(null);
  }
}

/** Sets the current user: a session {token, id, name}, a demo user {userId}, or null. */
function enter(user) {
  identify(user);
  store(SESSION, user?.token ? user : null, sessionStorage);
  if (user?.userId) {
    store(DEMO_USER, user.userId);
  }
  asked.clear();
  readFills.clear();
  intent = null;
  changed({ user, own: NOTHING, rates: new Map(), isHistoryRead: false, problem: null, isGuided: false });
  const params = user && (user.token ? { token: user.token } : { user_id: user.userId });
  stream.authenticate(params, onReport, refresh, onRefused);
  if (user?.token) {
    // After a failure, emails keep their language until the next visit.
    api.setLanguage(language).catch(() => {});
  }
}

function onRefused(error) {
  if (error.code === 'NOT_AUTHENTICATED') {
    leave();
  } else {
    setTimeout(() => stream.connect(), 1000);
  }
}

/** Clears the user after the exchange has rejected the identity. */
function leave() {
  const hadSession = Boolean(state.user?.token);
  if (!hadSession) {
    store(DEMO_USER, null);
  }
  enter(null);
  if (hadSession) {
    notify(t.sessionOver, 'bad');
    changed({ dialog: state.dialog && { name: 'logIn', problem: t.sessionOver } });
  }
}

/** Creates a demo user with play money. */
export async function startDemo() {
  const { user_id: userId } = await api.createUser();
  enter({ userId });
  changed({ isGuided: true });
}

/** Handles a login response. A new user is shown the first steps. */
export function enterSession({ token, user_id: id, username: name }, isNew = false) {
  enter({ token, id, name });
  dismiss(t.sessionOver);
  if (isNew) {
    location.hash = '/start';
  }
}

export async function logOut() {
  if (state.user?.token) {
    await api.logOut().catch(() => {});
  }
  enter(null);
}

/** Reads orders and balances when the private stream begins; reports that come meanwhile are applied to what was read. */
async function refresh() {
  const { user } = state;
  const count = ++refreshCount;
  const reports = [];
  missed.add(reports);
  state.futures?.onConnected();
  try {
    const [orders, balances] = await Promise.all([openOrders(), api.balances()]);
    if (user !== state.user || count < newestRefresh) {
      return;
    }
    newestRefresh = count;
    const before = state.own.orders;
    changed({ own: reports.reduce(withReport, { ...state.own, orders: orders.reverse(), balances }), isHistoryRead: false });
    before.filter((order) => !state.own.orders.some((each) => each.order_id === order.order_id))
      .forEach((order) => notify(t.endedOrder(order.order_id)));
    settle();
    loadRates();
    changed({ paymentCount: state.paymentCount + 1 });
    readFills.clear();
    loadFills(state.accountTab === 'fills' || !state.market ? state.markets : [state.market]);
    loadHistory();
  } catch (error) {
    if (error.status === 401 && user === state.user) {
      leave();
    } else if (user === state.user) {
      clearTimeout(refreshTimer);
      refreshTimer = setTimeout(() => state.user && refresh(), RETRY_MS);
    }
  } finally {
    missed.delete(reports);
  }
}

/** Loads the fees of the user's tier. */
export async function loadRates() {
  const { user } = state;
  const rates = user && await api.ownMarkets().catch(() => null);
  if (rates && user === state.user) {
    changed({ rates: new Map(rates.map(({ market, maker_fee_ppm: maker, taker_fee_ppm: taker }) =>
      [market, { maker_fee_ppm: maker, taker_fee_ppm: taker }])) });
  }
}

/** The chosen market with the user's own fees. */
export const ownMarket = () => ({ ...state.market, ...state.rates.get(state.market.symbol) });

/** The futures wallets and positions, or null until they have been read. */
export function futuresAccount() {
  if (!state.markets.some((market) => isPerpetual(market.symbol))) {
    return { wallets: [], positions: [] };
  }
  return state.futures?.account().user ? state.futures.account() : null;
}

/** Loads the open orders. Only the order history shows whether a stop has been triggered. */
async function openOrders() {
  const orders = await api.orders();
  if (!orders.some(isStop)) {
    return orders;
  }
  const triggered = new Map((await api.history(1000)).map((order) => [order.order_id, order.triggered]));
  return orders.map((order) => ({ ...order, triggered: triggered.get(order.order_id) }));
}

/** Loads past fills once per connection. Later fills arrive on the stream. */
export async function loadFills(markets = state.markets) {
  const { user } = state;
  for (const { symbol } of user ? markets.slice(0, FILL_MARKETS_MAX) : []) {
    if (!readFills.has(symbol)) {
      readFills.add(symbol);
      const past = await api.fills(symbol).catch(() => readFills.delete(symbol) && []);
      if (user === state.user) {
        changed({ own: withPastFills(state.own, past) });
      }
    }
  }
}

/** Loads past orders on first display, once per connection. Later orders arrive on the stream. */
export async function loadHistory() {
  const { user } = state;
  if (!user || state.isHistoryRead || state.accountTab !== 'history') {
    return;
  }
  try {
    const past = await api.history();
    if (user === state.user) {
      changed({ own: withPastOrders(state.own, past), isHistoryRead: true });
    }
  } catch {
    setTimeout(loadHistory, RETRY_MS);
  }
}

function onReport(report) {
  const before = state.own;
  missed.forEach((reports) => reports.push(report));
  changed({ own: withReport(before, report) });
  state.futures?.onReport(report);
  if (report.e === 'fill' && state.own.fills !== before.fills) {
    tellFill(report);
  } else if (report.e === 'triggered') {
    const order = before.orders.find((each) => each.order_id === report.order_id);
    notify((order?.is_pending ? t.entered : t.triggered)(report.order_id));
  } else if (report.e === 'order') {
    onOrderReport(report, before);
  } else if (['deposit', 'withdrawal', 'transfer'].includes(report.e) || /DEPOSIT|WITHDRAWAL/.test(report.cause)) {
    changed({ paymentCount: state.paymentCount + 1 });
    tellPayment(report, before.balances.find((balance) => balance.asset === report.asset) ?? { available: '0', locked: '0' });
  }
}

/** The change of the balance tells of every payment, whether a network, an operator or a correction has made it. */
function tellPayment({ cause, asset, available, locked }, before) {
  const tell = { DEPOSIT: t.deposited, WITHDRAWAL_SETTLED: t.paidOut, WITHDRAWAL_REJECTED: t.notPaidOut }[cause];
  if (tell) {
    const amount = sumOf(cause === 'DEPOSIT' ? [available, `-${before.available}`] : [before.locked, `-${locked}`]);
    if (Number(amount) > 0) {
      notify(tell(number(amount), asset), cause === 'WITHDRAWAL_REJECTED' ? 'bad' : 'good');
    }
  }
}

function onOrderReport(report, before) {
  if (report.order_status !== 'NEW' && !asked.has(report.order_id) &&
      before.orders.some((order) => order.order_id === report.order_id)) {
    notify(t.endedOrder(report.order_id));
  }
  if (report.client_order_id && report.client_order_id === intent?.id) {
    settle();
  }
}

/** Looks up an order whose response was lost. An order that is not found may still be in flight. */
async function settle() {
  const lost = intent;
  if (!lost || state.isSending) {
    return;
  }
  const order = (await api.history().catch(() => [])).find((each) => each.client_order_id === lost.id);
  if (order && lost === intent && !state.isSending) {
    intent = null;
    if (state.ticket === lost.ticket) {
      placed();
    }
    notify(isOpen(order) ? t.resting(describe(order)) : t.endedOrder(order.order_id), 'good', order.order_id);
    await futuresOf(lost.ticket)?.protect(lost.ticket);
  }
}

/** One notice for all fills of an order that come together. */
function tellFill(fill) {
  const isShown = state.notices.some((notice) => notice.key === `fill ${fill.order_id}`);
  tellFills(fill, isShown ? state.own.fills.filter((each) => each.order_id === fill.order_id) : [fill]);
}

function tellFills(order, fills) {
  const market = state.markets.find((each) => each.symbol === order.market);
  if (!market) {
    return;
  }
  const decimals = decimalsOf(market.tick_size);
  const { quantity, price } = summary(fills, decimals);
  const exact = padded(price, decimals);
  const tell = order.side === 'BUY' ? t.bought : t.sold;
  dismiss(order.order_id);
  notify(tell(number(quantity), market.base, fills.length > 1 ? t.onAverage(exact) : exact), 'good', `fill ${order.order_id}`);
}

/** Updates the ticket and clears its error. */
export function edit(change) {
  changed({ ticket: { ...state.ticket, ...change }, problem: null });
}

function placed() {
  intent = null;
  lastSentMs = Date.now();
  edit({ quantity: '', amount: '', display: '', minimum: '', profit: '', loss: '' });
  changed({ isGuided: false });
}

const futuresOf = (ticket) => (isPerpetual(ticket.market) ? state.futures : null);

export const warnings = () => [...ticketWarnings(state.ticket, state.market, state.book, state.trades[0]?.price),
  ...futuresOf(state.ticket)?.ticketWarnings() ?? []];

export const warningText = ({ kind, price, text }) => text ?? (kind === 'far' ? t.far(FAR_PERCENT) : t.distant(number(price)));

export function valueText() {
  const { ticket, market, book } = state;
  const { value } = estimate(ticket, market, book);
  return value === null ? '–' : `${number(shortText(value, unitsOf(market).valueDecimals))} ${market.quote}`;
}

/** Asks for a confirmation if one of the warnings needs it, and returns whether it has asked. */
export function askFirst(order, value, found, action) {
  const isSerious = found.some((warning) => warning.isSerious);
  if (isSerious) {
    const lines = [[t.order, describe(order)], [t.triggerPrice, order.stop_price && number(order.stop_price)], [t.value, value]];
    changed({ dialog: { name: 'review', lines: lines.filter(([, shown]) => shown), warnings: found.map(warningText), action } });
  }
  return isSerious;
}

/** Submits the ticket and suppresses duplicates. */
export async function submit(isConfirmed = false) {
  const { ticket, market } = state;
  const isEmpty = !ticket.quantity && !ticket.amount;
  if (state.isSending || isEmpty && Date.now() - lastSentMs < SAME_INTENTION_MS) {
    return;
  }
  const { order, ...problem } = orderOf(ticket, market, Date.now());
  const { exits, listType, ...exitProblem } = order ? exitsOf(ticket, market, futuresOf(ticket)?.markPrice()) : {};
  if (!exits) {
    changed({ problem: order ? exitProblem : problem });
    return;
  }
  if (!isConfirmed && askFirst(order, valueText(), warnings(), () => submit(true))) {
    return;
  }
  const content = JSON.stringify([order, ...exits]);
  if (intent?.content === content) {
    // The previous response was lost. Look up the order first: if it has closed, a retry would place it again.
    await settle();
    if (!intent || state.isSending || state.ticket !== ticket) {
      return;
    }
  }
  intent = { content, ticket, id: intent?.content === content ? intent.id : newId() };
  changed({ isSending: true, problem: null });
  try {
    const answer = await create({ ...order, client_order_id: intent.id }, exits, listType);
    if (state.ticket === ticket) {
      placed();
    }
    intent = null;
    if (exits.length) {
      const [{ order_id: id }] = answer.orders;
      notify(listType === 'OCO' ? t.placedPair(id) : t.withExits(id), 'good', id);
    } else {
      tellPlaced({ ...order, ...answer }, market);
    }
  } catch (error) {
    onSubmitFailed(error, ticket);
  } finally {
    changed({ isSending: false });
  }
}

function create({ market, ...order }, exits, listType) {
  return exits.length === 0 ? api.createOrder({ market, ...order })
    : api.createOrderList({ market, list_type: listType, orders: [order, ...exits] });
}

function onSubmitFailed(error, ticket) {
  const text = error.isOpen ? t.unknownOutcome : errorText(error);
  if (ticket.market === state.ticket.market) {
    changed({ problem: { text } });
  } else {
    notify(text, 'bad');
  }
  if (!error.isOpen) {
    intent = null;
  }
  if (error.status === 401) {
    leave();
  }
}

/** An order in words, such as: Buy 2 SOL at 150.50. */
function describe({ market: symbol, side, quantity, price }) {
  const market = state.markets.find((each) => each.symbol === symbol);
  return t.orderText(side === 'BUY' ? t.buy : t.sell, number(quantity), market.base,
    Number(price) ? number(price, decimalsOf(market.tick_size)) : null);
}

function tellPlaced(answer, market) {
  const id = answer.order_id;
  if (answer.fills.length) {
    tellFills(answer, answer.fills);
  }
  if (answer.order_status === 'NEW') {
    const isParked = /STOP|PROFIT/.test(answer.order_type);
    notify((isParked ? t.parked : t.resting)(describe(answer)), 'good', id);
  } else if (answer.order_status.startsWith('EXPIRED')) {
    notify(answer.fills.length ? t.restExpired(id, number(answer.remaining_quantity), market.base) : t.expired(id), 'bad', id);
  }
}

/** Runs a user action and shows its outcome. */
export async function act(action) {
  try {
    await action();
  } catch (error) {
    notify(error.isOpen ? t.requestOpen : errorText(error), 'bad');
    if (error.status === 401) {
      leave();
    }
  }
}

/** Cancels an order without a notice of its end. */
export function cancelQuietly(orderId) {
  asked.add(orderId);
  return api.cancelOrder(orderId);
}

export const cancel = (orderId) => act(async () => {
  await cancelQuietly(orderId);
  notify(t.cancelled(orderId), 'good', orderId);
});

export const cancelAll = (market) => act(async () => {
  state.own.orders.filter((order) => order.market === market).forEach((order) => asked.add(order.order_id));
  const { count } = await api.cancelAll(market);
  notify(t.cancelledAll(count));
});

/** Amends an order. Errors propagate so that the dialog can show them. */
export async function amend(order, change) {
  const answer = await api.amendOrder(order.order_id, change);
  if (answer.order_status === 'CANCELLED') {
    asked.add(order.order_id);
  }
  notify(t.amendedOrder(order.order_id), 'good', order.order_id);
}

export function newTicket(market) {
  intent = null;
  loadRates();
  changed({ ticket: emptyTicket(market, state.ticket?.side), problem: null });
}
