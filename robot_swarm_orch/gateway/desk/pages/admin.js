// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, refill, useStyle } from '../dom.js';
import { Poll } from '../poll.js';
import { SpotField } from '../spot_field.js';
import { clockTime, counted, sentence } from '../wording.js';
import { item } from './admin_parts.js';
import { USERS } from './admin_users.js';

/**
 * The administration page: one sheet for each section.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('./admin_parts.js').Section} Section
 */

const PERIOD_MS = 3000;
const NAMED_MAX = 12;

/** @param {string} text @param {string} state */
const pill = (text, state) => el('span', { className: 'pill', 'data-state': state }, text);
/** @param {...(string | Node)} inside */
const hint = (...inside) => el('p', { className: 'faint' }, ...inside);

/** @type {Section} */
const WAITING = {
  title: 'Robots waiting to be added',
  path: '/admin/waiting-robots',
  draw: ({ robots }, { acts, floor, incidents }, reload) => (robots.length ? robots.map((
    /** @type {any} */ one) => item(
    one.robot, `Reports a position ${one.distance_m.toFixed(1)} m from ${floor.describe(floor.find(one.nearest))}`,
    incidents.button(incidents.of(one.robot)) || button(
      `Add ${one.robot} to fleet …`, () => acts.enrol(one.robot, new SpotField(floor, one.nearest)).then(reload),
      { className: 'main' })))
    : [hint('None. A new robot appears here when it is switched on.')]),
};

/** @param {Desk} desk @param {string} robot */
async function retire({ acts, incidents }, robot) {
  if (!await ask(`Retire ${robot}?`, [el('p', {}, 'It disappears from all lists of robots, and its history is kept. '
    + 'If the robot has a key, revoke that too.')], 'Retire robot', { isDanger: true })) return;
  await acts.act(`${robot} is retired`, `/robots/${robot}/retire`);
  incidents.poll.restart();
}

/** @type {Section} */
const RETIRING = {
  title: 'Retire a robot',
  draw: (_, desk) => [
    hint('Switch the robot off, move it away, and recover it as "Off the lanes". It can then be retired here.'),
    ...[...desk.incidents.byRobot.values()].filter(({ kind, robot }) => (
      ['removed', 'offline', 'awaited'].includes(kind) && !desk.present.byName.get(robot)?.facts.is_heard)).map(
      (one) => item(one.robot, one.text, one.at === null && !one.order_id
        ? button(`Retire ${one.robot} …`, () => retire(desk, one.robot)) : desk.incidents.button(one)))],
};

/** @type {Section} */
const BACKUP = {
  title: 'Last backup',
  path: '/admin/backup',
  draw: ({ time_s: time, archive, size_bytes: size, failure, is_overdue: isOverdue }) => [
    failure && item('Latest attempt', sentence(failure), pill('Failed', 'bad')),
    archive ? item(clockTime(1000 * time), `${archive} (${(size / 2 ** 20).toFixed(2)} MiB)`,
      isOverdue ? pill('Overdue', 'warn') : pill('Checked', 'good'))
      : item('No backup of this server yet', '', pill('Missing', 'warn')),
    isOverdue ? hint('Check that ', el('code', {}, 'swarm-backup.timer'), ' is enabled on the server.')
      : hint('Keep a copy on another machine.')],
};

/** @type {Section} */
const VERSIONS = {
  title: 'Versions',
  path: '/admin/versions',
  draw({ gateway, nodes }) {
    /** @type {Map<string | null, string[]>} */
    const byVersion = new Map([[gateway, []]]);
    for (const { node, version } of nodes) byVersion.set(version, [...byVersion.get(version) ?? [], node.slice(1)]);
    return [...byVersion].map(([version, names]) => item(
      version ?? 'Before 0.3.0', names.slice(0, NAMED_MAX).join(', ')
      + (names.length > NAMED_MAX ? ` and ${counted(names.length - NAMED_MAX, 'other')}` : ''),
      version === gateway ? pill('Same as gateway', 'active') : pill('Differs', 'warn')));
  },
};

const COLUMNS = [[WAITING, USERS, RETIRING], [BACKUP, VERSIONS]];

/** @param {Section} section @param {Desk} desk */
function sheet({ title, path, draw }, desk) {
  const body = el('div', {}, hint('Loading …'));
  /** @type {Poll} */
  const poll = new Poll(path ? PERIOD_MS : 0, async (isCurrent) => {
    const content = await Promise.resolve(path && desk.link.get(path)).then(
      (told) => draw(told, desk, () => poll.restart()), (error) => [hint(`Not available. ${sentence(error.message)}`)]);
    if (isCurrent() && !body.querySelector('button:active')) refill(body, content);
  });
  return { poll, element: el('section', { className: 'sheet', 'aria-label': title }, el('h3', {}, title), body) };
}

/** @param {HTMLElement} root @param {Desk} desk */
export function mount(root, desk) {
  useStyle(new URL('admin.css', import.meta.url));
  const columns = COLUMNS.map((sections) => sections.map((section) => sheet(section, desk)));
  root.append(el('div', { className: 'page-head' }, el('h2', {}, 'Administration'),
    el('a', { href: '#/audit' }, 'Who changed what')));
  root.append(el(
    'div', { className: 'admin' }, ...columns.map((sheets) => el('div', {}, ...sheets.map((one) => one.element)))));
  const update = () => columns.flat().forEach(({ poll }) => poll.update());
  return { show: update, update, hide() {} };
}
