// Bank accounts and the batches of withdrawals.

import { newId } from '../api.js';
import { exact } from '../assets.js';
import { save } from '../controls.js';
import { nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { sumOf } from '../numbers.js';
import { csv } from '../orders.js';
import { decimal, optional, text } from './actions.js';
import { drawBookings, readBookings, removal, upload } from './bookings.js';
import { buttons } from './confirmation.js';
import { HOLDS, recordPayment } from './holds.js';
import { execute } from './money.js';
import { amount, assetCell, code, get, link, panel, status } from './panel.js';
import { say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** The action that sets the bank of an asset. @param {Row} row */
export const bankAccount = (row) => ({ label: say`Bank account`, title: `${say`Bank account`}: ${row.asset}`, path: `admin/assets/${row.asset}/bank`,
  effect: say`Customers send their deposits to this account. Pay withdrawals only from an export, because they can be cancelled before.`,
  fields: [text('account_holder', say`Account holder`, row.account_holder), text('account_number', say`IBAN or account number`, row.account_number),
    ...[text('bank_code', say`BIC or bank code`, row.bank_code), text('instructions', say`Further instructions`, row.instructions),
      text('street', say`Street`, row.street), text('building_number', say`Building number`, row.building_number),
      text('post_code', say`Post code`, row.post_code), text('town', say`Town`, row.town), text('country', say`Country, such as DE`, row.country),
      decimal('min_deposit', say`Smallest deposit`, row.min_deposit, row.asset),
      decimal('min_withdrawal', say`Smallest withdrawal`, row.min_withdrawal, row.asset),
      decimal('withdrawal_fee', say`Withdrawal fee`, row.withdrawal_fee, row.asset)].map(optional)] });

const isPayable = (/** @type {Row} */ row) => row.may_pay;

/** Banks expect all decimals of a currency, as in 99.50. Nothing is rounded. @param {string} quantity @param {string} asset */
function withCents(quantity, asset) {
  const places = Intl.supportedValuesOf('currency').includes(asset)
    ? new Intl.NumberFormat('en', { style: 'currency', currency: asset }).resolvedOptions().minimumFractionDigits : 0;
  const [whole, fraction = ''] = quantity.split('.');
  return places ? `${whole}.${fraction.padEnd(places, '0')}` : quantity;
}

/** @type {(asset: string, batch: string) => string} */
const pathOf = (asset, batch) => `admin/assets/${asset}/bank-batches/${batch}`;

/**
 * The bank gets a reference with the id of each withdrawal.
 * @param {string} asset @param {string} batch @param {Row} file the exchange's response
 */
function saveFile(asset, batch, { xml, withdrawals }) {
  if (xml) {
    save(`${asset}-${batch}.xml`, [xml]);
  } else {
    save(`${asset}-${batch}.csv`, ['\uFEFF', csv([['account_holder', 'account_number', 'amount', 'currency', 'reference'], ...withdrawals.filter(isPayable)
      .map((/** @type {Row} */ row) => [row.account_holder, row.account_number, withCents(row.net_quantity, asset), asset, `Withdrawal ${row.withdrawal_id}`])])]);
  }
  return withdrawals;
}

/** @param {Row[]} rows */
const idsOf = (rows) => rows.map((row) => row.withdrawal_id).join(', ');

/** @type {(rows: Row[]) => string[]} A sentence for each reason. */
const leftOut = (rows) => [...new Set(rows.map((row) => row.hold_reason))]
  .map((reason) => say`Left out: ${idsOf(rows.filter((row) => row.hold_reason === reason))} (${HOLDS[reason]}).`);

/** @param {Row[]} rows */
function saved(rows) {
  const unnamed = idsOf(rows.filter((row) => isPayable(row) && row.transfer_warning === 'NO_HOLDER'));
  return [say`Withdrawals in the file: ${rows.filter(isPayable).length}.`, ...leftOut(rows.filter((row) => !isPayable(row))),
    unnamed && say`These withdrawals have no account holder: ${unnamed}. Add the names to the file, or reject them and save it again.`].join(' ');
}

/** @param {string} asset @param {string} batch @param {(path: string, values: Row) => Promise<Row>} request */
const saving = (asset, batch, request) => ({ scope: 'CUSTODY', result: saved,
  send: async (/** @type {Row} */ values) => saveFile(asset, batch, await request(`${pathOf(asset, batch)}/payment-file`, values)),
  fields: [{ name: 'file_format', label: say`File format`, choices: ['CSV', 'pain.001.001.09', 'pain.001.001.03'] },
    optional({ name: 'execution_date', label: say`Execution date`, type: 'date' })] });

/** @param {string} asset */
function exportAction(asset) {
  const batch = `${new Date().toISOString().slice(0, 10)}-${newId().slice(0, 8)}`;
  const label = say`Export withdrawals`;
  return { label, ...saving(asset, batch, (path, body) => execute({ label, path, body })),
    effect: say`The waiting withdrawals go into a file for your bank, and customers can no longer cancel them.` };
}

const settled = (/** @type {Row[]} */ rows) => say`Withdrawals settled: ${rows.length}.`;

/** The request names the withdrawals that the dialog has shown. @param {Row} row */
function settleAction({ asset, batch, withdrawals }) {
  /** @type {Row[]} */
  const shown = withdrawals.filter((/** @type {Row} */ row) => row.may_settle);
  const title = `${say`Settle`}: ${batch}`;
  const money = (/** @type {string} */ quantity) => `${exact(quantity, asset)} ${asset}`;
  return shown.length && { label: say`Settle`, title, scope: 'CUSTODY', fields: [optional(text('transaction_id', say`Reference of the payment`))],
    lines: [[say`Amount`, money(sumOf(shown.map((row) => row.net_quantity)))],
      ...shown.map((row) => [`${row.withdrawal_id}: ${row.account_holder ?? row.account_number}`, money(row.net_quantity)])],
    effect: say`Confirm only if the payment has been made. The money leaves the account for good.`,
    warnings: () => leftOut(withdrawals.filter((/** @type {Row} */ row) => !row.may_settle)),
    result: () => settled(shown),
    send: (/** @type {Row} */ values) => execute({ label: title, path: `${pathOf(asset, batch)}/settlement`,
      body: { ...values, withdrawals: shown.map((row) => ({ withdrawal_id: row.withdrawal_id })) } }) };
}

/** @param {Row} row */
const batchActions = (row) => buttons(row.count && { label: say`Save again`, ...saving(row.asset, row.batch, get),
  effect: say`Give this file to your bank only if it has not got the first one.` }, settleAction(row));

/**
 * The repeat of an export or a settlement from the list of open attempts ends as the first press would have.
 * @param {import('../attempts.js').Request} request @param {Row} response
 */
export function batchResult({ path, body }, response) {
  const [, asset, batch, route] = /^admin\/assets\/([^/]+)\/bank-batches\/([^/]+)\/(.+)$/.exec(path) ?? [];
  return route === 'settlement' ? settled(body.withdrawals) : route && saved(saveFile(asset, batch, response));
}

const batchName = (/** @type {Row} */ row) => row.batch ?? say`not exported yet`;

/** @param {Row[]} batches */
function heldPanel(batches) {
  const held = batches.flatMap(({ batch, withdrawals }) => withdrawals.map((/** @type {Row} */ row) => ({ ...row, batch }))).filter((row) => !isPayable(row));
  return !held.length ? nothing : panel(say`Held withdrawals`, held, { Id: (row) => row.withdrawal_id, Batch: batchName,
    'Account holder': (row) => row.account_holder, Amount: amount('net_quantity', 'asset'), Reason: (row) => status(false, HOLDS[row.hold_reason]),
    Actions: (row) => buttons(row.batch && row.may_record && recordPayment(row)) }, nothing, (row) => row.withdrawal_id);
}

/** @type {import('./panel.js').View<Row[][]>} */
export const bank = {
  title: say`Bank`,
  async read(query) {
    const [accounts, batches] = await Promise.all([get('admin/banks'), get('/overview/bank-batches')]);
    return [accounts, batches, await Promise.all(accounts.map((/** @type {Row} */ row) => readBookings(row.asset, query)))];
  },
  draw: ([accounts, batches, books], query) => [
    panel(say`Bank accounts`, accounts, { Asset: assetCell, 'Account holder': (row) => row.account_holder,
      'IBAN or account number': code('account_number'), 'Withdrawal fee': amount('withdrawal_fee', 'asset'),
      Actions: (row) => buttons(upload(row.asset), exportAction(row.asset), removal(row.asset)) },
    link(say`Enter a bank account under Assets.`, 'assets', {}), (row) => row.asset),
    books.map((each) => drawBookings(each, query)),
    panel(say`Withdrawals to pay`, batches.filter((row) => row.batch || row.count), { Batch: batchName, Withdrawals: amount('count'),
      Amount: amount('net_quantity', 'asset'), Actions: (row) => (row.batch ? batchActions(row) : null) },
    link(say`Payments`, 'payments', {}), (row) => `${row.asset} ${row.batch}`),
    heldPanel(batches)],
};
