// Why the exchange lets no money move, in words, and the way to record a payment that was made before a block.

import { text } from './actions.js';
import { say } from './say.js';

/** @type {Record<string, string>} By `hold_reason`. */
export const HOLDS = {
  FROZEN: say`the customer is blocked: do not pay`,
  REJECTION_WAITS: say`its rejection waits for consent`,
  NO_ADDRESS: say`no address`,
  APPROVAL: say`needs an approval`,
  PAUSED: say`withdrawals are paused after a restore`,
  NETWORK_PAUSED: say`the network is paused`,
  NETWORK_CLOSED: say`the network is closed`,
  LEVEL_TOO_LOW: say`the customer’s level allows no deposit`,
  NO_HOLDER: say`the account has no holder: reject it`,
  NO_IBAN: say`the account has no valid IBAN: reject it`,
  OUTSIDE_SEPA: say`the account is outside the SEPA area: reject it`,
  OWN_ACCOUNT: say`the account is the exchange’s own: reject it`,
  TOO_MANY_DECIMALS: say`the amount has more decimals than the currency: reject it`,
  NO_PAYER_ADDRESS: say`a payment outside the EEA needs your postal address: enter it under Assets, Bank account`,
};

/** The action for a withdrawal with `may_record`. @param {import('./panel.js').Row} row */
export const recordPayment = ({ withdrawal_id: id }) => ({ label: say`Record the payment`, title: say`Record the payment of the withdrawal ${id}`,
  path: `admin/withdrawals/${id}/payment`, fields: [text('transaction_id', say`Reference of the payment`)],
  effect: say`Confirm only if it was paid before the customer was blocked. It is settled when a second operator agrees.` });
