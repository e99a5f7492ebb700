// How assets and their amounts are shown.

import { html } from './lib/lit-html-3.3.3/lit-html.js';
import { language, number, padded } from './locale.js';
import { shortened } from './numbers.js';
import { state } from './state.js';

const COINS = new Map(Object.entries({ ADA: 'Cardano', AVAX: 'Avalanche', BCH: 'Bitcoin Cash', BTC: 'Bitcoin', DAI: 'Dai', DOGE: 'Dogecoin',
  DOT: 'Polkadot', ETH: 'Ether', LINK: 'Chainlink', LTC: 'Litecoin', PEPE: 'Pepe', SHIB: 'Shiba Inu', SOL: 'Solana', TRX: 'Tron',
  USDC: 'USD Coin', USDT: 'Tether', XLM: 'Stellar', XMR: 'Monero' }));
/** Many coins have the code of a rarer currency. */
const CURRENCIES = 'AED AUD BRL CAD CHF CNY CZK DKK EUR GBP HKD INR JPY KRW MXN NGN NOK NZD PLN SEK SGD TRY USD ZAR'.split(' ');
const STABLE_COINS = ['DAI', 'USDC', 'USDT'];
const currencyNames = new Intl.DisplayNames(language, { type: 'currency' });

/** @type {(asset: string) => string} The result is empty for an asset that is not well known. */
const nameOf = (asset) => (CURRENCIES.includes(asset) ? currencyNames.of(asset) : COINS.get(asset)) ?? '';

/** @type {(asset: string) => [value: string, label: string]} */
export const assetOption = (asset) => [asset, nameOf(asset) ? `${asset} · ${nameOf(asset)}` : asset];

/** The symbol with a badge and the name. @param {string} asset */
export function assetLabel(asset) {
  const hue = [...asset].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 360, 0);
  return html`<b class="asset" data-letter=${asset[0]} .style=${`--hue:${hue}`}>${asset}</b> <small>${nameOf(asset)}</small>`;
}

/** @type {(quantity: string, asset: string) => string} An exact amount. The cents of a currency have two digits. */
export const exact = (quantity, asset) => (CURRENCIES.includes(asset) && /\.\d$/.test(quantity) ? padded(quantity, 2) : number(quantity));

/** A balance with the usual decimals. Its tooltip has all of them. @type {(quantity: string, asset: string) => unknown} */
export function balance(quantity, asset) {
  const short = state.isExact ? quantity : shortened(quantity, [...CURRENCIES, ...STABLE_COINS].includes(asset) ? 2 : 8);
  return short === quantity ? exact(quantity, asset) : html`<abbr title=${number(quantity)}>${number(short, short.split('.')[1].length)}</abbr>`;
}
