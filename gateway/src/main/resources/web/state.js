// The state of the page. Call changed() after a modification to schedule one render before the next frame.

import { NOTHING } from './orders.js';

const NOTICES_MAX = 4;
const NOTICE_MS = 9000;
const ERROR_MS = 20_000;

/** @type {Record<string, any>} */
export const state = {
  /** Whether balances are shown with all their decimals. */
  isExact: false,
  markets: [],
  areMarketsRead: false,
  tickers: new Map(),
  search: '',
  favourites: stored('bourse.favourites', []),
  market: null,
  book: null,
  step: null,
  trades: [],
  live: 'connecting',
  liveSince: Date.now(),
  health: null,

  user: null,
  own: NOTHING,
  /** The module futures/views.js, once it is loaded. */
  futures: null,
  /** The user's own fees, by market. */
  rates: new Map(),
  isHistoryRead: false,
  ticket: null,
  problem: null,
  isSending: false,
  isGuided: false,

  tab: 'trade',
  chartTab: 'price',
  accountTab: 'orders',
  dialog: null,
  notices: [],
  /** A page of the account is loaded again when one of these counts rises: by an action, a visit to a market or a payment. */
  pageCount: 0,
  visitCount: 0,
  paymentCount: 0,
};

let isPending = false;
let draw = () => {};

export function drawWith(next) {
  draw = next;
}

export function changed(change = {}) {
  Object.assign(state, change);
  if (!isPending) {
    isPending = true;
    requestAnimationFrame(() => {
      isPending = false;
      draw();
    });
  }
}

/** Shows a notice, replacing any notice with the same key. Errors stay longer. */
export function notify(text, kind = 'good', key = text) {
  const others = state.notices.filter((notice) => notice.key !== key);
  others.push({ key, text, kind, untilMs: Date.now() + (kind === 'bad' ? ERROR_MS : NOTICE_MS) });
  changed({ notices: others.slice(-NOTICES_MAX) });
}

export function dismiss(key) {
  changed({ notices: state.notices.filter((notice) => notice.key !== key) });
}

setInterval(() => {
  const notices = state.notices.filter((notice) => notice.untilMs > Date.now());
  if (notices.length !== state.notices.length) {
    changed({ notices });
  }
}, 1000);

/** Reads a value from browser storage. Returns `otherwise` if it is missing or malformed. */
export function stored(key, otherwise, storage = localStorage) {
  try {
    return JSON.parse(storage.getItem(key)) ?? otherwise;
  } catch {
    return otherwise;
  }
}

export function store(key, value, storage = localStorage) {
  if (value === null) {
    storage.removeItem(key);
  } else {
    storage.setItem(key, JSON.stringify(value));
  }
}
