// The user's session, trading requests and execution reports.

import { api, identify } from './api.js';
import { resumeAttempts, send } from './attempts.js';
import { shortText } from './decimals.js';
import { language, number } from './locale.js';
import { isPerpetual } from './margin.js';
import { describe, tellFee, tellFill, tellOrder, tellPayment } from './notices.js';
import { isStop, NOTHING, withPastFills, withPastOrders, withReport } from './orders.js';
import { FAR_PERCENT } from './review.js';
import { changed, dismiss, notify, state, store, stored } from './state.js';
import { errorText, t } from './texts.js';
import { emptyTicket, estimate, exitsOf, orderOf, ticketWarnings, unitsOf } from './ticket.js';

const DEMO_USER = 'bourse.user';
const SESSION = 'bourse.session';
/** What the page shows after it has been loaded again for another user. */
const WELCOME = 'bourse.welcome';
/** Maximum number of markets for which past fills are loaded. */
const FILL_MARKETS_MAX = 50;
const RETRY_MS = 2000;
const STOPS_SHOWN = 10;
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
let isLeaving = false;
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
  enter(session ?? (userId && { userId }), stored(WELCOME, {}, sessionStorage));
  store(WELCOME, null, sessionStorage);
  // A session is stored for its tab only, so that it ends with the browser. A new tab asks the others for it.
  tabs.onmessage = ({ data }) => {
    if (data?.ended) {
      if (data.ended === state.user?.token) {
        leave();
      }
    } else if (!data && state.user?.token && !isLeaving) {
      tabs.postMessage(state.user);
    } else if (data && !state.user?.token) {
      enter(data);
    }
  };
  if (!session) {
    tabs.postMessage(null);
  }
}

const idOf = (user) => user?.id ?? user?.userId ?? null;

/**
 * Sets the current user: a session {token, id, name}, a demo user {userId}, or null. `welcome` may have a `notice` of a `kind`, a
 * `dialog` and `isGuided`.
 */
function enter(user, welcome = {}) {
  store(SESSION, user?.token ? user : null, sessionStorage);
  if (!user?.token && (user || state.user)) {
    store(DEMO_USER, idOf(user));
  }
  resumeAttempts(idOf(user), { onChange: changed, onOutcome });
  if (state.user && idOf(state.user) !== idOf(user)) {
    startAfresh(welcome);
    return;
  }
  identify(user);
  readFills.clear();
  changed({ user, own: NOTHING, rates: new Map(), isHistoryRead: false, problem: null, isGuided: Boolean(welcome.isGuided),
    dialog: welcome.dialog ?? state.dialog });
  if (welcome.notice) {
    notify(welcome.notice, welcome.kind);
  }
  const params = user && (user.token ? { token: user.token } : { user_id: user.userId });
  stream.authenticate(params, onReport, refresh, onRefused);
  if (user?.token) {
    // After a failure, emails keep their language until the next visit.
    api.setLanguage(language).catch(() => {});
  }
}

/** Loads the page again, so that no view, draft or pending response of one user is left for the next. */
function startAfresh(welcome) {
  isLeaving = true;
  if (state.user.token) {
    tabs.postMessage({ ended: state.user.token });
  }
  store(WELCOME, welcome, sessionStorage);
  history.replaceState(null, '', location.hash.split('?')[0]);
  document.body.hidden = true;
  location.reload();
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
  if (!isLeaving) {
    const dialog = state.dialog && { name: 'logIn', problem: t.sessionOver };
    enter(null, state.user?.token ? { notice: t.sessionOver, kind: 'bad', dialog } : {});
  }
}

/** Creates a demo user with play money. */
export async function startDemo() {
  const { user_id: userId } = await api.createUser();
  enter({ userId }, { isGuided: true });
}

/** Handles a login response. A new user is shown the first steps. */
export function enterSession({ token, user_id: id, username: name }, isNew = false) {
  if (isNew) {
    location.hash = '/start';
  }
  enter({ token, id, name });
  dismiss(t.sessionOver);
}

/** Logs out after a request that ends the session. If that fails, the user stays. */
export async function logOutBy(request, welcome = {}) {
  isLeaving = true;
  try {
    await request();
  } finally {
    isLeaving = false;
  }
  enter(null, welcome);
}

export const logOut = (welcome = {}) => logOutBy(() => state.user?.token && api.logOut().catch(() => {}), welcome);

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
    tellFee(report);
    tellPayment(report, before.balances.find((balance) => balance.asset === report.asset) ?? { available: '0', locked: '0' });
  }
}

function onOrderReport(report, before) {
  if (report.order_status !== 'NEW' && !asked.has(report.order_id) && report.close_reason !== 'REPLACED' &&
      before.orders.some((order) => order.order_id === report.order_id && !order.is_pending)) {
    notify(t.endedOrder(report.order_id));
  }
}

/** Tells an outcome that has become known late, and clears its form, so that the next press cannot be meant as a retry. */
export function onOutcome({ kind, subject, request }, result) {
  const label = request?.label ?? t.earlierRequest;
  const text = result ? t.carriedOut(label) : t.notCarriedOut(label);
  if (!result || kind === 'setting' || !tellOrder(result, request?.body.list_type)) {
    notify(text, result ? 'good' : 'bad', subject);
  }
  if (state.dialog?.subject === subject && !state.dialog.isSending) {
    changed({ dialog: result ? null : { ...state.dialog, problem: text } });
  }
  if (state.ticket && subjectOf(state.ticket) === subject && !state.isSending) {
    if (result) {
      placed();
    } else {
      changed({ problem: { text } });
    }
  }
  changed({ paymentCount: state.paymentCount + 1 });
  state.futures?.onConnected();
}

/** Updates the ticket and clears its error. */
export function edit(change) {
  changed({ ticket: { ...state.ticket, ...change }, problem: null });
}

const subjectOf = ({ market, side }) => `ticket ${market} ${side}`;

function placed() {
  lastSentMs = Date.now();
  edit({ quantity: '', amount: '', display: '', minimum: '', profit: '', loss: '' });
  changed({ isGuided: false });
}

const futuresOf = (ticket) => (isPerpetual(ticket.market) ? state.futures : null);

export const warnings = () => [...ticketWarnings(state.ticket, state.market, state.book, state.trades[0]?.price),
  ...futuresOf(state.ticket)?.ticketWarnings() ?? []];

export const warningText = ({ kind, price, text }) => text ?? t.problems[kind] ?? (kind === 'far' ? t.far(FAR_PERCENT) : t.distant(number(price)));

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
  const { exits, listType, ...exitProblem } = order ? exitsOf(ticket, market) : {};
  if (!exits) {
    changed({ problem: order ? exitProblem : problem });
    return;
  }
  if (!isConfirmed && askFirst(order, valueText(), warnings(), () => submit(true))) {
    return;
  }
  changed({ isSending: true, problem: null });
  try {
    const { market: symbol, ...first } = order;
    const answer = await send({ subject: subjectOf(ticket), label: describe(order), ...exits.length
      ? { kind: 'list', path: 'order/list', body: { market: symbol, list_type: listType, orders: [first, ...exits] } }
      : { kind: 'order', path: 'order', body: order } });
    if (state.ticket === ticket) {
      placed();
    }
    if (!tellOrder({ ...order, ...answer.orders?.[0] ?? answer }, exits.length ? listType : undefined)) {
      notify(t.carriedOut(describe(order)));
    }
  } catch (error) {
    onSubmitFailed(error, ticket, exits.length > 0);
  } finally {
    changed({ isSending: false });
  }
}

function onSubmitFailed(error, ticket, hasExits) {
  const text = errorText(error, hasExits ? t.listErrors[error.code] : undefined);
  if (ticket.market === state.ticket.market) {
    changed({ problem: { text } });
  } else {
    notify(text, 'bad', subjectOf(ticket));
  }
  if (error.status === 401) {
    leave();
  }
}

/** Runs a user action and shows its outcome. */
export async function act(action) {
  try {
    await action();
  } catch (error) {
    notify(errorText(error), 'bad');
    if (error.status === 401) {
      leave();
    }
  }
}

/** The end of these orders raises no notice. */
export const expectEnd = (orders) => orders.forEach((order) => asked.add(order.order_id));

export const cancel = (orderId) => act(async () => {
  asked.add(orderId);
  await api.cancelOrder(orderId);
  notify(t.cancelled(orderId), 'good', orderId);
});

/** Asks first if a stop or an exit would go too. */
export function cancelAll(market) {
  const orders = () => state.own.orders.filter((order) => order.market === market);
  const action = async () => {
    expectEnd(orders());
    const { count } = await api.cancelAll(market);
    notify(t.cancelledAll(count));
  };
  const protective = orders().filter((order) => isStop(order) || order.reduce_only || order.is_pending);
  if (protective.length) {
    const lines = protective.slice(0, STOPS_SHOWN).map((order) => [`${t.kinds[order.order_type]} ${number(order.stop_price ?? order.price)}`,
      order.close_position ? t.wholePosition : number(order.quantity)]);
    changed({ dialog: { name: 'review', lines: [[t.openOrders, orders().length], ...lines], warnings: [t.cancelsStops], action } });
  } else {
    act(action);
  }
}

/** Amends an order. Errors propagate so that the dialog can show them. */
export async function amend(order, change) {
  const answer = await send({ kind: 'setting', subject: `amend ${order.order_id}`, label: t.amendTitle(order.order_id), method: 'PUT',
    path: 'order', body: { order_id: order.order_id, ...change } });
  if (answer.order_status === 'CANCELLED') {
    asked.add(order.order_id);
  }
  notify(t.amendedOrder(order.order_id), 'good', order.order_id);
}

export function newTicket(market) {
  loadRates();
  changed({ ticket: emptyTicket(market, state.ticket?.side), problem: null });
}
