// REST calls. Decimals are sent as strings, so that the exchange receives their exact value.

/** Shorter than the gateway's timeout of 15 s, after which it reports an unknown outcome. */
const TIMEOUT_MS = 8000;
/** Errors that are safe to retry. A new leader is elected within seconds. */
const NOTHING_DONE = ['NO_LEADER', 'BUSY'];
const RETRY_MS = 300;
const RETRY_FOR_MS = 5000;

/** How far the exchange's clock is ahead of the browser's, less up to a second. */
let clockOffsetMs = 0;

/** The time of the exchange. The browser's own clock may be wrong by any amount. */
export const exchangeNowMs = () => Date.now() + clockOffsetMs;

export class ApiError extends Error {
  constructor(status, code, reason, answer) {
    super(reason);
    this.status = status;
    this.code = code;
    this.answer = answer;
    /** Whether the request may have changed something despite the error (docs/clients/retries.md). */
    this.isOpen = false;
  }
}

/** The caller: {token} for a session, {userId} for a demo user, or null. */
let identity = null;

export function identify(next) {
  identity = next;
}

/** A path without a leading slash is below /api/v1. */
export async function call(method, path, { query = {}, body = /** @type {object | undefined} */ (undefined) } = {}) {
  const fields = Object.entries(query).filter(([, value]) => value !== undefined);
  const headers = {};
  if (identity?.token) {
    headers.Authorization = `Bearer ${identity.token}`;
  }
  if (body) {
    headers['Content-Type'] = 'application/json';
  }
  const url = `${path.startsWith('/') ? '' : '/api/v1/'}${path}${fields.length ? `?${new URLSearchParams(fields)}` : ''}`;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const retryUntilMs = Date.now() + RETRY_FOR_MS;
  for (;;) {
    const { isOk, status, answer } = await send(url, { method, headers, body: body && JSON.stringify(body), signal });
    if (isOk) {
      return answer;
    }
    if (!NOTHING_DONE.includes(answer.code) || Date.now() > retryUntilMs) {
      const isOpen = method !== 'GET' && (status === 0 || status >= 500) && ![...NOTHING_DONE, 'STORAGE_LOW'].includes(answer.code);
      throw Object.assign(new ApiError(status, answer.code ?? 'ERROR', answer.reason ?? String(status), answer), { isOpen });
    }
    await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
  }
}

async function send(url, options) {
  try {
    const response = await fetch(url, options);
    const timeMs = Date.parse(response.headers.get('Date'));
    clockOffsetMs = timeMs ? timeMs - Date.now() : clockOffsetMs;
    return { isOk: response.ok, status: response.status, answer: await response.json() };
  } catch (error) {
    const code = error.name === 'TimeoutError' ? 'TIMEOUT' : 'OFFLINE';
    return { isOk: false, status: 0, answer: { code, reason: code } };
  }
}

const get = (path, query) => call('GET', path, { query });
/** A demo user is identified by a parameter, a session by a header. */
const caller = () => (identity?.userId ? { user_id: identity.userId } : {});

/** Requests about the caller's own account. */
export const own = {
  get: (path, query = {}) => call('GET', path, { query: { ...query, ...caller() } }),
  post: (path, body, method = 'POST') => call(method, path, { body: { ...body, ...caller() } }),
  delete: (path, query = {}) => call('DELETE', path, { query: { ...query, ...caller() } }),
};

const ALL_MARKETS = { with_perpetuals: true };

export const api = {
  health: () => get('health'),
  markets: () => get('markets', ALL_MARKETS),
  tickers: () => get('tickers', ALL_MARKETS),
  depth: (symbol, limit = 1000) => get('depth', { symbol, limit }),
  trades: (symbol, limit) => get('trades', { symbol, limit }),
  klines: (symbol, interval, limit, endTime) => get('klines', { symbol, interval, limit, endTime }),
  createUser: (credentials = {}) => call('POST', 'users', { body: credentials }),
  logIn: (credentials) => call('POST', 'session', { body: credentials }),
  logOut: () => own.delete('session'),
  balances: () => own.get('user/balances'),
  orders: () => own.get('orders', { limit: 1000 }),
  history: (limit = 200) => own.get('orders', { status: 'all', limit }),
  cancelOrder: (orderId) => own.delete('order', { order_id: orderId }),
  cancelAll: (market) => own.delete('orders', { market }),
  fills: (market, limit = 100) => own.get('user/trades', { market, limit }),
  ownMarkets: () => own.get('user/markets', ALL_MARKETS),
  logInOptions: () => get('session/options'),
  newPasskeyOptions: () => own.get('user/passkeys/options'),
  addPasskey: (answer) => own.post('user/passkeys', answer),
  setLanguage: (language) => own.post('user/mail/language', { language }),
  mailResetCode: (username) => call('POST', 'password-reset/mail', { body: { username } }),
  resetPassword: (body) => call('POST', 'password-reset', { body }),
  removeSecondFactor: (code) => own.post('user/second-factor', { present_code: code }, 'DELETE'),
};

/** Returns a random id. randomUUID is available only in secure contexts. */
export function newId() {
  return Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}
