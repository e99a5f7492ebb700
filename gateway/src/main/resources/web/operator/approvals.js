// The setting for strict controls, and what waits for a second operator.

import { review } from '../controls.js';
import { html } from '../lib/lit-html-3.3.3/lit-html.js';
import { moment, number } from '../locale.js';
import { nameOf } from './actions.js';
import { buttons } from './confirmation.js';
import { HOLDS } from './holds.js';
import { get, panel, status } from './panel.js';
import { parseRequest, requestInWords } from './requests.js';
import { say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** Further users are shown by their ids, until later refreshes have read their names. */
const NAMES_PER_REFRESH = 10;

/** @type {Map<string, string>} */
const userNames = new Map();

async function readProposals() {
  /** @type {Row[]} */
  const rows = await get('admin/proposals');
  const unknown = new Set(rows.filter((row) => !row.payment && !row.affected_position).flatMap((row) => parseRequest(row.proposed_request).userIds).filter((id) => !userNames.has(id)));
  for (const id of [...unknown].slice(0, NAMES_PER_REFRESH)) {
    userNames.set(id, await get(`/overview/users/${encodeURIComponent(id)}`).then(nameOf, () => id));
  }
  const present = rows.length ? await readPresentValues() : undefined;
  return rows.map((row) => ({ ...row, ...proposalInWords(row, present) }));
}

/** @type {(row: Row, present?: Map<string, Row>) => ReturnType<typeof requestInWords>} */
function proposalInWords({ proposed_request: request, payment, affected_position: position, deficit, affected_customers: payers }, present) {
  const names = position ? new Map([[position.user_id, nameOf(position)]]) : userNames;
  const { sentence, lines } = requestInWords(request, names, present, payment);
  return { sentence, lines: [...lines, ...position ? [positionLine(request, position)] : [], ...payers ? deficitLines(deficit, payers) : []] };
}

/** @type {(request: string, position: Row) => [string, unknown]} */
function positionLine(request, { position_quantity: now }) {
  const seen = new Map(parseRequest(request).fields).get('position_quantity') ?? now;
  return [say`Position`, Number(seen) === Number(now) ? number(now) : say`${number(seen)} (now ${number(now)})`];
}

/** @type {(deficit: string, payers: Row) => [string, unknown][]} */
function deficitLines(deficit, { asset, customer_count: count, futures_balance: all, largest_holders: largest }) {
  const money = (/** @type {string} */ quantity) => `${number(quantity)} ${asset}`;
  return [[say`Amount`, money(deficit)], [say`Taken from`, say`all futures wallets in ${asset}, also later ones`],
    [say`Customers with money in them`, `${number(count)} (${money(all)})`],
    [say`Largest of them`, largest.map((/** @type {Row} */ each) => html`${nameOf(each)}: ${money(each.futures_balance)}<br>`)]];
}

/** The settings that a proposal can change, by the beginning of its path. @returns {Promise<Map<string, Row>>} */
async function readPresentValues() {
  const [markets, { perpetuals }, limits, banks, levels] = await Promise.all([get('markets', { with_perpetuals: true }),
    get('admin/perpetuals'), get('admin/withdrawal-limits'), get('admin/banks'), get('levels')]);
  const ofAsset = (/** @type {Row} */ { asset }) => [`assets/${asset}`,
    Object.assign({}, ...[...limits, ...banks].filter((each) => each.asset === asset))];
  return new Map([...markets.map((/** @type {Row} */ row) => [`markets/${row.symbol}`, row]),
    ...perpetuals.map((/** @type {Row} */ row) => [`perpetuals/${row.symbol}`, { ...row, ...row.terms }]),
    ...[...limits, ...banks].map(ofAsset), ...levels.map((/** @type {Row} */ row) => [`levels/${row.level}`, row])]);
}

/** An operator agrees to a proposal by sending its request again. @param {Row} row */
export function approvalOf(row) {
  const { sentence, lines } = row.lines ? row : proposalInWords(row);
  const { method, path } = parseRequest(row.proposed_request);
  const amount = row.payment ? `: ${number(row.payment.quantity)} ${row.payment.asset}` : '';
  return row.may_approve && { label: say`Approve`, title: sentence + amount, lines, method, path: path.replace('/api/v1/', ''),
    scope: row.proposal_type === 'DEPOSIT' ? 'CUSTODY' : 'OPERATE',
    effect: say`It is executed at once, unless you have proposed it and it is not due yet.`,
    result: (/** @type {Row} */ response) => (response.password ? `${say`The new password is shown only now:`} ${response.password}` : null) };
}

/** @param {Row} row */
function actions(row) {
  return buttons(approvalOf(row),
    { label: say`Discard`, title: row.sentence, lines: row.lines, method: 'DELETE', path: `admin/proposals/${row.proposal_id}`,
      effect: say`The proposal ends, and nothing is executed.` });
}

/** @type {import('./panel.js').View<[Row, Row[], Row[]]>} */
export const proposals = {
  title: say`Proposals`,
  read: () => Promise.all([get('admin/controls'), readProposals(), get('/overview/operators')]),
  draw: ([controls, rows, operators]) => [
    panel(say`Strict controls`, [controls], { State: (row) => status(row.is_strict, row.is_strict ? say`on` : say`off`) },
      buttons({ label: controls.is_strict ? say`Turn off` : say`Turn on`, path: 'admin/controls', body: { is_strict: !controls.is_strict },
        effect: say`Under strict controls, loosening a control needs a second operator or a delay of 24 hours.` })),
    panel(say`Proposals`, rows, { Proposed: (row) => moment(row.timestamp),
      Name: (row) => operators.find((each) => each.user_id === row.proposed_by)?.username ?? row.proposed_by,
      Request: (row) => html`<b>${row.sentence}</b>${review(row.lines)}${row.hold_reason ? status(false, HOLDS[row.hold_reason]) : ''}`,
      Due: (row) => (row.due ? moment(row.due) : null), Actions: actions },
    undefined, (row) => `${row.proposed_by} ${row.proposed_request}`),
  ],
};
