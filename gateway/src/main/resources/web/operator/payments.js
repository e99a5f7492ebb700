// Wallets, deposits, withdrawals and corrections of all customers.

import { exact } from '../assets.js';
import { nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment } from '../locale.js';
import { depositResult, nameOf, ofWithdrawal } from './actions.js';
import { approvalOf } from './approvals.js';
import { buttons, isWaiting } from './confirmation.js';
import { HOLDS, recordPayment } from './holds.js';
import { amount, assetCell, code, cut, get, holding, link, PAGE, panel, status, userLink } from './panel.js';
import { BY_HAND, networkOf, parseRequest, paymentLines } from './requests.js';
import { inWords, say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** A payment that has not ended after this time is called stuck. */
const STUCK_MS = 3_600_000;

/** @type {Record<string, string>} Why a wallet has not paid a withdrawal yet. */
const WAITS = {
  APPROVAL: say`It needs the approval of two operators.`,
  PAUSED: say`The network is paused, or withdrawals are paused after a restore.`,
  NETWORK_CLOSED: say`The network is closed.`,
  ASSET_CLOSED: say`Its asset is closed on this network.`,
  FROZEN: say`The user is blocked.`,
  DAILY_LIMIT: say`It would exceed the wallet's limit per_day.`,
  FUNDS: say`The hot wallet is short of the asset or of coins for fees.`,
  MOVING_COINS: say`The wallet has the coins, but they are being swept, consolidated or confirmed.`,
  QUEUE: say`Too many earlier payments are not mined yet.`,
  NODE: say`The node has rejected it.`,
  EXCHANGE: say`The exchange has rejected the wallet's request for it.`,
  MINING: say`Its transaction is not mined yet.`,
  FEE_LIMIT: say`Its transaction is not mined, and its fee cannot be raised.`,
  CONFIRMATIONS: say`Its transaction needs more confirmations.`,
  EVIDENCE: say`The chain does not show yet whether it was paid.`,
};

/** @type {import('./panel.js').Columns} */
const PAYMENT = { Time: (row) => moment(row.timestamp), User: (row) => userLink(row.user), Amount: amount('quantity', 'asset') };
const ON_CHAIN = { ...PAYMENT, Network: networkOf, Transaction: code('transaction_id') };

/** @type {(state: string, row: Row) => unknown} */
function waiting(state, row) {
  if (row.hold_reason) {
    return status(false, HOLDS[row.hold_reason]);
  }
  const need = { HELD: say`needs an approval`, PROPOSED: say`waits for a second operator`, REVERSED: say`has left the chain: debit it by a correction` }[state];
  const isStuck = !row.isByHand && Date.now() - row.timestamp > STUCK_MS;
  return status(!need && !isStuck, need ?? (isStuck ? say`stuck: ${inWords(state)} for over an hour` : inWords(state)));
}

/** @type {(row: Row) => unknown} */
function assetState({ is_open: isOpen, is_stale: isStale, timestamp, difference }) {
  const problem = isStale ? say`silent since ${moment(timestamp)}` : Number(difference) ? say`differs from the ledger` : isOpen ? '' : say`closed`;
  return status(!problem, problem || say`open`);
}

/** @type {(row: Row) => unknown} */
function networkState({ network_state: state }) {
  const problem = { DEGRADED: say`works with problems`, CLOSED: say`closed`, PAUSED: say`paused`, STALE: say`the wallet is silent` }[String(state)];
  return status(!problem, problem ?? say`open`);
}

/** @type {(row: Row) => unknown} */
function networkActions({ network, network_state: state }) {
  const path = `admin/networks/${network}`;
  return buttons(state === 'PAUSED'
    ? { label: say`End the pause`, method: 'DELETE', path: `${path}/pause`, effect: say`The wallet credits and pays on ${network} again.` }
    : { label: say`Pause`, path: `${path}/pause`, effect: say`The wallet credits and pays nothing on ${network} until the pause ends.` },
  { label: say`Rescan`, path: `${path}/rescan`, effect: say`The wallet reads all blocks of ${network} again, and credits what it has missed.` });
}

/** @type {(row: Row, from: string, to: string, outside?: Row) => unknown[]} */
const linesOf = ({ user, asset, quantity }, from, to, outside) =>
  paymentLines({ ...user, is_blocked: user.blocked, asset, quantity, paid_from: from, paid_to: to, outside });

const approval = (/** @type {Row} */ row) => ({ label: say`Approve`, scope: 'CUSTODY', path: `admin/users/${row.user.user_id}/deposit`,
  title: say`Approve ${exact(row.quantity, row.asset)} ${row.asset} for ${nameOf(row.user)}`, effect: say`Unless another operator must agree first, the user gets the money now, for good.`,
  subject: `${row.asset} ${row.reference}`, lines: [...linesOf(row, 'OUTSIDE', 'USER', { network: row.network }), [say`Transaction`, row.transaction_id]],
  body: { asset: row.asset, quantity: row.quantity, reference: row.reference }, result: (/** @type {any} */ response) => depositResult(response, row.user) });

/**
 * One list of the payouts and of the withdrawals that have none, such as those without an address.
 * @type {(lists: Row, withdrawals: Row) => Row[]}
 */
export function pendingWithdrawals(lists, { to_approve: held, to_pay: payable }) {
  const byId = new Map();
  for (const row of [...held, ...payable]) {
    byId.set(row.withdrawal_id, { ...row, user: row, withdrawal_status: row.may_approve ? 'HELD' : 'WAITING' });
  }
  for (const row of lists.open_payouts) {
    byId.set(row.withdrawal_id, { ...byId.get(row.withdrawal_id), ...row });
  }
  return [...byId.values()].map((row) => ({ ...row, isByHand: !row.network || BY_HAND.includes(row.network) }))
    .sort((a, b) => a.timestamp - b.timestamp);
}

/** @type {(lists: Row, proposals: Row[]) => Row[]} One list of the deposits on chains and of those that one operator has sent. */
export const pendingDeposits = (lists, proposals) => [...lists.open_deposits, ...proposals.filter((row) => row.proposal_type === 'DEPOSIT')
  .map((row) => ({ ...row, ...row.payment, user: row.payment, network: row.payment.outside?.network, deposit_status: 'PROPOSED',
    transaction_id: Object.fromEntries(parseRequest(row.proposed_request).fields).reference }))].sort((a, b) => a.timestamp - b.timestamp);

/** @type {(row: Row) => unknown} */
function withdrawalActions(row) {
  const [approve, settle, reject] = ofWithdrawal({ ...row.user, ...row }, linesOf(row, 'USER', 'OUTSIDE', row));
  const needsExport = row.may_pay && row.network === 'bank' && !row.batch;
  const isDisputed = row.hold_reason === 'REJECTION_WAITS';
  const rejection = { ...reject, lines: linesOf(row, 'OUTSIDE', 'USER', row),
    ...!row.isByHand && { effect: say`A payment that is signed is replaced first, and may still be made.` } };
  return [needsExport ? link(say`Export withdrawals`, 'bank', {}) : nothing, isDisputed ? link(say`Proposals`, 'proposals', {}) : nothing,
    buttons(row.may_approve && approve, row.may_settle && row.isByHand && !needsExport && settle,
      row.may_record && { ...recordPayment(row), lines: settle.lines }, !isDisputed && rejection)];
}

/** @type {(row: Row) => unknown} */
const depositActions = (row) => (row.proposal_id ? buttons(approvalOf(row)) : row.deposit_status === 'HELD' ? buttons(approval(row)) : null);

/** @type {(rows: Row[], waits: Row[]) => unknown} */
const withdrawalPanel = (rows, waits) => panel(say`Pending withdrawals`, rows, { Id: (row) => row.withdrawal_id, ...ON_CHAIN,
  'To address': code('address'), Status: (row) => waiting(row.withdrawal_status, row), 'Approved by': (row) => row.approved_by?.join(', ') || null,
  Reason: (row) => WAITS[waits.find((wait) => wait.withdrawal_id === row.withdrawal_id)?.wait_reason], Actions: withdrawalActions },
cut(rows.slice(0, PAGE), 'oldest'), (row) => row.withdrawal_id);

/** @type {import('./panel.js').View<[Row, Row[], Row[], Row, Row[], Row, Row[], Row[]]>} */
export const payments = {
  title: say`Payments`,
  read: () => Promise.all([get('/overview/payments'), get('networks'), get('admin/wallet-statements'), get('admin/withdrawal-pause'),
    get('admin/wallets'), get('/overview/withdrawals'), get('admin/proposals'), get('admin/bank-bookings')]),
  draw: ([lists, networks, statements, pause, wallets, withdrawals, proposals, banks]) => [
    pause.paused_since ? panel(say`Withdrawals are paused`, [pause], { Since: (row) => moment(row.paused_since) }, buttons({
      label: say`End the pause`, method: 'DELETE', path: 'admin/withdrawal-pause',
      effect: say`Confirm only after you have compared the withdrawals since the restore with the wallets.` })) : nothing,
    withdrawalPanel(pendingWithdrawals(lists, withdrawals), wallets.flatMap((wallet) => wallet.waits)),
    !wallets.length ? nothing : panel(say`Wallet status`, wallets, { Network: (row) => row.network, State: networkState, 'Block height': amount('height'),
      'Last report': (row) => (row.last_round ? moment(row.last_round) : null), Problems: (row) => row.problems.join('; ') || null,
      Actions: networkActions }),
    !networks.length ? nothing : panel(say`Wallets`, networks.map((row) => ({ ...row, ...statements.find((each) => each.network === row.network && each.asset === row.asset) })),
      { Network: (row) => row.network, Asset: assetCell, State: assetState, 'Block height': amount('height'), 'On the chain': holding('on_chain'),
        'Net deposits': holding('net_deposits'), "Operator's coins": holding('operator_float'), Difference: amount('difference') }),
    panel(say`Pending deposits`, pendingDeposits(lists, proposals), { ...ON_CHAIN, Confirmations: amount('confirmations'),
      Status: (row) => waiting(row.deposit_status, row), Actions: depositActions },
    cut(lists.open_deposits, 'oldest'), (row) => row.proposal_id ?? `${row.asset} ${row.reference}`),
    banks.some((row) => row.waiting_bookings) ? panel(say`Open bookings`, banks.filter((row) => row.waiting_bookings),
      { Asset: assetCell, Bookings: (row) => row.waiting_bookings }, link(say`Bank`, 'bank', {})) : nothing,
    panel(say`Credited deposits`, lists.credits, PAYMENT, cut(lists.credits, 'newest')),
    panel(say`Ended withdrawals`, lists.ended_payouts, { ...ON_CHAIN, 'To address': code('address'), Status: (row) => inWords(row.withdrawal_status) },
      cut(lists.ended_payouts, 'newest')),
  ],
};

/** @param {Row} row */
function correction(row) {
  const { direction, asset, quantity, reason, reference } = row;
  const [from, to] = direction === 'CREDIT' ? ['OUTSIDE', 'USER'] : ['USER', 'OUTSIDE'];
  return { label: say`Approve`, title: say`Approve: ${inWords(direction)} ${exact(quantity, asset)} ${asset}, user ${nameOf(row)}`,
    lines: [...linesOf({ ...row, user: row }, from, to), [say`Reason`, reason]], path: `admin/users/${row.user_id}/corrections`, subject: reference,
    body: { direction, asset, quantity, reason, reference }, effect: say`The balance changes at once, if you are not the one who has proposed it.` };
}

/** @type {import('./panel.js').View<Row[][]>} */
export const corrections = {
  title: say`Corrections`,
  read: (query) => Promise.all([get('admin/corrections', query), get('/overview/operators')]),
  draw: ([rows, operators]) => panel(say`Corrections`, rows, { Proposed: (row) => moment(row.timestamp),
    User: (row) => userLink(row), Direction: (row) => inWords(row.direction),
    Amount: amount('quantity', 'asset'), Reason: (row) => row.reason, Reference: (row) => row.reference,
    Operators: (row) => row.approved_by.map((/** @type {string} */ id) => operators.find((each) => each.user_id === id)?.username ?? id).join(', '),
    Status: (row) => inWords(row.status),
    Actions: (row) => (isWaiting({ status: row.status }) ? buttons(correction(row)) : null) },
  rows.length === PAGE ? link(say`Older`, 'corrections', { before: rows[PAGE - 1].timestamp }) : say`Propose one on the page of a user.`,
  (row) => row.reference),
};
