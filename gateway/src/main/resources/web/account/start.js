// Leads a new customer from the registration to the first order.

import { call, own } from '../api.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { changed, state } from '../state.js';
import { t } from '../texts.js';
import { isDemo } from '../trading.js';
import { button, card, linkButton } from './frame.js';
import { addApp, enterMailCode, makeCodes, setMail } from './security.js';

/** @typedef {import('./frame.js').Row} Row */

/** How money gets into this exchange. */
async function depositHint() {
  const [networks, banks] = await Promise.all([call('GET', 'networks'), call('GET', 'banks')]);
  const ways = [networks.length && t.depositWays.coins, banks.length && t.depositWays.bank].filter(Boolean);
  return ways.join(' ') || (isDemo ? t.depositWays.play : t.depositWays.operator);
}

function trade() {
  changed({ isGuided: true, tab: 'trade' });
  location.hash = state.market?.symbol ?? '';
}

/** @type {import('./frame.js').Page<[Row, Row, Row, string, Row[]]>} */
export const start = {
  title: t.firstSteps,
  load: () => Promise.all([own.get('user/mail'), own.get('user/second-factor'), own.get('user/recovery-codes'), depositHint(),
    own.get('orders', { status: 'all', limit: 1 })]),
  draw([mail, factor, codes, howToDeposit, orders]) {
    const steps = [
      mail.has_mail && { title: t.mailAddress, hint: t.mailHint, isDone: mail.mail_address,
        action: [button(t.setMail, setMail), button(t.confirmMail, enterMailCode)] },
      { title: t.authenticatorApp, hint: t.factorHint, isDone: factor.is_set, action: button(t.addFactor, () => addApp(factor)) },
      { title: t.recovery, hint: t.recoveryHint, isDone: codes.has_recovery_codes, action: button(t.createCodes, makeCodes) },
      { title: t.firstDeposit, hint: howToDeposit, isDone: state.own.balances.length, action: linkButton(t.deposit, 'deposit') },
      { title: t.guideTitle, hint: t.firstOrderHint, isDone: orders.length, action: button(t.trade, trade) },
    ].filter(Boolean);
    const next = steps.find((step) => !step.isDone);
    return card(t.firstSteps, html`<ol class="steps">${steps.map((step) => html`<li class=${step.isDone ? 'done' : ''}
      aria-current=${step === next ? 'step' : 'false'}><div><h3>${step.title}</h3><p>${step.isDone ? t.done : step.hint}</p></div>
      ${step.isDone ? nothing : step.action}</li>`)}</ol>`);
  },
};
