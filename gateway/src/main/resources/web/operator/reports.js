// Revenue, volume and liabilities, and the accounts that mostly trade with each other.

import { choice, dateField } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number, utcDay } from '../locale.js';
import { sumOf } from '../numbers.js';
import { barChart } from './charts.js';
import { amount, csvButton, filters, get, holding, panel, userLink } from './panel.js';
import { say } from './say.js';

/**
 * @typedef {import('./panel.js').Row} Row
 * @typedef {import('./panel.js').Query} Query
 */

const DAY_MS = 86_400_000;
const DAYS = 30;
const FLOWS = ['revenue', 'volume', 'deposits', 'withdrawals'];
const OF_ASSET = { Revenue: holding('revenue'), Volume: holding('volume'), Deposits: holding('deposits'), Withdrawals: holding('withdrawals'),
  Liabilities: holding('liabilities') };
const OF_MARKET = { Trades: amount('trades'), Quantity: amount('quantity', 'base'), Value: amount('value', 'quote'),
  'Revenue in the base': amount('base_fees', 'base'), 'Revenue in the quote': amount('quote_fees', 'quote') };
const CHARTS = { revenue: say`Revenue`, volume: say`Volume`, liabilities: say`Liabilities` };
const MARKET_FIELDS = ['market', 'trades', 'quantity', 'value', 'base_fees', 'quote_fees'];

const date = (/** @type {number} */ ms) => new Date(ms).toISOString().slice(0, 10);

/** @type {(query: Query) => {from: string, to: string}} */
const dates = (query) => ({ from: date(Date.now() - (DAYS - 1) * DAY_MS), to: date(Date.now()), ...query });

/** @type {import('./panel.js').View<Row>} */
export const reports = {
  title: say`Reports`,
  read(query) {
    const { from, to } = dates(query);
    // The fields must stay on the screen, so that a wrong period can be corrected.
    return get('/overview/report', { from_time: Date.parse(from), before_time: Date.parse(to) + DAY_MS, market: query.market })
      .catch((error) => (error.status === 400 ? { problem: error.message, asset_days: [], markets: [], market_days: [] } : Promise.reject(error)));
  },
  draw({ problem, asset_days: assetDays, markets, market_days: marketDays }, query) {
    const { from, to } = dates(query);
    const totals = [...new Set(assetDays.map((/** @type {Row} */ row) => row.asset))].sort().map((asset) => {
      const days = assetDays.filter((/** @type {Row} */ row) => row.asset === asset);
      return { asset, liabilities: days.at(-1).liabilities,
        ...Object.fromEntries(FLOWS.map((name) => [name, sumOf(days.map((/** @type {Row} */ row) => row[name]))])) };
    });
    const asset = query.asset ?? markets[0]?.quote ?? totals[0]?.asset;
    const days = everyDay(assetDays.filter((/** @type {Row} */ row) => row.asset === asset), Date.parse(from));
    const day = (/** @type {Row} */ row) => utcDay(row.day);
    const dated = marketDays.map((/** @type {Row} */ row) => ({ ...row, date: date(row.day) }));
    return [
      problem ? html`<p class="danger" role="alert">${problem}</p>` : nothing,
      panel(say`By asset`, totals, { Asset: (row) => row.asset, ...OF_ASSET }, [filters('reports', query, dateField('from', say`From, UTC`, from),
        dateField('to', say`Until, UTC`, to), choice('asset', say`Charts of`, totals.map((row) => [row.asset]), asset)),
      csvButton('assets', totals, ['asset', ...FLOWS, 'liabilities'])]),
      days.length ? html`<div class="charts">${Object.entries(CHARTS).map(([name, title]) => chart(name, title, days, asset))}</div>` : nothing,
      panel(say`By market`, markets, { Market: (row) => row.market, ...OF_MARKET }, [
        filters('reports', query, choice('market', say`Show the days of`, [[''], ...markets.map((/** @type {Row} */ row) => [row.market])], query.market)),
        csvButton('markets', markets, MARKET_FIELDS)]),
      query.market ? panel(say`${query.market} by day`, dated.toReversed(), { Day: day, ...OF_MARKET },
        csvButton('market-days', dated, ['date', ...MARKET_FIELDS])) : nothing,
      days.length ? panel(say`${asset} by day`, days.filter((row) => row.liabilities_before !== undefined).toReversed(), { Day: day, ...OF_ASSET },
        csvButton('asset-days', days, ['date', 'asset', ...FLOWS, 'liabilities'])) : nothing,
    ];
  },
};

/**
 * Adds the days on which nothing has moved. The rows end with the last day.
 * @type {(rows: Row[], fromMs: number) => Row[]}
 */
const everyDay = (rows, fromMs) => rows.flatMap((row, index) => {
  const firstMs = index ? rows[index - 1].day + DAY_MS : fromMs;
  const quiet = { asset: row.asset, liabilities: row.liabilities_before, ...Object.fromEntries(FLOWS.map((name) => [name, '0'])) };
  return [...Array.from({ length: (row.day - firstMs) / DAY_MS }, (_, count) => ({ ...quiet, day: firstMs + count * DAY_MS })), row];
}).map((row) => ({ ...row, date: date(row.day) }));

/** @type {(name: string, title: string, days: Row[], asset: string) => unknown} */
const chart = (name, title, days, asset) =>
  barChart(title, days.map((row) => ({ label: utcDay(row.day), value: row[name], isLoss: row[name] < 0 })), asset);

/** @type {import('./panel.js').View<[Row[], Row | undefined, Row]>} */
export const related = {
  title: say`Related accounts`,
  async read(query) {
    const markets = await get('markets', { with_perpetuals: true });
    const market = markets.find((/** @type {Row} */ each) => each.symbol === query.market) ?? markets[0];
    const { to } = dates(query);
    return [markets, market, market ? await get('/overview/pairs', { market: market.symbol, before_time: Date.parse(to) + DAY_MS })
      : { pairs: [] }];
  },
  draw([markets, market, { trades_read: count, pairs }], query) {
    const rows = pairs.map((/** @type {Row} */ row) => ({ ...row, quote: market?.quote, first_user: row.first.user_id,
      second_user: row.second.user_id, first_percent: row.first.percent, second_percent: row.second.percent }));
    return [panel(say`Accounts that mostly trade with each other`, rows, { User: (row) => userLink(row.first),
      With: (row) => (row.first_user === row.second_user ? say`itself` : userLink(row.second)), Trades: amount('trades'),
      Value: amount('value', 'quote'), 'Of all that each has traded': (row) => say`${row.first_percent} % and ${row.second_percent} %` },
    [filters('related', query, choice('market', say`Market`, markets.map((each) => [each.symbol]), market?.symbol),
      dateField('to', say`Until, UTC`, dates(query).to)),
    csvButton('related-accounts', rows, ['first_user', 'second_user', 'trades', 'value', 'first_percent', 'second_percent'])]),
    market ? html`<p class="note">${
      say`Among the last ${number(count)} trades of the market until that day: pairs with three or more trades, which are more than half of what each has traded.`}
      ${say`That is a reason to look, not a proof of wash trading.`}</p>` : nothing];
  },
};
