// Lists an asset and a market: a few facts, then a proposal that the operator can change.

import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { asset, decimal, fees, integer, limits, marketWarnings, optional, protection, SIZES, steps, text } from './actions.js';
import { buttons } from './confirmation.js';
import { get } from './panel.js';
import { decimalsFor, marketFor } from './proposal.js';
import { say } from './say.js';

/** @typedef {Record<string, string>} Values */

/** @param {boolean} isStrict whether the strict controls are on */
export const newAsset = (isStrict) => ({
  label: say`New asset`,
  fields: [text('symbol', say`Symbol, such as USDC`), integer('chain_decimals', say`Decimals on its chain, or of the currency`),
    decimal('expected_supply', say`Most coins that the exchange will hold, such as the whole supply`)],
  next(/** @type {Values} */ { symbol, chain_decimals: chainDecimals, expected_supply: supply }) {
    const decimals = Number(supply) > 0 ? decimalsFor(supply) : -1;
    return decimals < 0 ? say`The supply must be above zero and below ${number(4e17)}. List a multiple of a coin with more.` : {
      title: say`New asset ${symbol.trim().toUpperCase()}`,
      path: 'admin/assets',
      body: { symbol: symbol.trim().toUpperCase(), chain_decimals: Number(chainDecimals), expected_supply: supply },
      hint: say`More decimals allow finer prices and quantities. These leave room for ten times the supply.`,
      fields: [integer('decimals', say`Decimals in the ledger`, decimals)],
      effect: say`The decimals cannot be changed. The asset can be removed until it has a deposit or a market.`,
      result: (/** @type {Values} */ listed) => html`${say`The asset is listed. Give it a market under Markets.`} ${isStrict
        ? [say`Its deposits and withdrawals need two operators until both agree on thresholds.`, ' ', buttons(limits({ asset: listed.symbol }))] : ''}`,
    };
  },
});

/** @param {{symbol: string, decimals: number}[]} assets */
export const newMarket = (assets) => ({
  label: say`New market`,
  fields: [asset('base', say`What is traded`, assets, assets.at(-1)?.symbol), asset('quote', say`What it is paid with`, assets),
    decimal('price', say`About its price`)],
  async next(/** @type {Values} */ { base, quote, price }) {
    if (base === quote || !(Number(price) > 0)) {
      return say`Choose two different assets, and a price above zero.`;
    }
    const decimals = (/** @type {string} */ symbol) => Number(assets.find((each) => each.symbol === symbol)?.decimals);
    const proposal = marketFor(Number(price), decimals(base), decimals(quote));
    return {
      title: say`New market ${base}/${quote}`,
      path: 'admin/markets',
      body: { base, quote, state: 'PRE_OPEN' },
      hint: say`The price limits are measured from the first price, and later from the average of the last minute.`,
      fields: [text('symbol', say`Symbol`, `${base}_${quote}`), ...steps(proposal), decimal('reference_price', say`First price`, proposal.reference_price),
        ...fees(proposal), ...protection(await get('/overview/listing')), ...SIZES.map(optional)],
      warnings: marketWarnings,
      effect: say`Everybody sees the market at once. It can be removed until it has had an order.`,
      result: () => say`The market is listed. It takes orders when you set its state to TRADING.`,
    };
  },
});

/** @type {(kind: 'assets' | 'markets', symbol: string) => object} */
export const removal = (kind, symbol) => ({ label: say`Remove`, title: say`Remove ${symbol}`, method: 'DELETE', path: `admin/${kind}/${symbol}`,
  effect: say`This undoes the listing. The exchange rejects it if it was ever used.` });
