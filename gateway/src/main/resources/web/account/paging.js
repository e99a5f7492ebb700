// Reads a long list of the API page by page. This module does not access the DOM.

const LIMITED = 429;
const PAUSE_MS = 2000;
/** Longer than the minute over which the gateway counts requests. */
const PAUSES_MAX = 40;

/**
 * Yields the rows from a time on, newest first.
 * @template {{timestamp: number}} R
 * @param {(before: string | undefined, limit: number) => Promise<R[]>} read the rows with lower ids
 * @param {(row: R) => string | number} idOf two rows may have the same id
 * @param {number} limit
 * @param {number} fromMs
 */
export async function* pages(read, idOf, limit, fromMs) {
  /** @type {string | undefined} */
  let before;
  for (;;) {
    const rows = (await patiently(() => read(before, limit))).filter((row) => row.timestamp >= fromMs);
    if (rows.length < limit) {
      yield rows;
      return;
    }
    // The page may end between the two rows of a trade with oneself, so the next one begins with that id again.
    const lastId = idOf(rows[limit - 1]);
    yield rows.filter((row) => idOf(row) !== lastId);
    before = String(BigInt(lastId) + 1n);
  }
}

/**
 * @template A
 * @param {() => Promise<A>} request
 */
async function patiently(request) {
  for (let count = 0; ; count++) {
    try {
      return await request();
    } catch (error) {
      if (/** @type {{status?: number}} */ (error).status !== LIMITED || count === PAUSES_MAX) {
        throw error;
      }
      await new Promise((resolve) => { setTimeout(resolve, PAUSE_MS); });
    }
  }
}
