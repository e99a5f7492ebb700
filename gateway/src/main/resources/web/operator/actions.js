// Operator actions. Each has a button `label`, a `title`, a required `scope` (default OPERATE), the `method` (default POST),
// `path` and fixed `body` of its request, input `fields`, and a description of its `effect`.

import { html } from '../lib/lit-html-3.3.3.js';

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

const text = (name, label, value) => ({ name, label, value });
/** Sent with all its digits: a limit may be larger than the integers of JavaScript. */
const integer = (name, label, value) => ({ name, label, value, pattern: '-?[0-9]+',
  parse: (digits) => JSON.rawJSON?.(BigInt(digits)) ?? Number(digits) });
const optional = (field) => ({ ...field, isOptional: true });
const asset = (name, label, assets) => ({ name, label, choices: assets.map((each) => each.symbol) });
const tier = (value) => ({ ...integer('fee_tier', 'Fee tier', value), choices: TIERS });
const fees = (market) => [integer('maker_fee_ppm', 'Maker fee in parts per million', market?.maker_fee_ppm),
  integer('taker_fee_ppm', 'Taker fee in parts per million', market?.taker_fee_ppm)];
const STEPS = [text('tick_size', 'Price step'), text('step_size', 'Quantity step')];
const FILTERS = [text('min_quantity', 'Smallest quantity'), text('max_quantity', 'Largest quantity'), text('min_notional', 'Smallest value'),
  text('max_notional', 'Largest value'), integer('price_range_bps', 'Price range in basis points'),
  integer('price_band_bps', 'Price band in basis points')];

export const percent = (ppm) => `${ppm / 10_000} %`;
export const nameOf = (user) => user.username ?? user.user_id;

export const newAsset = { label: 'New asset', path: 'admin/assets', fields: [text('symbol', 'Symbol'), integer('decimals', 'Decimals')],
  effect: 'An asset cannot be changed or removed afterwards.' };

export const newMarket = (assets) => ({ label: 'New market', path: 'admin/markets', body: { state: 'PRE_OPEN' },
  fields: [text('symbol', 'Symbol, such as SOL_USDC'), asset('base', 'Base asset', assets), asset('quote', 'Quote asset', assets),
    ...STEPS, ...[...FILTERS, ...fees()].map(optional)],
  effect: 'Everybody sees the market at once. It takes orders after you have changed its state.' });

export const ofMarket = (market) => [
  { label: 'State', title: `Change the state of ${market.symbol}`, path: `admin/markets/${market.symbol}/state`,
    fields: [{ name: 'state', label: 'State', value: market.state, choices: Object.keys(STATES) }], effect: ({ state }) => STATES[state] },
  { label: 'Fees', title: `Set the fees of ${market.symbol}`, path: `admin/markets/${market.symbol}/fees`, fields: [tier(0), ...fees(market)],
    effect: (values) => `Makers of this tier pay ${percent(values.maker_fee_ppm)} and takers ${percent(values.taker_fee_ppm)}.` },
  { label: 'Filters', title: `Change the filters of ${market.symbol}`, path: `admin/markets/${market.symbol}/rules`,
    hint: 'An empty field changes nothing. Without a time the change applies at once.',
    fields: [...STEPS, ...FILTERS, integer('interruption_ms', 'Volatility auction in ms'),
      { name: 'effective_time', label: 'From, in your time zone', type: 'datetime-local', parse: Date.parse }].map(optional),
    effect: 'Open orders that do not fit new steps are cancelled. This replaces an announced change.' },
];

export const limits = (row) => ({ label: 'Limits', title: `Limit withdrawals and deposits of ${row.asset}`,
  path: `admin/assets/${row.asset}/withdrawal-limit`, effect: 'The limits apply to withdrawals and deposits that are requested from now on.',
  fields: [text('per_day', 'For one user in 24 hours', row.per_day), text('approval_above', 'Two approvals above', row.approval_above),
    text('deposit_approval_above', 'Deposits: two operators above', row.deposit_approval_above)].map(optional) });

export function ofUser(user, assets) {
  const about = (label, path) => ({ label, title: `${label}: ${nameOf(user)}`, path: `admin/users/${user.user_id}/${path}` });
  return [
    { ...about('Credit a deposit', 'deposit'), scope: 'CUSTODY',
      fields: [asset('asset', 'Asset', assets), text('quantity', 'Quantity'), text('reference', 'Reference of the payment')],
      effect: 'The user can use the money at once. This cannot be undone. Each reference is credited once.' },
    { ...about('Settings', 'settings'), effect: 'The settings apply at once.',
      fields: [tier(user.fee_tier), integer('trade_group', 'Trade group', user.trade_group),
        integer('max_open_orders', 'Most open orders', user.max_open_orders),
        integer('max_open_notional', 'Largest open value in minor units', user.max_open_notional)] },
    user.username && { ...about('Reset password', 'password'), effect: 'The user gets a random password, and all sessions end.',
      fields: [{ name: 'second_factor', label: 'Authenticator app and passkeys', choices: ['keep', 'remove'], parse: (it) => it === 'keep' }],
      result: ({ password }) => html`It is shown only now: <code>${password}</code>` },
    { ...about('Revoke keys', 'keys'), method: 'DELETE', effect: 'All API keys and sessions of the user end. Open orders stay.' },
    user.blocked ? { ...about('Unblock', 'block'), body: { blocked: false }, effect: 'The user can log in, trade and withdraw again.' }
      : { ...about('Block', 'block'), body: { blocked: true }, result: (answer) => `Cancelled orders: ${answer.cancelled_orders}.`,
        effect: 'All orders of the user are cancelled. The user cannot log in, trade or withdraw.' },
  ];
}

export function ofWithdrawal(row, needsApproval) {
  const about = (label, path) => ({ label, path: `admin/${path}/${row.withdrawal_id}`,
    title: `${label} ${row.quantity} ${row.asset} of ${nameOf(row)} to ${row.address ?? 'no address'}` });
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
    effect: 'Your password alone will be enough to log in.' }
    : { label: 'Add authenticator app', scope: 'READ', path: 'user/second-factor', body: { secret: factor.secret },
      hint: html`Enter this key in the app: <code>${factor.secret}</code>`, fields: [text('code', 'Code')],
      effect: 'Every log-in will need a code.' },
];
