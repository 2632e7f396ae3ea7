// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, field, refill, select } from '../dom.js';
import { Poll } from '../poll.js';
import { localText } from '../wording.js';
import { dateTime, exportButtons, failure, labelled, midnight } from './records.js';

/**
 * The audit trail (`#/audit`, or `#/audit/ROBOT`): who did what, when and why. The gateway filters it,
 * since it reaches back further than a page can hold.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('./records.js').AuditRecord} AuditRecord
 */

const CATEGORIES = {
  '': 'All actions', stops: 'Stops and alarms', closures: 'Closures and pauses', robots: 'Robots',
  orders: 'Order changes', stock: 'Stock corrections', site: 'Site changes', rejected: 'Rejected attempts',
  other: 'Other actions', submissions: 'New orders', faults: 'Robot faults', logins: 'Sign-ins',
};
const RANGES = { all: 'Any time', today: 'Today', yesterday: 'Yesterday', week: 'Last 7 days', custom: 'Custom range' };
const PAGE = 50;
const PERIOD_MS = 3000;
const TYPING_MS = 250;
const URGENT = ['stop', 'alarm'];
const TAKES_REASON = ['stop', 'alarm', 'close', 'pause', 'out_of_service', 'manual', 'cancel_order', 'remove_robot'];

/** @param {HTMLElement} root @param {Desk} desk */
export function mount(root, desk) {
  /** Where each page up to the shown one begins; '' is the newest. */
  let pages = [''];
  const poll = new Poll(PERIOD_MS, read);
  let typing = 0;
  const search = el('input', { type: 'search', maxLength: 128, placeholder: 'Name, place or reason', oninput() {
    clearTimeout(typing);
    typing = setTimeout(change, TYPING_MS);
  } });
  const [category, robot, range] = [CATEGORIES, {}, RANGES].map((options) => select(
    Object.entries(options), { onchange: change }));
  const [from, to] = [0, 1].map((days) => el('input', {
    type: 'datetime-local', value: localText(midnight(new Date(desk.fleetTime), days)), onchange: change }));
  const custom = el('span', { className: 'pair', hidden: true }, labelled('From', from), labelled('To', to));
  const warning = el('p', { className: 'warning', role: 'status' });
  const [body, foot] = ['rows', 'paging'].map((className) => el('div', { className }));
  root.append(
    el('div', { className: 'page-head' }, el('h2', {}, 'Audit trail'),
      ...exportButtons(desk.link, () => `/audit/trail/export?${query()}`)),
    el('div', { className: 'table audit' },
      el('div', { className: 'toolbar filters' }, labelled('Search', search), labelled('Show', category),
        labelled('Robot', robot), labelled('Period', range), custom), warning, body, foot));

  function change() {
    pages = [''];
    custom.hidden = range.value !== 'custom';
    poll.restart();
  }

  function query() {
    const now = new Date(desk.fleetTime);
    const [since, until] = {
      today: [midnight(now)], yesterday: [midnight(now, -1), midnight(now)], week: [midnight(now, -6)],
      custom: [from, to].map((input) => (input.value ? new Date(input.value) : null)),
    }[range.value] ?? [];
    return new URLSearchParams(Object.entries({
      search: search.value.trim(), category: category.value, robot: robot.value,
      since: since?.toISOString() ?? '', until: until?.toISOString() ?? '' }).filter(([, value]) => value));
  }

  /** @param {() => boolean} isCurrent */
  async function read(isCurrent) {
    const before = pages[pages.length - 1];
    /** @type {{records: AuditRecord[], next: string | null, warning: string}} */
    const trail = await desk.link.get(`/audit/trail?${query()}&limit=${PAGE}${before && `&before=${before}`}`).catch(
      (error) => ({ records: [], next: null, warning: failure(error) }));
    if (!isCurrent()) return;
    const none = trail.next ? 'Nothing matches among these actions. Choose Older to search on.'
      : String(query()) ? 'No action matches these filters.' : 'No actions are recorded yet.';
    warning.textContent = trail.warning;
    refill(body, [trail.records.length ? table(trail.records)
      : !trail.warning && el('p', { className: 'empty' }, none)]);
    /** @param {string} text @param {string[] | null} others */
    const turn = (text, others) => button(text, () => {
      pages = others ?? pages;
      poll.restart();
    }, { disabled: !others });
    refill(foot, before || trail.next ? [el('span', {}, `Page ${pages.length}`),
      turn('Newer', before ? pages.slice(0, -1) : null),
      turn('Older', trail.next ? [...pages, trail.next] : null)] : []);
  }

  /** @param {AuditRecord[]} records */
  function table(records) {
    const titles = ['When', 'Who', 'What', 'Why'];
    return el('table', {}, el('caption', { className: 'unseen' }, 'Actions, newest first'),
      el('thead', {}, el('tr', {}, ...titles.map((title) => el('th', { scope: 'col' }, title)))),
      el('tbody', {}, ...records.map((record) => el(
        'tr', { 'data-state': URGENT.includes(record.action) ? 'bad' : null },
        ...[dateTime(record.time), record.who || (record.action === 'release' ? 'Not recorded' : 'System'),
          record.operator_text || record.text, record.reason || reasonButton(record),
        ].map((cell, at) => el('td', { 'data-title': titles[at] }, cell))))));
  }

  /** @param {AuditRecord} record */
  function reasonButton({ action, record, stop, text }) {
    return TAKES_REASON.includes(action) && Boolean(record ?? stop) && button('Add reason', async () => {
      const given = await ask('Add a reason', [el('p', {}, text), field('Reason', {
        name: 'reason', required: true, maxLength: 128, pattern: '.*\\S.*', autocomplete: 'off' })], 'Save');
      if (given && await desk.acts.act('', '/audit/reasons', { ...record ? { record } : { stop }, ...given })) {
        poll.restart();
      }
    }, { className: 'link', 'data-needs': 'operator' });
  }

  /** @param {string} chosen */
  function listRobots(chosen) {
    const names = [...new Set(['', chosen, ...desk.present.byName.keys()])];
    if (names.length !== robot.length || !names.includes(robot.value) || robot.value !== chosen) {
      robot.replaceChildren(...names.sort((a, b) => a.localeCompare(b, undefined, { numeric: true })).map(
        (value) => el('option', { value }, value || 'Any robot')));
      robot.value = chosen;
    }
  }

  return {
    show(/** @type {string[]} */ [name = '']) {
      listRobots(name);
      change();
    },
    hide() {},
    update() {
      listRobots(robot.value);
      if (!search.value) poll.update();  // a search may read the whole trail
    },
  };
}
