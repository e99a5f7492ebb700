// Views of the operator page. `read` loads data for the URL parameters, and `draw` renders it.

import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number, percent } from '../locale.js';
import { limits, nameOf, ofMarket, ofOwnLogIn } from './actions.js';
import { proposals } from './approvals.js';
import { audit } from './audit.js';
import { bank, bankAccount } from './bank.js';
import { buttons } from './confirmation.js';
import { customer, customers, SESSION } from './customers.js';
import { newAsset, newMarket, removal } from './listing.js';
import { assetCell, cut, get, link, panel, status, userLink } from './panel.js';
import { corrections, payments } from './payments.js';
import { perpetuals, sources } from './perpetuals.js';
import { related, reports } from './reports.js';
import { inWords, say } from './say.js';
import { today } from './today.js';

/** The views with a title are in the navigation. */
export const VIEWS = {
  today,
  markets: { title: say`Markets`, read: () => Promise.all([get('markets'), get('/overview/fees'), get('assets')]), draw: markets },
  perpetuals,
  assets: { title: say`Assets`, read: () => Promise.all([get('assets'), get('admin/withdrawal-limits'), get('admin/banks'), get('admin/controls')]),
    draw: assets },
  users: customers,
  payments,
  bank,
  corrections,
  reports,
  related,
  audit,
  operators: { title: say`Operators`, read: () => get('/overview/operators'), draw: operators },
  proposals,
  sources,
  cluster: { title: say`Cluster`, read: () => get('/overview/cluster'), draw: cluster },
  sessions: { title: say`Sessions`, read: () => get('/overview/sessions'), draw: sessions },
  user: customer,
  own: { read: () => Promise.all([get('user/second-factor'), get('sessions')]), draw: own },
};

/** The minor units of the largest value of a market that was given none. */
const NO_MAXIMUM = 2n ** 61n - 1n;

const range = (low, high) => (BigInt(high.replace('.', '')) === NO_MAXIMUM ? say`${number(low)} or more` : say`${number(low)} to ${number(high)}`);

const pairs = (object) => Object.entries(object ?? {}).map(([name, value]) => `${name}: ${value}`).join(', ') || null;

function cluster({ members, leader, term, health, gateways }) {
  const consumers = [{ name: 'persistence', store: 'PostgreSQL', ...health.persistence },
    { name: 'market-data', store: 'Redis', ...health.market_data }];
  const role = (row) => (row.member === leader ? say`leader` : leader === null ? say`no leader` : say`follower`);
  return [
    panel(say`Members`, members, { Member: (row) => row.member, Host: (row) => row.host,
      State: (row) => (row.failure ? status(false, say`down: ${row.failure}`) : status(leader !== null, role(row))),
      'Recorded events in bytes': (row) => number(row.event_position) }, leader === null ? nothing : say`Term ${term}`),
    panel(say`Consumers`, consumers, { Consumer: (row) => row.name, Writes: (row) => row.store,
      State: (row) => status(row.status === 'fresh', inWords(row.status)), 'At event': (row) => number(row.event_sequence),
      'Events behind': (row) => row.event_sequence === undefined ? null : number(Math.max(0, health.event_sequence - row.event_sequence)) }),
    panel(say`Gateways`, gateways.length ? gateways : [{ url: say`this one`, health }], { Address: (row) => row.url,
      State: (row) => status(row.health?.status === 'ok', row.health ? inWords(row.health.status) : say`no response`),
      Cluster: (row) => row.health && inWords(row.health.cluster),
      'At event': (row) => number(row.health?.event_sequence) }),
  ];
}

function sessions({ gateway, connections, log_ins: logIns }) {
  return [
    panel(say`FIX and binary sessions at gateway ${gateway}`, connections, {
      Account: (row) => link(row.account_id, 'users', { search: row.account_id }), Session: (row) => row.session_id,
      Protocol: (row) => row.protocol }, cut(connections, 'first')),
    panel(say`Logins at all gateways`, logIns, { User: userLink, ...SESSION }, cut(logIns, 'newest')),
  ];
}

function markets([rows, tiers, allAssets]) {
  const fees = { Maker: (row) => percent(row.maker_fee_ppm), Taker: (row) => percent(row.taker_fee_ppm) };
  return [
    panel(say`Markets`, rows, { Market: (row) => row.symbol, State: (row) => status(row.state === 'TRADING', inWords(row.state)), ...fees,
      'Price step': (row) => number(row.tick_size), 'Quantity step': (row) => number(row.step_size),
      Quantity: (row) => range(row.min_quantity, row.max_quantity),
      Value: (row) => range(row.min_notional, row.max_notional),
      'Price range': (row) => (row.price_range_bps ? percent(row.price_range_bps * 100) : null),
      'Price band': (row) => (row.price_band_bps ? percent(row.price_band_bps * 100) : null),
      Actions: (row) => (row.state === 'DELISTED' ? null : buttons(...ofMarket(row), row.state === 'PRE_OPEN' && removal('markets', row.symbol))) },
    allAssets.length > 1 ? buttons(newMarket(allAssets)) : link(say`A market needs two assets.`, 'assets', {}), (row) => row.symbol),
    panel(say`Auctions`, rows.filter((row) => row.state === 'AUCTION'), { Market: (row) => row.symbol,
      'Indicative price': (row) => (Number(row.auction_price) ? number(row.auction_price) : null),
      Quantity: (row) => number(row.auction_quantity), 'Surplus of buyers': (row) => number(row.auction_surplus),
      Ends: (row) => row.auction_end_time && moment(row.auction_end_time) }),
    panel(say`Announced changes`, rows.filter((row) => row.announced_rules), { Market: (row) => row.symbol,
      From: (row) => moment(row.effective_time),
      Rules: (row) => pairs(Object.fromEntries(Object.entries(row.announced_rules).filter(([name, value]) => value !== row[name]))) }),
    panel(say`Fees of other tiers`, tiers, { Market: (row) => row.symbol, Tier: (row) => row.fee_tier, ...fees }),
  ];
}

function assets([rows, allLimits, banks, { is_strict: isStrict }]) {
  return panel(say`Assets`, rows.map((row) => ({ ...row, asset: row.symbol, ...allLimits.find((each) => each.asset === row.symbol) })), {
    Asset: assetCell, Decimals: (row) => row.decimals, 'Withdrawals of a user in 24 hours': (row) => number(row.per_day),
    'Two approvals above': (row) => number(row.approval_above),
    'Deposits: two operators above': (row) => (isStrict && !row.deposit_approval_above ? say`every credit by hand` : number(row.deposit_approval_above)),
    Actions: (row) => buttons(limits(row), bankAccount(banks.find((each) => each.asset === row.asset) ?? row), removal('assets', row.asset)) }, buttons(newAsset(isStrict)), (row) => row.asset);
}

function operators(rows) {
  return panel(say`Operators`, rows, { Name: (row) => link(nameOf(row), 'audit', { actor: row.user_id }), Role: (row) => inWords(row.role),
    'Log-in': (row) => (!row.has_password ? null : row.has_second_factor ? say`password and code` : say`password only`),
    'API keys': (row) => row.keys }, html`<span>${say`Change them on a host with this command:`} <code>bourse operator</code></span>`);
}

function own([factor, logIns]) {
  return panel(say`Your logins`, logIns, SESSION, buttons(...ofOwnLogIn(factor)));
}
