// The stress test of the perpetuals, as a table for one move of the prices and as charts for the moves up to its size.

import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { quoteOf } from '../margin.js';
import { shortened, sumOf } from '../numbers.js';
import { decimal } from './actions.js';
import { barChart } from './charts.js';
import { buttons } from './confirmation.js';
import { amount, get, holding, panel } from './panel.js';
import { say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

const SHARES_OF_MOVE = [-1, -0.75, -0.5, -0.25, 0, 0.25, 0.5, 0.75, 1];
const LOSS_DECIMALS = 2;

/** @type {{rows: Row[], steps: Row[]}} The last result. Each step reads all positions, so a refresh does not repeat it. */
let result = { rows: [], steps: [] };

const stress = (/** @type {string} */ move) => get('admin/perpetuals/stress', { move_percent: move });

const action = { label: say`Stress test`, scope: 'READ', isHarmless: true, fields: [decimal('move_percent', say`Move of all prices`, '-20', '%')],
  async send(/** @type {Row} */ { move_percent: wanted }) {
    const rows = await stress(wanted);
    const steps = [];
    for (const move of SHARES_OF_MOVE.map((share) => share * Math.abs(wanted)).filter((each) => each > -100)) {
      const markets = move === Number(wanted) ? rows : await stress(move.toFixed(4));
      steps.push(...markets.map((/** @type {Row} */ row) => ({ ...row, move })));
    }
    result = { rows, steps };
    return result;
  } };

const wholeLoss = (/** @type {Row} */ step) => shortened(sumOf([step.fund_loss, step.uncovered_loss]), LOSS_DECIMALS);

/** A bar is red if the fund cannot cover the loss. @param {Row} row */
function charts(row) {
  const bars = (/** @type {(step: Row) => string} */ valueOf) => result.steps.filter((step) => step.market === row.market)
    .map((step) => ({ label: `${number(step.move, 1)} %`, value: valueOf(step), isLoss: step.uncovered_loss > 0 }));
  return html`<div class="charts">${barChart(say`${row.market}: liquidated positions`, bars((step) => step.liquidated_count), '')}
    ${barChart(say`${row.market}: loss, red if it exceeds the fund`, bars(wholeLoss), quoteOf(row))}</div>`;
}

export const stressPanels = (/** @type {boolean} */ hasMarkets) => [
  panel(say`Stress test`, result.rows, { Market: (row) => row.market, 'Mark price': amount('mark_price'),
    'Price after the move': amount('stressed_price'), Liquidated: amount('liquidated_count'), Bankrupt: amount('bankrupt_count'),
    'Loss of the fund': holding('fund_loss', quoteOf), 'Uncovered loss': holding('uncovered_loss', quoteOf) },
  buttons(hasMarkets && action)),
  result.rows.map(charts)];
