// Entry point of the operator page: logs in, then polls and renders the view named in the URL.

import { api, call, identify } from '../api.js';
import { resumeAttempts } from '../attempts.js';
import { brand, languageChoice, revealCurrentLink } from '../controls.js';
import { html, nothing, render } from '../lib/lit-html-3.3.3/lit-html.js';
import { language, time } from '../locale.js';
import { t } from '../texts.js';
import { batchResult } from './bank.js';
import { actionDialog, attemptLines, offerActions } from './confirmation.js';
import { problemOf } from './money.js';
import { inWords, say } from './say.js';
import { VIEWS } from './views.js';

const SESSION = 'bourse.operator';
const REFRESH_MS = 3000;
/** An action that is sent again tells its own outcome. */
const LISTENER = { onChange: draw, onOutcome() {} };

let session = null;
/** The most recently loaded data: `{hash, view, query, data, readMs}`. */
let shown = null;
let problem = null;
let needsCode = false;
let readCount = 0;
let timer;
let touchedMs = Date.now();

/** Parses the URL fragment: #view or #view?parameters. Without a slash after the #, a hidden link counts as a skip link. */
function place() {
  const [name, query] = location.hash.replace(/^#\/?/, '').split('?');
  return { view: Object.hasOwn(VIEWS, name) ? VIEWS[name] : VIEWS.today, query: Object.fromEntries(new URLSearchParams(query)) };
}

function enter(next, reason = null) {
  session = next;
  shown = null;
  problem = reason;
  needsCode = false;
  identify(next);
  sessionStorage.setItem(SESSION, JSON.stringify(next));
  offerActions(next?.scopes ?? [], draw, read);
  // The open attempts of a session that has ended by itself stay for the next login of their operator.
  if (next) {
    resumeAttempts(next.user_id, LISTENER);
  }
  read();
}

async function logIn(event) {
  event.preventDefault();
  try {
    const opened = await api.logIn(Object.fromEntries(new FormData(event.target)));
    identify(opened);
    touchedMs = Date.now();
    enter({ ...opened, ...await call('GET', '/overview/role') });
  } catch (error) {
    needsCode = ['CODE_NEEDED', 'WRONG_CODE'].includes(error.code);
    problem = error.code === 'NOT_AUTHENTICATED' ? say`Name or password is wrong.` : problemOf(error);
    draw();
  }
}

async function logOut(reason) {
  await api.logOut().catch(() => {});
  enter(null, reason);
  if (!reason) {
    resumeAttempts(null, LISTENER);
    // Loads the page again, so that no search, customer or result is left for the next operator.
    location.replace(location.pathname);
  }
}

async function read() {
  const count = ++readCount;
  clearTimeout(timer);
  draw();
  if (!session) {
    return;
  }
  // These requests would keep the session of an unattended page open.
  if (Date.now() - touchedMs > session.idle_ms) {
    await logOut(say`The page was not used for a while. Log in again.`);
    return;
  }
  // The address can change before the response arrives, and before the browser reports the change.
  const { hash } = location;
  const { view, query } = place();
  const { data, error } = await view.read(query).then((answer) => ({ data: answer }), (failure) => ({ error: failure }));
  if (count !== readCount) {
    return;
  }
  if (error?.status === 401) {
    enter(null, say`Your session has ended. Log in again.`);
    return;
  }
  problem = error ? problemOf(error) : null;
  shown = error ? shown : { hash, view, query, data, readMs: Date.now() };
  timer = setTimeout(read, REFRESH_MS);
  draw();
}

function logInForm() {
  return html`<main><form class="panel log-in" @submit=${logIn}><h2>${say`Log in as an operator`}</h2>
    <label class="field">${say`Name`}<input name="username" autocomplete="username" required></label>
    <label class="field">${say`Password`}<input name="password" type="password" autocomplete="current-password" required></label>
    ${needsCode ? html`<label class="field">${say`Code`}<input name="code" inputmode="numeric" autocomplete="one-time-code" required></label>`
      : nothing}
    <button type="submit" class="main">${say`Log in`}</button><p class="problem" role="alert">${problem}</p></form></main>`;
}

function content({ view }) {
  // A view stays while its filters are being used, so that nobody types into a field that is gone.
  const isRead = shown?.hash === location.hash || shown?.view === view && document.activeElement?.closest('main form');
  return html`<p class="banner" role="status" ?hidden=${!problem}>${problem} ${isRead ? say`This is the state of ${time(shown.readMs)}.` : ''}</p>
    ${attemptLines(batchResult)}<main>${isRead ? view.draw(shown.data, shown.query) : html`<p class="empty">${t.loading}</p>`}</main>`;
}

function draw() {
  const here = place();
  render(html`<header><img src=${brand.logo} alt="" width="22" height="22"><h1>${brand.name} ${say`Operations`}</h1>
    ${session ? html`<nav>${Object.entries(VIEWS).filter(([, view]) => view.title).map(([name, view]) => html`<a href="#/${name}"
        aria-current=${view === (here.view.parent ?? here.view) ? 'page' : 'false'}>${view.title}</a>`)}</nav>
      <span class="space"></span><a href="#own">${session.username.replace('operator:', '')}<span class="role"> (${inWords(session.role)})</span></a>
      <button type="button" @click=${() => logOut()}>${say`Log out`}</button>` : nothing}</header>
    ${session ? content(here) : logInForm()}<footer><span class="space"></span>${languageChoice()}</footer>${actionDialog()}`, document.body);
  revealCurrentLink();
  document.querySelector('dialog:not([open])')?.showModal();
}

for (const kind of ['pointerdown', 'pointermove', 'keydown']) {
  addEventListener(kind, () => { touchedMs = Date.now(); }, { passive: true });
}
document.documentElement.lang = language;
addEventListener('hashchange', read);
enter(JSON.parse(sessionStorage.getItem(SESSION)));
