// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { STATES } from '../robot_states.js';

/**
 * Finds a robot's state in the table of `domain/robot_states.py`.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../fleet.js').Robot} Robot
 * @typedef {import('../robot_states.js').State} State
 * @typedef {(desk: Desk, robot: Robot, isPast: boolean) => unknown} Fact
 */

const MOVING_MPS = 0.02;

/** The open order of each robot, as of a change of the orders. */
const assigned = { changes: -1, byRobot: /** @type {Map<string, import('../orders.js').Order>} */ (new Map()) };

/** The order that a robot has; the robot itself names none between two steps.
 * @param {Desk} desk @param {string} name */
export function orderOf({ orders }, name) {
  if (assigned.changes !== orders.changes) {
    assigned.changes = orders.changes;
    assigned.byRobot.clear();
    for (const order of orders.live.values()) if (order.robot) assigned.byRobot.set(order.robot, order);
  }
  const order = assigned.byRobot.get(name);
  return order && orders.live.get(order.order_id);
}

/** Where a robot drives to. Of the places of a rack, that is the one of its order.
 * @param {Desk} desk @param {Robot} robot */
export function destinationOf(desk, { name, facts }) {
  if (facts.goal === null || !facts.is_heard) return null;
  const order = desk.past.isPast ? undefined : orderOf(desk, name);
  const ends = facts.carrying ? [order?.drop, order?.pick] : [order?.pick, order?.drop];
  return ends.find((place) => desk.floor.places.get(place ?? '')?.node === facts.goal)
    ?? desk.floor.describe(facts.goal);
}

/** The pause that holds a robot: its name, '*' for the fleet, or an area.
 * @param {Desk} desk @param {Robot} robot */
export function pauseOf({ view, floor }, { name, facts }) {
  const paused = view?.paused ?? [];
  return paused.includes(name) ? name : paused.find(
    (other) => other === '*' || floor.areas.get(other)?.nodes.includes(facts.held[0]));
}

/** A fact that is known only of the present: null in a replay. @param {Fact} fact @returns {Fact} */
const live = (fact) => (desk, robot, isPast) => (isPast ? null : fact(desk, robot, isPast));

/** What a state may depend on, besides the facts in frames. @type {Record<string, Fact>} */
const FACTS = {
  is_offline: (_, { facts }) => !facts.is_heard,
  awaits_enrolment: (_, { facts }) => facts.is_heard && Boolean(facts.is_unenrolled),
  incident: live(({ incidents }, { name }) => incidents.of(name)?.kind ?? null),
  needs_recovery: live(({ incidents }, { name }) => Boolean(incidents.of(name)?.needs_person)),
  is_moving: (_, { speed }) => Math.abs(speed) > MOVING_MPS,
  is_at_goal: (_, { facts }) => facts.goal === null || facts.held[0] === facts.goal,
  place_kind: ({ floor }, { facts }) => floor.placeAt.get(facts.held[0])?.kind ?? null,
  in_alarm: live(({ view, floor }, { facts }) => Boolean(view?.alarm && (!view.alarm_areas.length
    || view.alarm_areas.some((area) => floor.areas.get(area)?.nodes.includes(facts.held[0]))))),
  is_drained: live(({ view }, { name }) => Boolean(view?.drained.includes(name))),
  is_paused: live((desk, robot) => Boolean(pauseOf(desk, robot))),
  is_paused_itself: live((desk, robot) => pauseOf(desk, robot) === robot.name),
  is_stalled: live(({ stalls }, { name }) => stalls.some(({ who }) => who === name)),
  order_state: live((desk, { name }) => orderOf(desk, name)?.state ?? null),
  awaits_confirmation: live((desk, { name }) => Boolean(orderOf(desk, name)?.wait)),
};

/** One condition of a state's `when`. @param {[string, any]} condition @returns {Fact} */
function compile([name, wanted]) {
  /** @type {Fact} */
  const read = FACTS[name] ?? ((_, { facts }) => /** @type {Record<string, unknown>} */ (facts)[name]);
  const allowed = [wanted].flat();
  return (desk, robot, isPast) => {
    const value = read(desk, robot, isPast);
    if (wanted?.below !== undefined) return typeof value === 'number' && value < wanted.below;
    return Array.isArray(value) ? value.some((one) => allowed.includes(one)) : allowed.includes(value);
  };
}

/** A function that finds the first matching state that has a column; the last state matches every robot.
 * @param {'label' | 'color' | 'severity'} column */
function firstWith(column) {
  const rows = STATES.filter((state) => state[column] || state === STATES.at(-1)).map(
    (state) => ({ state, conditions: Object.entries(state.when).map(compile) }));
  return (/** @type {Desk} */ desk, /** @type {Robot} */ robot, isPast = desk.past.isPast) => {
    let index = 0;
    while (!rows[index].conditions.every((holds) => holds(desk, robot, isPast))) index += 1;
    return rows[index].state;
  };
}

const [labelled, colored, severe] = [firstWith('label'), firstWith('color'), firstWith('severity')];

/** The state that gives a robot its label, group and tone. In a replay, the stop record comes first.
 * @param {Desk} desk @param {Robot} robot @returns {State} */
export function stateOf(desk, robot, isPast = desk.past.isPast) {
  const state = labelled(desk, robot, isPast);
  const recorded = isPast && desk.past.recorded(robot);
  if (!recorded || (recorded.state === 'unknown' && !robot.facts.is_heard)) return state;
  return { ...state, label: recorded.stop?.label ?? (recorded.state === 'driving' ? 'Driving' : 'Unknown'),
    tone: state.tone === 'bad' ? 'bad' : recorded.stop?.lost_time ? 'warn' : '' };
}

/** How urgently a robot needs a person: 2 at once, 0 not at all. @param {Desk} desk @param {Robot} robot */
export const severityOf = (desk, robot) => severe(desk, robot).severity;

/** A robot's color on the map, for `paint` of the palette. @param {Desk} desk @param {Robot} robot */
export const colorOf = (desk, robot) => colored(desk, robot).color;
