// A withdrawal, and the addresses to which one can go.

import { call, own } from '../api.js';
import { assetOption, balance, exact } from '../assets.js';
import { send } from '../attempts.js';
import { choice, numberField, review } from '../controls.js';
import { decimalsOf, parse, shortText } from '../decimals.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';
import { sumOf } from '../numbers.js';
import { changed, notify, state } from '../state.js';
import { t } from '../texts.js';
import { isDemo } from '../trading.js';
import { isImpossible } from './addresses.js';
import { chosenAsset } from './deposit.js';
import { address, ask, button, card, code, coins, filters, reload, rows } from './frame.js';

/**
 * @typedef {import('./frame.js').Row} Row
 * @typedef {import('./deposit.js').Choice & {addresses: Row[], step: string}} Terms
 */

let draft = { asset: '', amount: '', problem: '' };

/** @type {import('./frame.js').Page<Terms>} */
export const withdraw = {
  title: t.withdraw,
  async load(query) {
    const chosen = await chosenAsset(query);
    /** @type {[Row[], Row]} */
    const [saved, terms] = await Promise.all([own.get('user/addresses'), chosen.asset ? call('GET', `assets/${chosen.asset}`) : {}]);
    draft = draft.asset === chosen.asset ? draft : { ...draft, asset: chosen.asset, amount: '', problem: '' };
    return { ...chosen, step: terms.transfer_step,
      addresses: saved.filter((each) => each.asset === chosen.asset && !each.address.startsWith('user:')) };
  },
  draw: (terms, query) => (!terms.asset ? card(t.withdraw, html`<p>${t.noAssets}</p>`)
    : [form(terms, query), state.user.token ? addressCard(terms) : nothing]),
};

/** @param {Partial<typeof draft>} change */
function edit(change) {
  draft = { ...draft, problem: '', ...change };
  changed();
}

/** @type {(amount: string, fee: string) => string} */
const netOf = (amount, fee) => sumOf([amount, `-${fee}`]);

/** @param {Terms} terms @param {import('./frame.js').Query} query */
function form({ assets, asset, networks, bank, addresses, step: assetStep }, query) {
  const usable = addresses.filter((each) => each.usable <= Date.now());
  const to = usable.find((each) => each.address_id === query.to) ?? usable[0];
  const network = networks.find((each) => each.network === to?.network);
  const { withdrawal_fee: fee = '0', min_withdrawal: least = '0', withdrawal_step: step = assetStep } = network ?? bank ?? {};
  const available = state.own.balances.find((/** @type {Row} */ each) => each.asset === asset)?.available ?? '0';
  const scale = Math.max(...[available, least, step, fee].map(decimalsOf));
  const units = (/** @type {string} */ text) => parse(text, scale) ?? 0n;
  const amount = parse(draft.amount, scale);
  const received = amount && amount > units(fee) ? coins(netOf(draft.amount, fee), asset) : '–';
  const problem = () => (!draft.amount ? t.problems.missing : amount === null || amount % units(step) ? t.problems.offGrid(number(step))
    : amount > units(available) ? t.notAvailable : amount < units(least) || amount <= units(fee) ? t.belowMinimum : '');
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    edit({ problem: problem() });
    if (!draft.problem) {
      confirm(asset, to, fee);
    }
  };
  return card(t.withdraw, [
    filters('withdraw', choice('asset', t.asset, assets.map(assetOption), asset), to ? choice('to', t.toAddress,
      usable.map((each) => [each.address_id, [each.name, each.network, each.address].filter(Boolean).join(' · ')]), to.address_id) : nothing),
    !to && !isDemo ? html`<p class="warning">${addresses.length ? t.addressWaits : t.addressFirst}</p>` : html`
    <form class="stack" @submit=${submit}><div class="pair">
      ${numberField({ name: 'amount', label: t.amount, unit: asset, value: draft.amount, onValue: (value) => edit({ amount: value }) })}
      ${button(t.max, () => edit({ amount: shortText(units(available) / units(step) * units(step), scale) }))}</div>
      ${review([[t.available, html`${balance(available, asset)} ${asset}`], [t.minimumAmount, Number(least) ? coins(least, asset) : '–'],
    [t.feeTitle, coins(fee, asset)], [t.youReceive, received]], network && !network.is_open ? [t.networkClosed] : [])}
      <p class="problem" role="alert">${draft.problem}</p><button type="submit" class="main">${t.review}</button></form>`]);
}

/**
 * Shows the terms that the exchange has now, in the form and, if the amount still fits them, in a new review.
 * @param {string} asset @param {Row | undefined} to
 */
async function confirmAgain(asset, to) {
  const { networks, bank } = await chosenAsset({ asset });
  const { withdrawal_fee: fee = '0', min_withdrawal: least = '0' } = networks.find((each) => each.network === to?.network) ?? bank ?? {};
  const notice = t.feeRaised(exact(fee, asset), asset);
  reload();
  if (netOf(draft.amount, least).startsWith('-')) {
    edit({ problem: `${notice} ${t.belowMinimum}` });
  } else {
    confirm(asset, to, fee, [notice]);
  }
}

/** @param {string} asset @param {Row | undefined} to @param {string} fee @param {string[]} notices */
function confirm(asset, to, fee, notices = []) {
  const { amount } = draft;
  const action = async () => {
    try {
      await send({ kind: 'payment', subject: 'withdrawal', label: `${t.transferTypes.WITHDRAWAL}, ${coins(amount, asset)}`, path: 'user/withdraw',
        body: { asset, quantity: amount, address_id: to?.address_id }, seen: { max_fee: fee } });
    } catch (error) {
      if (/** @type {Row} */ (error).code !== 'FEE_CHANGED') {
        throw error;
      }
      await confirmAgain(asset, to).catch(() => Promise.reject(error));
      return;
    }
    edit({ amount: '' });
    notify(t.withdrawn(exact(amount, asset), asset));
    location.hash = address('wallet');
  };
  const lines = [[t.amount, coins(amount, asset)], [t.feeTitle, coins(fee, asset)], [t.youReceive, coins(netOf(amount, fee), asset)], [t.network, to?.network],
    [t.toAddress, code(to?.address)], [to?.network ? t.memo : t.accountHolder, to?.memo]].filter(([, value]) => value);
  changed({ dialog: { name: 'review', lines, warnings: [...notices, ...to ? [to.network ? t.isFinal : t.unchecked] : []], action } });
}

/** @param {Terms} terms */
function addressCard({ asset, networks, bank, addresses }) {
  const add = () => ask(t.saveAddress, html`
    ${networks.length ? choice('network', t.network, networks.map((each) => [each.network])) : nothing}
    <label class="field">${!bank ? t.addressOf(asset) : bank.address_format === 'iban' ? 'IBAN' : t.accountNumber}<input
      name="address" autocomplete="off" spellcheck="false" required maxlength="128"></label>
    ${bank ? html`<label class="field">${t.accountHolder}<input name="memo" autocomplete="name" required maxlength="64"></label>` : nothing}
    ${networks.some((each) => each.has_memo) ? html`<label class="field">${t.memo}<input name="memo" autocomplete="off" maxlength="64"
      placeholder=${t.optional}></label>` : nothing}
    <label class="field">${t.name}<input name="name" autocomplete="off" maxlength="64" placeholder=${t.optional}></label>`,
  async (values) => {
    if (!networks.length && bank?.address_format !== 'text' && isImpossible(asset, values.address.trim())) {
      throw new Error(t.impossibleAddress(asset));
    }
    const given = Object.entries(values).map(([name, value]) => [name, value.trim()]).filter(([, value]) => value);
    await own.post('user/addresses', { asset, ...Object.fromEntries(given) });
  });
  const remove = (/** @type {Row} */ row) => ask(t.remove, html`<p>${code(row.address)}</p>`, () => own.delete(`user/addresses/${row.address_id}`));
  return card(t.savedAddresses, rows({ rows: addresses, key: (row) => row.address_id, empty: t.noAddresses, columns: [
    [t.name, (row) => row.name || null], [t.network, (row) => (bank ? t.bank : row.network)], [t.address, (row) => code(row.address)],
    [bank ? t.accountHolder : t.memo, (row) => row.memo], [t.status, (row) => (row.usable > Date.now() ? t.addressUsable(moment(row.usable)) : t.usable)],
    [t.actions, (row) => button(t.remove, () => remove(row)), 'buttons'],
  ] }), button(t.newAddress, add));
}
