import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isImpossible } from '../../main/resources/web/account/addresses.js';
import { pages } from '../../main/resources/web/account/paging.js';

test('an address of a well-known coin has its form, and an IBAN its check digits', () => {
  const possible = [['BTC', 'bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4'], ['BTC', '1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2'],
    ['EUR', 'DE89 3704 0044 0532 0130 00'], ['EUR', 'DE89370400440532013000'], ['GOLD', 'vault-7']];
  const impossible = [['BTC', 'hello'], ['ETH', '0x12'], ['EUR', 'DE89 3704 0044 0532 0130 01']];
  assert.deepEqual(possible.filter((each) => isImpossible(...each)), []);
  assert.deepEqual(impossible.filter((each) => !isImpossible(...each)), []);
});

test('paging returns each row of a period once, also where two rows have one id', async () => {
  const all = [9, 8, 8, 7, 6, 5, 5, 4, 4, 3, 2, 1].map((id) => ({ id, timestamp: id }));
  const read = async (before, limit) => all.filter(({ id }) => !before || id < Number(before)).slice(0, limit);
  for (const limit of [3, 4, 5, 11, 12, 100]) {
    const found = [];
    for await (const page of pages(read, (row) => row.id, limit, 2)) {
      found.push(...page);
    }
    assert.deepEqual(found, all.slice(0, -1), `pages of ${limit}`);
  }
});
