// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button } from './dom.js';
import { returnToService } from './pages/out_of_service.js';

/**
 * The buttons that mend what keeps a robot or an order: one entry for each kind of cause that
 * somebody at the desk can do something about (docs/how_to/troubleshoot.md lists all kinds).
 *
 * @typedef {import('./card.js').Cause} Cause
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {['operator' | 'admin', string, () => void]} Remedy  who may do it, its name, and the act
 */

const HELD_BACK_MAX = 4;

/** What people call whom a pause is for, and its route: all ('*'), an area, or a robot.
 * @param {Desk} desk @param {string} name @returns {[string, string]} */
export function paused({ floor, view }, name) {
  if (name === '*') return ['all', '/fleet'];
  if (name in (view?.robots ?? {})) return [name, `/robots/${name}`];
  const isAisle = floor.plan.aisles.some((aisle) => aisle.area === name);
  return [isAisle ? name : `area ${name}`, `/areas/${encodeURIComponent(name)}`];
}

/** End the pauses that hold a robot, or all of them. @param {Desk} desk @param {string} [robot]
 * @returns {Remedy[]} */
function resuming(desk, robot) {
  const names = (desk.view?.paused ?? []).filter(
    (name) => !robot || name === robot || name === '*' || !(name in (desk.view?.robots ?? {})));
  return names.map((name) => {
    const [words, path] = paused(desk, name);
    return ['operator', `Resume ${words}`, () => desk.acts.act(`Resumed ${words}`, `${path}/resume`)];
  });
}

/** @param {Desk} desk @param {string} robot @returns {Remedy} */
function undraining(desk, robot) {
  return ['operator', `Return ${robot} to service …`, () => returnToService(desk, robot)];
}

/** @param {Desk} desk @returns {Remedy[]} */
function opening({ acts, floor, view }) {
  const blocks = view ? floor.blocks(view.blocked_nodes, view.blocked_streets) : [];
  return blocks.length ? [['operator', 'Unblock …', () => acts.open(blocks)]] : [];
}

/** @type {Record<string, (desk: Desk, cause: Cause) => Remedy[]>} */
const REMEDIES = {
  emergency: ({ acts, alerts, fleet }, { who }) => [['admin', 'Release the stop …', () => acts.release(
    alerts.of('stop').some(({ robot }) => robot === who)
    || (fleet.byName.has(who) && !fleet.robots.every((robot) => robot.facts.emergency_stop)) ? who : undefined)]],
  paused: (desk, { who }) => resuming(desk, who),
  newcomer: ({ acts }, { who }) => [
    ['operator', `Resume ${who}`, () => acts.act(`Resumed ${who}`, `/robots/${who}/resume`)]],
  drained: (desk, { who }) => [undraining(desk, who)],
  manual: ({ acts }, { who }) => [['operator', 'Automatic mode …', () => acts.drive(who, false)]],
  way_blocked: opening,
  no_way: opening,
  no_place(desk, { node }) {
    const { acts, floor, view } = desk;
    const place = floor.placeAt.get(node);
    const isBlocked = view?.blocked_nodes.includes(floor.plan.node_names[node])
      || floor.isClosed(node, view?.blocked_streets ?? []);
    if (place?.kind !== 'storage' || isBlocked) return opening(desk);
    if (floor.deepLaneOf.has(place.place)) {
      return [['operator', 'Show the lane', () => desk.chooseByName(place.place)]];
    }
    return [floor.placesAt.get(node)?.length === 1
      ? ['operator', `Mark ${place.place} empty`, () => acts.slot(place.place, false)]
      : ['operator', 'Show the rack', () => desk.chooseByName(place.place)]];
  },
  no_robot: (desk) => [
    ...resuming(desk), ...(desk.view?.drained ?? []).map((name) => undraining(desk, name)), ...opening(desk),
  ].slice(0, HELD_BACK_MAX),
  battery: (desk, { who }) => [...opening(desk), [
    'operator', `Charge ${who}`, () => desk.acts.charge(who, 255)]],
  unenrolled: ({ acts, incidents }, { who }) => (
    incidents.of(who) ? [] : [['admin', `Add ${who} to fleet …`, () => acts.enrol(who)]]),
};

/** All texts among the arguments of a reason. @param {unknown} value @returns {string[]} */
function namesIn(value) {
  return typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(namesIn);
}

/** The buttons that mend some causes.
 * @param {Desk} desk @param {Cause[]} causes */
export function mending(desk, causes) {
  const { incidents } = desk;
  const robots = new Set(causes.flatMap((cause) => [cause.who, cause.holder, ...namesIn(cause.arguments)]));
  const recoveries = [...robots].flatMap((robot) => incidents.button(incidents.of(robot)) || []);
  return recoveries.concat(causes.flatMap((cause) => REMEDIES[cause.kind]?.(desk, cause) ?? [])
    .filter(([, words], index, all) => all.findIndex(([, other]) => other === words) === index)
    .map(([role, words, act]) => button(words, act, { className: 'main', 'data-needs': role })));
}
