import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readNumber, sumOf } from '../../main/resources/web/numbers.js';

const EN = { decimal: '.', group: ',' };
const DE = { decimal: ',', group: '.' };
const read = (marks) => (text) => readNumber(text, marks).value ?? readNumber(text, marks).problem;

test('a field reads what the page prints, in every locale', () => {
  for (const locale of ['en-US', 'de-DE', 'zh-CN', 'fr-FR', 'de-CH', 'en-IN', 'es-ES', 'ar-EG', 'sv-SE']) {
    const format = new Intl.NumberFormat(locale, { numberingSystem: 'latn', maximumFractionDigits: 20 });
    const marks = { decimal: format.format(0.5)[1], group: /\D/.exec(format.format(1e6))[0] };
    const values = ['0', '0.001', '2.2', '1.234', '2200', '92000', '1234567.891', '100000000', '-12.5'];
    assert.deepEqual(values.map((value) => read(marks)(format.format(value))), values, locale);
  }
});

test('usual ways to type a number are understood', () => {
  assert.deepEqual(['.5', '5.', ' 1 000.5 ', '１２。５', '1,000.50', '0,5', '1.000.000', '1.234,5', '007', ''].map(read(EN)),
    ['0.5', '5', '1000.5', '12.5', '1000.50', '0.5', '1000000', '1234.5', '7', '']);
  assert.deepEqual([',5', '.5', '0.125', '2.200', '2,200'].map(read(DE)), ['0.5', '0.5', '0.125', '2200', '2.200']);
});

test('what can be read two ways, or in none, is refused', () => {
  assert.deepEqual(['2.2', '150.25', '1234.567', '5.'].map(read(DE)), Array(4).fill('ambiguous'));
  assert.deepEqual(['1,5', '12,34'].map(read(EN)), ['ambiguous', 'ambiguous']);
  assert.equal(read({ decimal: ',', group: ' ' })('1.500'), 'ambiguous');
  assert.deepEqual(['1e3', 'abc', '1.2.3', '1,2.5', '.', '1 2', '1.5 0', '--1'].map(read(EN)), Array(8).fill('notANumber'));
});

test('sums are exact', () => {
  assert.deepEqual([['0.1', '0.2'], ['1', '-1.25'], ['10', '-10.0'], []].map(sumOf), ['0.3', '-0.25', '0', '0']);
});
