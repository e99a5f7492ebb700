// Account dialogs for API keys, security and funds. This module is loaded on first use.

import { api } from './api.js';
import { clientName } from './clients.js';
import { codeField, PASSWORD_LENGTH_MIN, whenSent } from './dialogs.js';
import { html, nothing } from './lib/lit-html-3.3.3.js';
import { moment, number, typed } from './locale.js';
import { createPasskey, hasPasskeys } from './passkeys.js';
import { changed, notify, state } from './state.js';
import { t } from './texts.js';
import { isDemo, logOut, startDemo } from './trading.js';

const SCOPES = ['READ', 'READ,TRADE', 'READ,TRADE,WITHDRAW'];
const KEY_DAYS = [30, 90, 365];

/** `load` fetches the data of a dialog and `body` renders it. */
export const SETTINGS = {
  account: { body: accountForm },
  keys: { load: api.keys, body: keysForm },
  security: { load: readSecurity, body: securityForm },
  recovery: { body: recoveryForm },
  recover: { body: recoverForm },
  deposit: { body: isDemo ? fundsForm : depositHelp },
  // Outside demo mode, a withdrawal requires a saved address.
  withdraw: isDemo ? { body: fundsForm } : { load: externalAddresses, body: withdrawalForm },
};

const show = (name, more) => ({ name, ...more });
const opener = (name, label) => html`<button type="button" @click=${() => changed({ dialog: show(name) })}>${label}</button>`;

function accountForm() {
  const { user } = state;
  return html`
    <p>${t.accountId} <code>${user.id ?? user.userId}</code></p>
    ${user.token ? html`${opener('security', t.security)}${opener('keys', t.keys)}` : nothing}
    ${isDemo ? html`<form @submit=${whenSent(startDemo)}><button type="submit">${t.newDemoUser}</button></form>
      ${opener('logIn', t.logIn)}` : nothing}
    <form @submit=${whenSent(logOut)}><button type="submit">${t.logOut}</button></form>`;
}

/** A line of a list with a button that removes it and shows the list again. */
function entry(text, detail, label, remove, name) {
  return html`<li><span>${text}<br><small>${detail}</small></span>
    <form @submit=${whenSent(remove, () => show(name))}><button type="submit" aria-label=${`${label}: ${text}`}>${label}</button></form></li>`;
}

function keysForm({ data: keys, made }) {
  const create = ({ name, scopes, days, addresses }) =>
    api.createKey({ name: name.trim(), scopes, ...(days && { days: Number(days) }), ...(addresses.trim() && { addresses }) });
  const detail = (key) => [key.scopes.map((scope) => t.scopes[scope] ?? scope).join(', '),
    key.expires ? t.expires(moment(key.expires)) : t.never, ...key.addresses].join(' · ');
  return html`
    ${made ? html`<p class="warning">${t.keyOnce}</p><label class="field">${t.apiKey}<input readonly .value=${made.api_key}></label>
      <label class="field">${t.apiSecret}<input readonly .value=${made.api_secret}></label>` : nothing}
    <ul class="entries">${keys.map((key) => entry(key.name || key.api_key, detail(key), t.revoke, () => api.revokeKey(key.api_key), 'keys'))}</ul>
    <form @submit=${whenSent(create, (key) => show('keys', { made: key }))}>
      <h3>${t.newKey}</h3>
      <label class="field">${t.name}<input name="name" maxlength="64" pattern="[ -~]*" autocomplete="off"></label>
      <label class="field">${t.permissions}<select name="scopes">${SCOPES.map((scopes) => html`<option value=${scopes}
        .selected=${scopes === SCOPES[1]}>${scopes.split(',').map((scope) => t.scopes[scope]).join(', ')}</option>`)}</select></label>
      <label class="field">${t.timeInForce}<select name="days"><option value="">${t.never}</option>
        ${KEY_DAYS.map((days) => html`<option value=${days}>${t.days(days)}</option>`)}</select></label>
      <label class="field">${t.addresses}<input name="addresses" autocomplete="off" placeholder="192.0.2.0/24"></label>
      <button type="submit" class="main">${t.newKey}</button></form>`;
}

async function readSecurity() {
  const [factor, passkeys, sessions] = await Promise.all([api.secondFactor(), api.passkeys(), api.sessions()]);
  const { qrcode } = factor.is_set ? {} : await import('./lib/qrcode-generator-2.0.4.js');
  return { factor, passkeys, sessions, qrcode };
}

function securityForm({ data: { factor, passkeys, sessions, qrcode } }) {
  const changePassword = async ({ password, newPassword }) => {
    await api.changePassword(password, newPassword);
    await logOut();
    notify(t.passwordChanged);
  };
  const endSessions = async () => {
    await api.endSessions();
    await logOut();
  };
  const again = () => show('security');
  return html`
    <h3>${t.passkeys}</h3>
    <ul class="entries">${passkeys.map((passkey) => entry(passkey.name, passkey.used ? t.lastUsed(moment(passkey.used)) : t.neverUsed,
      t.remove, () => api.removePasskey(passkey.passkey_id), 'security'))}</ul>
    ${hasPasskeys ? html`<form @submit=${whenSent(() => createPasskey(clientName(navigator.userAgent)), again)}><p>${t.passkeyHint}</p>
      <button type="submit">${t.addPasskey}</button></form>` : html`<p>${t.noPasskeysHere}</p>`}
    <h3>${t.authenticatorApp}</h3>
    ${factor.is_set ? html`<form @submit=${whenSent(api.removeSecondFactor, again)}><button type="submit">${t.removeFactor}</button></form>` :
      html`<form @submit=${whenSent(({ code }) => api.setSecondFactor(factor.secret, code.trim()), again)}>
        ${qrCode(qrcode, factor.uri)}
        <label class="field">${t.factorSecret}<input readonly .value=${factor.secret}></label>${codeField()}
        <button type="submit">${t.addFactor}</button></form>`}
    <h3>${t.password}</h3>
    <form @submit=${whenSent(changePassword)}>
      <input hidden autocomplete="username" .value=${state.user.name}>
      <label class="field">${t.password}<input name="password" type="password" autocomplete="current-password" required></label>
      ${newPasswordField()}
      <button type="submit">${t.changePassword}</button></form>
    ${opener('recovery', t.recovery)}
    <h3>${t.sessions}</h3>
    <ul class="entries">${sessions.map((session) => entry(`${clientName(session.client)}, ${session.address}`,
      t.lastUsed(moment(session.used)), t.end, () => api.endSession(session.session_id), 'security'))}</ul>
    <form @submit=${whenSent(endSessions)}><button type="submit">${t.endSessions}</button></form>`;
}

function recoveryForm({ codes }) {
  if (codes) {
    return html`<p class="warning">${t.codesOnce}</p><ul class="entries">${codes.map((code) => html`<li><code>${code}</code></li>`)}</ul>`;
  }
  const showCodes = (answer) => show('recovery', { codes: answer.recovery_codes });
  return html`<form @submit=${whenSent(({ password }) => api.recoveryCodes(password), showCodes)}><p>${t.recoveryHint}</p>
    <input hidden autocomplete="username" .value=${state.user.name}>
    <label class="field">${t.password}<input name="password" type="password" autocomplete="current-password" required></label>
    <button type="submit" class="main">${t.createCodes}</button></form>`;
}

function recoverForm() {
  const reset = async ({ username, code, newPassword }) => {
    await api.resetPassword({ username: username.trim(), recovery_code: code.trim(), new_password: newPassword });
    notify(t.passwordChanged);
  };
  return html`<form @submit=${whenSent(reset, () => show('logIn'))}><p>${t.recoverHint}</p>
    <label class="field">${t.username}<input name="username" autocomplete="username" required></label>
    <label class="field">${t.recoveryCode}<input name="code" autocomplete="off" required></label>${newPasswordField()}
    <button type="submit" class="main">${t.changePassword}</button></form>`;
}

function newPasswordField() {
  return html`<label class="field">${t.newPassword}<input name="newPassword" type="password" autocomplete="new-password" required
    minlength=${PASSWORD_LENGTH_MIN} placeholder=${t.passwordHint}></label>`;
}

/** Renders a QR code, and a link for users who have the page open on their phone. */
function qrCode(qrcode, uri) {
  const code = qrcode(0, 'L');
  code.addData(uri);
  code.make();
  const size = code.getModuleCount();
  let path = '';
  for (let row = 0; row < size; row++) {
    for (let column = 0; column < size; column++) {
      path += code.isDark(row, column) ? `M${column} ${row}h1v1h-1z` : '';
    }
  }
  return html`<a class="qr" href=${uri} aria-label=${t.openApp}><svg viewBox=${`-4 -4 ${size + 8} ${size + 8}`} aria-hidden="true"><path
    d=${path}></path></svg></a>`;
}

function depositHelp() {
  return html`<p>${t.depositHelp}</p><p><code>${state.user.id}</code></p>`;
}

function fundsForm({ name, key }) {
  const move = async ({ asset, amount }) => {
    // Each form has one idempotency key, so a retry after a lost response is safe.
    const answer = await api[name](asset, typed(amount), key);
    notify((name === 'deposit' ? t.deposited : t.withdrawn)(number(answer.quantity), asset));
  };
  return html`<form @submit=${whenSent(move)}>${assetField()}
    <label class="field">${t.amount}<input name="amount" inputmode="decimal" autocomplete="off" required></label>
    <button type="submit" class="main">${t[name]}</button></form>`;
}

async function externalAddresses() {
  return (await api.addresses()).filter(({ address }) => !address.startsWith('user:'));
}

function withdrawalForm({ key, data: addresses }) {
  const usableFrom = ({ usable }) => t.addressUsable(moment(usable));
  const move = async ({ address, amount }) => {
    const { asset } = addresses.find((each) => each.address_id === address);
    const answer = await api.withdraw(asset, typed(amount), key, address);
    notify(t.withdrawn(number(answer.quantity), asset));
  };
  const save = async ({ asset, address }) => {
    notify(usableFrom(await api.saveAddress(asset, address.trim())));
  };
  return html`${addresses.length ? html`<form @submit=${whenSent(move)}>
      <label class="field">${t.toAddress}<select name="address" required>${addresses.map((each) =>
        html`<option value=${each.address_id} ?disabled=${each.usable > Date.now()}>${each.asset} ${each.address}
          ${each.usable > Date.now() ? usableFrom(each) : nothing}</option>`)}</select></label>
      <label class="field">${t.amount}<input name="amount" inputmode="decimal" autocomplete="off" required></label>
      <button type="submit" class="main">${t.withdraw}</button></form>` : nothing}
    <form @submit=${whenSent(save, () => show('withdraw', { key }))}>${assetField()}
      <label class="field">${t.newAddress}<input name="address" autocomplete="off" required maxlength="128"></label>
      <button type="submit">${t.save}</button></form>`;
}

function assetField() {
  const assets = [...new Set(state.markets.flatMap((market) => [market.quote, market.base]))];
  return html`<label class="field">${t.asset}<select name="asset">${assets.map((asset) =>
    html`<option>${asset}</option>`)}</select></label>`;
}
