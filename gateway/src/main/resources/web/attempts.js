// Sends every request that changes money, by the rules of docs/clients/retries.md. An attempt is stored before it is sent, and
// stays until its outcome is known. This module has no texts and no view, so that every page can use it.

import { ApiError, call, exchangeNowMs, newId, own } from './api.js';
import { sumOf } from './numbers.js';
import { store, stored } from './state.js';

/**
 * @typedef {Record<string, any>} Row
 *
 * @typedef {object} Request
 * @property {keyof typeof KINDS} kind
 * @property {string} subject names its form, without any amount. A form has at most one open attempt.
 * @property {string} label says in words what it does
 * @property {string} path
 * @property {string} [method] by default POST
 * @property {Row} body what the person has asked for
 * @property {Row} [seen] fields that name the state which the person saw. They do not make it another request.
 * @property {number} [sequence] for `margin`, the `event_sequence` of the account that the person saw
 *
 * @typedef {object} Attempt
 * @property {string} owner
 * @property {keyof typeof KINDS} kind
 * @property {string} subject
 * @property {string} id
 * @property {number} firstMs
 * @property {Request} [request] It is missing after a logout.
 *
 * @typedef {{result: Row | null}} Outcome The result is null if the attempt has not been executed and never will be.
 *
 * @typedef {object} Listener
 * @property {() => void} onChange
 * @property {(attempt: Attempt, result: Row | null) => void} onOutcome gets each outcome that `send` does not return
 *
 * @typedef {ApiError & {verdict: 'NOT_DONE' | 'OPEN' | 'SUPERSEDED'}} Failure What `send` throws. After SUPERSEDED, this request
 *   was rejected, but an earlier one may have been executed.
 */

const STORED = 'bourse.attempts';
/** No copy of a request is executed later than this. */
const DEADLINE_MS = 20_000;
const LOOKUP_MS = 1000;
const OPEN_MAX = 50;
const LEDGER_ROWS = 1000;

const once = (/** @type {Attempt} */ { firstMs }) => ({ first_sent: firstMs, deadline: firstMs + DEADLINE_MS });
const isOfOperator = (/** @type {Request | undefined} */ request) => Boolean(request?.path.startsWith('admin/'));
/** The routes of operators take no deadline. */
const inTime = (/** @type {Attempt} */ { request }) => (isOfOperator(request) ? {} : { deadline: exchangeNowMs() + DEADLINE_MS });

/**
 * How a request is made safe to repeat, and how its outcome can be read. The others are simply sent again. A `reference` names its
 * payment in its own fields.
 * @satisfies {Record<string, {stamp: (body: Row, attempt: Attempt) => Row, find: ((attempt: Attempt) => Promise<Outcome | null>) | null}>}
 */
const KINDS = {
  order: { stamp: (body, attempt) => ({ ...body, client_order_id: attempt.id, ...once(attempt) }), find: findOrder },
  list: { stamp: (body, attempt) => ({ ...body, orders: body.orders.with(0, { ...body.orders[0], client_order_id: attempt.id }), ...once(attempt) }),
    find: findOrder },
  margin: { stamp: (body, attempt) => ({ ...body, ...once(attempt) }), find: findMargin },
  payment: { stamp: (body, attempt) => ({ ...body, idempotency_key: attempt.id, ...inTime(attempt) }), find: null },
  reference: { stamp: (body) => body, find: null },
  setting: { stamp: (body, attempt) => ({ ...body, ...inTime(attempt) }), find: null },
};

/** @type {Attempt[]} */
let attempts = stored(STORED, [], sessionStorage);
/** The subjects that `send` is working on. @type {Set<string>} */
const busy = new Set();
/** @type {string | null} */
let owner = null;
/** @type {Listener} */
let listener = { onChange() {}, onOutcome() {} };

/** @type {(user: string | null, next: Listener) => void} Goes on with the open attempts of a user, or of nobody. */
export function resumeAttempts(user, next) {
  owner = user;
  listener = next;
  save(attempts);
}

/** The user's attempts whose outcome is not known, except those that are being sent. */
export const openAttempts = () => attempts.filter((each) => each.owner === owner && !busy.has(each.subject));

/** Whether the page finds out by itself what has become of an attempt. @param {Attempt} attempt */
export const isLookedUp = (attempt) => Boolean(KINDS[attempt.kind].find);

/**
 * Of another user, only what prevents a second execution is kept. A change of margin needs nothing, because it names the margin
 * that it starts from, and neither does a setting or a reference.
 * @param {Attempt[]} next
 */
function save(next) {
  attempts = next.filter((each) => each.owner === owner || !['margin', 'setting', 'reference'].includes(each.kind))
    .map((each) => (each.owner === owner ? each : { ...each, request: undefined }));
  store(STORED, attempts.length ? attempts : null, sessionStorage);
  listener.onChange();
}

const without = (/** @type {Attempt} */ attempt) => attempts.filter((each) => each.id !== attempt.id);
const keep = (/** @type {Attempt} */ attempt) => save([...without(attempt), attempt]);
const end = (/** @type {Attempt} */ attempt) => save(without(attempt));

/** @type {(error: unknown, verdict: Failure['verdict']) => Failure} */
const failure = (error, verdict) => Object.assign(/** @type {ApiError} */ (error), { verdict });
const notSent = (/** @type {string} */ code) => failure(new ApiError(0, code, code, {}), 'NOT_DONE');

/**
 * Executes a request at most once, however often it is given while its outcome is unknown.
 * @param {Request} request
 * @returns {Promise<Row>} the response, or for an order whose response was lost the order
 * @throws {Failure}
 */
export async function send(request) {
  const { kind, subject } = request;
  const earlier = attempts.find((each) => each.owner === owner && each.subject === subject);
  // With another reference or another customer, an operator's payment would be a second one.
  const isAnother = earlier && kind !== 'setting' && isOfOperator(earlier.request) && !repeats(earlier, request);
  if (busy.has(subject) || isAnother || !earlier && openAttempts().length >= OPEN_MAX) {
    throw notSent('EARLIER_OPEN');
  }
  const start = () => deliver({ owner: owner ?? '', kind, subject, id: newId(), firstMs: exchangeNowMs() }, request, null);
  busy.add(subject);
  try {
    if (!earlier) {
      return await start();
    }
    // A payment keeps its key for any content, so the exchange executes at most one of the two.
    return await (isLookedUp(earlier) ? follow(earlier, request, start) : deliver(earlier, request, earlier));
  } finally {
    busy.delete(subject);
    listener.onChange();
  }
}

/** @type {(attempt: Attempt, request: Request) => boolean} */
const repeats = (attempt, { path, body }) => JSON.stringify([attempt.request?.path, attempt.request?.body]) === JSON.stringify([path, body]);

/** @type {(earlier: Attempt, request: Request, start: () => Promise<Row>) => Promise<Row>} Settles a form's open attempt first. */
async function follow(earlier, request, start) {
  const isRepeat = repeats(earlier, request);
  const outcome = await lookUp(earlier);
  if (!outcome) {
    if (!isRepeat) {
      throw notSent('EARLIER_OPEN');
    }
    return deliver(earlier, earlier.request ?? request, earlier);
  }
  end(earlier);
  if (!isRepeat) {
    listener.onOutcome(earlier, outcome.result);
  }
  if (!isRepeat && outcome.result) {
    throw notSent('EARLIER_DONE');
  }
  return outcome.result ?? start();
}

/** @type {(attempt: Attempt, request: Request, earlier: Attempt | null) => Promise<Row>} */
async function deliver(attempt, request, earlier) {
  const sent = { ...attempt, request };
  const { path, method } = request;
  const body = KINDS[sent.kind].stamp({ ...request.body, ...request.seen }, sent);
  keep(sent);
  try {
    const result = await (method === 'DELETE' ? own.delete(path, body) : own.post(path, body, method));
    end(sent);
    return result;
  } catch (thrown) {
    const error = /** @type {ApiError} */ (thrown);
    if (error.isOpen || error.code === 'ALREADY_RECEIVED') {
      throw failure(error, 'OPEN');
    }
    if (earlier && !settles(error, earlier, request)) {
      keep(earlier);
      throw failure(error, repeats(earlier, request) ? 'OPEN' : 'NOT_DONE');
    }
    end(sent);
    if (error.code === 'ALREADY_EXECUTED') {
      return {};
    }
    if (earlier && error.code === 'IDEMPOTENCY_MISMATCH' && !repeats(earlier, request)) {
      listener.onOutcome(earlier, {});
      throw notSent('EARLIER_DONE');
    }
    throw failure(error, earlier?.kind === 'setting' ? 'SUPERSEDED' : 'NOT_DONE');
  }
}

/**
 * Whether a rejection also tells the outcome of the earlier attempt. One that comes before the exchange has compared the two
 * does not.
 * @type {(error: ApiError, earlier: Attempt, request: Request) => boolean}
 */
function settles({ status, code }, earlier, request) {
  const isTooEarly = status >= 500 || [401, 403, 418, 429].includes(status) || ['DEADLINE_EXCEEDED', 'OUT_OF_RANGE'].includes(code);
  return ['ALREADY_EXECUTED', 'IDEMPOTENCY_MISMATCH'].includes(code) || !isTooEarly && repeats(earlier, request);
}

/** @type {(attempt: Attempt) => Promise<Outcome | null>} The result is null while nothing is certain, as after any failure. */
const lookUp = async (attempt) => await KINDS[attempt.kind].find?.(attempt).catch(() => null) ?? null;

/** @type {(attempt: Attempt) => Promise<Outcome | null>} */
async function findOrder({ id, firstMs }) {
  try {
    return { result: await own.get('order', { client_order_id: id }) };
  } catch (thrown) {
    const { code, answer } = /** @type {ApiError} */ (thrown);
    if (code === 'ORDER_ARCHIVED') {
      return { result: {} };
    }
    return code === 'UNKNOWN_ORDER' && answer.as_of > firstMs + DEADLINE_MS ? { result: null } : null;
  }
}

/** @type {(attempt: Attempt) => Promise<Outcome | null>} The time is read first, so the ledger has all that happened before it. */
async function findMargin({ request, firstMs }) {
  const { body: { market, amount }, seen, sequence = 0 } = /** @type {Request} */ (request);
  const [{ timestamp }] = await call('GET', 'perpetuals', { query: { symbol: market } });
  /** @type {Row[]} */
  const entries = await own.get('futures/ledger', { market, cause: 'ISOLATED_MARGIN', limit: LEDGER_ROWS });
  const expected = sumOf([seen?.isolated_balance, amount]);
  if (entries.some((each) => Number(each.ledger_id) > sequence && sumOf([each.position_after.isolated_balance]) === expected)) {
    return { result: {} };
  }
  return timestamp > firstMs + DEADLINE_MS ? { result: null } : null;
}

async function watch() {
  for (const attempt of openAttempts()) {
    const outcome = await lookUp(attempt);
    if (outcome && openAttempts().some((each) => each.id === attempt.id)) {
      end(attempt);
      listener.onOutcome(attempt, outcome.result);
    }
  }
  setTimeout(watch, LOOKUP_MS);
}

setTimeout(watch, LOOKUP_MS);
