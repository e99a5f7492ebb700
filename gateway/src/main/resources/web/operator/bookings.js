// The bookings of a bank account: reading a statement, deciding about each booking, and the comparison with the ledger.

import { call } from '../api.js';
import { exact } from '../assets.js';
import { dateField } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { sumOf } from '../numbers.js';
import { depositResult, nameOf, optional, text } from './actions.js';
import { approvalOf } from './approvals.js';
import { buttons } from './confirmation.js';
import { HOLDS } from './holds.js';
import { execute, outcomeOf } from './money.js';
import { PAGE, filters, get, holding, link, panel, status, userLink } from './panel.js';
import { parseRequest, paymentLines } from './requests.js';
import { inWords, say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */
/** @typedef {import('./panel.js').Query} Query */

/** In Base64, this fits into the largest body of a request. */
const PACKED_BYTES_MAX = 47_000;
const OUTCOMES = { SENT_BACK: say`sent back`, PAYOUT: say`payment of withdrawals`, OWN: say`the exchange’s own money`,
  VOID: say`duplicate or reverted`, CREDITED: say`credited`, RECALLED: say`recalled after its credit`, OPEN: say`still open` };
/** @type {Record<string, string>} */
const WORDS = { ...OUTCOMES, POSSIBLE_DUPLICATE: say`held: possible duplicate`, CREDITED_EARLIER: say`held: possibly credited before`,
  OTHER_AMOUNT: say`held: its details name another amount`,
  REVERSAL: say`held: reversal or return`, POSSIBLE_RECALL: say`held: a debit may take it back`, OPENING_BALANCE: say`Balance before the first statement`,
  MISSING_STATEMENTS: say`Missing statements`, OPEN_BOOKINGS: say`Open bookings`, TO_SEND_BACK: say`Sent back, but not debited yet`,
  RECALLED_AFTER_CREDIT: say`Recalled after the credit`, OWN_MONEY: say`Own money`, WITHDRAWAL_FEES: say`Withdrawal fees`,
  PAYOUTS_IN_TRANSIT: say`Withdrawals that only one side has booked`, WITHOUT_BOOKING: say`Imports, corrections and credits by hand` };

/** @type {{asset: string, columns: string[], bookings: Row[]} | null} The statement that was read last. */
let statement = null;
/** @type {Map<string, string>} Why the last credit of a booking has failed, by its asset and id. */
const problems = new Map();

/** @param {File} file */
async function packed(file) {
  const bytes = new Uint8Array(await new Response(file.stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer());
  if (bytes.length > PACKED_BYTES_MAX) {
    throw new Error(say`The statement is too large. Export fewer days, or use the command bourse import statement.`);
  }
  return btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_');
}

/** @param {string} asset */
export const upload = (asset) => ({ label: say`Read a statement`, scope: 'CUSTODY', isHarmless: true,
  hint: say`Export whole days as CAMT.053, MT940 or CSV. Nothing is credited before your review. Fill in the other fields only if you are asked to; they are saved.`,
  fields: [{ name: 'file', label: say`File`, type: 'file', parse: (/** @type {File} */ file) => file },
    ...[text('encoding', `${say`Encoding, which is not saved`} (--encoding)`),
      { name: 'decimal', label: `${say`Decimal mark`} (--decimal)`, choices: ['', 'point', 'comma'] },
      { name: 'date_order', label: `${say`Order of day and month`} (--date-order)`, choices: ['', 'dmy', 'mdy'] },
      text('column', `${say`Columns with other names`} (--column)`), text('ignore', `${say`Columns to leave out`} (--ignore)`)].map(optional)],
  async send(/** @type {Row} */ values) {
    statement = null;
    statement = { asset, ...await call('POST', `admin/assets/${asset}/bank-statement`, { body: { ...values, file: await packed(values.file) } }) };
  } });

/** @param {string} asset */
export const removal = (asset) => ({ label: say`Remove a statement`, scope: 'CUSTODY',
  effect: say`The bookings of these days no longer count, unless they were credited. Read the right statements of these days again afterwards.`,
  fields: [{ name: 'from_day', label: say`First day`, type: 'date' }, { name: 'to_day', label: say`Last day`, type: 'date' }],
  send: (/** @type {Row} */ days) => call('DELETE', `admin/assets/${asset}/bank-statement`, { query: days }),
  result: (/** @type {Row} */ response) => say`Bookings removed: ${response.voided_bookings}. Kept: ${response.kept_bookings}.` });

/** @param {string} username */
async function userNamed(username) {
  const found = await get('/overview/users', { search: username.trim() });
  const user = found.find((/** @type {Row} */ each) => each.username?.toLowerCase() === username.trim().toLowerCase());
  if (!user) {
    throw new Error(say`No customer has this username.`);
  }
  return user;
}

/** Each booking is a deposit with a reference of its own. @param {Row} row */
function credit(row) {
  const { asset, quantity, reference, payer, booking_text: written } = row;
  return { label: say`Credit`, scope: 'CUSTODY', title: say`Credit ${exact(quantity, asset)} ${asset} to ${nameOf(row)}`,
    lines: paymentLines({ ...row, is_blocked: row.blocked, paid_from: 'OUTSIDE', paid_to: 'USER', outside: { payer, booking_text: written } }),
    path: `admin/users/${row.user_id}/deposit`, subject: `${asset} ${reference}`, body: { asset, quantity, reference },
    effect: say`Unless another operator must agree first, the user gets the money now, for good. Each reference is credited once.`,
    result: (/** @type {any} */ response) => depositResult(response, row) };
}

/** @param {Row[]} rows */
async function creditEach(rows) {
  problems.clear();
  const outcomes = [];
  for (const row of rows) {
    const action = credit(row);
    const outcome = await outcomeOf(execute({ ...action, label: action.title }));
    outcomes.push(outcome);
    if (outcome.problem) {
      problems.set(row.asset + row.reference, outcome.problem);
    }
  }
  return { creditedCount: outcomes.filter((each) => each.answer).length, proposedCount: outcomes.filter((each) => each.isProposed).length };
}

/** @param {Row[]} rows */
const creditAll = (rows) => ({ label: say`Credit all that are ready`, scope: 'CUSTODY', send: () => creditEach(rows), effect: credit(rows[0]).effect,
  title: say`Credit ${exact(sumOf(rows.map((row) => row.quantity)), rows[0].asset)} ${rows[0].asset}`,
  lines: rows.map((row) => [nameOf(row), `${exact(row.quantity, row.asset)} ${row.asset}`]),
  result: (/** @type {Row} */ { creditedCount, proposedCount }) => [say`Bookings credited: ${creditedCount} of ${rows.length}.`,
    proposedCount && say`Waiting for a second operator: ${proposedCount}.`, problems.size && say`The list says what has become of the others.`]
    .filter(Boolean).join(' ') });

/** @param {Row} row */
const assign = (row) => ({ label: say`Assign`, scope: 'CUSTODY', fields: [text('username', say`Username`)],
  next: async (/** @type {Row} */ { username }) => credit({ ...row, ...await userNamed(username) }) });

/** The id of a booking has its day. @param {Row} row */
const pair = (row) => ({ label: say`Taken back`, scope: 'CUSTODY', path: `admin/assets/${row.asset}/bank-bookings/${row.possible_recall}`,
  body: { booking_outcome: 'SENT_BACK', partner: row.booking_id },
  effect: say`The debit of ${row.possible_recall.split('_')[1]} has taken this payment back. This cannot be undone. If it was credited, make a correction too.` });

/** @param {Row} row */
function decide(row) {
  const isIncoming = row.reference !== null;
  const choices = [...(isIncoming ? ['SENT_BACK', 'CREDITED'] : []), 'OWN', 'PAYOUT', 'VOID', 'OPEN'];
  return { label: say`Decide`, title: `${row.booking_day}: ${exact(row.quantity, row.asset)} ${row.asset}`, scope: 'CUSTODY', effect: say`This moves no money.`,
    hint: isIncoming ? say`Choose open if a held payment is real and was not credited yet.`
      : say`If this debit takes a payment back, choose Taken back beside that payment instead.`,
    fields: [{ name: 'booking_outcome', label: say`This booking is`, choices, shown: (/** @type {string} */ choice) => WORDS[choice] },
      ...(isIncoming ? [optional(text('username', say`Username, if it was credited before`))] : [])],
    async send(/** @type {Row} */ { username, ...decision }) {
      const body = username ? { ...decision, credited_to: (await userNamed(username)).user_id } : decision;
      return call('POST', `admin/assets/${row.asset}/bank-bookings/${row.booking_id}`, { body });
    } };
}

/** @param {Row} row */
function actionsOf(row) {
  const isFinal = !row.doubt && (row.partner !== null || row.booking_outcome === 'CREDITED');
  return buttons(row.proposal ? approvalOf(row.proposal) : row.may_credit && row.user_id && credit(row), row.booking_state === 'NO_CUSTOMER' && assign(row),
    row.possible_recall && pair(row), !isFinal && decide(row));
}

/** @param {Row} row */
function stateOf(row) {
  const isOpen = row.booking_outcome === 'OPEN';
  const hold = (row.proposal ?? row).hold_reason;
  const waits = row.proposal && `${say`waits for a second operator`}: ${nameOf(row.proposal.payment)}`;
  const problem = row.doubt ? WORDS[row.doubt] : isOpen && (HOLDS[hold] ?? waits ?? problems.get(row.asset + row.booking_id));
  if (problem) {
    return status(false, problem);
  }
  return isOpen ? status(row.booking_state === 'READY', inWords(row.booking_state)) : WORDS[row.booking_outcome];
}

/** @param {string} asset @param {Query} query */
export async function readBookings(asset, query) {
  const wanted = { ...query.from_day && { from_day: query.from_day }, ...query[asset] && { after_booking: query[asset] } };
  const [bookings, books, proposals] = await Promise.all([get(`admin/assets/${asset}/bank-bookings`, wanted),
    get(`admin/assets/${asset}/bank-reconciliation`), get('admin/proposals')]);
  const byReference = new Map(proposals.filter((/** @type {Row} */ row) => row.proposal_type === 'DEPOSIT' && row.payment.asset === asset)
    .map((/** @type {Row} */ row) => [Object.fromEntries(parseRequest(row.proposed_request).fields).reference, row]));
  return { ...books, bookings: bookings.map((/** @type {Row} */ row) =>
    ({ ...row, asset, proposal: row.booking_outcome === 'OPEN' ? byReference.get(row.reference) : undefined })) };
}

/** @param {NonNullable<typeof statement>} it */
function summaryOf({ columns, bookings }) {
  const count = (/** @type {string} */ state) => bookings.filter((row) => row.booking_state === state).length;
  return html`<details class="note"><summary>${say`Lines read: ${bookings.length}. Credited before: ${count('CREDITED')}. Not booked yet: ${count('NOT_BOOKED')}.`}
    </summary><p lang="en">${columns.map((line) => html`${line}<br>`)}</p></details>`;
}

/** @param {Row} books */
function reconciliationOf(books) {
  const rows = [[say`Total in the ledger`, books.ledger_total],
    ...books.statement_gaps.map((/** @type {Row} */ gap) => [status(false, `${WORDS.MISSING_STATEMENTS}: ${gap.from_day} – ${gap.to_day}`), gap.quantity]),
    ...books.bank_differences.filter((/** @type {Row} */ each) => each.difference_cause !== 'MISSING_STATEMENTS')
      .map((/** @type {Row} */ each) => [WORDS[each.difference_cause], each.quantity]),
    [html`<b>${books.has_balances ? say`Bank balance on ${books.to_day}` : say`Sum of the bookings (no statement had a balance)`}</b>`, books.bank_balance]];
  return panel(`${say`Bank and ledger`}: ${books.asset}`, rows.map(([name, quantity]) => ({ name, quantity, asset: books.asset })),
    { Item: (row) => row.name, Amount: holding('quantity') });
}

/** @param {Row} books what readBookings has returned @param {Query} query */
export function drawBookings(books, query) {
  const { asset, bookings } = books;
  const ready = bookings.filter((/** @type {Row} */ row) => row.booking_state === 'READY');
  const tools = [filters('bank', {}, dateField('from_day', say`All bookings from`, query.from_day)),
    bookings.length === PAGE ? link(say`Next page`, 'bank', { ...query, [asset]: bookings.at(-1).booking_id }) : nothing,
    buttons(ready.length && creditAll(ready))];
  return [statement && statement.asset === asset ? summaryOf(statement) : nothing,
    panel(`${query.from_day ? say`Bookings` : say`Open bookings`}: ${asset}`, bookings, { Day: (row) => row.booking_day, Amount: holding('quantity'),
      Payer: (row) => row.payer || null, Reference: (row) => row.booking_text, User: (row) => (row.user_id ? userLink(row) : null),
      Status: stateOf, Actions: actionsOf }, tools, (row) => row.booking_id),
    books.to_day ? reconciliationOf(books) : nothing];
}
