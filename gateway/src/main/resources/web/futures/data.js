// Keeps the perpetuals, and the user's futures wallets and positions, up to date.

import { call, own } from '../api.js';
import { decimalsOf } from '../decimals.js';
import { number } from '../locale.js';
import { isPerpetual } from '../margin.js';
import { isPaused } from '../preview.js';
import { changed, notify, state } from '../state.js';
import { t } from '../texts.js';

/** @typedef {import('../margin.js').Row} Row */

/** Profit and liquidation prices move with the mark price, without a report. */
const REFRESH_MS = 3000;
const NO_ACCOUNT = { user: null, wallets: [], positions: [], exits: [], event_sequence: 0 };

/** @type {Map<string, Row>} */
export const perpetuals = new Map();

/** @type {{user: unknown, wallets: Row[], positions: Row[], exits: Row[], event_sequence: number}} */
let read = NO_ACCOUNT;
let isReading = false;
let isOutdated = false;
/** @type {string | null} */
let followed = null;

/** @returns {typeof read} */
export const account = () => (read.user === state.user ? read : NO_ACCOUNT);
export const openPositions = () => account().positions.filter((each) => Number(each.position_quantity));
export const walletOf = (/** @type {string} */ asset) => account().wallets.find((each) => each.asset === asset);

/** @type {(symbol: string) => Row} */
export const positionOf = (symbol) => account().positions.find((each) => each.market === symbol) ??
  { market: symbol, position_quantity: '0', margin_mode: 'CROSS', leverage: perpetuals.get(symbol)?.default_leverage ?? 1 };

export const marketOf = (/** @type {Row} */ row) => state.markets.find((/** @type {Row} */ each) => each.symbol === row.market);

/** @type {(row: Row, price: string | number) => string} A price in the market of the row, rounded to its decimals. */
export const priceText = (row, price) => (Number(price) ? number(price, decimalsOf(marketOf(row).tick_size)) : '–');

const LEDGER_ROWS = 100;
/** @type {{user: unknown, rows: Row[] | null, isWanted: boolean, isReading: boolean}} */
const newest = { user: null, rows: null, isWanted: true, isReading: false };

/** The newest entries of the futures ledger, or null until they are read. They are read only while the page shows them. */
export function ledger() {
  if (newest.user !== state.user) {
    Object.assign(newest, { user: state.user, rows: null, isWanted: true });
  }
  if (newest.isWanted && !newest.isReading) {
    readLedger();
  }
  return newest.rows;
}

async function readLedger() {
  const { user } = newest;
  Object.assign(newest, { isWanted: false, isReading: true });
  const rows = await own.get('futures/ledger', { limit: LEDGER_ROWS }).catch(() => null);
  newest.rows = rows && user === newest.user ? rows : newest.rows;
  newest.isWanted ||= !rows;
  changed();
  setTimeout(() => {
    newest.isReading = false;
    changed();
  }, REFRESH_MS);
}

/** Ledger entries are not sent again after a lost connection. */
export function onConnected() {
  newest.isWanted = true;
  refresh();
}

/** @type {(withExits: boolean) => Promise<Omit<typeof read, 'user'>>} */
async function readAccount(withExits) {
  const response = await own.get('futures/account');
  const isHeld = response.positions.some((/** @type {Row} */ each) => Number(each.position_quantity));
  return { ...response, exits: !isHeld ? [] : withExits ? await own.get('futures/exits') : account().exits };
}

/** Reads the account, once more if it changes meanwhile. Without a change, only its prices have moved. */
export async function refresh(hasChanged = true) {
  isOutdated ||= hasChanged;
  const { user } = state;
  if (isReading || !user) {
    return;
  }
  isReading = true;
  const withExits = isOutdated;
  isOutdated = false;
  const response = await readAccount(withExits).catch(() => null);
  isReading = false;
  read = response ? { ...response, user } : read;
  changed();
  if (isOutdated) {
    await refresh();
  }
  isOutdated ||= !response;
}

/** @param {Row} report of the private stream */
export function onReport(report) {
  /** @type {Record<string, (market: string) => string>} */
  const warnings = { MARGIN_CALL: t.marginCall, LIQUIDATION: t.liquidated, TAKEOVER: t.liquidated, DELEVERAGING: t.deleveraged };
  if (report.e === 'futures' && warnings[report.cause]) {
    notify(warnings[report.cause](report.position_after?.market ?? report.asset), 'bad');
  }
  newest.isWanted ||= report.e === 'futures';
  if (report.e === 'futures' || isPerpetual(report.market ?? '')) {
    refresh();
  }
}

/** Follows the mark price of the chosen market. @param {import('../stream.js').Stream} stream */
export function follow(stream) {
  const symbol = isPerpetual(state.market.symbol) ? state.market.symbol : null;
  if (symbol === followed) {
    return;
  }
  stream.unsubscribe(`mark.${followed}`);
  followed = symbol;
  const update = (/** @type {Row} */ fields) => {
    perpetuals.set(symbol, { ...perpetuals.get(symbol), ...fields });
    changed();
  };
  const load = () => {
    call('GET', 'perpetuals', { query: { symbol } }).then(([market]) => update(market),
      () => setTimeout(() => symbol === followed && load(), REFRESH_MS));
  };
  if (symbol) {
    stream.subscribe(`mark.${symbol}`, update, load);
  }
}

setInterval(() => !document.hidden && !isPaused() && (isOutdated || openPositions().length) && refresh(false), REFRESH_MS);
refresh();
