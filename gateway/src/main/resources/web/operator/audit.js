// The audit log in words.

import { nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment } from '../locale.js';
import { get, link, PAGE, panel, searchForm, status } from './panel.js';
import { inWords, say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** @type {Record<string, string>} What a route is about, by the last fixed part of its path. */
const TOPICS = { users: say`Sign-up`, session: say`Login`, sessions: say`Sessions`, password: say`Change password`,
  'password-reset': say`Reset password`, 'recovery-codes': say`Recovery codes`, 'second-factor': say`Authenticator app`, passkeys: say`Passkeys`,
  keys: say`API keys`, addresses: say`Address`, mail: say`Email`, confirm: say`Email`, 'sub-accounts': say`Sub-account`, order: say`Order`,
  orders: say`Orders`, bank: say`Bank account`, 'bank-bookings': say`Bookings`,
  'bank-statement': say`Read a statement`, 'bank-batches': say`Export withdrawals`,
  level: say`Level`, levels: say`Level`, limit: say`Limits`, limits: say`Limits`, 'withdrawal-limit': say`Limits`, networks: say`Network`,
  deposit: say`Credit a deposit`, deposits: say`Deposits`, transactions: say`Transaction`, statements: say`Wallet status`, pause: say`Pause`,
  'withdrawal-pause': say`Pause`, rescan: say`Rescan`, 'passed-blocks': say`Block height`, corrections: say`Correction`,
  controls: say`Strict controls`, proposals: say`Proposals`, erase: say`Erase`, approvals: say`Approve`, withdrawals: say`Withdrawal`,
  assets: say`Asset`, markets: say`Market`, state: say`State`, rules: say`Filters`, 'reference-price': say`Price`, fees: say`Fees`,
  block: say`Block`, settings: say`Settings`, index: say`Index sources`, perpetuals: say`New perpetual`, terms: say`Terms`, delisting: say`Delisting`,
  'close-position': say`Close position`, 'position-limit': say`Limits`, 'share-deficit': say`Share a deficit`, 'fees-in-quote': say`Fees`,
  payment: say`Record the payment`, 'payment-file': say`Export withdrawals`, settlement: say`Settle a withdrawal` };

/** @type {(flag: unknown, on: string, off: string) => string | undefined} A request that has failed may lack its flag. */
const either = (flag, on, off) => ({ true: on, false: off })[String(flag)];

/** @type {[RegExp, (request: Row) => string | undefined][]} The requests whose topic alone could mean the opposite. */
const VERBS = [
  [/^POST .*\/block$/, (it) => either(it.blocked, String(it.trading_only) === 'true' ? say`Block trading` : say`Block`, say`Unblock`)],
  [/^POST .*\/controls$/, (it) => either(it.is_strict, say`Turn strict controls on`, say`Turn strict controls off`)],
  [/^POST .*\/reduce-only$/, (it) => either(it.is_reduce_only, say`Allow only reducing orders`, say`Allow all orders again`)],
  [/^POST .*\/withdrawals\/\{id\}$/, (it) => ({ settle: say`Settle a withdrawal`, reject: say`Reject a withdrawal` })[String(it.outcome).toLowerCase()]],
  [/^POST .*\/corrections$/, (it) => it.direction && inWords(`CORRECTION_${it.direction}`)],
  [/^POST .*\/fund$/, (it) => (String(it.amount).startsWith('-') ? say`Pay out of an insurance fund` : say`Pay into an insurance fund`)],
  [/^POST .*\/users\/\{id\}\/fees$/, () => say`Pay collected fees`],
  [/^POST .*\/users\/\{id\}\/password$/, () => say`Reset password`],
  [/^DELETE .*pause$/, () => say`End the pause`],
  [/^DELETE .*\/withdrawals\/\{id\}$/, () => say`Cancel a withdrawal`],
  [/^DELETE .*\/session$/, () => say`Log out`],
  [/^DELETE .*\/bank-statement$/, () => say`Remove a statement`],
];

/** A command on a host is no route, and is shown as it was typed. @param {Row} row */
function actionOf({ action, request }) {
  const verb = VERBS.find(([route]) => route.test(action))?.[1](request);
  const topic = TOPICS[action.replace(/(\/\{\w+\})+$/, '').split('/').at(-1)];
  return verb ?? (topic && action.startsWith('DELETE') ? say`${topic}: removed` : topic ?? action);
}

/** A search also finds the entries about a customer's withdrawals. @param {Row} row */
function aboutOf({ action, subject, subject_name: name }) {
  if (/\/(approvals|withdrawals)\//.test(action)) {
    return link([name, say`withdrawal ${subject}`].filter(Boolean).join(', '), 'audit', { subject });
  }
  return subject && link(name ?? subject, 'audit', name ? { search: subject } : { subject });
}

/** @type {(fields: Row | null, subject?: string) => string | null} */
const details = (fields, subject) => Object.entries(fields ?? {}).filter(([, value]) => ![subject, ''].includes(String(value ?? '')))
  .map(([name, value]) => `${name.replaceAll('_', ' ')}: ${name === 'state' ? inWords(String(value)) : String(value).replace(/,(?=\S)/g, ', ')}`).join(', ') || null;

/** @type {import('./panel.js').View<Row[]>} */
export const audit = {
  title: say`Audit log`,
  read: (query) => get('admin/audit', query),
  draw: (rows, query) => panel(say`Audit log`, rows, { Time: (row) => moment(row.timestamp),
    Who: (row) => row.actor && link(row.actor_name ?? (row.api_key ? say`API keys` : row.actor), 'audit', { actor: row.actor }),
    Action: actionOf, About: aboutOf,
    Request: (row) => details(row.request, row.subject), Before: (row) => details({ ...row.before, user_id: null }),
    Address: (row) => row.address, Outcome: (row) => status(row.outcome === 'OK', row.outcome ? inWords(row.outcome) : say`unknown`) },
  [Object.keys(query).length ? link(say`Show all`, 'audit', {}) : nothing,
    rows.length === PAGE ? link(say`Older`, 'audit', { ...query, before: rows[PAGE - 1].entry_id }) : nothing,
    searchForm('audit', query, say`Name, email, id or any text`)]),
};
