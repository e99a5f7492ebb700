// Prism, unmodified: a proxy that checks every request and answer against /openapi.json of the running exchange. The client is
// made from the same document.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { createServer } from 'node:net';
import { apiKey, noted, run, secret, until, url } from './harness.js';

const [operatorKey, operatorSecret] = process.argv.slice(2);
const openApi = await (await fetch(`${url}/openapi.json`)).json();
const market = 'SOL_USDC';

const port = await new Promise((resolve) => {
  const server = createServer().listen(0, '127.0.0.1', () => {
    const free = server.address().port;
    server.close(() => resolve(free));
  });
});
const prism = spawn(process.execPath, ['node_modules/@stoplight/prism-cli/dist/index.js', 'proxy', `${url}/openapi.json`, url,
  '--port', port], { cwd: import.meta.dirname, stdio: 'ignore' });
process.on('exit', () => prism.kill());
const proxy = `http://127.0.0.1:${port}`;
await until('proxy', () => fetch(`${proxy}/api/v1/time`).then((answer) => answer.ok, () => false));

let lastMs = 0;
const signedBy = (key, keySecret) => (method, target, body) => {
  lastMs = Math.max(lastMs + 1, Date.now());
  return { 'X-API-KEY': key, 'X-TIMESTAMP': lastMs,
    'X-SIGNATURE': createHmac('sha256', keySecret).update(`${lastMs}\n${method}\n${target}\n${body}`).digest('hex') };
};
const trader = signedBy(apiKey, secret);
const operator = signedBy(operatorKey, operatorSecret);
const withToken = (token) => () => ({ Authorization: `Bearer ${token}` });

/** A function for each operation, by method and path. */
const plain = Object.fromEntries(Object.entries(openApi.paths).flatMap(([path, operations]) =>
  Object.entries(operations).map(([verb, operation]) => {
    const method = verb.toUpperCase();
    return [`${method} ${path}`, async (fields = {}, caller = trader) => {
      const rest = { ...fields };
      let target = path.replace(/{(\w+)}/g, (all, name) => {
        delete rest[name];
        return fields[name];
      });
      if (!operation.requestBody && Object.keys(rest).length > 0) {
        target += `?${new URLSearchParams(Object.entries(rest).sort())}`;
      }
      const body = operation.requestBody ? JSON.stringify(rest) : '';
      const answer = await fetch(proxy + target, { method, body: body || undefined,
        headers: { ...caller(method, target, body), ...(body ? { 'Content-Type': 'application/json' } : {}) } });
      const text = await answer.text();
      assert.equal(answer.status, 200, `${method} ${target}: ${text}`);
      const violations = answer.headers.get('sl-violations');
      assert.equal(violations, null, `${method} ${target}: ${violations}: ${text}`);
      return JSON.parse(text);
    }];
  })));
const api = noted(plain);

const tests = {
  async marketData() {
    for (const path of ['health', 'ready', 'time', 'assets', 'markets', 'tickers', 'books']) {
      assert(await api[`GET /api/v1/${path}`]());
    }
    for (const path of ['depth', 'trades', 'klines', 'tickers']) {
      assert(await api[`GET /api/v1/${path}`]({ symbol: market }));
    }
  },
  async orders() {
    const limit = { market, side: 'BUY', price: '40', quantity: '0.5' };
    await api['POST /api/v1/order']({ market, side: 'BUY', type: 'MARKET', quantity: '0.1' });
    const { order_id: first } = await api['POST /api/v1/order']({ ...limit, client_order_id: 'prism' });
    assert.equal((await api['GET /api/v1/order']({ order_id: first })).client_order_id, 'prism');
    await api['PUT /api/v1/order']({ order_id: first, quantity: '0.4' });
    const { order_id: second } = await api['POST /api/v1/order/replace']({ order_id: first, price: '41', quantity: '0.5' });
    await api['DELETE /api/v1/order']({ order_id: second });
    const { orders } = await api['POST /api/v1/orders']({ market, orders: [{ side: 'BUY', price: '40', quantity: '0.5' },
      { side: 'BUY', price: '0.001', quantity: '0.5' }] });
    assert.equal(orders[1].status, 'Failed to Create Order');
    await api['PUT /api/v1/orders']({ orders: [{ order_id: orders[0].order_id, quantity: '0.4' }] });
    const { stp_mode } = await api['GET /api/v1/user/self-trade-prevention']();
    await api['POST /api/v1/user/self-trade-prevention']({ stp_mode });
    await api['POST /api/v1/orders/cancel']({ orders: [{ order_id: orders[0].order_id }, { order_id: '1' }] });
    const { order_list_id } = await api['POST /api/v1/order/list']({ market, list_type: 'OCO', orders: [
      { side: 'BUY', type: 'LIMIT_MAKER', price: '40', quantity: '0.5' },
      { side: 'BUY', type: 'STOP_LOSS_LIMIT', stop_price: '2000', price: '2001', quantity: '0.5' }] });
    assert((await api['GET /api/v1/orders']({ market })).length >= 2);
    await api['DELETE /api/v1/order/list']({ order_list_id });
    assert((await api['GET /api/v1/orders']({ market, status: 'all' })).length >= 2);
    await api['DELETE /api/v1/orders']({ market });
    assert((await api['GET /api/v1/user/trades']({ market })).length > 0);
    assert((await api['GET /api/v1/trades']({ symbol: market, before: 1000000 })).length > 0);
    assert((await api['GET /api/v1/user/balances']()).length > 0);
    assert((await api['GET /api/v1/user/transfers']()).length > 0);
    assert((await api['GET /api/v1/user/ledger']()).length > 0);
    assert((await api['GET /api/v1/user/markets']()).some((each) => each.has_traded));
    assert((await api['GET /api/v1/user/statement']({ from_time: Date.now() - 3600000, before_time: Date.now() })).length > 0);
    await api['POST /api/v1/user/countdown']({ timeout_ms: 60000 });
    await api['POST /api/v1/user/countdown']({ timeout_ms: 0 });
  },
  async accounts() {
    const login = { username: `prism-${Date.now()}`, password: 'correct horse' };
    const { user_id: id } = await api['POST /api/v1/users'](login, () => ({}));
    const person = withToken((await api['POST /api/v1/session'](login, () => ({}))).token);
    const { api_key } = await api['POST /api/v1/keys']({ name: 'prism', days: 1, scopes: 'READ', password: login.password }, person);
    assert.equal((await api['GET /api/v1/keys']({}, person)).length, 2);
    await api['DELETE /api/v1/keys/{api_key}']({ api_key }, person);
    await api['DELETE /api/v1/keys']({}, person);
    const { address_id } = await api['POST /api/v1/user/addresses']({ asset: 'SOL', address: 'so1' }, person);
    assert.equal((await api['GET /api/v1/user/addresses']({}, person))[0].address, 'so1');
    await api['DELETE /api/v1/user/addresses/{id}']({ id: address_id }, person);
    await api['GET /api/v1/user/second-factor']({}, person);
    await api['GET /api/v1/session/options']({}, () => ({}));
    await api['GET /api/v1/user/passkeys/options']({}, person);
    assert.equal((await api['GET /api/v1/user/passkeys']({}, person)).length, 0);
    await api['DELETE /api/v1/user/second-factor']({}, person);
    const { user_id: desk } = await api['POST /api/v1/sub-accounts']({ name: 'desk' });
    await api['POST /api/v1/user/transfer']({ to_user_id: desk, asset: 'SOL', quantity: '1', idempotency_key: login.username });
    await api['POST /api/v1/admin/users/{id}/deposit']({ id, asset: 'SOL', quantity: '1', reference: login.username + '-SOL' }, operator);

    await api['POST /api/v1/sub-accounts']({ name: 'desk' }, person);
    assert.equal((await api['GET /api/v1/sub-accounts']({}, person))[0].name, 'desk');
    await api['POST /api/v1/user/fee-asset']({ in_quote: true }, person);
    await api['POST /api/v1/quotes/protection']({ window_ms: 1000, max_fills: 5 }, person);
    await api['GET /api/v1/quotes/protection']({}, person);
    const unfunded = { market, bid_price: '40', bid_quantity: '0.5' };
    assert.equal((await api['POST /api/v1/quotes']({ quotes: [unfunded] }, person)).rejected.length, 1);

    const open = async () => (await api['POST /api/v1/session'](login, () => ({}))).token;
    await api['DELETE /api/v1/session']({}, withToken(await open()));
    const [{ session_id }] = await api['GET /api/v1/sessions']({}, person);
    await api['DELETE /api/v1/sessions/{id}']({ id: session_id }, withToken(await open()));
    await api['DELETE /api/v1/sessions']({}, withToken(await open()));
    const codes = await api['POST /api/v1/user/recovery-codes']({ password: login.password }, withToken(await open()));
    assert.equal((await api['GET /api/v1/user/recovery-codes']({}, withToken(await open()))).has_recovery_codes, true);
    await api['POST /api/v1/password-reset']({ username: login.username, recovery_code: codes.recovery_codes[0], new_password: login.password });
    await api['POST /api/v1/user/password']({ password: login.password, new_password: 'battery staple' }, withToken(await open()));

    await api['POST /api/v1/admin/users/{id}/deposit']({ id, asset: 'SOL', quantity: '1', reference: login.username }, operator);
    await api['POST /api/v1/admin/users/{id}/settings'](
      { id, trade_group: 0, fee_tier: 0, max_open_orders: 0, max_open_notional: 0 }, operator);
    await api['POST /api/v1/admin/users/{id}/corrections'](
      { id, direction: 'DEBIT', asset: 'SOL', quantity: '1', reason: 'sent twice', reference: login.username }, operator);
    assert((await api['GET /api/v1/admin/corrections']({}, operator)).length > 0);
    const [{ proposal_id }] = await api['GET /api/v1/admin/proposals']({}, operator);
    await api['DELETE /api/v1/admin/proposals/{id}']({ id: proposal_id }, operator);
    await api['POST /api/v1/admin/controls'](await api['GET /api/v1/admin/controls']({}, operator), operator);
    await api['DELETE /api/v1/admin/users/{id}/keys']({ id }, operator);
    await api['POST /api/v1/admin/users/{id}/block']({ id, blocked: true }, operator);
  },
  async levelsAndNetworks() {
    const login = { username: `prism-level-${Date.now()}`, password: 'correct horse' };
    const { user_id: id } = await api['POST /api/v1/users'](login, () => ({}));
    const person = withToken((await api['POST /api/v1/session'](login, () => ({}))).token);
    await api['POST /api/v1/admin/levels/{level}'](
      { level: 1, name: 'checked', may_trade: true, may_deposit: true, may_withdraw: true }, operator);
    await api['POST /api/v1/admin/levels/{level}/limit']({ level: 1, asset: 'SOL', per_day: '5' }, operator);
    assert.equal((await api['GET /api/v1/admin/users/{id}/level']({ id }, operator)).level, 0);
    await api['POST /api/v1/admin/users/{id}/level']({ id, level: 1, case_id: 'c-1' }, operator);
    assert.deepEqual(await api['GET /api/v1/user/level']({}, person), (await api['GET /api/v1/levels']())[1]);
    assert.equal((await api['GET /api/v1/user/mail']({}, person)).has_mail, false);
    for (const path of ['banks', 'networks', 'user/deposits', 'user/withdrawals']) {
      assert.deepEqual(await api[`GET /api/v1/${path}`](), []);
    }
    assert.deepEqual(await api['GET /api/v1/admin/wallet-statements']({}, operator), []);
  },
  async perpetuals() {
    assert.deepEqual(await api['GET /api/v1/perpetuals'](), []);
    assert.deepEqual((await api['GET /api/v1/futures/account']()).positions, []);
    assert.equal((await api['GET /api/v1/admin/perpetuals']({}, operator)).at_risk_count, 0);
    const draft = { base: 'BTC', quote: 'USDC', tick_size: '0.1', step_size: '0.001', price: '95000' };
    assert.equal((await api['GET /api/v1/admin/perpetuals/draft'](draft, operator)).symbol, 'BTC_USDC-PERP');
  },
  async operators() {
    await api['POST /api/v1/admin/assets/{symbol}/withdrawal-limit']({ symbol: 'SOL', per_day: '1000000' }, operator);
    const { symbol, state, maker_fee_ppm, taker_fee_ppm } =
      (await api['GET /api/v1/markets']()).find((each) => each.symbol === market);
    await api['POST /api/v1/admin/markets/{symbol}/state']({ symbol, state }, operator);
    await api['POST /api/v1/admin/markets/{symbol}/fees']({ symbol, fee_tier: 0, maker_fee_ppm, taker_fee_ppm }, operator);
    await api['POST /api/v1/admin/markets/{symbol}/fees-in-quote']({ symbol }, operator);
    await api['POST /api/v1/admin/markets/{symbol}/rules']({ symbol, taker_fee_ppm }, operator);
    await api['POST /api/v1/admin/markets/{symbol}/reference-price']({ symbol: 'ETH_USDT', price: '3300' }, operator);
    assert.equal((await api['GET /api/v1/admin/totals']({ asset: 'USDC' }, operator)).is_balanced, true);
    await api['GET /api/v1/admin/state']({}, operator);
    await api['GET /api/v1/admin/banks']({}, operator);
    await api['GET /api/v1/admin/wallets']({}, operator);
    await api['GET /api/v1/assets/{symbol}']({ symbol: 'SOL' });
    const [{ name, value }] = await api['GET /api/v1/admin/limits']({}, operator);
    await api['POST /api/v1/admin/limits/{name}']({ name, value }, operator);
    await api['GET /api/v1/admin/withdrawals']({}, operator);
    await api['GET /api/v1/admin/withdrawal-pause']({}, operator);
    await api['DELETE /api/v1/admin/withdrawal-pause']({}, operator);
    await api['GET /api/v1/admin/approvals']({}, operator);
    assert((await api['GET /api/v1/admin/withdrawal-limits']({}, operator)).length > 0);
    assert((await api['GET /api/v1/admin/audit']({}, operator)).length > 0);
    assert((await api['GET /api/v1/admin/events']({ limit: 10000 }, operator)).events.length > 0);
  },
};

await run(tests, Object.keys(plain), [
  [/user.deposit/, 'only on a demo instance'],
  [/POST .*second-factor/, 'needs an authenticator app'],
  [/(POST|DELETE) .*passkeys/, 'needs an authenticator'],
  [/withdraw$|withdrawals.{id}|approvals.{id}/, 'an address may be used after a day'],
  [/admin.(assets|markets)(.{symbol})?$/, 'the tests of other clients know all markets'],
  [/perpetuals|futures|order.close|funding-rates|admin.index/, 'needs a perpetual, and the tests of other clients know all markets'],
  [/bank/, 'needs a bank account'],
  [/admin.networks/, 'needs a chain'],
  [/mail/, 'needs a mail server'],
  [/reserves/, 'needs a round of bourse reserves'],
  [/users.{id}.password/, 'needs two operators'],
  [/users.{id}.erase/, 'needs a user without money'],
  [/users.{id}.fees/, 'needs fees that the exchange has earned'],
]);
