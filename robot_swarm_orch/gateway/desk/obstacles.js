// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { command, commands, facts, head, linkTo } from './card_parts.js';
import { el, lasting } from './dom.js';
import { Poll } from './poll.js';

/**
 * The robots' obstacle reports and the tracked manual vehicles. A replay has neither.
 *
 * @typedef {{nodes: string[], x_m: number, y_m: number, what: string, robot: string, age_s: number,
 *   duration_s: number, passable: boolean}} Report
 * @typedef {{vehicle: string, x_m: number, y_m: number, yaw_rad: number, speed_mps: number, radius_m: number,
 *   age_s: number}} Vehicle
 * @typedef {{reports: Report[], vehicles: Vehicle[]}} Found  as GET /obstacles returns it
 */

const PERIOD_MS = 1000;
const EMPTY_PERIOD_MS = 2500;
/** @type {Found} */
const NOTHING = { reports: [], vehicles: [] };

/** The same from either end of a lane. @param {string[]} nodes */
const keyOf = (nodes) => JSON.stringify([...nodes].sort());

/** @param {Report} report */
export function titleOf({ what }) {
  return ['something', 'object'].includes(what) ? 'Obstacle'
    : what[0].toUpperCase() + what.slice(1).replaceAll('_', ' ');
}

export class Obstacles {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.found = NOTHING;
    this.changes = 0;
    /** @type {Poll} */
    this.poll = new Poll(PERIOD_MS, async (isCurrent) => {
      if (desk.past.isPast || desk.simulation.state?.paused) return;
      const found = desk.link.isOpen && desk.view ? await desk.link.get('/obstacles').catch(() => NOTHING) : NOTHING;
      if (!isCurrent()) return;
      if (JSON.stringify(found) !== JSON.stringify(this.found)) this.changes += 1;
      this.found = found;
      this.poll.periodMs = found.reports.length || found.vehicles.length ? PERIOD_MS : EMPTY_PERIOD_MS;
    });
  }

  get shown() {
    return this.desk.past.isPast ? NOTHING : this.found;
  }

  /** What a click on the map selects. @param {number} x @param {number} y @param {number} reach [m] */
  choiceAt(x, y, reach) {
    const gap = (/** @type {Report | Vehicle} */ one) => Math.hypot(one.x_m - x, one.y_m - y);
    const report = this.shown.reports.find((one) => gap(one) <= reach);
    const vehicle = this.shown.vehicles.find((one) => gap(one) <= Math.max(reach, one.radius_m));
    return report ? { obstacle: keyOf(report.nodes) } : vehicle && { vehicle: vehicle.vehicle };
  }

  /** Select a report, and move the map to it. @param {Report} report */
  show(report) {
    this.desk.choose({ obstacle: keyOf(report.nodes) });
    this.desk.camera.go(report.x_m, report.y_m);
  }

  /** @param {Report | Vehicle} one */
  locationOf({ x_m: x, y_m: y }) {
    const { floor } = this.desk;
    return floor.describe(floor.nearest(x, y, Infinity));
  }

  /** Clearing is unblocking, so a lane that an operator has closed gets no button. @param {Report} report */
  clearButton({ nodes }) {
    const { acts, view } = this.desk;
    if (nodes.length < 2 || view?.blocked_streets.some((lane) => keyOf(lane) === keyOf(nodes))) return false;
    return command('Clear report', async () => {
      await acts.act('Report cleared. A robot that still sees the obstacle reports it again.', '/ways/unblock',
        { streets: [nodes] });
      this.poll.restart();
    }, { title: 'The obstacle is gone: let robots use this lane again' });
  }

  /** @param {string} key */
  reportCard(key) {
    const { desk } = this;
    const report = this.shown.reports.find(({ nodes }) => keyOf(nodes) === key);
    if (!report) return [head(desk, 'Obstacle'), el('p', { className: 'why' }, 'Nothing is reported here now.')];
    const effect = report.nodes.length < 2 ? 'Robots slow down here.'
      : report.passable ? 'Robots drive around it.' : 'Robots wait or take a detour, whichever is likely faster.';
    return [head(desk, titleOf(report)), el('p', { className: 'why' }, effect),
      facts([['Location', this.locationOf(report)], ['First seen', `${lasting(report.duration_s)} ago`],
        ['Last seen', `${lasting(report.age_s)} ago`], ['Seen by', linkTo(desk, report.robot, 'robot')]]),
      commands(desk, this.clearButton(report))];
  }

  /** @param {string} name */
  vehicleCard(name) {
    const one = this.shown.vehicles.find(({ vehicle }) => vehicle === name);
    return [head(this.desk, name),
      el('p', { className: 'why' }, one ? 'A manually driven vehicle. Robots prefer routes that avoid it.'
        : 'Its position is not known now.'),
      one && facts([['Location', this.locationOf(one)], ['Speed', `${Math.abs(one.speed_mps).toFixed(1)} m/s`],
        ['Last seen', `${lasting(one.age_s)} ago`]])];
  }
}
