// REST calls. Decimals are sent as strings, so that the exchange receives their exact value.

/** Shorter than the gateway's timeout of 15 s, after which it reports an unknown outcome. */
const TIMEOUT_MS = 8000;
/** Errors that are safe to retry. A new leader is elected within seconds. */
const NOTHING_DONE = ['NO_LEADER', 'BUSY'];
const RETRY_MS = 300;
const RETRY_FOR_MS = 5000;

export class ApiError extends Error {
  constructor(status, code, reason, answer) {
    super(reason);
    this.status = status;
    this.code = code;
    this.answer = answer;
  }

  /** Whether the request may have been executed despite the error. */
  get isOpen() {
    return ['TIMEOUT', 'OFFLINE', 'OUTCOME_UNKNOWN', 'INTERNAL'].includes(this.code);
  }
}

/** The caller: {token} for a session, {userId} for a demo user, or null. */
let identity = null;

export function identify(next) {
  identity = next;
}

/** A path without a leading slash is below /api/v1. */
export async function call(method, path, { query = {}, body } = {}) {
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
      throw new ApiError(status, answer.code ?? 'ERROR', answer.reason ?? String(status), answer);
    }
    await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
  }
}

async function send(url, options) {
  try {
    const response = await fetch(url, options);
    return { isOk: response.ok, status: response.status, answer: await response.json() };
  } catch (error) {
    const code = error.name === 'TimeoutError' ? 'TIMEOUT' : 'OFFLINE';
    throw new ApiError(0, code, code);
  }
}

const get = (path, query) => call('GET', path, { query });
/** A demo user is identified by a parameter, a session by a header. */
const own = () => (identity?.userId ? { user_id: identity.userId } : {});
const ownGet = (path, query) => call('GET', path, { query: { ...query, ...own() } });
const ownPost = (path, body, method = 'POST') => call(method, path, { body: { ...body, ...own() } });
const ownDelete = (path, query) => call('DELETE', path, { query: { ...query, ...own() } });

export const api = {
  health: () => get('health'),
  markets: () => get('markets'),
  tickers: () => get('tickers'),
  depth: (symbol) => get('depth', { symbol, limit: 1000 }),
  trades: (symbol, limit) => get('trades', { symbol, limit }),
  klines: (symbol, interval, limit, endTime) => get('klines', { symbol, interval, limit, endTime }),
  createUser: (credentials = {}) => call('POST', 'users', { body: credentials }),
  logIn: (credentials) => call('POST', 'session', { body: credentials }),
  logOut: () => ownDelete('session'),
  balances: () => ownGet('user/balances'),
  orders: () => ownGet('orders', { limit: 1000 }),
  history: (limit = 200) => ownGet('orders', { status: 'all', limit }),
  createOrder: (order) => ownPost('order', order),
  createOrderList: (list) => ownPost('order/list', list),
  amendOrder: (orderId, change) => ownPost('order', { order_id: orderId, ...change }, 'PUT'),
  cancelOrder: (orderId) => ownDelete('order', { order_id: orderId }),
  cancelAll: (market) => ownDelete('orders', { market }),
  deposit: (asset, quantity, key) => ownPost('user/deposit', { asset, quantity, idempotency_key: key }),
  withdraw: (asset, quantity, key, addressId) =>
    ownPost('user/withdraw', { asset, quantity, idempotency_key: key, ...(addressId && { address_id: addressId }) }),
  addresses: () => ownGet('user/addresses'),
  saveAddress: (asset, address) => ownPost('user/addresses', { asset, address }),
  fills: (market, limit = 100) => ownGet('user/trades', { market, limit }),
  logInOptions: () => get('session/options'),
  keys: () => ownGet('keys'),
  createKey: (terms) => ownPost('keys', terms),
  revokeKey: (apiKey) => ownDelete(`keys/${apiKey}`),
  passkeys: () => ownGet('user/passkeys'),
  newPasskeyOptions: () => ownGet('user/passkeys/options'),
  addPasskey: (answer) => ownPost('user/passkeys', answer),
  removePasskey: (id) => ownDelete(`user/passkeys/${id}`),
  recoveryCodes: (password) => ownPost('user/recovery-codes', { password }),
  resetPassword: (body) => call('POST', 'password-reset', { body }),
  changePassword: (password, newPassword) => ownPost('user/password', { password, new_password: newPassword }),
  secondFactor: () => ownGet('user/second-factor'),
  setSecondFactor: (secret, code) => ownPost('user/second-factor', { secret, code }),
  removeSecondFactor: () => ownDelete('user/second-factor'),
  sessions: () => ownGet('sessions'),
  endSession: (id) => ownDelete(`sessions/${id}`),
  endSessions: () => ownDelete('sessions'),
};

/** Returns a random id. randomUUID is available only in secure contexts. */
export function newId() {
  return Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}
