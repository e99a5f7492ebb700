// Wallets, deposits, withdrawals and corrections of all customers.

import { exact } from '../assets.js';
import { nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment } from '../locale.js';
import { depositResult, nameOf, ofWithdrawal } from './actions.js';
import { buttons, isWaiting } from './confirmation.js';
import { amount, assetCell, code, cut, get, holding, link, PAGE, panel, status, userLink } from './panel.js';
import { parseRequest } from './requests.js';
import { inWords, say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** A payment that has not ended after this time is called stuck. */
const STUCK_MS = 3_600_000;

/** @type {Record<string, string>} Why a withdrawal is still open. */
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
/** In place of a network, a withdrawal that no wallet pays names one of these. */
const BY_HAND = ['bank', 'custodian'];
export const networkOf = (/** @type {Row} */ row) => (BY_HAND.includes(row.network) ? inWords(row.network) : row.network);
const ON_CHAIN = { ...PAYMENT, Network: networkOf, Transaction: code('transaction_id') };

/** @type {(state: string, row: Row) => unknown} */
function waiting(state, row) {
  if (row.isDisputed) {
    return status(false, say`its rejection waits for consent`);
  }
  if (row.blocked) {
    return status(false, say`the customer is blocked: do not pay`);
  }
  const need = { HELD: say`needs an approval`, REVERSED: say`has left the chain: debit it by a correction` }[state];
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

const approval = (/** @type {Row} */ row) => ({ label: say`Approve`, scope: 'CUSTODY', path: `admin/users/${row.user.user_id}/deposit`,
  title: say`Approve ${exact(row.quantity, row.asset)} ${row.asset} for ${nameOf(row.user)}`, effect: say`The user can use the money at once. This cannot be undone.`,
  body: { asset: row.asset, quantity: row.quantity, reference: row.reference }, result: (/** @type {any} */ response) => depositResult(response, row.user) });

/**
 * One list of the payouts and of the withdrawals that have none, such as those without an address.
 * @type {(lists: Row, withdrawals: Row) => Row[]}
 */
export function pendingWithdrawals(lists, { to_approve: held, to_pay: payable }) {
  const byId = new Map();
  for (const row of [...held, ...payable]) {
    const isHeld = held.includes(row);
    byId.set(row.withdrawal_id, { ...row, user: row, isHeld, withdrawal_status: isHeld ? 'HELD' : 'WAITING' });
  }
  for (const row of lists.open_payouts) {
    byId.set(row.withdrawal_id, { ...byId.get(row.withdrawal_id), ...row });
  }
  return [...byId.values()].map((row) => ({ ...row, isByHand: !row.network || BY_HAND.includes(row.network) }))
    .sort((a, b) => a.timestamp - b.timestamp);
}

/** @type {(row: Row) => unknown} */
function withdrawalActions(row) {
  if (row.isDisputed) {
    return link(say`Proposals`, 'proposals', {});
  }
  const needsApproval = row.withdrawal_status === 'HELD';
  const [proceed, reject] = ofWithdrawal({ ...row.user, ...row }, needsApproval);
  if (row.blocked) {
    return buttons(reject);
  }
  if (needsApproval) {
    return buttons(proceed, reject);
  }
  if (!row.isByHand) {
    return buttons({ ...reject, effect: say`A payment that is signed is replaced first, and may still be made.` });
  }
  // After a restore, an operator must be able to settle what a lost export has paid.
  const needsExport = row.network === 'bank' && !row.batch && !row.isHeld;
  return needsExport ? [link(say`Export withdrawals`, 'bank', {}), buttons(reject)] : buttons(proceed, reject);
}

/** @type {(rows: Row[], waits: Row[]) => unknown} */
const withdrawalPanel = (rows, waits) => panel(say`Pending withdrawals`, rows, { Id: (row) => row.withdrawal_id, ...ON_CHAIN,
  'To address': code('address'), Status: (row) => waiting(row.withdrawal_status, row), 'Approved by': (row) => row.approved_by?.join(', ') || null,
  Reason: (row) => WAITS[waits.find((wait) => wait.withdrawal_id === row.withdrawal_id)?.wait_reason], Actions: withdrawalActions },
cut(rows.slice(0, PAGE), 'oldest'), (row) => row.withdrawal_id);

/** @type {(rows: Row[], proposals: Row[]) => Row[]} */
const withRejections = (rows, proposals) => rows.map((row) => ({ ...row,
  isDisputed: proposals.some((each) => parseRequest(each.proposed_request).place === `withdrawals/${row.withdrawal_id}`) }));

/** @type {import('./panel.js').View<[Row, Row[], Row[], Row, Row[], Row, Row[]]>} */
export const payments = {
  title: say`Payments`,
  read: () => Promise.all([get('/overview/payments'), get('networks'), get('admin/wallet-statements'), get('admin/withdrawal-pause'),
    get('admin/wallets'), get('/overview/withdrawals'), get('admin/proposals')]),
  draw: ([lists, networks, statements, pause, wallets, withdrawals, proposals]) => [
    pause.paused_since ? panel(say`Withdrawals are paused`, [pause], { Since: (row) => moment(row.paused_since) }, buttons({
      label: say`End the pause`, method: 'DELETE', path: 'admin/withdrawal-pause',
      effect: say`Confirm only after you have compared the withdrawals since the restore with the wallets.` })) : nothing,
    withdrawalPanel(withRejections(pendingWithdrawals(lists, withdrawals), proposals), wallets.flatMap((wallet) => wallet.waits)),
    !wallets.length ? nothing : panel(say`Wallet status`, wallets, { Network: (row) => row.network, State: networkState, 'Block height': amount('height'),
      'Last report': (row) => (row.last_round ? moment(row.last_round) : null), Problems: (row) => row.problems.join('; ') || null,
      Actions: networkActions }),
    !networks.length ? nothing : panel(say`Wallets`, networks.map((row) => ({ ...row, ...statements.find((each) => each.network === row.network && each.asset === row.asset) })),
      { Network: (row) => row.network, Asset: assetCell, State: assetState, 'Block height': amount('height'), 'On the chain': holding('on_chain'),
        'Net deposits': holding('net_deposits'), "Operator's coins": holding('operator_float'), Difference: amount('difference') }),
    panel(say`Pending deposits`, lists.open_deposits, { ...ON_CHAIN, Confirmations: amount('confirmations'),
      Status: (row) => waiting(row.deposit_status, row), Actions: (row) => (row.deposit_status === 'HELD' ? buttons(approval(row)) : null) },
    cut(lists.open_deposits, 'oldest'), (row) => `${row.asset} ${row.reference}`),
    panel(say`Credited deposits`, lists.credits, PAYMENT, cut(lists.credits, 'newest')),
    panel(say`Ended withdrawals`, lists.ended_payouts, { ...ON_CHAIN, 'To address': code('address'), Status: (row) => inWords(row.withdrawal_status) },
      cut(lists.ended_payouts, 'newest')),
  ],
};

/** @type {import('./panel.js').View<Row[][]>} */
export const corrections = {
  title: say`Corrections`,
  read: (query) => Promise.all([get('admin/corrections', query), get('/overview/operators')]),
  draw: ([rows, operators]) => panel(say`Corrections`, rows, { Proposed: (row) => moment(row.timestamp),
    User: (row) => link(row.user_id.slice(0, 8), 'user', { id: row.user_id }), Direction: (row) => inWords(row.direction),
    Amount: amount('quantity', 'asset'), Reason: (row) => row.reason, Reference: (row) => row.reference,
    Operators: (row) => row.approved_by.map((/** @type {string} */ id) => operators.find((each) => each.user_id === id)?.username ?? id).join(', '),
    Status: (row) => inWords(row.status),
    Actions: ({ user_id: id, status: state, direction, asset, quantity, reason, reference }) => (isWaiting({ status: state }) ? buttons({
      label: say`Approve`, title: say`Approve: ${inWords(direction)} ${exact(quantity, asset)} ${asset}, user ${id}`, path: `admin/users/${id}/corrections`,
      body: { direction, asset, quantity, reason, reference }, effect: say`The balance changes at once, if you are not the one who has proposed it.`,
    }) : null) },
  rows.length === PAGE ? link(say`Older`, 'corrections', { before: rows[PAGE - 1].timestamp }) : say`Propose one on the page of a user.`,
  (row) => row.reference),
};
