// Bank accounts and the batches of withdrawals.

import { call, newId } from '../api.js';
import { save } from '../controls.js';
import { csv } from '../orders.js';
import { decimal, optional, text } from './actions.js';
import { drawBookings, readBookings, removal, upload } from './bookings.js';
import { buttons } from './confirmation.js';
import { amount, assetCell, code, get, link, panel } from './panel.js';
import { say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** The action that sets the bank of an asset. @param {Row} row */
export const bankAccount = (row) => ({ label: say`Bank account`, title: `${say`Bank account`}: ${row.asset}`, path: `admin/assets/${row.asset}/bank`,
  effect: say`Customers send their deposits to this account. Pay withdrawals only from an export, because they can be cancelled before.`,
  fields: [text('account_holder', say`Account holder`, row.account_holder), text('account_number', say`IBAN or account number`, row.account_number),
    ...[text('bank_code', say`BIC or bank code`, row.bank_code), text('instructions', say`Further instructions`, row.instructions),
      decimal('min_deposit', say`Smallest deposit`, row.min_deposit, row.asset),
      decimal('min_withdrawal', say`Smallest withdrawal`, row.min_withdrawal, row.asset),
      decimal('withdrawal_fee', say`Withdrawal fee`, row.withdrawal_fee, row.asset)].map(optional)] });

const isPayable = (/** @type {Row} */ row) => row.transfer_warning !== 'REJECTION_WAITS';

/** Banks expect all decimals of a currency, as in 99.50. Nothing is rounded. @param {string} quantity @param {string} asset */
function withCents(quantity, asset) {
  const places = Intl.supportedValuesOf('currency').includes(asset)
    ? new Intl.NumberFormat('en', { style: 'currency', currency: asset }).resolvedOptions().minimumFractionDigits : 0;
  const [whole, fraction = ''] = quantity.split('.');
  return places ? `${whole}.${fraction.padEnd(places, '0')}` : quantity;
}

/**
 * The bank gets a reference with the id of each withdrawal.
 * @param {string} method @param {string} asset @param {string} batch @param {Row} values
 */
async function saveBatch(method, asset, batch, values) {
  if (values.file_format === 'CSV' && values.execution_date) {
    throw new Error(say`Only pain.001 has an execution date.`);
  }
  const path = `admin/assets/${asset}/bank-batches`;
  /** @type {Row[]} */
  const rows = await (method === 'POST' ? call(method, path, { body: { batch } }) : get(`${path}/${batch}`));
  const payable = rows.filter(isPayable);
  if (!payable.length) {
    return rows;
  }
  if (values.file_format === 'CSV') {
    save(`${asset}-${batch}.csv`, ['\uFEFF', csv([['account_holder', 'account_number', 'amount', 'currency', 'reference'],
      ...payable.map((row) => [row.account_holder, row.account_number, withCents(row.net_quantity, asset), asset, `Withdrawal ${row.withdrawal_id}`])])]);
  } else {
    save(`${asset}-${batch}.xml`, [(await get(`${path}/${batch}/payment-file`, values)).xml]);
  }
  return rows;
}

/** @param {Row[]} rows @param {string} warning */
const idsWith = (rows, warning) => rows.filter((row) => row.transfer_warning === warning).map((row) => row.withdrawal_id).join(', ');

/** @param {Row[]} rows */
function leftOut(rows) {
  const ids = idsWith(rows, 'REJECTION_WAITS');
  return ids && say`These withdrawals were left out, because their rejection waits: ${ids}.`;
}

/** @param {Row[]} rows */
function saved(rows) {
  const unnamed = idsWith(rows, 'NO_HOLDER');
  return [say`Withdrawals in the file: ${rows.filter(isPayable).length}.`, leftOut(rows),
    unnamed && say`These withdrawals have no account holder: ${unnamed}. Add the names to the file, or reject them and save it again.`].join(' ');
}

/** @param {string} method @param {string} asset @param {string} batch */
const saving = (method, asset, batch) => ({ scope: 'CUSTODY', send: (/** @type {Row} */ values) => saveBatch(method, asset, batch, values), result: saved,
  fields: [{ name: 'file_format', label: say`File format`, choices: ['CSV', 'pain.001.001.09', 'pain.001.001.03'] },
    optional({ name: 'execution_date', label: say`Execution date`, type: 'date' })] });

/** @param {string} asset */
function exportAction(asset) {
  const batch = `${new Date().toISOString().slice(0, 10)}-${newId().slice(0, 8)}`;
  return { label: say`Export withdrawals`, ...saving('POST', asset, batch),
    effect: say`The waiting withdrawals go into a file for your bank, and customers can no longer cancel them.` };
}

/** @type {(row: Row) => object[]} */
const ofBatch = ({ asset, batch }) => [
  { label: say`Save again`, ...saving('GET', asset, batch), effect: say`Give this file to your bank only if it has not got the first one.` },
  { label: say`Settle`, title: `${say`Settle`}: ${batch}`, scope: 'CUSTODY', fields: [optional(text('transaction_id', say`Reference of the payment`))],
    effect: say`Confirm only if the payment has been made. The money leaves the account for good.`,
    result: (/** @type {Row[]} */ rows) => `${say`Withdrawals settled: ${rows.filter(isPayable).length}.`} ${leftOut(rows)}`,
    async send(/** @type {Row} */ values) {
      const rows = await get(`admin/assets/${asset}/bank-batches/${batch}`);
      for (const row of rows.filter(isPayable)) {
        await call('POST', `admin/withdrawals/${row.withdrawal_id}`, { body: { outcome: 'settle', ...values } });
      }
      return rows;
    } }];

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
    panel(say`Withdrawals to pay`, batches, { Batch: (row) => row.batch ?? say`not exported yet`, Withdrawals: amount('count'),
      Amount: amount('net_quantity', 'asset'), Actions: (row) => (row.batch ? buttons(...ofBatch(row)) : null) },
    link(say`Payments`, 'payments', {}), (row) => `${row.asset} ${row.batch}`)],
};
