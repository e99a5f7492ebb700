// The ways to log in, and the sessions.

import { api, own } from '../api.js';
import { clientName } from '../clients.js';
import { save } from '../controls.js';
import { codeField, newPasswordField } from '../dialogs.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment } from '../locale.js';
import { createPasskey, hasPasskeys } from '../passkeys.js';
import { t } from '../texts.js';
import { logOutBy } from '../trading.js';
import { ask, button, card, code, copyButton, passwordField, qrCode, rows } from './frame.js';

/** @typedef {import('./frame.js').Row} Row */

/** @param {Row} factor the offer of the exchange */
export async function addApp(factor) {
  ask(t.addFactor, html`<p>${t.scanHint}</p><a href=${factor.uri} aria-label=${t.openApp}>${await qrCode(factor.uri)}</a>
    <label class="field">${t.factorSecret}<input readonly .value=${factor.secret}></label>${codeField()}${passwordField()}`,
  (values) => own.post('user/second-factor', { secret: factor.secret, code: values.code, password: values.password }));
}

export const makeCodes = () => ask(t.createCodes, html`<p>${t.recoveryHint}</p>${passwordField()}`,
  ({ password }) => own.post('user/recovery-codes', { password }),
  (response) => html`<p class="warning">${t.codesOnce}</p>${response.recovery_codes.map(code)}<div class="pair">
    ${copyButton(response.recovery_codes.join('\n'))}${button(t.saveFile, () => save('recovery-codes.txt', [response.recovery_codes.join('\r\n')]))}</div>`);

export const enterMailCode = () => ask(t.confirmMail, html`<p>${t.mailSent}</p>
  <label class="field">${t.mailCode}<input name="mail_code" autocomplete="off" required></label>`,
(values) => own.post('user/mail/confirm', values));

export const setMail = () => ask(t.sendCode, html`<label class="field">${t.mailAddress}<input name="mail_address" type="email"
  autocomplete="email" required></label>${passwordField()}`, async (values) => {
  await own.post('user/mail', values);
  enterMailCode();
});

/** @param {Row} factor says whether the user has an authenticator app */
const addPasskey = (factor) => ask(t.addPasskey, html`<p>${t.passkeyHint}</p>${passwordField()}${factor.is_set ? codeField() : nothing}`,
  (values) => createPasskey({ name: clientName(navigator.userAgent), password: values.password, present_code: values.code }));

function changePassword() {
  ask(t.changePassword, [passwordField(), newPasswordField()], ({ password, newPassword }) =>
    logOutBy(() => own.post('user/password', { password, new_password: newPassword }), { notice: t.passwordChanged }));
}

/** @type {import('./frame.js').Page<[Row, Row, Row[], Row[]]>} */
export const security = {
  title: t.security,
  load: () => Promise.all([own.get('user/mail'), own.get('user/second-factor'), own.get('user/passkeys'), own.get('sessions')]),
  draw: ([mail, factor, passkeys, sessions]) => [
    card(t.password, html`<p>${t.changeHint}</p>`, button(t.changePassword, changePassword)),
    card(t.recovery, html`<p>${t.recoveryHint}</p>`, button(t.createCodes, makeCodes)),
    mail.has_mail ? card(t.mailAddress, html`<p>${mail.mail_address ?? t.mailHint}</p>`,
      [button(t.setMail, setMail), button(t.confirmMail, enterMailCode)]) : nothing,
    card(t.authenticatorApp, html`<p>${factor.is_set ? t.factorOn : t.factorHint}</p>`, factor.is_set
      ? button(t.removeFactor, () => ask(t.removeFactor, codeField(), (values) => api.removeSecondFactor(values.code)))
      : button(t.addFactor, () => addApp(factor))),
    card(t.passkeys, rows({ rows: passkeys, key: (row) => row.passkey_id, empty: hasPasskeys ? t.passkeyHint : t.noPasskeysHere, columns: [
      [t.name, (row) => row.name], [t.used, (row) => (row.used ? moment(row.used) : t.neverUsed)],
      [t.actions, (row) => button(t.remove, () => ask(t.remove, html`<p>${row.name}</p>${passwordField()}`,
        ({ password }) => own.post(`user/passkeys/${row.passkey_id}`, { password }, 'DELETE'))), 'buttons'],
    ] }), hasPasskeys ? button(t.addPasskey, () => addPasskey(factor)) : nothing),
    card(t.sessions, rows({ rows: sessions, key: (row) => row.session_id, empty: '', columns: [
      [t.device, (row) => clientName(row.client)], [t.ipAddress, (row) => row.address], [t.used, (row) => moment(row.used)],
      [t.actions, (row) => button(t.end, () => ask(t.end, html`<p>${clientName(row.client)}, ${row.address}</p>`,
        () => own.delete(`sessions/${row.session_id}`))), 'buttons'],
    ] }), button(t.endSessions, () => ask(t.endSessions, nothing, () => logOutBy(() => own.delete('sessions'))))),
  ],
};
