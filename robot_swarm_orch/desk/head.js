// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, el } from './dom.js';
import { alarmOf } from './fleet.js';

/**
 * The line above the map: who leads, how the fleet does, and the emergency stop.
 *
 * @typedef {import('./desk.js').Desk} Desk
 */

const LEADER_SILENT_S = 3;

/** Whether an emergency stop holds everybody who is heard. @param {Desk} desk */
export function isStopped({ present }) {
  const heard = present.robots.filter((robot) => robot.facts.is_heard);
  return heard.length > 0 && heard.every((robot) => robot.facts.emergency_stop);
}

/** @param {Desk} desk @param {number} now [s, page's clock] @returns {['good' | 'warn' | 'bad', string]} */
function leading({ link, simulation, view, viewAt }, now) {
  if (!link.isOpen) return ['bad', 'gateway offline, reconnecting …'];
  if (!view && simulation.state?.paused) return ['warn', 'leader unknown while paused'];
  if (!view) return ['warn', 'waiting for a leader'];
  if (simulation.timeoutClock(now) - viewAt > LEADER_SILENT_S) {
    return ['warn', 'no leader: robots wait for an election'];
  }
  if (view.alarm) {
    if (view.alarm.endsWith('the site defines no escape routes')) return ['bad', `ALARM: ${view.alarm}`];
    const inside = view.in_escape_routes.length;
    return ['bad', `ALARM: ${view.alarm}; ${inside ? `${inside} still in escape routes` : 'escape routes are clear'}`];
  }
  return ['good', `leader: ${view.leader}`];
}

/** @param {Desk} desk @returns {[number | string, string][]} */
function counted({ orders, present, stalls, view }) {
  const moving = present.robots.filter((robot) => Math.abs(robot.speed) > 0.02 && robot.facts.is_heard).length;
  const alarms = present.robots.filter((robot) => alarmOf(robot)).length + stalls.length;
  const rate = orders.perHour;
  /** @type {[number | string, string][]} */
  const counts = [
    [`${moving} / ${present.robots.length}`, 'moving'], [view?.orders_open ?? '–', 'in progress'],
    [view?.orders_waiting ?? '–', 'waiting'], [view?.orders_done ?? '–', 'done']];
  if (rate) counts.push([rate, 'per hour']);
  if (alarms) counts.push([alarms, alarms > 1 ? 'alarms' : 'alarm']);
  return counts;
}

/** @param {Desk} desk @param {number} now [s, page's clock] */
export function showHead(desk, now) {
  const pill = byId('leader', HTMLParagraphElement);
  const [state, words] = leading(desk, now);
  if (pill.textContent !== words) pill.textContent = words;
  pill.dataset.state = state;
  const counts = counted(desk);
  const list = byId('counts', HTMLUListElement);
  const text = counts.flat().join(' ');
  if (list.dataset.text !== text) {
    list.dataset.text = text;
    list.replaceChildren(...counts.map(([count, word]) => el('li', {}, el('b', {}, count), ` ${word}`)));
  }
  const stop = byId('stop', HTMLButtonElement);
  const alarm = byId('alarm', HTMLButtonElement);
  for (const [button, label] of /** @type {[HTMLButtonElement, string][]} */ ([
    [stop, isStopped(desk) ? 'Release the stop …' : 'Stop all'],
    [alarm, desk.view?.alarm ? 'End the alarm …' : 'Alarm …']])) {
    if (button.textContent !== label) button.textContent = label;
  }
  const known = byId('known', HTMLDataListElement);
  const names = [...desk.present.byName.keys(), ...desk.floor.places.keys()];
  if (known.childElementCount !== names.length) {
    known.replaceChildren(...names.map((value) => el('option', { value })));
  }
}
