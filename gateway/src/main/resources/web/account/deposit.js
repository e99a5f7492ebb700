// How money gets into the account: an address on a network, a bank transfer, play money, or the operator.

import { call, own } from '../api.js';
import { assetOption } from '../assets.js';
import { send } from '../attempts.js';
import { choice, numberField, review } from '../controls.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { notify, state } from '../state.js';
import { errorText, t } from '../texts.js';
import { isDemo } from '../trading.js';
import { ask, button, card, code, coins, copyButton, filters, qrCode } from './frame.js';
import { depositCard } from './wallet.js';

/**
 * @typedef {import('./frame.js').Row} Row
 * @typedef {{assets: string[], asset: string, networks: Row[], bank?: Row}} Choice The asset of a page, and how it moves.
 */

/** @type {(query: import('./frame.js').Query) => Promise<Choice>} */
export async function chosenAsset(query) {
  /** @type {Row[][]} */
  const [all, networks, banks] = await Promise.all(['assets', 'networks', 'banks'].map((path) => call('GET', path)));
  const assets = all.map((each) => each.symbol).sort();
  const asset = [query.asset, state.market?.quote, assets[0]].find((each) => assets.includes(each));
  return { assets, asset, networks: networks.filter((each) => each.asset === asset), bank: banks.find((each) => each.asset === asset) };
}

/** @type {import('./frame.js').Page<Choice & {network?: Row, to?: Row, deposits: Row[]}>} */
export const deposit = {
  title: t.deposit,
  isLive: true,
  async load(query) {
    const chosen = await chosenAsset(query);
    const { asset, networks } = chosen;
    const network = networks.find((each) => each.network === query.network) ?? networks[0];
    if (!network && chosen.bank) {
      return { ...chosen, to: await own.get('user/bank-details', { asset }).catch((error) => ({ problem: errorText(error) })), deposits: [] };
    }
    const to = network?.is_open ? await own.get('user/deposit-address', { asset, network: network.network })
      .then(async (response) => ({ ...response, picture: await qrCode(response.address) }), (error) => ({ problem: errorText(error) })) : undefined;
    return { ...chosen, network, to, deposits: network ? await own.get('user/deposits', { asset }) : [] };
  },
  draw: ({ assets, asset, networks, network, to, deposits }) => (!asset ? card(t.deposit, html`<p>${t.noAssets}</p>`) : [
    card(t.deposit, [
      filters('deposit', choice('asset', t.asset, assets.map(assetOption), asset),
        network ? choice('network', t.network, networks.map((each) => [each.network]), network.network) : nothing),
      network ? onNetwork(network, to) : to ? byBank(to) : isDemo ? playMoney(asset)
        : html`<p>${t.depositHelp}</p><p>${copyable(state.user.id)}</p>`]),
    network ? depositCard(t.recentDeposits, deposits, network.confirmations) : nothing]),
};

/** @param {Row} network @param {Row} [to] */
function onNetwork(network, to) {
  if (!to?.address) {
    return html`<p class="warning">${to?.problem ?? t.networkClosed}</p>`;
  }
  return html`<div class="beside">${to.picture}<div class="stack">
    <p><small>${t.yourAddress}</small><br><code id="deposit-address">${to.address}</code></p>
    ${copyButton(to.address)}
    ${review([[t.minimumAmount, coins(network.min_deposit, network.asset)], [t.confirmations, number(network.confirmations)]],
    [t.onlyThis(network.asset, network.network)])}</div></div>`;
}

/** @type {(text: string, shown?: string) => unknown} */
const copyable = (text, shown = text) => text && html`${code(shown)} ${copyButton(text)}`;

/** @param {Row} to */
function byBank(to) {
  if (to.problem) {
    return html`<p class="warning">${to.problem}</p>`;
  }
  const grouped = (/** @type {string} */ text) => copyable(text, text.replace(/.{4}(?!$)/g, '$& '));
  const isIban = to.address_format === 'iban';
  /** @type {[string, unknown][]} */
  const lines = [[t.accountHolder, copyable(to.account_holder)], [isIban ? 'IBAN' : t.accountNumber, (isIban ? grouped : copyable)(to.account_number)],
    [isIban ? 'BIC' : t.bankCode, copyable(to.bank_code)], [t.personalReference, grouped(to.personal_reference)],
    [t.minimumAmount, Number(to.min_deposit) && coins(to.min_deposit, to.asset)]];
  return html`<div class="stack bank">${review(lines.filter(([, value]) => value), [t.referenceHint])}<p>${to.instructions}</p></div>`;
}

/** @param {string} asset */
function playMoney(asset) {
  const open = () => ask(t.deposit, numberField({ name: 'amount', label: t.amount, unit: asset, isRequired: true }), async ({ amount }) => {
    await send({ kind: 'payment', subject: 'deposit', label: `${t.transferTypes.DEPOSIT}, ${coins(amount, asset)}`, path: 'user/deposit',
      body: { asset, quantity: amount } });
    notify(t.deposited(number(amount), asset));
  });
  return html`<div>${button(t.addPlayMoney, open)}</div>`;
}
