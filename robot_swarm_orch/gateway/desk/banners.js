// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el, refill } from './dom.js';
import { isStopped } from './head.js';
import { icon } from './icons.js';
import { clockTime, counted } from './wording.js';

/**
 * The banners above every page: who, when, why, and what to do. They always show the present, also
 * during a replay, and go away only when their cause does.
 *
 * @typedef {import('./alerts.js').Alert} Alert
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {Node | string | false | null | undefined} Part
 */

const LINES_MAX = 3;
const NAMES_MAX = 8;

/** @param {string} kind @param {'bad' | 'warn'} state @param {string} title @param {Part[]} lines
 * @param {string} action @param {Part[]} [buttons] */
function banner(kind, state, title, lines, action, buttons = []) {
  return el('div', { className: 'banner', 'data-kind': kind, 'data-state': state },
    icon(kind.endsWith('stop') ? 'stop' : 'warning'),
    el('div', { className: 'words' }, el('strong', {}, title),
      ...lines.map((line) => line && el('p', {}, line)), el('p', { className: 'action' }, action)),
    el('div', { className: 'buttons' }, ...buttons));
}

/** Who, when and why of the oldest few alerts. @param {Desk} desk @param {Alert[]} alerts @param {string} verb */
function origins(desk, alerts, verb) {
  const more = alerts.length - LINES_MAX;
  return [...alerts.slice(-LINES_MAX).reverse().map((alert) => el('span', {},
    alert.robot ? `${alert.robot} ${verb.toLowerCase()} by ` : `${verb} by `,
    el('b', {}, alert.source ?? 'an unknown source'), ` at ${clockTime(alert.raised)}. Reason: `,
    desk.alerts.why(alert) ? el('b', {}, desk.alerts.why(alert)) : 'not given yet',
    alert.acknowledged && `. Acknowledged by ${alert.acknowledged_by}`, '.')),
  more > 0 && el('a', { href: '#/alerts' }, `${more} more`)];
}

/** How many robots report that they have stopped, and which do not. @param {Desk} desk @param {string[]} names */
function confirmations({ present }, names) {
  const missing = names.filter((name) => !present.byName.get(name)?.facts.emergency_stop);
  const more = missing.length > NAMES_MAX ? ` and ${missing.length - NAMES_MAX} more` : '';
  return names.length > 0 && el('span', {},
    `${names.length - missing.length} of ${counted(names.length, 'robot')} confirmed.`,
    missing.length > 0 && el('b', {},
      ` Not confirmed, and may be moving: ${missing.slice(0, NAMES_MAX).join(', ')}${more}.`));
}

/** @param {Desk} desk */
function connection({ link, lostAt }) {
  return !link.isOpen && lostAt > 0 && banner('connection', 'bad', 'Connection lost: this page is not live',
    [`The server has not answered since ${clockTime(lostAt)}. Robots may still be moving.`],
    'In an emergency, use the stop buttons on site. The page reconnects by itself; call IT if it does not.');
}

/** @param {Desk} desk */
function alarm(desk) {
  const { alerts, view } = desk;
  if (!view?.alarm) return false;
  const text = view.alarm;
  const raised = alerts.of('alarm');
  const inside = view.in_escape_routes;
  const routes = view.no_escape_routes ? 'This site has no escape routes defined: robots may block exits.'
    : inside.length ? `Still in escape routes: ${inside.slice(0, 8).join(', ')}${inside.length > 8
      ? ` and ${inside.length - 8} more` : ''}.` : 'No robot is in an escape route.';
  const areas = view.alarm_areas;
  const cause = raised.map((one) => one.operator_cause).join('; ') || text;
  return banner('alarm', 'bad', `Alarm${areas.length ? ` in ${areas.join(', ')}` : ''}: robots clear the escape routes`,
    raised.length ? origins(desk, raised, 'Raised') : [text], `${routes} Follow the emergency plan of the site.`,
    [...alerts.buttons(raised), ...(areas.length ? areas : ['']).map((area) => button(
      `End the alarm${area && ` in ${area}`} …`, () => desk.acts.endAlarm(cause, area), { 'data-needs': 'admin' }))]);
}

/** @param {Desk} desk */
function stops(desk) {
  const { acts, alerts } = desk;
  const all = alerts.of('stop');
  const [fleet, own] = [all.filter((one) => !one.robot), all.filter((one) => one.robot)];
  const robots = [...new Set(own.map((one) => one.robot ?? ''))].reverse();
  const onFloor = [...desk.present.byName.keys()].filter((name) => desk.incidents.byRobot.get(name)?.at !== null);
  const action = 'Check on site that it is safe, then '
    + `${acts.may('admin') ? '' : 'ask an administrator to '}release the stop.`;
  const release = (/** @type {string} */ text, /** @type {string | undefined} */ robot) => button(
    text, () => acts.release(robot), { 'data-needs': 'admin' });
  return [
    // Robots of an earlier release report that they are stopped, but not by whom.
    (fleet.length > 0 || (!all.length && isStopped(desk))) && banner('stop', 'bad', 'Emergency stop of all robots',
      [confirmations(desk, onFloor), ...origins(desk, fleet, 'Stopped')], action,
      [...alerts.buttons(fleet), release('Release the stop …', undefined)]),
    own.length > 0 && banner('robot-stop', 'warn',
      `Emergency stop of ${robots.length > 1 ? `${robots.length} robots` : robots[0]}`,
      [confirmations(desk, robots), ...origins(desk, own, 'Stopped')], action, [...alerts.buttons(own),
        ...robots.slice(0, LINES_MAX).map((robot) => release(`Release ${robot} …`, robot))])];
}

/** @param {Desk} desk */
function control({ alerts, link }) {
  if (!link.isOpen) return false;
  const [down, offline] = [alerts.of('no_quorum'), alerts.of('coordinator_offline')];
  if (down.length) {
    return banner('quorum', 'bad', 'Fleet control is down: robots stop and wait',
      [`Too few coordinators are reachable since ${clockTime(down[0].raised)}. No orders are accepted.`],
      'Call IT to restart the coordinators or repair the network. Robots then move again by themselves; '
      + 'use Stop all to prevent that.', alerts.buttons(down));
  }
  // It stays in the status and the lists once somebody has seen it.
  const unseen = offline.filter((one) => !one.acknowledged);
  return unseen.length > 0 && banner('coordinator', 'warn', unseen.map((one) => one.title).join('. '),
    [`Since ${clockTime(unseen[0].raised)}. ${unseen[0].operator_cause}.`], unseen[0].operator_action,
    alerts.buttons(unseen));
}

/** @param {Desk} desk */
export function showBanners(desk) {
  const banners = [connection(desk), alarm(desk), ...stops(desk), control(desk)]
    .filter((one) => one instanceof HTMLElement);
  const holder = byId('banners', HTMLDivElement);
  const key = banners.map((one) => one.textContent).join() + desk.alerts.changes;
  if (holder.dataset.key === key) return;
  holder.dataset.key = key;
  // Each kind has its own slot, so that a button never changes its meaning under a finger.
  for (const old of holder.querySelectorAll('[data-slot]')) {
    if (!banners.some((one) => one.dataset.kind === old.getAttribute('data-slot'))) old.remove();
  }
  banners.forEach((one, index) => refill(holder.querySelector(`[data-slot=${one.dataset.kind}]`)
    ?? holder.insertBefore(el('div', { 'data-slot': one.dataset.kind, role: 'alert' }), holder.children[index] ?? null),
  [one]));
}
