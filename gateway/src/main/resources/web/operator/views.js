// Views of the operator page. `read` loads data for the URL parameters, and `draw` renders it.

import { call } from '../api.js';
import { clientName } from '../clients.js';
import { html, nothing } from '../lib/lit-html-3.3.3.js';
import { moment, number } from '../locale.js';
import { limits, nameOf, newAsset, newMarket, ofMarket, ofOwnLogIn, ofUser, ofWithdrawal, percent } from './actions.js';
import { buttons } from './confirmation.js';

/** Maximum number of rows in a response. */
const PAGE = 100;

const get = (path, query) => call('GET', path, { query });

/** The views with a title are in the navigation. */
export const VIEWS = {
  cluster: { title: 'Cluster', read: () => get('/overview/cluster'), draw: cluster },
  sessions: { title: 'Sessions', read: () => get('/overview/sessions'), draw: sessions },
  markets: { title: 'Markets', read: () => Promise.all([get('markets'), get('/overview/fees'), get('assets')]), draw: markets },
  assets: { title: 'Assets', read: () => Promise.all([get('assets'), get('admin/withdrawal-limits')]), draw: assets },
  users: { title: 'Users', read: (query) => get('/overview/users', query), draw: users },
  withdrawals: { title: 'Withdrawals', read: () => get('/overview/withdrawals'), draw: withdrawals },
  audit: { title: 'Audit log', read: (query) => Promise.all([get('admin/audit', query), get('/overview/operators')]), draw: audit },
  operators: { title: 'Operators', read: () => get('/overview/operators'), draw: operators },
  user: { read: ({ id }) => Promise.all([get(`/overview/users/${encodeURIComponent(id)}`), get('assets')]), draw: user },
  own: { read: () => Promise.all([get('user/second-factor'), get('sessions')]), draw: own },
};

/** A panel with a table. `columns` has a function for each title, which returns the cell of a row. */
function table(title, rows, columns, tools = nothing) {
  const kind = (name) => (name === 'Actions' ? 'buttons right' : '');
  return html`<section class="panel" aria-label=${title}><div class="head"><h2>${title}</h2><span class="space"></span>${tools}</div>
    ${rows.length ? html`<div class="rows" tabindex="0"><table>
      <thead><tr>${Object.keys(columns).map((name) => html`<th scope="col" class=${kind(name)}>${name}</th>`)}</tr></thead>
      <tbody>${rows.map((row) => html`<tr>${Object.entries(columns).map(([name, cell]) => html`<td class=${kind(name)}
        data-title=${name}>${cell(row) ?? '–'}</td>`)}</tr>`)}</tbody></table></div>` : html`<p class="empty">None.</p>`}</section>`;
}

const status = (isWell, text) => html`<b class=${isWell ? 'up' : 'down'}>${text}</b>`;
const link = (text, view, query) => html`<a href="#${view}?${new URLSearchParams(query)}">${text}</a>`;
const userLink = (row) => (row.account_id === 0 ? row.username : link(nameOf(row), 'user', { id: row.user_id }));
const blocked = (row) => status(!row.blocked, row.trading_only ? 'trading blocked' : row.blocked ? 'blocked' : 'active');
const cut = (rows, which) => (rows.length === PAGE ? `Only the ${which} ${PAGE} are shown.` : nothing);
const pairs = (object) => Object.entries(object ?? {}).map(([name, value]) => `${name}: ${value}`).join(', ') || null;
const SESSION = { Address: (row) => row.address, Client: (row) => clientName(row.client), Opened: (row) => moment(row.opened),
  'Last used': (row) => moment(row.used) };

function cluster({ members, leader, term, health, gateways }) {
  const consumers = [{ name: 'persistence', store: 'PostgreSQL', ...health.persistence },
    { name: 'market-data', store: 'Redis', ...health.market_data }];
  const role = (row) => (row.member === leader ? 'leader' : leader === null ? 'no leader' : 'follower');
  return [
    table('Members', members, { Member: (row) => row.member, Host: (row) => row.host,
      State: (row) => (row.failure ? status(false, `down: ${row.failure}`) : status(leader !== null, role(row))),
      'Recorded events in bytes': (row) => number(row.event_position) }, leader === null ? nothing : `Term ${term}`),
    table('Consumers', consumers, { Consumer: (row) => row.name, Writes: (row) => row.store,
      State: (row) => status(row.status === 'fresh', row.status), 'At event': (row) => number(row.event_sequence),
      'Events behind': (row) => row.event_sequence === undefined ? null : number(Math.max(0, health.event_sequence - row.event_sequence)) }),
    table('Gateways', gateways.length ? gateways : [{ url: 'this one', health }], { Address: (row) => row.url,
      State: (row) => status(row.health?.status === 'ok', row.health?.status ?? 'no answer'), Cluster: (row) => row.health?.cluster,
      'At event': (row) => number(row.health?.event_sequence) }),
  ];
}

function sessions({ gateway, connections, log_ins: logIns }) {
  return [
    table(`FIX and binary sessions at gateway ${gateway}`, connections, {
      Account: (row) => link(row.account_id, 'users', { search: row.account_id }), Session: (row) => row.session_id,
      Protocol: (row) => row.protocol }, cut(connections, 'first')),
    table('Log-ins at all gateways', logIns, { User: userLink, ...SESSION }, cut(logIns, 'newest')),
  ];
}

function markets([rows, tiers, allAssets]) {
  const fees = { Maker: (row) => percent(row.maker_fee_ppm), Taker: (row) => percent(row.taker_fee_ppm) };
  return [
    table('Markets', rows, { Market: (row) => row.symbol, State: (row) => status(row.state === 'TRADING', row.state), ...fees,
      'Price step': (row) => number(row.tick_size), 'Quantity step': (row) => number(row.step_size),
      Quantity: (row) => `${number(row.min_quantity)} to ${number(row.max_quantity)}`,
      Value: (row) => `${number(row.min_notional)} to ${number(row.max_notional)}`,
      'Price range': (row) => (row.price_range_bps ? percent(row.price_range_bps * 100) : null),
      'Price band': (row) => (row.price_band_bps ? percent(row.price_band_bps * 100) : null),
      Actions: (row) => (row.state === 'DELISTED' ? null : buttons(...ofMarket(row))) }, buttons(newMarket(allAssets))),
    table('Auctions', rows.filter((row) => row.state === 'AUCTION'), { Market: (row) => row.symbol,
      'Indicative price': (row) => (Number(row.auction_price) ? number(row.auction_price) : null),
      Quantity: (row) => number(row.auction_quantity), 'Surplus of buyers': (row) => number(row.auction_surplus),
      Ends: (row) => row.auction_end_time && moment(row.auction_end_time) }),
    table('Announced changes', rows.filter((row) => row.announced_rules), { Market: (row) => row.symbol,
      From: (row) => moment(row.effective_time),
      Rules: (row) => pairs(Object.fromEntries(Object.entries(row.announced_rules).filter(([name, value]) => value !== row[name]))) }),
    table('Fees of other tiers', tiers, { Market: (row) => row.symbol, Tier: (row) => row.fee_tier, ...fees }),
  ];
}

function assets([rows, allLimits]) {
  return table('Assets', rows.map((row) => ({ ...row, asset: row.symbol, ...allLimits.find((each) => each.asset === row.symbol) })), {
    Asset: (row) => row.asset, Decimals: (row) => row.decimals, 'Withdrawals of a user in 24 hours': (row) => number(row.per_day),
    'Two approvals above': (row) => number(row.approval_above), 'Deposits: two operators above': (row) => number(row.deposit_approval_above),
    Actions: (row) => buttons(limits(row)) }, buttons(newAsset));
}

function users(rows, query) {
  const search = (event) => {
    event.preventDefault();
    const text = event.target.elements.search.value.trim();
    location.hash = `users?${new URLSearchParams(text ? { search: text } : {})}`;
  };
  return table('Users', rows, { User: userLink, Account: (row) => row.account_id, State: blocked },
    html`${rows.length === PAGE ? link('Older', 'users', { ...query, before: rows.at(-1).account_id }) : nothing}
      <form role="search" @submit=${search}><input type="search" name="search" size="32" aria-label="Name, id, account or API key"
        placeholder="Name, id, account or API key" .value=${query.search ?? ''}><button type="submit">Search</button></form>`);
}

function user([found, allAssets]) {
  return [
    table(`User ${nameOf(found)}`, [found], { Id: (row) => html`<code>${row.user_id}</code>`, Account: (row) => row.account_id,
      State: blocked, 'Fee tier': (row) => row.fee_tier, 'Audit log': (row) => link('Entries', 'audit', { subject: row.user_id }) },
    buttons(...ofUser(found, allAssets))),
    table('Balances', found.balances, { Asset: (row) => row.asset, Available: (row) => number(row.available),
      Locked: (row) => number(row.locked) }),
    table('API keys', found.keys, { Key: (row) => html`<code>${row.api_key}</code>`, Name: (row) => row.name,
      Scopes: (row) => row.scopes.join(', '), Networks: (row) => row.addresses.join(', ') || 'all', Created: (row) => moment(row.created),
      Expires: (row) => row.expires && moment(row.expires) }),
    table('Log-ins', found.log_ins, SESSION),
  ];
}

function withdrawals({ to_approve: toApprove, to_pay: toPay }) {
  const list = (title, rows) => table(title, rows, { Id: (row) => row.withdrawal_id, Requested: (row) => moment(row.timestamp),
    User: userLink, Amount: (row) => `${number(row.quantity)} ${row.asset}`, To: (row) => row.address && html`<code>${row.address}</code>`,
    'Approved by': (row) => row.approved_by.join(', ') || null,
    Actions: (row) => buttons(...ofWithdrawal(row, rows === toApprove)) }, cut(rows, 'oldest'));
  return [list('To approve', toApprove), list('To pay', toPay)];
}

function audit([rows, allOperators], query) {
  const actor = (id) => link(allOperators.find((each) => each.user_id === id)?.username ?? id.slice(0, 8), 'audit', { actor: id });
  return table(pairs(query) ? `Audit log (${pairs(query)})` : 'Audit log', rows, { Time: (row) => moment(row.timestamp),
    Who: (row) => row.actor && actor(row.actor), From: (row) => row.address, Action: (row) => row.action.replace('/api/v1', ''),
    Request: (row) => pairs(row.request), Before: (row) => pairs(row.before),
    Outcome: (row) => status(row.outcome === 'OK', row.outcome ?? 'unknown') },
  rows.length === PAGE ? link('Older', 'audit', { ...query, before: rows.at(-1).entry_id }) : nothing);
}

function operators(rows) {
  return table('Operators', rows, { Name: (row) => link(nameOf(row), 'audit', { actor: row.user_id }), Role: (row) => row.role.toLowerCase(),
    'Log-in': (row) => (row.has_password ? 'password' : 'none') + (row.has_second_factor ? ' and code' : ''),
    'API keys': (row) => row.keys }, html`<span>Change them on a host with <code>bourse operator</code>.</span>`);
}

function own([factor, logIns]) {
  return table('Your log-ins', logIns, SESSION, buttons(...ofOwnLogIn(factor)));
}
