import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { TEXTS } from '../../main/resources/web/operator/translations.js';

const FOLDER = new URL('../../main/resources/web/operator/', import.meta.url);
const source = readdirSync(FOLDER).filter((name) => name.endsWith('.js') && name !== 'translations.js')
  .map((name) => readFileSync(new URL(name, FOLDER), 'utf8')).join('\n');

const values = (text) => text.match(/\{\d\}/g)?.sort() ?? [];

test('the translations are those of the tagged texts and of the titles of columns', () => {
  const tagged = [...source.matchAll(/say`([^`]*)`/g)].map(([, text]) => text.split(/\$\{[^}]*\}/)
    .reduce((english, part, index) => `${english}{${index - 1}}${part}`));
  const titles = [...source.matchAll(/[{,]\s+(?:([A-Z][a-z]+)|(['"])([A-Z].*?)\2): /g)].map((match) => match[1] ?? match[3]);
  assert.deepEqual([...new Set([...tagged, ...titles])].sort(), Object.keys(TEXTS).sort());
});

test('a translation has the values of its text', () => {
  for (const [english, others] of Object.entries(TEXTS)) {
    assert.deepEqual(others.map(values), [values(english), values(english)], english);
  }
});
