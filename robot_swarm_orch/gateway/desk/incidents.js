// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button } from './dom.js';
import { openRecovery } from './pages/recovery_form.js';
import { Poll } from './poll.js';

/**
 * The robots that need recovery, as the leader lists them. A stock difference has its own id in place of a robot.
 *
 * @typedef {{answer: string, label: string, needs_place: boolean}} Choice
 * @typedef {{robot: string, kind: string, text: string, needs_person: boolean, at: string | null,
 *   order_id: string | null, load_id: string | null, robot_choices: Choice[], load_choices: Choice[]}} Incident
 */

const PERIOD_MS = 1500;

export class Incidents {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {Map<string, Incident>} */
    this.byRobot = new Map();
    /** Which recoveries this user may not do, and who can. */
    this.restriction = '';
    this.changes = 0;
    this.text = '';
    this.poll = new Poll(PERIOD_MS, async (isCurrent) => {
      if (!desk.link.isOpen || !desk.view || desk.simulation.state?.paused) return;
      const told = await desk.link.get('/incidents').catch(() => null);
      if (!told || !isCurrent() || JSON.stringify(told) === this.text) return;
      this.text = JSON.stringify(told);
      this.byRobot = new Map(told.incidents.map((/** @type {Incident} */ one) => [one.robot, one]));
      this.restriction = told.restriction ?? '';
      this.changes += 1;
    });
  }

  /** The incident of a robot; a replay has none. @param {string | null | undefined} robot */
  of(robot) {
    return this.desk.past.isPast ? undefined : this.byRobot.get(robot ?? '');
  }

  /** The incident that holds up an order or its load.
   * @param {{order_id: string | null, robot: string | null}} order */
  ofOrder({ order_id: id, robot }) {
    const incident = this.of(robot);
    if (id && incident?.order_id === id) return incident;
    // An order that has a robot again is not held up by the load that it missed.
    return id && !robot ? this.of([...this.byRobot.values()].find(
      (one) => one.kind === 'stock_difference' && one.order_id === id)?.robot) : undefined;
  }

  /** Whether a robot has left the floor. @param {string} robot */
  isAway(robot) {
    return this.of(robot)?.at === null;
  }

  /** The button that recovers the robot of an incident. @param {Incident | undefined} incident */
  button(incident) {
    if (!incident) return false;
    const { kind, order_id: order, robot } = incident;
    const isAwaited = kind === 'awaited' && !order;  // all that is left to do is on the floor
    const verb = kind === 'stock_difference' ? 'Resolve' : kind === 'removed' && !order ? 'Bring back' : 'Recover';
    return button(
      isAwaited ? `${robot} is elsewhere …` : `${verb} ${robot} …`,
      () => openRecovery(this.desk, robot), { className: isAwaited ? null : 'main', 'data-needs': 'operator' });
  }
}
