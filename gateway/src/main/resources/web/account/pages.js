// The pages of the account. The address #/NAME?PARAMETERS selects one. This module is loaded when the first is opened.

import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { changed, state } from '../state.js';
import { errorText, t } from '../texts.js';
import { act, isDemo, logOut, startDemo } from '../trading.js';
import { deposit } from './deposit.js';
import { address, button, card, reload } from './frame.js';
import { keys } from './keys.js';
import { confirm, reset } from './links.js';
import { orders, trades } from './records.js';
import { security } from './security.js';
import { start } from './start.js';
import { fees, reserves, statements } from './statements.js';
import { wallet } from './wallet.js';
import { withdraw } from './withdrawal.js';

/** @type {Record<string, import('./frame.js').Page<any>>} */
const PAGES = { wallet, deposit, withdraw, orders, trades, statements, fees, reserves, security, keys, start, confirm, reset };
/** These are not in the navigation. */
const OF_LINKS = ['confirm', 'reset'];
/** A demo user has no password. */
const OF_PASSWORDS = ['security', 'keys', 'start'];

/** What was last asked for: when one of these changes, the page is loaded. */
let asked = /** @type {unknown[]} */ ([]);
/** @type {{name?: string, user?: unknown, query?: import('./frame.js').Query, data?: unknown, error?: any}} */
let shown = {};

const style = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: new URL('style.css', import.meta.url) });
await new Promise((resolve) => {
  style.onload = style.onerror = resolve;
  document.head.append(style);
});

export function accountPage() {
  const [wanted, parameters] = location.hash.slice(2).split('?');
  const { user } = state;
  const names = Object.keys(PAGES).filter((each) => !user || user.token || !OF_PASSWORDS.includes(each));
  const name = names.includes(wanted) ? wanted : 'wallet';
  const isOpen = name === 'reset' || (name === 'confirm' ? user?.token : user);
  if (isOpen) {
    load(name, Object.fromEntries(new URLSearchParams(parameters)));
  }
  return { title: PAGES[name].title, content: html`<div class="pages">
    <nav aria-label=${t.account}>${names.filter((each) => !OF_LINKS.includes(each)).map((each) => html`<a href=${address(each)}
      aria-current=${each === name ? 'page' : 'false'}>${PAGES[each].title}</a>`)}
      ${isDemo ? [button(t.newDemoUser, () => act(startDemo)), user && !user.token ? logIn() : nothing] : nothing}
      ${user ? button(t.logOut, () => logOut()) : nothing}</nav>
    <main>${isOpen ? content(name) : card(t.account, html`<p>${t.signInHint}</p>`, logIn())}</main></div>` };
}

const logIn = () => button(t.logIn, () => changed({ dialog: { name: 'logIn' } }));

/** @param {string} name @param {import('./frame.js').Query} query */
async function load(name, query) {
  const { user } = state;
  const now = [location.hash, user, state.pageCount, state.visitCount, PAGES[name].isLive && state.paymentCount];
  if (now.some((part, index) => part !== asked[index])) {
    asked = now;
    const result = await PAGES[name].load(query).then((data) => ({ data }), (error) => ({ error }));
    if (asked === now) {
      shown = { name, user, query, ...result };
      changed();
    }
  }
}

/** @param {string} name */
function content(name) {
  const { error, data, query = {} } = shown;
  if (shown.name !== name || shown.user !== state.user) {
    return html`<p class="empty">${t.loading}</p>`;
  }
  if (error?.code === 'FRESH_LOGIN_NEEDED') {
    return card(PAGES[name].title, html`<p>${t.logInAgain}</p>`, logIn());
  }
  return error ? card(PAGES[name].title, html`<p class="problem" role="alert">${errorText(error)}</p>`, button(t.tryAgain, reload))
    : PAGES[name].draw(data, query);
}
