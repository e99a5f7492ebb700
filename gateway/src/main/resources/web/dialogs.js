// The login and amend dialogs. Account dialogs are in settings.js. This module is loaded after the book.

import { api } from './api.js';
import { html, nothing } from './lib/lit-html-3.3.3.js';
import { typed } from './locale.js';
import { hasPasskeys, usePasskey } from './passkeys.js';
import { changed, state } from './state.js';
import { errorText, t } from './texts.js';
import { amend, enterSession, isDemo, startDemo } from './trading.js';

export const PASSWORD_LENGTH_MIN = 8;

const DIALOGS = {
  logIn: { title: () => t.logIn, body: logInForm },
  register: { title: () => t.register, body: logInForm },
  amend: { title: ({ order }) => t.amendTitle(order.order_id), body: amendForm },
};

export function dialog() {
  const { dialog: open } = state;
  return html`<dialog aria-labelledby="dialog-title" @close=${() => changed({ dialog: null })}>
    ${open ? html`<div class="head"><h2 id="dialog-title">${DIALOGS[open.name]?.title(open) ?? t[open.name]}</h2><span class="space"></span>
      <button type="button" class="close" aria-label=${t.close} @click=${close}>×</button></div>
      ${DIALOGS[open.name]?.body(open) ?? settings(open)}<p class="problem" role="alert">${open.problem ?? nothing}</p>` : nothing}</dialog>`;
}

/** Renders an account dialog once its module and data are loaded. */
function settings(open) {
  if (open.body) {
    return open.body(open);
  }
  if (!open.isLoading) {
    open.isLoading = true;
    const show = (change) => state.dialog?.name === open.name && turn(change);
    read(open.name).then(show, (error) => (error.code === 'FRESH_LOGIN_NEEDED'
      ? changed({ dialog: { name: 'logIn', next: open.name, problem: t.logInAgain } }) : show({ problem: errorText(error) })));
  }
  return html`<p>${t.loading}</p>`;
}

async function read(name) {
  const { body, load = () => null } = (await import('./settings.js')).SETTINGS[name];
  return { data: await load(), body };
}

/** Opens or closes the dialog after rendering. The browser traps and restores the focus. */
export function showDialog() {
  const element = document.querySelector('dialog');
  if (state.dialog && !element.open) {
    element.showModal();
  } else if (!state.dialog && element.open) {
    element.close();
  }
}

const close = () => changed({ dialog: null });
/** Changes the open dialog; one that was closed meanwhile stays closed. */
const turn = (change) => changed({ dialog: state.dialog && { ...state.dialog, problem: null, ...change } });

/**
 * Returns a submit handler that runs `action` once and then shows the dialog returned by `next`, if any. On failure the dialog
 * stays open and shows the error.
 */
export function whenSent(action, next = () => null) {
  return async (event) => {
    event.preventDefault();
    if (state.dialog.isSending) {
      return;
    }
    const fields = Object.fromEntries(new FormData(event.target));
    turn({ isSending: true });
    try {
      const result = await action(fields);
      changed({ dialog: state.dialog && next(result) });
    } catch (error) {
      turn({ isSending: false, needsCode: ['CODE_NEEDED', 'WRONG_CODE'].includes(error.code), problem: problemOf(error) });
    }
  };
}

function problemOf(error) {
  if (error instanceof DOMException) {
    return error.name === 'InvalidStateError' ? t.passkeyKnown : t.passkeyNotUsed;
  }
  const isPassword = error.code === 'NOT_AUTHENTICATED' && ['logIn', 'register', 'security', 'recovery'].includes(state.dialog?.name);
  return isPassword ? t.wrongPassword : error.isOpen ? t.requestOpen : errorText(error);
}

async function logIn({ username, password, code }, isNew) {
  const credentials = { username: username.trim(), password, ...(code && { code: code.trim() }) };
  if (isNew) {
    await api.createUser(credentials);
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
  const after = () => (next ? { name: next } : null);
  return html`<form @submit=${whenSent((fields) => logIn(fields, isNew), after)}>
      <label class="field">${t.username}<input name="username" autocomplete="username" required minlength="3" maxlength="64"></label>
      <label class="field">${t.password}<input name="password" type="password" required
        autocomplete=${isNew ? 'new-password' : 'current-password'} minlength=${isNew ? PASSWORD_LENGTH_MIN : 1}
        placeholder=${isNew ? t.passwordHint : ''}></label>
      ${needsCode ? codeField() : nothing}
      <button type="submit" class="main">${isNew ? t.register : t.logIn}</button></form>
    ${hasPasskeys && !isNew ? html`<form @submit=${whenSent(logInWithPasskey, after)}><button type="submit">
      ${t.logInWithPasskey}</button></form>` : nothing}
    <button type="button" class="link" @click=${() => turn({ name: isNew ? 'logIn' : 'register' })}>
      ${isNew ? t.logIn : t.register}</button>
    ${isNew ? nothing : html`<button type="button" class="link" @click=${() => turn({ name: 'recover' })}>${t.recover}</button>`}
    ${isDemo ? html`<form @submit=${whenSent(startDemo)}><button type="submit">${t.newDemoUser}</button></form>` : nothing}`;
}

/** The amend form. It opens from an order's button or by dragging its line. The order changes only on submit. */
function amendForm({ order, price }) {
  const change = async (fields) => {
    const next = {};
    if (fields.price !== order.price) {
      next.price = typed(fields.price);
    }
    if (fields.quantity !== order.quantity) {
      next.quantity = typed(fields.quantity);
    }
    if (Object.keys(next).length) {
      await amend(order, next);
    }
  };
  return html`<form @submit=${whenSent(change)}>
    <label class="field">${t.price}<input name="price" inputmode="decimal" autocomplete="off" .value=${price ?? order.price}></label>
    <label class="field">${t.totalQuantity}<input name="quantity" inputmode="decimal" autocomplete="off" .value=${order.quantity}></label>
    <button type="submit" class="main">${t.amend}</button></form>`;
}

export function codeField() {
  return html`<label class="field">${t.code}<input name="code" inputmode="numeric" autocomplete="one-time-code" required
    maxlength="6"></label>`;
}
