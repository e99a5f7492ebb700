// Operator actions. Each has a button `label`, a `title`, a required `scope` (default OPERATE), the `method` (default POST),
// `path` and fixed `body` of its request, input `fields`, and a description of its `effect`. `warnings` are about unusual values,
// `result` describes the answer, and `next` turns the values into another action, or into the text of a problem.

import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';

/** A fee above this many percent is probably a mistake. */
const FEE_USUAL_MAX = 1;
const TIERS = [0, 1, 2, 3, 4, 5, 6, 7];
const STATES = {
  TRADING: 'Orders are accepted and matched. An auction ends with its trades.',
  HALT: 'New orders are refused and nothing is matched. Open orders stay.',
  CANCEL_ONLY: 'Orders can only be cancelled.',
  AUCTION: 'Orders gather without trading, until you set TRADING or CLOSED.',
  PRE_OPEN: 'New orders are refused until the market opens.',
  CLOSED: 'An auction ends with its trades. New orders are refused, and orders for the day expire.',
  DELISTED: 'All orders are cancelled. The market can never be opened again.',
};

export const text = (name, label, value) => ({ name, label, value });
export const decimal = (name, label, value, unit) => ({ name, label, value, unit, type: 'number' });
/** Sent with all its digits: a limit may be larger than the integers of JavaScript. */
export const integer = (name, label, value) => ({ ...decimal(name, label, value), decimals: 0,
  parse: (digits) => JSON.rawJSON?.(BigInt(digits.split('.')[0])) ?? Number(digits) });
/** A percentage that is sent in parts of 10 to the power of `decimals` percent. */
const share = (name, label, parts, decimals) => ({ ...decimal(name, label, parts === undefined ? '' : parts / 10 ** decimals, '%'), decimals,
  parse: (typed) => Math.round(Number(typed) * 10 ** decimals) });
export const optional = (field) => ({ ...field, isOptional: true });
export const asset = (name, label, assets, value) => ({ name, label, value, choices: assets.map((each) => each.symbol) });
const tier = (value) => ({ ...integer('fee_tier', 'Fee tier', value), choices: TIERS });
export const fees = (market) => [share('maker_fee_ppm', 'Maker fee', market.maker_fee_ppm, 4), share('taker_fee_ppm', 'Taker fee', market.taker_fee_ppm, 4)];
export const steps = (market = {}) => [decimal('tick_size', 'Price step', market.tick_size), decimal('step_size', 'Quantity step', market.step_size)];
export const protection = (market = {}) => [share('price_range_bps', 'Market orders trade within', market.price_range_bps, 2),
  share('price_band_bps', 'Limits must be within', market.price_band_bps, 2)];
export const SIZES = [decimal('min_quantity', 'Smallest quantity'), decimal('max_quantity', 'Largest quantity'),
  decimal('min_notional', 'Smallest value'), decimal('max_notional', 'Largest value')];

export const nameOf = (user) => user.username ?? user.user_id;

export function marketWarnings(values) {
  const highest = Math.max(Number(values.maker_fee_ppm ?? 0), Number(values.taker_fee_ppm ?? 0));
  return [highest > FEE_USUAL_MAX && `A fee of ${number(highest)} % takes ${number(highest)} of every 100 that a customer trades. Usual fees are below ${FEE_USUAL_MAX} %.`,
    [values.price_range_bps, values.price_band_bps].some((each) => each && !Number(each)) &&
      'Without price protection, one mistyped order can trade at any price.'].filter(Boolean);
}

export const ofMarket = (market) => [
  { label: 'State', title: `Change the state of ${market.symbol}`, path: `admin/markets/${market.symbol}/state`,
    fields: [{ name: 'state', label: 'State', value: market.state, choices: Object.keys(STATES) }], effect: ({ state }) => STATES[state] },
  { label: 'Fees', title: `Set the fees of ${market.symbol}`, path: `admin/markets/${market.symbol}/fees`, fields: [tier(0), ...fees(market)],
    warnings: marketWarnings,
    effect: (values) => `Makers of this tier pay ${number(values.maker_fee_ppm)} % and takers ${number(values.taker_fee_ppm)} %.` },
  { label: 'Filters', title: `Change the filters of ${market.symbol}`, path: `admin/markets/${market.symbol}/rules`,
    hint: 'An empty field changes nothing. Without a time the change applies at once.',
    fields: [...steps(), ...SIZES, ...protection(), integer('interruption_ms', 'Volatility auction in ms'),
      { name: 'effective_time', label: 'From, in your time zone', type: 'datetime-local', parse: Date.parse }].map(optional),
    warnings: marketWarnings, effect: 'Open orders that do not fit new steps are cancelled. This replaces an announced change.' },
];

export const limits = (row) => ({ label: 'Limits', title: `Limit withdrawals and deposits of ${row.asset}`,
  path: `admin/assets/${row.asset}/withdrawal-limit`, effect: 'The limits apply to withdrawals and deposits that are requested from now on.',
  fields: [decimal('per_day', 'For one user in 24 hours', row.per_day), decimal('approval_above', 'Two approvals above', row.approval_above),
    decimal('deposit_approval_above', 'Deposits: two operators above', row.deposit_approval_above)].map(optional) });

export const depositResult = ({ credited_before: before, quantity, asset: symbol }, user) => (before
  ? `Nothing was moved: this reference credited ${number(quantity)} ${symbol} to ${nameOf(user)} before (${moment(before)}).`
  : `${number(quantity)} ${symbol} credited to ${nameOf(user)}.`);

export function ofUser(user, assets) {
  const about = (label, path) => ({ label, title: `${label}: ${nameOf(user)}`, path: `admin/users/${user.user_id}/${path}` });
  return [
    { ...about('Credit a deposit', 'deposit'), scope: 'CUSTODY',
      fields: [asset('asset', 'Asset', assets), decimal('quantity', 'Quantity'), text('reference', 'Reference of the payment')],
      result: (answer) => depositResult(answer, user),
      effect: 'The user can use the money at once. This cannot be undone. Each reference is credited once.' },
    { ...about('Correction', 'corrections'), effect: 'Nothing moves until a second operator approves it under Corrections.',
      fields: [{ name: 'direction', label: 'Direction', choices: ['CREDIT', 'DEBIT'] }, asset('asset', 'Asset', assets),
        decimal('quantity', 'Quantity'), text('reason', 'Reason'), text('reference', 'Reference, such as a ticket number')] },
    { ...about('Settings', 'settings'), effect: 'The settings apply at once.',
      fields: [tier(user.fee_tier), integer('trade_group', 'Trade group', user.trade_group),
        integer('max_open_orders', 'Most open orders', user.max_open_orders),
        integer('max_open_notional', 'Largest open value in minor units', user.max_open_notional)] },
    user.username && { ...about('Reset password', 'password'), effect: 'The user gets a random password, and all sessions end.',
      fields: [{ name: 'second_factor', label: 'Authenticator app and passkeys', choices: ['keep', 'remove'], parse: (it) => it === 'keep' }],
      result: ({ password }) => html`The new password is shown only now: <code>${password}</code>` },
    { ...about('Revoke keys', 'keys'), method: 'DELETE', effect: 'All API keys and sessions of the user end. Open orders stay.' },
    user.blocked ? { ...about('Unblock', 'block'), body: { blocked: false }, effect: 'The user can log in, trade and withdraw again.' }
      : { ...about('Block', 'block'), body: { blocked: true }, result: (answer) => `Blocked. Cancelled orders: ${answer.cancelled_orders}.`,
        effect: 'All orders of the user are cancelled. The user cannot log in, trade or withdraw.' },
  ];
}

export function ofWithdrawal(row, needsApproval) {
  const about = (label, path) => ({ label, path: `admin/${path}/${row.withdrawal_id}`,
    title: `${label} ${number(row.quantity)} ${row.asset} of ${nameOf(row)} to ${row.address ?? 'no address'}` });
  return [
    needsApproval ? { ...about('Approve', 'approvals'), effect: 'It may be paid when two different operators have approved it.' }
      : { ...about('Settle', 'withdrawals'), scope: 'CUSTODY', body: { outcome: 'settle' },
        effect: 'Confirm only if the payment has been made. The money leaves the account for good.' },
    { ...about('Reject', 'withdrawals'), scope: 'CUSTODY', body: { outcome: 'reject' },
      effect: 'Confirm only if no payment has been made. The money is available to the user again.' },
  ];
}

export const ofOwnLogIn = (factor) => [
  { label: 'Change password', scope: 'READ', path: 'user/password', effect: 'All your sessions end. Log in with the new password.',
    fields: [text('password', 'Password'), text('new_password', 'New password')].map((field) => ({ ...field, type: 'password' })) },
  factor.is_set ? { label: 'Remove authenticator app', scope: 'READ', method: 'DELETE', path: 'user/second-factor',
    fields: [text('present_code', 'Code')], effect: 'Your password alone will be enough to log in.' }
    : { label: 'Add authenticator app', scope: 'READ', path: 'user/second-factor', body: { secret: factor.secret },
      hint: html`Enter this key in the app: <code>${factor.secret}</code>`, fields: [text('code', 'Code')],
      effect: 'Every log-in will need a code.' },
];
