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
  block: say`Block`, settings: say`Settings`, index: say`Index sources` };

/** A command on a host is no route, and is shown as it was typed. @param {Row} row */
function actionOf({ action }) {
  const topic = TOPICS[action.replace(/(\/\{\w+\})+$/, '').split('/').at(-1)];
  return topic && action.startsWith('DELETE') ? say`${topic}: removed` : topic ?? action;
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
    Action: actionOf, About: (row) => row.subject && link(row.subject_name ?? row.subject, 'audit', { subject: row.subject }),
    Request: (row) => details(row.request, row.subject), Before: (row) => details({ ...row.before, user_id: null }),
    Address: (row) => row.address, Outcome: (row) => status(row.outcome === 'OK', row.outcome ? inWords(row.outcome) : say`unknown`) },
  [Object.keys(query).length ? link(say`Show all`, 'audit', {}) : nothing,
    rows.length === PAGE ? link(say`Older`, 'audit', { ...query, before: rows[PAGE - 1].entry_id }) : nothing,
    searchForm('audit', query, say`Name, email, id or any text`)]),
};
