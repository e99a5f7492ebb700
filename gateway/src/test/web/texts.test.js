import assert from 'node:assert/strict';
import { test } from 'node:test';
import { texts as de } from '../../main/resources/web/texts/de.js';
import { texts as en } from '../../main/resources/web/texts/en.js';
import { texts as zh } from '../../main/resources/web/texts/zh.js';

/** English falls back on the server's message, so it needs fewer error texts. */
const OPTIONAL = 'errors';

function sameKeys(a, b, path = '') {
  if (path === OPTIONAL) {
    return;
  }
  assert.deepEqual(Object.keys(a).sort(), Object.keys(b).sort(), path);
  for (const key of Object.keys(a)) {
    assert.equal(typeof a[key], typeof b[key], key);
    if (typeof a[key] === 'object') {
      sameKeys(a[key], b[key], key);
    } else if (typeof a[key] === 'function') {
      assert.equal(a[key].length, b[key].length, key);
    }
  }
}

test('every language has every text', () => [de, zh].forEach((other) => sameKeys(en, other)));

test('the translations explain the same errors, and all that English does', () => {
  assert.deepEqual(Object.keys(de.errors).sort(), Object.keys(zh.errors).sort());
  assert.deepEqual(Object.keys(en.errors).filter((code) => !(code in de.errors)), []);
});
