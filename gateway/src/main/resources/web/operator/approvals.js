// The setting for strict controls, and what waits for a second operator.

import { moment } from '../locale.js';
import { buttons } from './confirmation.js';
import { code, get, panel, status } from './panel.js';
import { say } from './say.js';

/** @typedef {import('./panel.js').Row} Row */

/** The actions for a proposal. An operator agrees by sending its request again. */
function actions(/** @type {Row} */ row) {
  const [method, path] = row.proposed_request.split(' ');
  return buttons(
    { label: say`Approve`, title: row.proposed_request, method, path, scope: row.proposal_type === 'DEPOSIT' ? 'CUSTODY' : 'OPERATE',
      effect: say`It is executed at once, unless you have proposed it and it is not due yet.`,
      result: (/** @type {Row} */ answer) => (answer.password ? `${say`The new password is shown only now:`} ${answer.password}` : null) },
    { label: say`Discard`, title: row.proposed_request, method: 'DELETE', path: `admin/proposals/${row.proposal_id}`,
      effect: say`The proposal ends, and nothing is executed.` });
}

/** @type {import('./panel.js').View<[Row, Row[], Row[]]>} */
export const proposals = {
  title: say`Proposals`,
  read: () => Promise.all([get('admin/controls'), get('admin/proposals'), get('/overview/operators')]),
  draw: ([controls, rows, operators]) => [
    panel(say`Strict controls`, [controls], { State: (row) => status(row.is_strict, row.is_strict ? say`on` : say`off`) },
      buttons({ label: controls.is_strict ? say`Turn off` : say`Turn on`, path: 'admin/controls', body: { is_strict: !controls.is_strict },
        effect: say`Under strict controls, loosening a control needs a second operator or a delay of 24 hours.` })),
    panel(say`Proposals`, rows, { Proposed: (row) => moment(row.timestamp),
      Name: (row) => operators.find((each) => each.user_id === row.proposed_by)?.username ?? row.proposed_by,
      Request: code('proposed_request'), Due: (row) => (row.due ? moment(row.due) : null), Actions: actions },
    undefined, (row) => `${row.proposed_by} ${row.proposed_request}`),
  ],
};
