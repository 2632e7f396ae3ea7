// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, refill } from '../dom.js';
import { Poll } from '../poll.js';
import { GROUPS } from '../robot_states.js';
import { orderLink } from './order_labels.js';
import { isOutOfService } from './out_of_service.js';

import { batteryOf, placeOf, RobotPage, serviceButton, statePill } from './robots_detail.js';
import { orderOf, stateOf } from './robot_state.js';
import { Table } from './table.js';

/**
 * All robots in a table (`#/robots`), and the page of one (`#/robots/NAME`).
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {{robot: import('../fleet.js').Robot, state: import('./robot_state.js').State, place: string,
 *   order: string}} Row
 */

const REASONS_PERIOD_MS = 20e3;
const REASON_LOGGED_MS = 1500;  // a reason is logged just after its command

/** @param {HTMLElement} root @param {Desk} desk */
export function mount(root, desk) {
  /** Who took each robot out of service, and why. @type {Map<string, import('./records.js').AuditRecord>} */
  const reasons = new Map();
  const reasonOf = (/** @type {Row} */ { robot }) => (
    isOutOfService(desk, robot) && reasons.get(robot.name)?.reason) || '';
  /** @type {Table<Row>} */
  const table = new Table({
    caption: 'robots', key: ({ robot }) => robot.name, sortBy: 'Robot', pageSize: 100,
    state: ({ robot, state }) => desk.attention.robots.has(robot.name) && (state.tone === 'bad' ? 'bad' : 'warn'),
    columns: [
      { title: 'Robot', value: ({ robot }) => robot.name,
        cell: ({ robot }) => el('a', { href: `#/robots/${robot.name}` }, robot.name) },
      { title: 'State', value: ({ state }) => state.label, text: (row) => `${row.state.label} ${reasonOf(row)}`,
        cell: (row) => el('span', {}, statePill(row.state), ' ', el('span', { className: 'faint' }, reasonOf(row))) },
      { title: 'Battery', value: ({ robot }) => robot.facts.battery, text: () => '',
        cell: ({ robot }) => batteryOf(robot) },
      { title: 'Order', value: ({ order }) => order, cell: ({ order }) => order && orderLink(order) },
      { title: 'Near', value: ({ place }) => place, isMinor: true },
      { title: 'Service', value: ({ robot }) => Number(isOutOfService(desk, robot)), text: () => '',
        cell: ({ robot }) => desk.incidents.button(desk.incidents.of(robot.name)) || serviceButton(desk, robot.name) },
    ],
  });
  const tiles = el('div', { className: 'tiles choices', role: 'group', 'aria-label': 'Show robots by state' });
  const list = el('div', { className: 'robots' },
    el('div', { className: 'page-head' }, el('h2', {}, 'Robots')), tiles, table.element);
  const detail = new RobotPage(desk);
  root.append(list, detail.element);
  let [chosen, drained] = ['', ''];

  const poll = new Poll(REASONS_PERIOD_MS, async () => {
    if (!desk.view?.drained.length) return;
    const trail = await desk.link.get('/audit/trail?category=robots&limit=500').catch(() => null);
    for (const record of trail?.records.reverse() ?? []) {
      if (record.action === 'out_of_service') reasons.set(record.robot, record);
    }
  });

  function update() {
    if (root.querySelector('button:active')) return;  // a row must not move under a click
    if (drained !== String(desk.view?.drained)) {
      drained = String(desk.view?.drained);
      for (const name of reasons.keys()) if (!isOutOfService(desk, name)) reasons.delete(name);
      poll.restart();
      setTimeout(() => poll.restart(), REASON_LOGGED_MS);
    }
    poll.update();
    if (detail.name) {
      detail.update(reasons.get(detail.name));
      return;
    }
    const rows = desk.present.robots.map(
      (robot) => ({ robot, state: stateOf(desk, robot, false), place: placeOf(desk, robot),
        order: orderOf(desk, robot.name)?.order_id ?? '' }));
    const among = (/** @type {string} */ group) => rows.filter(({ robot, state }) => (group === 'attention'
      ? desk.attention.robots.has(robot.name)
      : !group || state.group === group || (group === 'out' && isOutOfService(desk, robot))));
    refill(tiles, Object.entries({ '': 'All robots', ...GROUPS }).map(([group, words]) => {
      const tile = button('', () => {
        chosen = group;
        update();
      }, { 'aria-pressed': group === chosen });
      tile.append(el('b', {}, among(group).length), ` ${words}`);
      return tile;
    }));
    table.options.empty = chosen ? 'No robot is in this state.' : 'No robots have joined the fleet yet.';
    table.setRows(among(chosen));
  }

  return {
    show(/** @type {string[]} */ [name = '']) {
      list.hidden = Boolean(name);
      detail.show(name);
      update();
    },
    hide() {},
    update,
  };
}
