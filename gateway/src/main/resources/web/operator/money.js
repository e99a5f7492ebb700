// Sends the requests of operators. Those that change money go through attempts.js, whichever view they come from.

import { call } from '../api.js';
import { openAttempts, send } from '../attempts.js';
import { errorText, t } from '../texts.js';
import { inWords, say } from './say.js';

/**
 * @typedef {import('./panel.js').Row} Row
 * @typedef {import('../attempts.js').Request} Request
 * @typedef {{answer?: Row, isProposed?: boolean, problem?: string}} Outcome It has one of these.
 */

/** @type {[RegExp, Request['kind']][]} The routes that change money. The request of a proposal has its key in its query. */
const KINDS = [
  [/^admin\/users\/[^/]+\/(deposit|fees|corrections)\b|\/fund\?/, 'reference'],
  [/\/fund$/, 'payment'],
  [/^admin\/(approvals|withdrawals)\/|\/(payment-file|settlement|close-position|share-deficit)(\?|$)/, 'setting'],
];

/** @param {Row} error */
export function problemOf(error) {
  /** @type {Record<string, string>} */
  const known = { FRESH_LOGIN_NEEDED: say`Your login is older than 10 minutes. Log in again to change this.`,
    EARLIER_OPEN: say`This was not sent, because the outcome of an earlier request is not known. Repeat that one first, at the top of the page.`,
    TERMS_CHANGED: say`The position has changed meanwhile. Close this dialog, and look at it again.`,
    EARLIER_DONE: t.errors.EARLIER_DONE };
  return known[error.code] ?? (error.status === 0 ? say`The gateway does not respond.` : error.message);
}

/** @type {(response: Promise<Row>) => Promise<Outcome>} A request that has become a proposal has not failed. */
export const outcomeOf = (response) => response.then((answer) => ({ answer }), (error) => {
  if (error.code === 'APPROVAL_NEEDED') {
    return { isProposed: true };
  }
  return { problem: error.isOpen && !error.verdict ? say`The outcome is not known. Look at the audit log before you repeat this.`
    : errorText(error, problemOf(error)) };
});

/** @type {(request: {method?: string, path: string, body: Row, label: string, subject?: string, fields?: Row[]}) => Promise<Row>} */
export async function execute({ method = 'POST', path, body, label, subject = path, fields }) {
  const kind = KINDS.find(([route]) => route.test(path))?.[1];
  if (!kind) {
    return call(method, path, method === 'DELETE' && !fields ? { query: body } : { body });
  }
  const firstMs = openAttempts().find((each) => each.subject === subject)?.firstMs ?? Infinity;
  const answer = await send({ kind, subject, label, path, body }).catch((error) => ofEndedWithdrawal(error, path, body));
  // What the lost attempt has credited is no earlier deposit.
  return answer.credited_before >= firstMs ? { ...answer, credited_before: undefined } : answer;
}

/**
 * The exchange rejects a request for a withdrawal that has ended, also if an earlier attempt has ended it.
 * @type {(error: Row, path: string, body: Row) => Promise<Row>}
 */
async function ofEndedWithdrawal(error, path, body) {
  const [place, query] = path.split('?');
  const id = error.code === 'UNKNOWN_WITHDRAWAL' && /\/(?:approvals|withdrawals)\/(\d+)/.exec(place)?.[1];
  const ended = id && await call('GET', `/overview/withdrawals/${id}`).then((found) => found.transfer_status, () => null);
  if (!ended || ended === 'PENDING') {
    throw error;
  }
  const isRejection = (body.outcome ?? new URLSearchParams(query).get('outcome'))?.toLowerCase() === 'reject';
  if (error.verdict === 'SUPERSEDED' && ended === (isRejection ? 'REJECTED' : 'SETTLED')) {
    return {};
  }
  throw Object.assign(error, { verdict: 'NOT_DONE', message: say`This withdrawal has ended already: ${inWords(ended)}.` });
}
