// The pages that the links in emails open. Neither acts by itself, because mail filters open links too.

import { api, own } from '../api.js';
import { newPasswordField } from '../dialogs.js';
import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { notify } from '../state.js';
import { t } from '../texts.js';
import { logOut } from '../trading.js';
import { address, ask, button, card } from './frame.js';

/** @type {(title: string, open: (query: import('./frame.js').Query) => void) => import('./frame.js').Page<void>} */
const page = (title, open) => ({
  title,
  load: async (query) => open(query),
  draw: (_, query) => card(title, html`<p>${query.user}</p>`, button(title, () => open(query))),
});

export const confirm = page(t.confirmAddress, ({ user, code }) => ask(t.confirmAddress, html`<p>${t.username}: ${user}</p>`, async () => {
  await own.post('user/mail/confirm', { mail_code: code });
  notify(t.addressConfirmed);
  location.replace(address('start'));
}));

export const reset = page(t.changePassword, ({ user, code }) => ask(t.changePassword, html`
  <label class="field">${t.username}<input readonly autocomplete="username" .value=${user}></label>${newPasswordField()}`,
async ({ newPassword }) => {
  await api.resetPassword({ username: user, mail_code: code, new_password: newPassword });
  location.replace(address('wallet'));
  await logOut({ notice: t.passwordChanged, dialog: { name: 'logIn' } });
}));
