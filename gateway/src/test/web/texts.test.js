import assert from 'node:assert/strict';
import { test } from 'node:test';
import { texts as de } from '../../main/resources/web/texts/de.js';
import { texts as en } from '../../main/resources/web/texts/en.js';
import { texts as zh } from '../../main/resources/web/texts/zh.js';

/** Error texts are optional. The server's message is the fallback. */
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
