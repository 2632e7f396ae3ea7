// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, el, refill } from './dom.js';

/**
 * The status in the header, the counts above the map, and the number of new alerts.
 *
 * @typedef {import('./desk.js').Desk} Desk
 */

const LEADER_SILENT_S = 3;

/** Whether an emergency stop holds everybody who is heard. @param {Desk} desk */
export function isStopped({ present }) {
  const heard = present.robots.filter((robot) => robot.facts.is_heard);
  return heard.length > 0 && heard.every((robot) => robot.facts.emergency_stop);
}

/** Whether the fleet's status is overdue. @param {Desk} desk @param {number} now [s, page's clock] */
function isOverdue({ simulation, view, viewAt }, now) {
  return view !== null && simulation.timeoutClock(now) - viewAt > LEADER_SILENT_S;
}

/** @param {Desk} desk @param {number} now [s, page's clock] @returns {['good' | 'warn' | 'bad', string]} */
function status(desk, now) {
  const { alerts, link, simulation, view } = desk;
  if (!link.isOpen) return desk.lostAt ? ['bad', 'Not connected'] : ['warn', 'Connecting …'];
  if (view?.alarm) return ['bad', 'Alarm'];
  if (isStopped(desk) || alerts.of('stop').some((alert) => !alert.robot)) return ['bad', 'Stopped'];
  if (alerts.of('no_quorum').length) return ['bad', 'Control down'];
  if (!view) return ['warn', simulation.state?.paused ? 'Paused' : 'Connecting …'];
  if (isOverdue(desk, now)) return ['warn', 'No recent status'];
  if (view.paused.includes('*')) return ['warn', 'Paused'];
  return alerts.of('coordinator_offline').length ? ['warn', 'Coordinator offline'] : ['good', 'Running'];
}

/** The counts of the moment that is shown. @param {Desk} desk @returns {[number | string, string][]} */
function counted({ fleet, orders, past, shownView: view }) {
  const moving = fleet.robots.filter((robot) => Math.abs(robot.speed) > 0.02 && robot.facts.is_heard).length;
  const rate = past.isPast ? null : orders.perHour;
  /** @type {[number | string, string][]} */
  const counts = [
    [`${past.isTold ? '–' : moving} / ${fleet.robots.length}`, 'moving'], [view?.orders_open ?? '–', 'in progress'],
    [view?.orders_waiting ?? '–', 'waiting'], [view?.orders_done ?? '–', 'done']];
  if (rate) counts.push([rate, 'per hour']);
  return counts;
}

/** @param {Desk} desk @param {number} now [s, page's clock] */
export function showHead(desk, now) {
  const pill = byId('leader', HTMLParagraphElement);
  const [state, words] = status(desk, now);
  if (pill.textContent !== words) pill.textContent = words;
  pill.dataset.state = state;
  pill.dataset.control = String(desk.link.isOpen && desk.view !== null && !isOverdue(desk, now));
  document.body.dataset.stale = String(!desk.link.isOpen && desk.lostAt > 0);
  refill(byId('counts', HTMLUListElement), counted(desk).map(
    ([count, word]) => el('li', {}, el('b', {}, count), ` ${word}`)));
  const [attention, needed] = [byId('attention', HTMLButtonElement), desk.attention.rows.length];
  attention.hidden = !needed;
  refill(attention, [new Text(`${needed} ${needed === 1 ? 'needs' : 'need'} a person`)]);
  const link = document.getElementById('nav-alerts');
  const badge = link && (link.querySelector('b') ?? link.appendChild(el('b', { className: 'badge' })));
  const fresh = String(desk.alerts.unacknowledged.length || '');
  if (badge && badge.textContent !== fresh) badge.textContent = fresh;
  const known = byId('known', HTMLDataListElement);
  const names = [...desk.present.byName.keys(), ...desk.floor.places.keys()];
  if (known.childElementCount !== names.length) {
    known.replaceChildren(...names.map((value) => el('option', { value })));
  }
}
