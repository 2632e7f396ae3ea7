// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, lasting, refill, select } from '../dom.js';
import { clockTime } from '../wording.js';
import { Table } from './table.js';

/** The active alerts and their history. @typedef {import('../alerts.js').Alert} Alert */

/** @param {HTMLElement} root @param {import('../desk.js').Desk} desk */
export function mount(root, desk) {
  const { alerts, link } = desk;
  /** @type {Alert[]} */
  let rows = [];
  let readFor = -1;
  const show = select([['all', 'Active and ended'], ['active', 'Active'], ['new', 'Not acknowledged']],
    { 'aria-label': 'Show', onchange: () => draw() });
  const tiles = el('ul', { className: 'tiles' });
  const trouble = el('p', { className: 'sheet', hidden: true },
    'The server cannot save the history: recent entries will be lost if it restarts. Call IT.');
  const seconds = (/** @type {Alert} */ { raised, ended }) => (
    (ended ? Date.parse(ended) : Date.now()) - Date.parse(raised)) / 1000;
  const state = (/** @type {Alert} */ { ended, severity }) => !ended && (severity === 'critical' ? 'bad' : 'warn');
  const label = (/** @type {Alert} */ alert) => ({ bad: 'Critical', warn: 'Warning', '': 'Ended' })[state(alert) || ''];
  /** @type {Table<Alert>} */
  const table = new Table({
    caption: 'alerts', empty: 'No alerts.', key: (alert) => alert.alert_id, state, tools: [show],
    columns: [
      { title: 'State', value: label,
        cell: (alert) => el('span', { className: 'pill', 'data-state': state(alert) || null }, label(alert)) },
      { title: 'Alert', value: (alert) => alert.title, text: (alert) => `${alert.title} ${alerts.why(alert)}`,
        cell: (alert) => el('div', {},
          el('b', {}, alert.title), alerts.why(alert) && el('div', {}, alerts.why(alert)),
          !alert.ended && el('div', { className: 'faint' }, alerts.action(alert), ' ', alert.robot && button(
            'Show on map', () => desk.chooseByName(alert.robot), { className: 'link' }))) },
      { title: 'By', value: (alert) => alert.source },
      { title: 'Raised', value: (alert) => alert.raised, text: (alert) => clockTime(alert.raised),
        cell: (alert) => el('span', { className: 'nowrap' }, clockTime(alert.raised)) },
      { title: 'Duration', value: seconds, text: () => '', cell: (alert) => lasting(seconds(alert)), isNumber: true },
      { title: 'Response', value: (alert) => alert.acknowledged_by,
        cell: (alert) => el('div', { className: 'toolbar' },
          alert.acknowledged && `Acknowledged by ${alert.acknowledged_by} at ${clockTime(alert.acknowledged)}`,
          !alert.ended && desk.incidents.button(desk.incidents.of(alert.robot)), ...alerts.buttons([alert])) },
    ],
  });
  const unseen = () => table.matching.filter((alert) => !alert.acknowledged);
  const all = button('Acknowledge all', () => alerts.acknowledge(unseen()), { 'data-needs': 'operator' });
  root.append(el('div', { className: 'page-head' }, el('h2', {}, 'Alerts'), all), trouble, tiles, table.element);

  function draw() {
    const active = rows.filter((alert) => !alert.ended);
    const fresh = rows.filter((alert) => !alert.acknowledged);
    table.setRows({ active, new: fresh }[show.value] ?? [...active, ...rows.filter((alert) => alert.ended)]);
    all.hidden = !unseen().length;
    const critical = active.filter((alert) => alert.severity === 'critical').length;
    const today = rows.filter((alert) => new Date(alert.raised).toDateString() === new Date().toDateString());
    refill(tiles, [[critical, 'critical'], [active.length - critical, 'warnings'], [fresh.length, 'not acknowledged'],
      [today.length, 'raised today']].map(([count, words]) => el('li', {}, el('b', {}, count), words)));
  }

  async function update() {
    if (readFor !== alerts.changes && link.isOpen) {
      const changes = readFor = alerts.changes;
      const told = await link.get('/alerts?ended=true').catch(() => null);
      if (changes !== readFor) return;
      if (told) [rows, trouble.hidden] = [told.alerts, told.is_stored];
      else readFor = -1;
    }
    draw();
  }

  return { show: update, update, hide() {} };
}
