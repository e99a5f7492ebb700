// Puts a proposed request into words. Every field is shown, because the second operator agrees to all of them.

import { moment, number } from '../locale.js';
import { nameOf } from './actions.js';
import { bracketsInWords } from './brackets.js';
import { inWords, say, translated } from './say.js';

const SENTENCES = new Map(/** @type {[string, (subject: string) => string][]} */ ([
  ['POST controls', () => say`Change the strict controls`],
  ['POST users/*/deposit', (it) => say`Credit a deposit to ${it}`],
  ['POST users/*/fees', (it) => say`Pay collected fees to ${it}`],
  ['POST users/*/corrections', (it) => say`Correct the balance of ${it}`],
  ['POST users/*/block', (it) => say`Change the block of ${it}`],
  ['POST users/*/password', (it) => say`Reset the password of ${it}`],
  ['POST users/*/settings', (it) => say`Change the settings of ${it}`],
  ['POST users/*/level', (it) => say`Change the verification level of ${it}`],
  ['POST levels/*', (it) => say`Change the verification level ${it}`],
  ['POST levels/*/limit', (it) => say`Change a limit of the verification level ${it}`],
  ['POST approvals/*', (it) => say`Approve the withdrawal ${it}`],
  ['POST withdrawals/*', (it) => say`Reject the withdrawal ${it}`],
  ['POST withdrawals/*/payment', (it) => say`Record the payment of the withdrawal ${it}`],
  ['DELETE withdrawal-pause', () => say`Resume withdrawals`],
  ['POST assets/*/withdrawal-limit', (it) => say`Change the withdrawal limits of ${it}`],
  ['POST assets/*/bank', (it) => say`Change the bank account of ${it}`],
  ['POST assets/*/bank-batches', (it) => say`Export the withdrawals of ${it}`],
  ['POST markets/*/state', (it) => say`Change the state of ${it}`],
  ['POST markets/*/rules', (it) => say`Change the rules of ${it}`],
  ['POST markets', () => say`New market`],
  ['POST markets/*/fees', (it) => say`Change the fees of ${it}`],
  ['POST perpetuals', () => say`List a perpetual`],
  ['POST perpetuals/*/terms', (it) => say`Change the terms of ${it}`],
  ['POST perpetuals/*/fund', (it) => say`Move money into or out of the insurance fund of ${it}`],
  ['POST perpetuals/*/reduce-only', (it) => say`Change whether ${it} is reduce-only`],
  ['POST perpetuals/*/delisting', (it) => say`Delist ${it}`],
  ['DELETE perpetuals/*/delisting', (it) => say`Withdraw the delisting of ${it}`],
  ['POST perpetuals/*/share-deficit', (it) => say`Share the deficit of ${it} among customers`],
  ['POST perpetuals/*/position-limit', (it) => say`Change a position limit in ${it}`],
  ['POST perpetuals/*/close-position', (it) => say`Close a position in ${it}`],
]));
const USER_FIELDS = ['customer_id', 'other_user_id'];
/** The lines of a payment say what these fields do, and that of a position has its quantity. */
const PAYMENT_FIELDS = ['asset', 'quantity', 'other_user_id', 'outcome', 'amount'];
/** In place of a network, a withdrawal that no wallet pays names one of these. */
export const BY_HAND = ['bank', 'custodian'];

/** @typedef {import('./panel.js').Row} Row */

export const networkOf = (/** @type {Row} */ row) => (BY_HAND.includes(row.network) ? inWords(row.network) : row.network);

/** @type {(payment: Row) => [string, unknown][]} What a second operator must see of money that is about to move. */
export function paymentLines(payment) {
  const { asset, quantity, paid_from: from, paid_to: to, outside = {} } = payment;
  /** @type {Record<string, string>} */
  const places = { USER: say`the customer’s account`, OUTSIDE: outside.address ? say`the withdrawal` : say`outside the exchange`,
    FEES: say`the collected fees`, FUND: say`the insurance fund` };
  const isPaidOut = to === 'OUTSIDE' && outside.address;
  return /** @type {[string, unknown][]} */ ([[say`User`, nameOf(payment) + (payment.is_blocked ? ` (${say`blocked`})` : '')],
    [say`Amount`, `${number(quantity)} ${asset}`], [say`Of which fee`, Number(outside.withdrawal_fee) && `${number(outside.withdrawal_fee)} ${asset}`],
    [say`Taken from`, places[from]], [say`Goes to`, isPaidOut ? outside.address : places[to]], [say`Address`, !isPaidOut && outside.address],
    [outside.network === 'bank' ? say`Account holder` : say`Memo`, outside.memo], [say`Network`, networkOf(outside)],
    [say`Payer`, outside.payer], [say`Text of the payment`, outside.booking_text],
    [say`Status`, outside.withdrawal_status && inWords(outside.withdrawal_status)]]).filter(([, value]) => value);
}

/** @param {string} request such as `POST /api/v1/admin/users/ID/deposit?asset=EUR` */
export function parseRequest(request) {
  const [method, path] = request.split(' ');
  const [place, query] = path.replace('/api/v1/admin/', '').split('?');
  const [collection, subject, ...rest] = place.split('/');
  const fields = [...new URLSearchParams(query)];
  const userIds = [...collection === 'users' ? [subject] : [], ...fields.filter(([name]) => USER_FIELDS.includes(name)).map(([, id]) => id)];
  return { method, path, place, subject, fields, userIds, route: `${method} ${[collection, ...subject ? ['*'] : [], ...rest].join('/')}` };
}

/** @type {Record<string, number>} How many of a unit are one percent. */
const PER_PERCENT = { ppm: 10_000, bps: 100 };

/** @param {string} name @param {string} value */
function valueInWords(name, value) {
  const perPercent = PER_PERCENT[name.split('_').at(-1) ?? ''];
  if (perPercent && /^-?\d+$/.test(value)) {
    return `${number(String(Number(value) / perPercent))} %`;
  }
  if (value === 'true' || value === 'false') {
    return value === 'true' ? say`yes` : say`no`;
  }
  if (name === 'brackets') {
    return bracketsInWords(value);
  }
  if (name === 'effective_time' && Number(value) && new Date(Number(value)).getTime()) {
    return moment(Number(value));
  }
  return ['state', 'direction', 'outcome'].includes(name) ? inWords(value) : value;
}

/** @typedef {Record<string, unknown>} Values */

/**
 * @type {(request: string, userNames: Map<string, string>, present?: Map<string, Values>, payment?: Row) =>
 *   {sentence: string, lines: [string, unknown][]}}
 */
export function requestInWords(request, userNames, present = new Map(), payment = undefined) {
  const { method, place, route, subject, fields } = parseRequest(request);
  const label = (/** @type {string} */ name) => translated(name[0].toUpperCase() + name.slice(1).replace(/_(ppm|bps)$/, '').replaceAll('_', ' '));
  const isUnblocking = route === 'POST users/*/block' && fields.some(([name, value]) => name === 'blocked' && value === 'false');
  // The fees of a market are those of the default tier.
  const isOtherTier = fields.some(([name, value]) => name === 'fee_tier' && value !== '0');
  const before = isOtherTier ? {} : present.get(place.split('/', 2).join('/')) ?? {};
  /** @type {(name: string, value: string) => unknown} */
  const change = (name, value) => {
    const words = valueInWords(name, value);
    const old = before[name] ?? value;
    return String(old) === value ? words : say`${words} (now ${valueInWords(name, String(old))})`;
  };
  const about = payment && place.startsWith('users/') ? nameOf(payment) : userNames.get(subject) ?? subject;
  /** @type {[string, unknown][]} */
  const lines = fields.filter(([name]) => name !== 'position_quantity' && !(payment && PAYMENT_FIELDS.includes(name))).map(([name, value]) =>
    (USER_FIELDS.includes(name) ? [say`User`, userNames.get(value) ?? value] : [label(name), change(name, value)]));
  return { sentence: isUnblocking ? say`Unblock ${about}` : SENTENCES.get(route)?.(about) ?? `${method} ${place}`,
    lines: [...payment ? paymentLines(payment) : [], ...lines] };
}
