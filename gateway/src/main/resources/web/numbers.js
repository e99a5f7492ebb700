// Reads numbers as people type and paste them. This module does not access the DOM.

import { decimalsOf, parse, shortText } from './decimals.js';

const GROUPED = /^[1-9]\d{0,2}(?:_\d{2,3})*_\d{3}$/;

/**
 * Reads a number in a locale with these marks. `value` is a plain decimal as the API takes it, or empty for no text.
 * @param {string} typed
 * @param {{decimal: string, group: string}} marks
 * @returns {{value?: string, problem?: 'notANumber' | 'ambiguous'}}
 */
export function readNumber(typed, { decimal, group }) {
  const text = typed.normalize('NFKC').replaceAll('。', '.').replace(/\p{Cf}/gu, '').trim();
  const [, sign, digits] = /^([-−+]?)([\d.,'’ ]*\d[.,]?)$/.exec(text) ?? [];
  if (!digits) {
    return text ? { problem: 'notANumber' } : { value: '' };
  }
  const marks = digits.replace(/[^.,]/g, '');
  const isOneWay = marks.length !== 1 || marks === decimal || /^0*[.,]/.test(digits);
  const isGrouping = marks === group && GROUPED.test(digits.replace(/\D/g, '_'));
  if (!isOneWay && !isGrouping) {
    return { problem: 'ambiguous' };
  }
  // A mark that is repeated can only separate groups.
  const last = marks.at(-1) ?? '';
  const hasFraction = isOneWay && last !== '' && marks.indexOf(last) === marks.length - 1;
  const [whole, fraction] = hasFraction ? digits.split(last) : [digits, ''];
  if (!/^\d*$/.test(fraction) || !/^\d*$/.test(whole) && !GROUPED.test(whole.replace(/\D/g, '_'))) {
    return { problem: 'notANumber' };
  }
  return { value: `${/[-−]/.test(sign) ? '-' : ''}${BigInt(whole.replace(/\D/g, ''))}${fraction ? `.${fraction}` : ''}` };
}

/**
 * The exact sum of decimals, which may be negative.
 * @param {string[]} numbers
 */
export function sumOf(numbers) {
  const decimals = numbers.reduce((most, each) => Math.max(most, decimalsOf(each)), 0);
  const units = (/** @type {string} */ each) => (parse(each.replace('-', ''), decimals) ?? 0n) * (each.startsWith('-') ? -1n : 1n);
  return shortText(numbers.reduce((sum, each) => sum + units(each), 0n), decimals);
}

/**
 * Cuts decimals off, so that nobody seems to have more than is there. A tiny amount keeps its first two digits.
 * @param {string} quantity
 * @param {number} decimals at least 1
 */
export function shortened(quantity, decimals) {
  const zeros = /^-?0\.(0*)/.exec(quantity)?.[1].length ?? 0;
  return quantity.replace(/\.\d+/, (fraction) => fraction.slice(0, 1 + (zeros < decimals ? decimals : zeros + 2)));
}
