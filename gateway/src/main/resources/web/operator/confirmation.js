// The confirmation dialog, used for every change. It prompts for values, shows them with their effect, and sends the request when
// the operator confirms. The actions are defined in actions.js.

import { openAttempts } from '../attempts.js';
import { numberField, review, valuesOf } from '../controls.js';
import { decimalsOf } from '../decimals.js';
import { repeat } from '../lib/lit-html-3.3.3/directives/repeat.js';
import { html, nothing } from '../lib/lit-html-3.3.3/lit-html.js';
import { number } from '../locale.js';
import { t } from '../texts.js';
import { depositResult } from './actions.js';
import { execute, outcomeOf, problemOf } from './money.js';
import { say } from './say.js';

let page = null;
/** The action under way: `{action, values, isSending}`, and then its outcome. */
let open = null;

/** Enables the actions of these scopes. `draw` renders the page and `read` reloads its data. */
export function offerActions(scopes, draw, read) {
  page = { scopes, draw, read };
  open = null;
}

/** Whether an answer or a correction still needs an approval. */
export const isWaiting = ({ status }) => status === 'Waits for Another Approval';

/** A button for each action that the role allows. The gateway checks the role again. */
export function buttons(...actions) {
  return actions.filter((action) => action && page.scopes.includes(action.scope ?? 'OPERATE')).map((action) => html`<button
    type="button" @click=${() => show({ action, isFilled: !action.fields, values: {} })}>${action.label}</button>`);
}

/** A request whose outcome is not known stays in sight in every view. `finish` does what its view does with the response. */
export const attemptLines = (finish) => html`<div class="attempts" role="status">${openAttempts().map(({ request }) => html`<p>
  <span>${t.stillOpen(request?.label ?? t.earlierRequest)} ${t.safeToRepeat}</span>
  ${request ? buttons({ label: t.tryAgain, title: request.label, scope: 'READ', effect: t.safeToRepeat,
    send: () => execute(request).then((answer) => ({ ...answer, told: finish(request, answer) })),
    result: (answer) => (answer.status === 'Deposited' ? depositResult(answer, answer) : answer.told) }) : nothing}</p>`)}</div>`;

function show(next) {
  open = next;
  page.draw();
}

const close = () => document.querySelector('dialog').close();

async function onFilled(event) {
  event.preventDefault();
  const values = valuesOf(event.target);
  const { fields, check, next } = open.action;
  for (const { name, read } of fields.filter((field) => field.read)) {
    const { value, problem } = read(values);
    if (problem) {
      show({ ...open, problem });
      return;
    }
    values[name] = value;
  }
  const wrong = fields.find(({ name, decimals }) => decimals !== undefined && decimalsOf(values[name].replace(/(\.\d*?)0+$/, '$1')) > decimals);
  const asked = open;
  const following = !wrong && (check?.(values) || next && await Promise.resolve(next(values)).catch(problemOf));
  if (open !== asked) {
    return;
  }
  if (wrong || typeof following === 'string') {
    show({ ...open, problem: following || say`${wrong.label} can have at most ${wrong.decimals} decimals.` });
    return;
  }
  if (open.action.isHarmless) {
    open = { ...open, values };
    send(event).then(() => open && !open.problem && !open.isSending && close());
    return;
  }
  show(following ? { action: following, isFilled: !following.fields, values: {} } : { ...open, isFilled: true, problem: null, values });
  // Do not focus Confirm: a second Enter must not send the request.
  document.querySelector('dialog :is(input, select, button)').focus({ preventScroll: true });
  document.querySelector('dialog form').scrollTo(0, 0);
}

async function send(event) {
  if (open.isSending || event.detail > 1) {
    return;
  }
  const { action, values } = open;
  const given = Object.fromEntries((action.fields ?? []).filter(({ name }) => values[name] !== '')
    .map(({ name, parse = String }) => [name, parse(values[name])]));
  const sent = { ...open, isSending: true, problem: null };
  show(sent);
  const label = [action.title ?? action.label, ...typedLines(open).map((line) => line.join(': '))].join(', ');
  const outcome = await outcomeOf(action.send?.(given) ?? execute({ ...action, label, body: { ...action.body, ...given } }));
  open = open === sent ? { ...sent, ...outcome, isSending: false } : open;
  page.read();
}

function input({ name, label, value = '', choices, shown = String, type = 'text', unit, isOptional, control }) {
  const present = type === 'file' ? '' : String(open.values[name] ?? value ?? '');
  if (control) {
    return control(present);
  }
  if (type === 'number' && !choices) {
    return numberField({ name, label, unit, value: present, isRequired: !isOptional });
  }
  return html`<label class="field">${label}${choices
    ? html`<select name=${name}>${choices.map((choice) => html`<option value=${choice}
      ?selected=${String(choice) === present}>${shown(choice)}</option>`)}</select>`
    : html`<input name=${name} type=${type} value=${present} ?required=${!isOptional} autocomplete="off">`}</label>`;
}

const typedLines = ({ action: { fields = [] }, values }) => fields.filter(({ name, type }) => type !== 'password' && values[name] !== '')
  .map(({ name, label, type, unit = '', shown = String }) => [label, type === 'number' ? `${number(values[name])} ${unit}`.trim() : shown(values[name])]);

function step({ action, isFilled, values, isSending, answer, isProposed }) {
  const { fields = [], effect, warnings, result, next } = action;
  if (answer || isProposed) {
    const told = isProposed || isWaiting(answer)
      ? html`${say`This waits for a second operator, and nothing has changed yet.`} <a href="#/proposals" @click=${close}>${say`Proposals`}</a>`
      : result?.(answer) ?? say`Done.`;
    return html`<form method="dialog"><p role="status">${told}</p>
      <div class="pair"><button type="submit">${say`Close`}</button></div></form>`;
  }
  if (!isFilled) {
    return html`<form @submit=${onFilled}>${action.hint ? html`<p>${action.hint}</p>` : nothing}${repeat(fields, (field) => field, input)}
      <div class="pair"><button type="button" @click=${close}>${say`Cancel`}</button><button type="submit" class="main">${next ? say`Continue` : say`Review`}</button></div></form>`;
  }
  return html`<form>${review([...action.lines ?? [], ...typedLines(open)], [typeof effect === 'function' ? effect(values) : effect])}
    ${warnings?.(values).map((text) => html`<p class="danger">${text}</p>`)}<p>${say`The audit log records this under your name.`}</p>
    <div class="pair"><button type="button" ?disabled=${isSending}
        @click=${fields.length ? () => show({ ...open, isFilled: false }) : close}>${fields.length ? say`Back` : say`Cancel`}</button>
      <button type="button" class="main" aria-disabled=${Boolean(isSending)} aria-busy=${Boolean(isSending)} @click=${send}>${say`Confirm`}</button></div></form>`;
}

export function actionDialog() {
  return open ? html`<dialog aria-labelledby="action" @close=${() => show(null)} @cancel=${(event) => open.isSending && event.preventDefault()}>
    <h2 id="action">${open.action.title ?? open.action.label}</h2>${step(open)}<p class="problem" role="alert">${open.problem}</p></dialog>`
    : nothing;
}
