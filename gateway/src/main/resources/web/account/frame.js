// The parts from which the pages of the account are put together.

import { exact } from '../assets.js';
import { table } from '../controls.js';
import { whenSent } from '../dialogs.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { changed, notify, state } from '../state.js';
import { t } from '../texts.js';

/**
 * @typedef {Record<string, any>} Row An object of a response; docs/reference/rest.md has the fields.
 * @typedef {Record<string, string>} Query The parameters in the address of a page.
 */

/**
 * @template D
 * @typedef {object} Page
 * @property {string} title
 * @property {(query: Query) => Promise<D>} load
 * @property {(data: D, query: Query) => unknown} draw
 * @property {boolean} [isLive] whether it is loaded again when money comes or goes
 */

/** @type {(page: string, query?: Query) => string} */
export function address(page, query = {}) {
  const text = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value)));
  return `#/${page}${text && `?${text}`}`;
}

/** @type {(label: string, page: string, query?: Query) => unknown} */
export const linkButton = (label, page, query) => html`<a class="button" href=${address(page, query)}>${label}</a>`;

/** @type {(label: string, action: () => unknown) => unknown} */
export const button = (label, action) => html`<button type="button" @click=${action}>${label}</button>`;

/** @type {(text: string) => unknown} Browsers offer the clipboard only to secure pages. */
export const copyButton = (text) => (navigator.clipboard
  ? button(t.copy, () => navigator.clipboard.writeText(text).then(() => notify(t.copied))) : nothing);

/** @type {(title: string, content: unknown, tools?: unknown) => unknown} */
export const card = (title, content, tools = nothing) => html`<section class="card" aria-label=${title}>
  <div class="head"><h2>${title}</h2><span class="space"></span>${tools}</div>${content}</section>`;

/** @type {(content: Parameters<typeof table<Row>>[0]) => unknown} */
export const rows = (content) => html`<div class="rows" tabindex="0">${table(content)}</div>`;

/** @type {(quantity: string, asset: string) => string} */
export const coins = (quantity, asset) => `${exact(quantity, asset)} ${asset}`;

/** @type {(text: string | null | undefined) => unknown} */
export const code = (text) => (text ? html`<code>${text}</code>` : null);

/**
 * Fields that are the parameters of the page.
 * @type {(page: string, ...fields: unknown[]) => unknown}
 */
export const filters = (page, ...fields) => html`<form class="filters" @submit=${(/** @type {Event} */ event) => event.preventDefault()}
  @change=${(/** @type {{currentTarget: HTMLFormElement}} */ { currentTarget }) => {
    location.hash = address(page, /** @type {Query} */ (Object.fromEntries(new FormData(currentTarget))));
  }}>${fields}</form>`;

/** The times between which two dates of the reader's calendar lie, both included. A missing date gives undefined. */
export function period(/** @type {Query} */ { from, to }) {
  /** @type {(date: string | undefined, daysLater: number) => number | undefined} */
  const start = (date, daysLater) => {
    const midnight = new Date(`${date}T00:00`);
    return date ? Math.max(0, midnight.setDate(midnight.getDate() + daysLater)) : undefined;
  };
  return { fromMs: start(from, 0), beforeMs: start(to, 1) };
}

/** The present password, which confirms a change of credentials. A demo user without a login has none. */
export const passwordField = () => (state.user?.token ? html`<input hidden autocomplete="username" .value=${state.user.name}>
  <label class="field">${t.password}<input name="password" type="password" autocomplete="current-password" required></label>` : nothing);

export const reload = () => changed({ pageCount: state.pageCount + 1 });

/**
 * Opens a dialog with a form, and loads the page again when its action has succeeded.
 * @template A
 * @param {string} title also the text of the button
 * @param {unknown} fields
 * @param {(values: Record<string, string>) => Promise<A>} action
 * @param {(response: A) => unknown} [result] what is shown afterwards
 */
export function ask(title, fields, action, result) {
  const next = (/** @type {A} */ response) => {
    reload();
    return result ? { title, body: () => html`<form method="dialog">${result(response)}
      <button type="submit" class="main">${t.close}</button></form>` } : null;
  };
  changed({ dialog: { title, body: () => html`<form @submit=${whenSent(action, next)}>${fields}
    <button type="submit" class="main">${title}</button></form>` } });
}

/** A QR code. Its library is loaded with the first one. */
export async function qrCode(/** @type {string} */ text) {
  const picture = (await import('../lib/qrcode-generator-2.0.4.js')).qrcode(0, 'M');
  picture.addData(text);
  picture.make();
  const size = picture.getModuleCount();
  const path = Array.from({ length: size * size }, (_, index) => [index % size, Math.floor(index / size)])
    .filter(([x, y]) => picture.isDark(y, x)).map(([x, y]) => `M${x} ${y}h1v1h-1z`).join('');
  return html`<svg class="qr" viewBox=${`-4 -4 ${size + 8} ${size + 8}`} role="img" aria-label=${t.qrCode}><path d=${path}></path></svg>`;
}
