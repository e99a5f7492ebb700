// The parts from which the operator's views are put together.

import { call } from '../api.js';
import { assetLabel, balance, exact } from '../assets.js';
import { save, table, unlessTyping } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { csv } from '../orders.js';
import { nameOf } from './actions.js';
import { emptyState } from './empty-states.js';
import { say, translated } from './say.js';

/**
 * @typedef {Record<string, any>} Row An object of a response.
 * @typedef {Record<string, string>} Query The parameters in the address of a view.
 * @typedef {Record<string, (row: Row) => unknown>} Columns For each title in English, the cell of a row.
 */

/**
 * @template D
 * @typedef {{title?: string, parent?: object, read: (query: Query) => Promise<D>, draw: (data: D, query: Query) => unknown}} View
 */

/** Maximum number of rows in a response. */
export const PAGE = 100;

/** @type {(path: string, query?: object) => Promise<any>} */
export const get = (path, query = {}) => call('GET', path, { query });

/**
 * A panel with a table. Rows with buttons need a `key`.
 * @type {(title: string, rows: Row[], columns: Columns, tools?: unknown, key?: (row: Row) => unknown) => unknown}
 */
export const panel = (title, rows, columns, tools = nothing, key = undefined) => html`<section class="panel" aria-label=${title}>
  <div class="head"><h2>${title}</h2><span class="space"></span>${tools}</div>
  <div class="rows" tabindex="0">${table({ rows, key, empty: emptyState(title), columns: Object.entries(columns).map(([name, cell]) =>
    [translated(name), cell, name === 'Actions' ? 'buttons right' : 'kind' in cell ? String(cell.kind) : '']) })}</div></section>`;

/** @type {(name: string, unit?: string) => (row: Row) => string} A column with the number in a field, and the unit in another. */
export const amount = (name, unit) => Object.assign(
  (/** @type {Row} */ row) => `${exact(row[name], row[unit ?? 'asset'])} ${unit ? row[unit] : ''}`.trim(), { kind: 'right' });

/** @type {(name: string, assetOf?: (row: Row) => string) => (row: Row) => unknown} A column with a sum, which has the usual decimals. */
export const holding = (name, assetOf = (row) => row.asset) => Object.assign(
  (/** @type {Row} */ row) => row[name] && balance(row[name], assetOf(row)), { kind: 'right' });

export const assetCell = (/** @type {Row} */ row) => assetLabel(row.asset);

/** @type {(name: string) => (row: Row) => unknown} A column with an id or an address. */
export const code = (name) => (row) => (row[name] ? html`<code>${row[name]}</code>` : null);

/** @type {(isWell: boolean, text: string) => unknown} */
export const status = (isWell, text) => html`<b class=${isWell ? 'up' : 'down'}>${text}</b>`;

/** @type {(text: unknown, view: string, query: Query) => unknown} */
export const link = (text, view, query) => html`<a href="#${view}?${new URLSearchParams(query)}">${text}</a>`;

/** @type {(row: Row | null) => unknown} */
export const userLink = (row) => (!row ? null : row.account_id === 0 ? row.username : link(nameOf(row), 'user', { id: row.user_id }));

/** @type {(rows: Row[], which: 'first' | 'newest' | 'oldest') => unknown} */
export const cut = (rows, which) => (rows.length === PAGE ? { first: say`Only the first ${PAGE} are shown.`,
  newest: say`Only the newest ${PAGE} are shown.`, oldest: say`Only the oldest ${PAGE} are shown.` }[which] : nothing);

/** @type {(view: string, query: Query, ...fields: unknown[]) => unknown} Fields that are parameters of a view. */
export const filters = (view, query, ...fields) => html`<form @submit=${(/** @type {Event} */ event) => event.preventDefault()}
  @change=${(/** @type {{currentTarget: HTMLFormElement}} */ { currentTarget }) => {
    const given = Object.entries({ ...query, .../** @type {Query} */ (Object.fromEntries(new FormData(currentTarget))) });
    location.hash = `${view}?${new URLSearchParams(given.filter(([, value]) => value))}`;
  }}>${fields}</form>`;

/** @type {(name: string, rows: Row[], fields: string[]) => unknown} A button that saves rows with their exact numbers. */
export const csvButton = (name, rows, fields) => html`<button type="button"
  @click=${() => save(`${name}.csv`, [csv([fields, ...rows.map((row) => fields.map((field) => row[field]))])])}>CSV</button>`;

/** @type {(view: string, query: Query, hint: string) => unknown} */
export function searchForm(view, query, hint) {
  const search = (/** @type {Event} */ event) => {
    event.preventDefault();
    const text = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('search')).trim();
    location.hash = `${view}?${new URLSearchParams(text ? { search: text } : {})}`;
  };
  return html`<form role="search" @submit=${search}><input type="search" name="search" size="56" aria-label=${hint} placeholder=${hint}
    ${unlessTyping(query.search ?? '')}><button type="submit">${say`Search`}</button></form>`;
}
