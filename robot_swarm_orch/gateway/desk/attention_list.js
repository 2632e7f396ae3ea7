// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, field, meant, note } from './dom.js';
import { Submission } from './order_ids.js';
import { sentence as errorText } from './pages/order_labels.js';
import { openRecovery } from './pages/recovery_form.js';
import { clockTime, counted, sentence } from './wording.js';

/**
 * The rows of the list of what needs a person, and the buttons of their remedies.
 *
 * @typedef {import('./attention.js').Need} Need
 * @typedef {import('./attention.js').Remedy} Remedy
 * @typedef {import('./desk.js').Desk} Desk
 */

const ROWS_MAX = 100;

/** The rows whose remedy is under way, so that a double click sends one request. @type {Set<string>} */
const busy = new Set();

/** The remedies that have a form of their own.
 * @type {Record<string, (desk: Desk, subject: string, row: Need) => unknown>} */
const DIALOGS = {
  async recover(desk, subject) {
    await desk.incidents.poll.restart();  // the row may be newer than the last poll
    openRecovery(desk, subject);
  },
  release: ({ acts }, robot) => acts.release(robot || undefined),
  end_alarm: ({ acts }, area, row) => acts.endAlarm(row.text || row.title, area),
};

/** @param {Desk} desk @param {import('./attention.js').Input} input */
function fieldOf({ floor }, { field: name, label, type }) {
  const made = field(label, { name, required: true, maxLength: 128, autocomplete: 'off', spellcheck: false,
    list: type === 'place' ? 'known' : null });
  const input = /** @type {HTMLInputElement} */ (made.lastChild);
  input.onchange = () => {
    const typed = input.value.trim();
    input.value = (type === 'place' && meant(typed, [...floor.places.keys()])) || typed;
  };
  return made;
}

/** Ask what the remedy needs, and send it. A refused answer can be corrected.
 * @param {Desk} desk @param {Need} row @param {Remedy} remedy */
async function apply(desk, row, { label, method, path, body, inputs, confirm, dialog, subject_id: subject }) {
  if (dialog) {
    await DIALOGS[dialog]?.(desk, subject, row);
    return;
  }
  const about = [el('p', {}, el('b', {}, row.title), el('br'), row.text), confirm ? el('p', {}, confirm) : ''];
  const fields = inputs.map((input) => fieldOf(desk, input));
  const [problem, submission] = [el('p', { className: 'wrong', role: 'alert' }), new Submission(desk.link)];
  for (;;) {
    const given = confirm || fields.length
      ? await ask(label, [...about, ...fields, problem], label, { isDanger: Boolean(confirm) }) : {};
    if (!given) return;
    const sent = body || fields.length ? { ...body, ...given } : undefined;
    try {
      const told = await (method === 'POST' && path === '/orders' ? submission.send(sent ?? {})
        : desk.link.call(method, path, sent));
      const refused = Object.entries(told?.refused ?? {}).map(([order, why]) => `${order}: ${why}`);
      if (refused.length) note(`Not done for ${counted(refused.length, 'order')}. ${refused[0]}`, true);
      else note(`“${label}” was accepted`);
      return;
    } catch (error) {
      problem.textContent = errorText(error);
      if (fields.length) continue;
      note(problem.textContent, true);
      return;
    }
  }
}

/** @param {Desk} desk @param {Need} row */
function remedyButtons(desk, row) {
  return row.remedies.map((remedy, rank) => button(
    remedy.label + (remedy.dialog || remedy.confirm || remedy.inputs.length ? ' …' : ''), async () => {
      if (busy.has(row.id)) return;
      busy.add(row.id);
      await apply(desk, row, remedy).finally(() => busy.delete(row.id));
    }, { className: rank ? null : 'main', 'data-needs': remedy.role, 'aria-describedby': `need-${row.id}` }));
}

/** Show what a row is about. @param {Desk} desk @param {Need} row */
function show(desk, { subject: { type, name }, kind, order_count: orders, place }) {
  if (type === 'order' && orders > 1) desk.router.go('orders', '~attention');
  else if (type === 'order') desk.choose({ order: name });
  else if (kind === 'queue_full') desk.router.go('orders', '~waiting');
  else if (!(['robot', 'place'].includes(type) && desk.chooseByName(name)) && !desk.chooseByName(place)) {
    desk.router.go('alerts');
  }
}

/** @param {Desk} desk @param {Need} row */
function rowView(desk, row) {
  const alert = desk.alerts.active.find(({ alert_id: id }) => id === row.alert_id);
  const isDenied = row.remedies.length > 0 && !row.remedies.some(({ role }) => desk.acts.may(role));
  const role = row.remedies.some((remedy) => remedy.role === 'operator') ? 'an operator' : 'an administrator';
  return el('li', { 'data-key': row.id, 'data-kind': row.kind, 'data-severity': row.severity },
    el('div', { className: 'title' },
      button(row.title, () => show(desk, row), { className: 'link', id: `need-${row.id}` }),
      el('small', {}, row.severity === 'critical' && el('b', {}, 'Urgent '), clockTime(row.since))),
    el('p', {}, [row.text, sentence(row.action)].filter(Boolean).map(
      (text) => (/[.!?]$/.test(text) ? text : `${text}.`)).join(' ')),
    el('div', { className: 'acts' }, ...row.remedies.length || !alert ? remedyButtons(desk, row)
      : desk.alerts.buttons([alert])),
    isDenied && el('small', {}, `Your role does not allow this. Ask ${role}.`),
    alert?.acknowledged && el('small', {}, `Acknowledged by ${alert.acknowledged_by}`));
}

/** The list. It claims that nothing needs attention only if the gateway says so now. @param {Desk} desk */
export function attentionView(desk) {
  const { isComplete, rows } = desk.attention;
  const state = !desk.link.isOpen ? 'Not connected: this list may be out of date.'
    : !isComplete ? 'Waiting for fleet control: this list may be incomplete.'
      : rows.length > ROWS_MAX ? `${rows.length - ROWS_MAX} more follow when these are resolved.`
        : !rows.length && 'Nothing needs attention.';
  return el('div', { id: 'needs' },
    el('ul', { 'aria-label': 'What needs a person' }, ...rows.slice(0, ROWS_MAX).map((row) => rowView(desk, row))),
    state && el('p', {}, state));
}
