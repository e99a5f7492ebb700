// What all pages are made of: the fields, the table and the review.

import { Directive, directive } from './lib/lit-html-3.3.3/directive.js';
import { repeat } from './lib/lit-html-3.3.3/directives/repeat.js';
import { html, noChange, nothing } from './lib/lit-html-3.3.3/lit-html.js';
import { chooseLanguage, language, languages, marks, number } from './locale.js';
import { readNumber } from './numbers.js';
import { t } from './texts.js';

/** A second press this soon and this near is the end of a double click or tap. */
const DOUBLE_MS = 500;
const DOUBLE_PX = 12;

/** The plain decimal of a field. For text that is no number it is that text after a question mark, which nothing parses. */
const valueOf = (/** @type {HTMLInputElement} */ input) => readNumber(input.value, marks).value ?? `?${input.value}`;

/**
 * Says beside a field what it has read. Blanks separate the groups there, because they mean the same in every locale.
 * @param {HTMLInputElement} input
 */
function explain(input) {
  const { value = '', problem } = readNumber(input.value, marks);
  const [reading, complaint] = /** @type {HTMLElement} */ (input.parentElement).querySelectorAll('[data-told]');
  const [whole, fraction] = value.split('.');
  reading.textContent = value && `= ${whole.replace(/\B(?=(\d{3})+$)/g, '\u202f')}${fraction ? marks.decimal + fraction : ''} `;
  complaint.textContent = problem ? t.problems[problem](number('1234.5')) : '';
  input.setCustomValidity(complaint.textContent ?? '');
}

/** Puts a value into a field unless the field reads as that already, so that typed text and the caret stay. */
const showing = directive(class extends Directive {
  /** @type {string | undefined} */
  shown;

  /** @param {{element: HTMLInputElement}} part @param {[string, boolean]} values */
  update({ element }, [value, isFollowed]) {
    if ((isFollowed || value !== this.shown) && valueOf(element) !== value) {
      element.value = value.startsWith('?') ? value.slice(1) : value.replace('.', marks.decimal);
      explain(element);
    }
    this.shown = value;
    return noChange;
  }
});

/**
 * A field for a number in the reader's locale. Without `onValue`, `value` is its first one and `valuesOf` reads it.
 * @param {{name: string, label: string, unit?: string, hint?: string, value?: string, onValue?: (value: string) => void,
 *   isWrong?: boolean, isRequired?: boolean}} field
 */
export function numberField({ name, label, unit = '', hint = '', value = '', onValue, isWrong = false, isRequired = false }) {
  const onInput = (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    explain(input);
    onValue?.(valueOf(input));
  };
  return html`<label class="field"><span>${label}<small><b data-told></b>${unit}</small></span>
    <input name=${name} data-number inputmode="decimal" autocomplete="off" placeholder=${hint} aria-label=${label}
      ?required=${isRequired} aria-invalid=${isWrong} aria-describedby=${isWrong ? 'problem' : nothing} @input=${onInput}
      ${showing(value, Boolean(onValue))}><small class="down" data-told></small></label>`;
}

/** @type {(name: string, label: string, options: string[][], chosen?: string) => unknown} Each option is a value and its text. */
export const choice = (name, label, options, chosen = '') => html`<label class="field">${label}<select name=${name}
  aria-label=${label}>${options.map(([value, text = value]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`)}
  </select></label>`;

export const languageChoice = () => html`<select aria-label=${t.language}
  @change=${(/** @type {{target: HTMLSelectElement}} */ event) => chooseLanguage(event.target.value)}>${languages.map(([code, name]) =>
  html`<option value=${code} .selected=${code === language}>${name}</option>`)}</select>`;

/** Puts a new value into a field, but not while somebody may be typing in it. */
export const unlessTyping = directive(class extends Directive {
  shown = '';

  /** @param {{element: HTMLInputElement}} part @param {[string]} values */
  update({ element }, [value]) {
    if (value !== this.shown && element !== document.activeElement) {
      element.value = value;
    }
    this.shown = element.value === value ? value : this.shown;
    return noChange;
  }
});

/** A browser reports a change at each digit of the year. The form hears only of a whole date, or of none. */
const onDate = (/** @type {Event} */ event) => /** @type {HTMLInputElement} */ (event.target).validity.valid || event.stopPropagation();

/** @type {(name: string, label: string, value?: string) => unknown} */
export const dateField = (name, label, value = '') => html`<label class="field">${label}<input type="date" name=${name}
  min="1970-01-01" max="9999-12-31" @change=${onDate} ${unlessTyping(value)}></label>`;

/**
 * The fields of a form by name, with numbers as plain decimals.
 * @param {HTMLFormElement} form
 * @returns {Record<string, string>}
 */
export function valuesOf(form) {
  const numbers = [.../** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('[data-number]'))];
  return Object.fromEntries([...new FormData(form), ...numbers.map((input) => [input.name, valueOf(input)])]);
}

/** @type {{row: Element | null, x: number, y: number, ms: number}} */
let pressed = { row: null, x: 0, y: 0, ms: 0 };

/** The first click of two may remove its row. The second must not act on the row that has taken its place. */
const oneRowForEachClick = {
  capture: true,
  /** @param {MouseEvent} event */
  handleEvent(event) {
    const row = /** @type {Element} */ (event.target).closest('button')?.closest('tr') ?? null;
    const isSoon = event.timeStamp - pressed.ms < DOUBLE_MS &&
      Math.hypot(event.clientX - pressed.x, event.clientY - pressed.y) < DOUBLE_PX;
    if (row && event.detail > 0 && (event.detail > 1 || isSoon && row !== pressed.row)) {
      event.stopPropagation();
    } else {
      pressed = { row, x: event.clientX, y: event.clientY, ms: event.timeStamp };
    }
  },
};

/** Keeps the row under the mouse in its place: new rows go below it, and those that end above it stay until the mouse leaves. */
const steadyRows = directive(class extends Directive {
  /** @type {Map<unknown, unknown>} */
  shown = new Map();

  /** @param {{parentNode: Element}} part @param {[any[], (row: any) => unknown, (row: any, isGone: boolean) => unknown]} values */
  update(part, [rows, key, line]) {
    const present = new Map(rows.map((row) => [key(row), row]));
    const lines = [...part.parentNode.children];
    const index = matchMedia('(hover: hover)').matches ? lines.findIndex((each) => each.matches(':hover:has(button)')) : -1;
    const kept = [...this.shown].slice(0, index + 1).filter(([id], place) => present.has(id) || lines[place] !== pressed.row);
    this.shown = new Map([...kept, ...present]);
    return repeat(this.shown, (/** @type {unknown[]} */ [id]) => id, (/** @type {unknown[]} */ [id, row]) => line(row, !present.has(id)));
  }
});

/**
 * @template R
 * @typedef {[title: string, cell: (row: R) => unknown, kind?: string]} Column
 */

/**
 * A table whose rows keep their elements, and with them pointer and focus, by their key. On a phone each row is a card, where
 * cells carry their titles.
 * @template R
 * @param {{rows: R[] | null, columns: Column<R>[], empty: string, key?: (row: R) => unknown, kind?: (row: R) => string}} table
 *   `rows` is null while they are loading
 */
export function table({ rows, columns, empty, key, kind = () => '' }) {
  if (!rows?.length) {
    return html`<p class="empty">${rows ? empty : t.loading}</p>`;
  }
  const line = (/** @type {R} */ row, /** @type {boolean} */ isGone) => html`<tr class=${isGone ? 'gone' : kind(row)}>${columns.map(([title, cell, its = '']) =>
    html`<td class=${its} data-title=${title}><span>${cell(row) ?? '–'}</span></td>`)}</tr>`;
  return html`<table @click=${oneRowForEachClick}>
    <thead><tr>${columns.map(([title, , its = '']) => html`<th scope="col" class=${its}>${title}</th>`)}</tr></thead>
    <tbody>${key ? steadyRows(rows, key, line) : rows.map((row) => line(row, false))}</tbody></table>`;
}

/**
 * What is about to be sent, and what speaks against it.
 * @param {[name: string, value: unknown][]} lines
 * @param {string[]} warnings
 */
export const review = (lines, warnings = []) => html`<dl class="sums">${lines.map(([name, value]) =>
  html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>${warnings.map((text) => html`<p class="warning">${text}</p>`)}`;

/**
 * Lets the browser save a file.
 * @param {string} name
 * @param {BlobPart[]} parts
 */
export function save(name, parts) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob(parts));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/** The operator's name, logo and links, as the gateway has put them into the page. */
export const brand = {
  name: document.documentElement.dataset.name ?? '',
  logo: document.querySelector('link[rel=icon]')?.getAttribute('href'),
  terms: document.documentElement.dataset.terms,
  support: document.documentElement.dataset.support,
};

/** @type {Element | null} */
let revealed = null;

/** On a phone, a menu is one row that scrolls. This centres its current link when that has changed. */
export function revealCurrentLink() {
  const link = document.querySelector('nav > a[aria-current=page]');
  if (link && link !== revealed) {
    const { left, right } = link.getBoundingClientRect();
    link.parentElement?.scrollBy((left + right - innerWidth) / 2, 0);
  }
  revealed = link;
}
