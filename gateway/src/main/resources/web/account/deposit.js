// How money gets into the account: an address on a network, play money, or the operator.

import { api, call, newId, own } from '../api.js';
import { choice, numberField, review } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { notify, state } from '../state.js';
import { errorText, t } from '../texts.js';
import { isDemo } from '../trading.js';
import { ask, button, card, code, coins, filters, qrCode } from './frame.js';
import { depositCard } from './wallet.js';

/**
 * @typedef {import('./frame.js').Row} Row
 * @typedef {{assets: string[], asset: string, networks: Row[]}} Choice The asset of a page, among all, with its networks.
 */

/** @type {(query: import('./frame.js').Query) => Promise<Choice>} */
export async function chosenAsset(query) {
  /** @type {Row[][]} */
  const [all, networks] = await Promise.all([call('GET', 'assets'), call('GET', 'networks')]);
  const assets = all.map((each) => each.symbol).sort();
  const asset = [query.asset, state.market?.quote, assets[0]].find((each) => assets.includes(each));
  return { assets, asset, networks: networks.filter((each) => each.asset === asset) };
}

/** @type {import('./frame.js').Page<Choice & {network?: Row, to?: Row, deposits: Row[]}>} */
export const deposit = {
  title: t.deposit,
  isLive: true,
  async load(query) {
    const chosen = await chosenAsset(query);
    const { asset, networks } = chosen;
    const network = networks.find((each) => each.network === query.network) ?? networks[0];
    const to = network?.is_open ? await own.get('user/deposit-address', { asset, network: network.network })
      .then(async (answer) => ({ ...answer, picture: await qrCode(answer.address) }), (error) => ({ problem: errorText(error) })) : undefined;
    return { ...chosen, network, to, deposits: network ? await own.get('user/deposits', { asset }) : [] };
  },
  draw: ({ assets, asset, networks, network, to, deposits }) => (!asset ? card(t.deposit, html`<p>${t.noAssets}</p>`) : [
    card(t.deposit, [
      filters('deposit', choice('asset', t.asset, assets.map((each) => [each]), asset),
        network ? choice('network', t.network, networks.map((each) => [each.network]), network.network) : nothing),
      network ? onNetwork(network, to) : isDemo ? playMoney(asset) : html`<p>${t.depositHelp}</p><p>${code(state.user.id)}</p>`]),
    network ? depositCard(t.recentDeposits, deposits, network.confirmations) : nothing]),
};

/** @param {Row} network @param {Row} [to] */
function onNetwork(network, to) {
  if (!to?.address) {
    return html`<p class="warning">${to?.problem ?? t.networkClosed}</p>`;
  }
  const copy = () => navigator.clipboard.writeText(to.address).then(() => notify(t.copied));
  return html`<div class="beside">${to.picture}<div class="stack">
    <p><small>${t.yourAddress}</small><br><code id="deposit-address">${to.address}</code></p>
    ${navigator.clipboard ? button(t.copy, copy) : nothing}
    ${review([[t.minimumAmount, coins(network.min_deposit, network.asset)], [t.confirmations, number(network.confirmations)]],
    [t.onlyThis(network.asset, network.network)])}</div></div>`;
}

/** @param {string} asset */
function playMoney(asset) {
  const open = () => {
    // One key for each dialog, so that a retry after a lost response is safe.
    const key = newId();
    ask(t.deposit, numberField({ name: 'amount', label: t.amount, unit: asset, isRequired: true }),
      ({ amount }) => api.deposit(asset, amount, key));
  };
  return html`<div>${button(t.addPlayMoney, open)}</div>`;
}
