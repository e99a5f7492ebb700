// Shows a book while the other modules load. A browser makes six requests at a time, so this module, its three imports, its data
// and the style sheet arrive in one round trip. A seventh file would cost another one.

import { Book, withSums } from './book.js';
import { text } from './decimals.js';
import { brief, number } from './locale.js';

const TIMEOUT_MS = 8000;

/** The best levels of the market in the URL, or of the first market. Undefined if they are unavailable. */
export const firstBook = fetch('/api/v1/books', { signal: AbortSignal.timeout(TIMEOUT_MS) })
  .then((response) => response.json())
  .then((books) => books.find(({ symbol }) => !location.hash || location.hash === `#${symbol}`))
  .catch(() => undefined);

function show(market, view) {
  const book = new Book(market, null, () => {});
  book.read(market.depth);
  const exact = (units, decimals) => number(text(units, decimals), decimals);
  const short = (units) => brief(text(units, book.quantityDecimals), book.quantityDecimals);
  view.querySelector('h1').textContent = market.symbol.replace('_', ' / ');
  for (const side of ['asks', 'bids']) {
    view.querySelector(`.${side}`).append(...withSums(book.levels(side), Infinity).map(({ price, quantity, sum }) => {
      const row = view.querySelector('template').content.firstElementChild.cloneNode(true);
      [exact(price, book.priceDecimals), short(quantity), short(sum)]
        .forEach((cell, index) => { row.children[index].textContent = cell; });
      return row;
    }));
  }
}

firstBook.then((market) => {
  const view = document.getElementById('first-book');
  if (market && view) {
    show(market, view);
  }
});
