// Lists perpetuals, and shows their open interest, insurance funds, index sources and the accounts at risk.

import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number, percent } from '../locale.js';
import { asset, decimal, fees, integer, marketWarnings, ofMarket, optional, steps, text } from './actions.js';
import { bracketsField } from './brackets.js';
import { priceChart } from './charts.js';
import { buttons } from './confirmation.js';
import { amount, get, holding, link, panel, status, userLink } from './panel.js';
import { marketFor } from './proposal.js';
import { inWords, say } from './say.js';
import { stressPanels } from './stress.js';

/** @typedef {import('./panel.js').Row} Row */

const FRESH_MS = 10_000;
const HISTORY_MINUTES = 120;

/** @param {Row} terms */
const termFields = (terms) => [bracketsField(terms.brackets),
  decimal('max_position_notional', say`Largest value of a position`, terms.max_position_notional),
  decimal('max_open_interest', say`Largest open interest`, terms.max_open_interest),
  text('source_weights', say`Weights of the index sources`, terms.source_weights),
  integer('min_sources', say`Fewest fresh sources`, terms.min_sources),
  integer('mark_clamp_bps', say`Largest distance of the mark price from the index, in basis points`, terms.mark_clamp_bps)];

/** @param {Row[]} assets */
const newPerpetual = (assets) => ({
  label: say`New perpetual`,
  fields: [asset('base', say`What is traded`, assets, assets.at(-1)?.symbol), asset('quote', say`What it is paid with`, assets),
    decimal('price', say`About its price`), integer('max_leverage', say`Highest leverage`, 20)],
  async next(/** @type {Row} */ { base, quote, price, max_leverage: leverage }) {
    if (base === quote || !(Number(price) > 0)) {
      return say`Choose two different assets, and a price above zero.`;
    }
    const decimals = (/** @type {string} */ symbol) => assets.find((each) => each.symbol === symbol)?.decimals;
    const { tick_size: tick, step_size: step } = marketFor(Number(price), decimals(base), decimals(quote));
    const body = { base, quote, price, tick_size: tick, step_size: step, state: 'PRE_OPEN' };
    const { symbol, terms } = await get('admin/perpetuals/draft', { ...body, max_leverage: leverage });
    return { title: symbol, path: 'admin/perpetuals', body, warnings: marketWarnings,
      fields: [...steps(body), ...termFields(terms), ...fees({ maker_fee_ppm: 200, taker_fee_ppm: 500 })],
      effect: say`Everybody sees the perpetual at once.`,
      result: () => say`The perpetual is listed. Start its index feeder, pay into its fund, and set its state to TRADING.` };
  },
});

/** @param {Row} row */
const actions = (row) => [...ofMarket(row).slice(0, 2),
  { label: say`Terms`, title: row.symbol, path: `admin/perpetuals/${row.symbol}/terms`, fields: termFields(row.terms),
    effect: say`The terms apply at once. Higher maintenance rates can liquidate open positions.` }];

/** @param {Row} row */
const payment = (row) => ({ label: say`Pay in or out`, title: say`Move money into or out of the insurance fund of ${row.symbol}`,
  path: `admin/perpetuals/${row.symbol}/fund`,
  fields: [decimal('amount', say`Quantity`, '', row.quote), optional(text('other_user_id', say`User id, or empty for the collected fees`))],
  effect: say`A positive amount goes into the fund. A negative amount goes to the user once a second operator approves it.` });

/** @type {import('./panel.js').View<[Row, Row[], Row[]]>} */
export const perpetuals = {
  title: say`Perpetuals`,
  read: () => Promise.all([get('admin/perpetuals'), get('markets', { with_perpetuals: true }), get('assets')]),
  draw([risks, markets, assets]) {
    /** @type {Row[]} */
    const rows = risks.perpetuals.map((/** @type {Row} */ row) => ({ ...markets.find((each) => each.symbol === row.symbol), ...row }));
    const symbol = (/** @type {Row} */ row) => row.symbol;
    const parts = (/** @type {string} */ name) =>
      rows.flatMap((row) => row[name].map((/** @type {Row} */ part) => ({ symbol: row.symbol, nowMs: row.timestamp, ...part })));
    return [
      panel(say`Perpetuals`, rows, { Market: symbol, State: (row) => status(row.state === 'TRADING', inWords(row.state)),
        Index: (row) => (row.is_index_stale ? status(false, inWords('stale')) : number(row.index_price)), 'Mark price': amount('mark_price'),
        'Funding rate': (row) => `${number(row.funding_rate * 100, 4)} %`, 'Open interest': amount('open_interest', 'base'),
        Positions: amount('holder_count'), Actions: (row) => (row.state === 'DELISTED' ? null : buttons(...actions(row))),
      }, buttons(assets.length > 1 && newPerpetual(assets)), symbol),
      panel(say`Insurance funds`, rows, { Market: symbol, Equity: (row) => status(!row.is_in_deficit, `${number(row.fund_equity)} ${row.quote}`),
        Position: amount('fund_quantity', 'base'), Actions: (row) => buttons(payment(row)) }, undefined, symbol),
      panel(say`Accounts at risk`, risks.at_risk, { User: (row) => row.user_id && userLink(row), Market: (row) => row.market ?? row.asset,
        Equity: holding('equity'), 'Maintenance margin': holding('maintenance_margin') }, say`Margin calls: ${risks.at_risk_count}`),
      stressPanels(rows.length > 0),
      panel(say`Index sources`, parts('sources'), { Market: symbol, Source: (row) => row.source, Price: amount('price'),
        Time: (row) => status(row.timestamp > Math.max(0, row.nowMs - FRESH_MS), row.timestamp ? moment(row.timestamp) : '–'),
        History: (row) => link(say`History`, 'sources', { market: row.symbol }) }),
      panel(say`Brackets`, parts('brackets'), { Market: symbol, Value: (row) => say`${number(row.notional_floor)} to ${number(row.notional_cap)}`,
        'Highest leverage': (row) => `${row.max_leverage}×`, 'Maintenance margin': (row) => percent(row.maintenance_ppm) }),
    ];
  },
};

/** @type {import('./panel.js').View<{label: string, minutes: Row[]}[]>} What the index sources of a market have reported. */
export const sources = {
  parent: perpetuals,
  async read({ market, before }) {
    const chosen = (await get('admin/perpetuals')).perpetuals.find((/** @type {Row} */ row) => row.symbol === market);
    return Promise.all((chosen?.sources ?? []).map(async (/** @type {Row} */ { source }) => ({ label: `${say`Source`} ${source}`,
      minutes: await get(`admin/perpetuals/${market}/sources`, { source, before_time: before, limit: HISTORY_MINUTES }) })));
  },
  draw(found, { market }) {
    const times = [...new Set(found.flatMap((line) => line.minutes.map((each) => each.timestamp)))].sort((one, other) => other - one)
      .slice(0, HISTORY_MINUTES);
    const lines = found.map((line) => ({ ...line, minutes: line.minutes.filter((each) => each.timestamp >= times.at(-1)) }));
    const range = (/** @type {Row | undefined} */ prices) => prices && say`${number(prices.low)} to ${number(prices.high)}`;
    const columns = lines.map(({ label, minutes }) => [label, (/** @type {Row} */ row) => range(minutes.find((each) => each.timestamp === row.ms))]);
    return [times.length ? html`<div class="charts tall">${priceChart(market, lines)}</div>` : nothing,
      panel(say`Index sources`, times.map((ms) => ({ ms })), { Time: (row) => moment(row.ms), ...Object.fromEntries(columns) },
        times.length === HISTORY_MINUTES ? link(say`Older`, 'sources', { market, before: times.at(-1) }) : nothing)];
  },
};
