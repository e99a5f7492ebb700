// Operator actions. Each has a button `label`, a `title`, a required `scope` (default OPERATE), the `method` (default POST),
// `path` and fixed `body` of its request, input `fields`, and a description of its `effect`. `warnings` are about unusual values,
// `result` describes the answer, `check` returns the text of a problem, and `next` that or another action. `send` takes
// the place of the one request, a `subject` tells apart the payments that have the same path,
// and an action that `isHarmless` needs no confirmation. A field with several inputs draws them
// with `control`, and makes one value of them with `read`. `lines` are fixed names and values to review.

import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';
import { inWords, say } from './say.js';

/** A fee above this many percent is probably a mistake. */
const FEE_USUAL_MAX = 1;
const TIERS = [0, 1, 2, 3, 4, 5, 6, 7];
const STATES = {
  TRADING: say`Orders are accepted and matched. An auction ends with its trades.`,
  HALT: say`New orders are rejected and nothing is matched. Open orders stay.`,
  CANCEL_ONLY: say`Orders can only be cancelled.`,
  AUCTION: say`Orders gather without trading, until you open or close the market.`,
  PRE_OPEN: say`New orders are rejected until the market opens.`,
  CLOSED: say`An auction ends with its trades. New orders are rejected, and orders for the day expire.`,
  DELISTED: say`All orders are cancelled. The market can never be opened again.`,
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
const tier = (value) => ({ ...integer('fee_tier', say`Fee tier`, value), choices: TIERS });
export const fees = (market) => [share('maker_fee_ppm', say`Maker fee`, market.maker_fee_ppm, 4), share('taker_fee_ppm', say`Taker fee`, market.taker_fee_ppm, 4)];
export const steps = (market = {}) => [decimal('tick_size', say`Price step`, market.tick_size), decimal('step_size', say`Quantity step`, market.step_size)];
export const protection = (market = {}) => [share('price_range_bps', say`Market orders trade within`, market.price_range_bps, 2),
  share('price_band_bps', say`Limits must be within`, market.price_band_bps, 2)];
export const SIZES = [decimal('min_quantity', say`Smallest quantity`), decimal('max_quantity', say`Largest quantity`),
  decimal('min_notional', say`Smallest value`), decimal('max_notional', say`Largest value`)];

export const nameOf = (user) => user.username ?? user.user_id;

export function marketWarnings(values) {
  const highest = Math.max(Number(values.maker_fee_ppm ?? 0), Number(values.taker_fee_ppm ?? 0));
  return [highest > FEE_USUAL_MAX && say`A fee of ${number(highest)} % takes ${number(highest)} of every 100 that a customer trades. Usual fees are below ${FEE_USUAL_MAX} %.`,
    [values.price_range_bps, values.price_band_bps].some((each) => each && !Number(each)) &&
      say`Without price protection, one mistyped order can trade at any price.`].filter(Boolean);
}

export const ofMarket = (market) => [
  { label: say`State`, title: say`Change the state of ${market.symbol}`, path: `admin/markets/${market.symbol}/state`,
    fields: [{ name: 'state', label: say`State`, value: market.state, choices: Object.keys(STATES), shown: inWords }], effect: ({ state }) => STATES[state] },
  { label: say`Fees`, title: say`Set the fees of ${market.symbol}`, path: `admin/markets/${market.symbol}/fees`, fields: [tier(0), ...fees(market)],
    warnings: marketWarnings,
    effect: (values) => say`Makers of this tier pay ${number(values.maker_fee_ppm)} % and takers ${number(values.taker_fee_ppm)} %.` },
  { label: say`Filters`, title: say`Change the filters of ${market.symbol}`, path: `admin/markets/${market.symbol}/rules`,
    hint: say`An empty field changes nothing. Without a time the change applies at once.`,
    fields: [...steps(), ...SIZES, ...protection(), integer('interruption_ms', say`Volatility auction in ms`),
      { name: 'effective_time', label: say`From, in your time zone`, type: 'datetime-local', parse: Date.parse }].map(optional),
    warnings: marketWarnings, effect: say`Open orders that do not fit new steps are cancelled. This replaces an announced change.` },
];

export const limits = (row) => ({ label: say`Limits`, title: say`Limit withdrawals and deposits of ${row.asset}`,
  path: `admin/assets/${row.asset}/withdrawal-limit`, effect: say`The limits apply to withdrawals and deposits that are requested from now on.`,
  check: (values) => ['per_day', 'approval_above', 'deposit_approval_above'].some((name) => row[name] && !values[name]) &&
    say`A limit cannot be removed once it is set. Enter a higher amount instead.`,
  fields: [decimal('per_day', say`For one user in 24 hours`, row.per_day), decimal('approval_above', say`Two approvals above`, row.approval_above),
    decimal('deposit_approval_above', say`Deposits: two operators above`, row.deposit_approval_above)].map(optional) });

export const depositResult = ({ credited_before: before, quantity, asset: symbol }, user) => quantity && (before
  ? say`Nothing was moved: this reference credited ${number(quantity)} ${symbol} to ${nameOf(user)} before (${moment(before)}).`
  : say`${number(quantity)} ${symbol} credited to ${nameOf(user)}.`);

export function ofUser(user, assets, levels) {
  const about = (label, path) => ({ label, title: `${label}: ${nameOf(user)}`, path: `admin/users/${user.user_id}/${path}` });
  return [
    { ...about(say`Credit a deposit`, 'deposit'), scope: 'CUSTODY',
      fields: [asset('asset', say`Asset`, assets), decimal('quantity', say`Quantity`), text('reference', say`Reference of the payment`)],
      result: (answer) => depositResult(answer, user),
      effect: say`Unless another operator must agree first, the user gets the money now, for good. Each reference is credited once.` },
    { ...about(say`Correction`, 'corrections'), effect: say`Nothing moves until a second operator approves it under Corrections.`,
      fields: [{ name: 'direction', label: say`Direction`, choices: ['CREDIT', 'DEBIT'], shown: inWords }, asset('asset', say`Asset`, assets),
        decimal('quantity', say`Quantity`), text('reason', say`Reason`), text('reference', say`Reference, such as a ticket number`)] },
    { ...about(say`Pay collected fees`, 'fees'), effect: say`Unless another operator must agree first, the user gets the money now, for good. Each reference is credited once.`,
      fields: [asset('asset', say`Asset`, assets), decimal('quantity', say`Quantity`), text('reference', say`Reference, such as a ticket number`)] },
    { ...about(say`Settings`, 'settings'), effect: say`The settings apply at once.`,
      fields: [tier(user.fee_tier), integer('trade_group', say`Trade group`, user.trade_group),
        integer('max_open_orders', say`Most open orders`, user.max_open_orders),
        integer('max_open_notional', say`Largest open value in minor units`, user.max_open_notional)] },
    { ...about(say`Level`, 'level'), effect: say`The settings apply at once.`,
      fields: [{ name: 'level', label: say`Level`, value: user.level.level, choices: levels.map((each) => each.level),
        shown: (level) => `${level} ${levels.find((each) => each.level === Number(level)).name}` },
      optional(text('case_id', say`Reference, such as a ticket number`))] },
    user.username && { ...about(say`Reset password`, 'password'), effect: say`The user gets a random password, and all sessions end.`,
      fields: [{ name: 'second_factor', label: say`Authenticator app and passkeys`, choices: ['keep', 'remove'], shown: inWords,
        parse: (it) => it === 'keep' }],
      result: ({ password }) => html`${say`The new password is shown only now:`} <code>${password}</code>` },
    { ...about(say`Revoke keys`, 'keys'), method: 'DELETE', effect: say`All API keys and sessions of the user end. Open orders stay.` },
    user.blocked ? { ...about(say`Unblock`, 'block'), body: { blocked: false }, effect: say`The user can log in, trade and withdraw again.` }
      : { ...about(say`Block`, 'block'), body: { blocked: true }, result: (answer) => say`Blocked. Cancelled orders: ${answer.cancelled_orders}.`,
        effect: say`All orders of the user are cancelled. The user cannot log in, trade or withdraw.` },
    { ...about(say`Erase`, 'erase'), effect: say`The name, the email address and all logins are erased for good. The user must be blocked and have no money.` },
  ];
}

/** The approval, the settlement and the rejection of a withdrawal. */
export function ofWithdrawal(row, lines) {
  const to = row.address ?? say`no address`;
  const about = (label, path) => ({ label, lines, path: `admin/${path}/${row.withdrawal_id}`,
    title: say`${label} ${number(row.quantity)} ${row.asset} of ${nameOf(row)} to ${to}` });
  return [
    { ...about(say`Approve`, 'approvals'), effect: say`It may be paid when two different operators have approved it.` },
    { ...about(say`Settle`, 'withdrawals'), scope: 'CUSTODY', body: { outcome: 'settle' },
      fields: [optional(text('transaction_id', say`Reference of the payment`))],
      effect: say`Confirm only if the payment has been made. The money leaves the account for good.` },
    { ...about(say`Reject`, 'withdrawals'), scope: 'CUSTODY', body: { outcome: 'reject' },
      fields: [optional(text('reason', say`Reason, which the customer sees`))],
      effect: say`Confirm only if no payment has been made. The money is available to the user again.` },
  ];
}

export const ofOwnLogIn = (factor) => [
  { label: say`Change password`, scope: 'READ', path: 'user/password', effect: say`All your sessions end. Log in with the new password.`,
    fields: [text('password', say`Password`), text('new_password', say`New password`)].map((field) => ({ ...field, type: 'password' })) },
  factor.is_set ? { label: say`Remove authenticator app`, scope: 'READ', method: 'DELETE', path: 'user/second-factor',
    fields: [text('present_code', say`Code`)], effect: say`Your password alone will be enough to log in.` }
    : { label: say`Add authenticator app`, scope: 'READ', path: 'user/second-factor', body: { secret: factor.secret },
      hint: html`${say`Enter this key in the app:`} <code>${factor.secret}</code>`,
      fields: [text('code', say`Code`), { ...text('password', say`Password`), type: 'password' }],
      effect: say`Every login will need a code.` },
];
