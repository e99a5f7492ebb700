// The brackets of a perpetual as a table in a dialog. The API takes them as one text, such as 0:20:25000,50000:10:50000.

import { numberField } from '../controls.js';
import { parse, shortText } from '../decimals.js';
import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { number, percent } from '../locale.js';
import { say } from './say.js';

const ROWS_MAX = 16;
const EMPTY_ROWS = 2;
const PERCENT_DECIMALS = 4;
const COLUMNS = [{ name: 'floor', label: say`From a value of`, unit: '' }, { name: 'leverage', label: say`Highest leverage`, unit: '×' },
  { name: 'maintenance', label: say`Maintenance margin`, unit: '%' }];

const rowsOf = (/** @type {string} */ text) => text.split(',').map((row) => row.split(':'));

export const bracketsInWords = (/** @type {string} */ text) => rowsOf(text).map(([floor, leverage, ppm]) =>
  html`${say`From ${number(floor)}: up to ${leverage}×, maintenance ${percent(Number(ppm))}`}<br>`);

/** @param {string} text */
function control(text) {
  const present = rowsOf(text).map(([floor, leverage, ppm]) => [floor, leverage, shortText(BigInt(ppm), PERCENT_DECIMALS)]);
  const rows = [...present, ...Array(EMPTY_ROWS).fill([])].slice(0, ROWS_MAX);
  return html`<table class="brackets"><caption>${say`Brackets. Empty a row to remove it.`}</caption>
    <tr>${COLUMNS.map(({ label, unit }) => html`<th>${label} ${unit}</th>`)}</tr>
    ${rows.map((cells, row) => html`<tr>${COLUMNS.map(({ name, label }, column) => html`<td>${
      numberField({ name: `${name}${row}`, label: `${label} (${row + 1})`, value: cells[column] })}</td>`)}</tr>`)}</table>`;
}

/** @type {(values: Record<string, string>) => {value?: string, problem?: string}} */
function read(values) {
  const rows = Array.from({ length: ROWS_MAX }, (_, row) => COLUMNS.map(({ name }) => values[`${name}${row}`] ?? ''))
    .filter((cells) => cells.some(Boolean))
    .map(([floor, leverage, rate]) => [floor || null, parse(leverage, 0), parse(rate, PERCENT_DECIMALS)]);
  if (!rows.length || rows.flat().includes(null)) {
    return { problem: say`Each bracket needs a value, a whole leverage, and a percentage with at most four decimals.` };
  }
  return { value: rows.toSorted(([one], [other]) => Number(one) - Number(other)).map((cells) => cells.join(':')).join(',') };
}

export const bracketsField = (/** @type {string} */ value) =>
  ({ name: 'brackets', label: say`Brackets`, value, control, read, shown: bracketsInWords });
