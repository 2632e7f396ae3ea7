// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The one state that an operator sees of a robot: the first that applies, from what needs a person
 * down to ordinary work.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../fleet.js').Robot} Robot
 * @typedef {'attention' | 'held' | 'out' | 'working' | 'charging' | 'idle'} Group
 * @typedef {{words: string, group: Group, tone: 'good' | 'warn' | 'bad' | undefined}} State
 *   `tone` is the `data-state` of a pill
 */

const MOVING_MPS = 0.02;

/** @type {Record<string, [string, 'warn' | 'bad']>} */
const FAULTS = {
  pose: ['Position uncertain', 'bad'], in_doubt: ['Load needs checking', 'bad'],
  fenced: ['Must rejoin the fleet', 'bad'], rival: ['Conflicting drive commands', 'bad'],
  lease: ['Waiting for fleet control', 'warn'], stale_odom: ['No wheel sensor data', 'warn'],
  stale_scan: ['No scanner data', 'warn'], stale_camera: ['No camera data', 'warn'], inactive: ['Not active', 'warn'],
};
/** @type {Record<string, string>} */
const DELAYS = {
  authority: 'Waiting for traffic', peer: 'Waiting for traffic', scan: 'Obstacle ahead', detection: 'Obstacle ahead',
};

/** @param {string} words @param {Group} group @param {State['tone']} [tone] @returns {State} */
const state = (words, group, tone) => ({ words, group, tone });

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

/** The pause that holds a robot: its name, '*' for the fleet, or an area.
 * @param {Desk} desk @param {Robot} robot */
export function pauseOf({ view, floor }, { name, facts }) {
  const paused = view?.paused ?? [];
  return paused.includes(name) ? name : paused.find(
    (other) => other === '*' || floor.areas.get(other)?.nodes.includes(facts.held[0]));
}

/** @param {Desk} desk @param {Robot} robot @param {boolean} [isPast] whether it is a robot of the replay */
export function stateOf(desk, robot, isPast = desk.past.isPast) {
  const { facts } = robot;
  if (!facts.is_heard || facts.mode === 'lost') {
    const isOut = !isPast && desk.view?.drained.includes(robot.name);
    return isOut ? state('Out of service, offline', 'out', 'warn') : state('Offline', 'attention', 'bad');
  }
  if (facts.emergency_stop || facts.limited_by === 'emergency') return state('Emergency stop', 'attention', 'bad');
  if (facts.mode === 'manual') return state('Manual mode', 'held', 'warn');
  if (facts.mode === 'joining') return state('Starting', 'held');
  const fault = FAULTS[facts.limited_by];
  if (fault) return state(fault[0], 'attention', fault[1]);
  return (isPast ? null : commanded(desk, robot))
    ?? activity(desk, robot, Boolean(robot.facts.order_id || (!isPast && orderOf(desk, robot.name))));
}

/** What operators have decided for a robot, or still must; only the present is known.
 * @param {Desk} desk @param {Robot} robot */
function commanded(desk, robot) {
  const order = orderOf(desk, robot.name);
  const isMoving = Math.abs(robot.speed) > MOVING_MPS;
  const isOut = desk.view?.drained.includes(robot.name);
  const pause = pauseOf(desk, robot);
  if (desk.view?.alarm) return state(isMoving ? 'Evacuating' : 'Stopped for the alarm', 'held', 'warn');
  if (isOut && (!order || pause === robot.name)) return state('Out of service', 'out', 'warn');
  if (pause) return state(isMoving ? 'Pausing' : 'Paused', 'held', 'warn');
  if (order?.state === 'in_doubt') return state('Load needs checking', 'attention', 'bad');
  if (order?.wait) return state('Waiting for confirmation', 'attention', 'warn');
  if (desk.stalls.some(({ who }) => who === robot.name)) return state('Stuck', 'attention', 'bad');
  return isOut ? state('Out of service after this order', 'out', 'warn') : null;
}

/** @param {Desk} desk @param {Robot} robot @param {boolean} hasOrder */
function activity({ floor }, { facts, speed }, hasOrder) {
  if (Math.abs(speed) > MOVING_MPS) return state(facts.carrying ? 'Driving, loaded' : 'Driving', 'working', 'good');
  const isThere = facts.goal === null || facts.held[0] === facts.goal;
  if (isThere && floor.placeAt.get(facts.held[0])?.kind === 'charger') return state('At charger', 'charging', 'good');
  if (facts.limited_by === 'payload') return state(facts.carrying ? 'Setting down' : 'Picking up', 'working', 'good');
  if (isThere && !hasOrder) return state('Idle', 'idle');
  return state(isThere ? 'Working' : DELAYS[facts.limited_by] ?? 'Driving', 'working', 'good');
}
