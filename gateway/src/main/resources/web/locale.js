// Language selection and localised formatting of numbers and times.

import { decimalsOf } from './decimals.js';

const LANGUAGES = { en: 'English', de: 'Deutsch', zh: '中文' };
const STORED = 'bourse.language';

export const languages = Object.entries(LANGUAGES);
export const language = [localStorage.getItem(STORED), navigator.language.slice(0, 2)].find((code) => code in LANGUAGES) ?? 'en';

export function chooseLanguage(next) {
  localStorage.setItem(STORED, next);
  location.reload();
}

/** Numbers use the browser's locale, unless the user has selected a different language. */
const locale = localStorage.getItem(STORED) && !navigator.language.startsWith(language) ? language : navigator.language;
const numberFormats = new Map();

/**
 * Formats a decimal string with digit grouping. `decimals` defaults to the scale of the string.
 * @type {(text: any, decimals?: number) => string}
 */
export function number(text, decimals) {
  if (text === null || text === undefined) {
    return '–';
  }
  const key = `${decimals}`;
  if (!numberFormats.has(key)) {
    // Avoid displaying -0.00.
    numberFormats.set(key, new Intl.NumberFormat(locale, { numberingSystem: 'latn', signDisplay: 'negative',
      minimumFractionDigits: decimals ?? 0, maximumFractionDigits: decimals ?? 20 }));
  }
  return numberFormats.get(key).format(text);
}

/** Pads to at least `decimals` without rounding. A past price may be finer than the current tick size. */
export const padded = (text, decimals) => number(text, Math.max(decimals, decimalsOf(text ?? '')));

const compactFormat = new Intl.NumberFormat(locale, { numberingSystem: 'latn', notation: 'compact', maximumSignificantDigits: 3 });

/** Formats a quantity for a narrow column. Millions are abbreviated, as in 296M. */
export const brief = (text, decimals) => (Number(text) < 1e6 ? padded(text, decimals) : compactFormat.format(text));

/** Formats millionths as a percentage. */
export const percent = (ppm) => `${number(String(ppm / 10_000))} %`;

/** The marks that this page prints in numbers. */
export const marks = { decimal: number('0.5')[1], group: number('1000000')[number('1000000').search(/\D/)] };

const timeFormat = new Intl.DateTimeFormat(locale, { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' });
const minuteFormat = new Intl.DateTimeFormat(locale, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
const dayFormat = new Intl.DateTimeFormat(locale, { month: 'short', day: 'numeric' });
const dateFormat = new Intl.DateTimeFormat(locale, { year: 'numeric', month: 'short', day: 'numeric' });
const utcDayFormat = new Intl.DateTimeFormat(locale, { year: 'numeric', month: 'short', day: 'numeric', timeZone: 'UTC' });

export const time = (ms) => timeFormat.format(ms);
export const minute = (ms) => minuteFormat.format(ms);
export const day = (ms) => dayFormat.format(ms);
export const utcDay = (ms) => utcDayFormat.format(ms);
/** Formats a timestamp. The date is omitted for today, and the year for this year. */
export function moment(ms) {
  const [then, now] = [new Date(ms), new Date()];
  const date = then.getFullYear() === now.getFullYear() ? day(ms) : dateFormat.format(ms);
  return then.toDateString() === now.toDateString() ? time(ms) : `${date}, ${time(ms)}`;
}
