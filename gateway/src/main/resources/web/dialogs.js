// The dialogs: log-in, amending an order, and the review before something is sent. This module is loaded after the book.

import { api } from './api.js';
import { brand, numberField, review, valuesOf } from './controls.js';
import { html, nothing } from './lib/lit-html-3.3.3/lit-html.js';
import { number } from './locale.js';
import { worth } from './orders.js';
import { hasPasskeys, usePasskey } from './passkeys.js';
import { warningsOf } from './review.js';
import { changed, notify, state } from './state.js';
import { errorText, t } from './texts.js';
import { amend, askFirst, enterSession, isDemo, startDemo } from './trading.js';

const PASSWORD_LENGTH_MIN = 8;
/** A code from a mail is longer than any recovery code. */
const MAIL_CODE_LENGTH_MIN = 60;

/** A dialog has one of these names, or its own `title` and `body`. It closes when an attempt of its `subject` is found done. */
const DIALOGS = {
  logIn: { title: () => t.logIn, body: logInForm },
  register: { title: () => t.register, body: logInForm },
  recover: { title: () => t.recover, body: recoverForm },
  amend: { title: ({ order }) => t.amendTitle(order.order_id), body: amendForm },
  review: { title: () => t.review, body: reviewForm },
};

export function dialog() {
  const { dialog: open } = state;
  return html`<dialog aria-labelledby="dialog-title" aria-busy=${Boolean(open?.isSending)} @close=${onClosed}>
    ${open ? html`<div class="head"><h2 id="dialog-title">${open.title ?? DIALOGS[open.name].title(open)}</h2><span class="space"></span>
      <button type="button" class="close" aria-label=${t.close} @click=${close}>×</button></div>
      ${(open.body ?? DIALOGS[open.name].body)(open)}<p class="problem" role="alert">${open.problem ?? nothing}</p>` : nothing}</dialog>`;
}

/** Opens or closes the dialog after rendering. The browser traps and restores the focus. */
export function showDialog() {
  const element = document.querySelector('dialog');
  if (state.dialog && !element.open) {
    element.showModal();
  } else if (!state.dialog && element.open) {
    isClosedByPage = true;
    element.close();
  }
}

/** The browser reports a close later, when the page may have opened the next dialog. */
let isClosedByPage = false;

function onClosed() {
  if (!isClosedByPage) {
    close();
  }
  isClosedByPage = false;
}

const close = () => changed({ dialog: null });
/** Changes the open dialog; one that was closed meanwhile stays closed. */
const turn = (change) => changed({ dialog: state.dialog && { ...state.dialog, problem: null, ...change } });

/**
 * Returns a submit handler that runs `action` once and then shows the dialog returned by `next`, if any, unless the action has
 * opened another. On failure the dialog stays open and shows the error.
 * @param {(fields: Record<string, string>) => unknown} action
 * @param {(result: any) => unknown} next
 */
export function whenSent(action, next = () => null) {
  return async (event) => {
    event.preventDefault();
    const before = state.dialog;
    if (!before || before.isSending) {
      return;
    }
    const fields = valuesOf(event.target);
    turn({ isSending: true });
    const sending = state.dialog;
    try {
      const result = await action(fields);
      if (!state.dialog || state.dialog === sending) {
        changed({ dialog: next(result) });
      }
    } catch (error) {
      if (error.code === 'FRESH_LOGIN_NEEDED') {
        changed({ dialog: { name: 'logIn', next: before, problem: t.logInAgain } });
      } else if (state.dialog === sending) {
        turn({ isSending: false, needsCode: ['CODE_NEEDED', 'WRONG_CODE'].includes(error.code), problem: problemOf(error, fields) });
      } else if (error.verdict !== 'OPEN') {
        notify(problemOf(error, fields), 'bad');
      }
    }
  };
}

function problemOf(error, fields) {
  if (error instanceof DOMException) {
    return error.name === 'InvalidStateError' ? t.passkeyKnown : t.passkeyNotUsed;
  }
  return error.code === 'NOT_AUTHENTICATED' && fields.password ? t.wrongPassword : errorText(error);
}

async function logIn({ username, password, code }, isNew) {
  const credentials = { username: username.trim(), password, ...(code && { code: code.trim() }) };
  if (isNew) {
    await api.createUser({ ...credentials, with_key: false });
  }
  enterSession(await api.logIn(credentials).catch(async (error) => {
    if (error.code !== 'PASSKEY_NEEDED' || !hasPasskeys) {
      throw error;
    }
    return api.logIn({ ...credentials, ...await usePasskey(error.answer.passkey_options) });
  }), isNew);
}

const logInWithPasskey = async () => enterSession(await api.logIn(await usePasskey(await api.logInOptions())));

function logInForm({ name, needsCode, next }) {
  const isNew = name === 'register';
  const after = () => next ?? null;
  return html`<form @submit=${whenSent((fields) => logIn(fields, isNew), after)}>
      <label class="field">${isNew ? t.username : t.nameOrMail}<input name="username" autocomplete="username" required
        maxlength=${isNew ? 64 : 254}></label>
      <label class="field">${t.password}<input name="password" type="password" required
        autocomplete=${isNew ? 'new-password' : 'current-password'} minlength=${isNew ? PASSWORD_LENGTH_MIN : 1}
        placeholder=${isNew ? t.passwordHint : ''}></label>
      ${needsCode ? codeField() : nothing}
      ${isNew && brand.terms ? html`<label class="check"><input type="checkbox" required><a href=${brand.terms} target="_blank"
        rel="noopener">${t.acceptTerms}</a></label>` : nothing}
      <button type="submit" class="main">${isNew ? t.register : t.logIn}</button></form>
    ${hasPasskeys && !isNew ? html`<form @submit=${whenSent(logInWithPasskey, after)}><button type="submit">
      ${t.logInWithPasskey}</button></form>` : nothing}
    <button type="button" class="link" @click=${() => turn({ name: isNew ? 'logIn' : 'register' })}>
      ${isNew ? t.logIn : t.register}</button>
    ${isNew ? nothing : html`<button type="button" class="link" @click=${() => turn({ name: 'recover' })}>${t.recover}</button>`}
    ${isDemo ? html`<form @submit=${whenSent(startDemo)}><button type="submit">${t.newDemoUser}</button></form>` : nothing}`;
}

function recoverForm() {
  const reset = async ({ username, code, newPassword }) => {
    const kind = code.length < MAIL_CODE_LENGTH_MIN ? 'recovery_code' : 'mail_code';
    await api.resetPassword({ username: username.trim(), [kind]: code.trim(), new_password: newPassword });
    notify(t.passwordChanged);
  };
  const mail = ({ target: { form } }) => form.elements.username.reportValidity() && api.mailResetCode(form.elements.username.value.trim())
    .then(() => turn({ isMailed: true }), (error) => turn({ problem: errorText(error) }));
  return html`<form @submit=${whenSent(reset, () => ({ name: 'logIn' }))}><p>${state.dialog.isMailed ? t.resetMailed : t.recoverHint}</p>
    <label class="field">${t.nameOrMail}<input name="username" autocomplete="username" required></label>
    <button type="button" @click=${mail}>${t.sendCode}</button>
    <label class="field">${t.recoveryCode}<input name="code" autocomplete="off" required></label>${newPasswordField()}
    <button type="submit" class="main">${t.changePassword}</button></form>`;
}

/** The amend form. It opens from an order's button or by dragging its line. The order changes only on submit. */
function amendForm({ order, price }) {
  const market = state.markets.find((each) => each.symbol === order.market);
  const change = async (fields) => {
    const next = Object.fromEntries(Object.entries(fields).filter(([name, value]) => value !== order[name]));
    const send = async () => Object.keys(next).length && amend(order, next);
    const found = next.price ? warningsOf({ side: order.side, price: next.price }, await pricesOf(market)) : [];
    if (!askFirst({ ...order, ...fields }, found.length && `${number(worth(fields.quantity, fields.price))} ${market.quote}`, found, send)) {
      await send();
    }
  };
  return html`<form @submit=${whenSent(change)}>
    ${numberField({ name: 'price', label: t.price, unit: market.quote, value: price ?? order.price, isRequired: true })}
    ${numberField({ name: 'quantity', label: t.totalQuantity, unit: market.base, value: order.quantity, isRequired: true })}
    <button type="submit" class="main">${t.amend}</button></form>`;
}

/** The order may be in another market than the one on the screen. */
async function pricesOf(market) {
  const [{ bids, asks }, [last]] = await Promise.all([api.depth(market.symbol, 1), api.trades(market.symbol, 1)]);
  return { bid: bids[0]?.[0], ask: asks[0]?.[0], last: last?.price, isAuction: market.state === 'AUCTION' };
}

/** Confirm does not get the focus, and ignores the end of a double click. */
function reviewForm({ lines, warnings, action }) {
  return html`<form @submit=${whenSent(action)}>${review(lines, warnings)}<div class="pair">
    <button type="button" @click=${close}>${t.back}</button>
    <button type="submit" class="main" @click=${(event) => event.detail > 1 && event.preventDefault()}>${t.confirm}</button></div></form>`;
}

export function codeField() {
  return html`<label class="field">${t.code}<input name="code" inputmode="numeric" autocomplete="one-time-code" required></label>`;
}

export function newPasswordField() {
  return html`<label class="field">${t.newPassword}<input name="newPassword" type="password" autocomplete="new-password" required
    minlength=${PASSWORD_LENGTH_MIN} placeholder=${t.passwordHint}></label>`;
}
