// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { chargeOf, command, facts as factList, incidentView, reported, speedOf, whyView } from '../card_parts.js';
import { button, el, refill } from '../dom.js';
import { ENDED } from '../orders.js';
import { Poll } from '../poll.js';
import { SensorPanel, sensorSlot } from '../sensors/panel.js';
import { causeOf, readStops, whereStopped } from '../standstills.js';
import { incidentButtons } from './incident_export.js';
import { orderLink, stateLabel, taskOf } from './order_labels.js';
import { isOutOfService, returnToService, takeOutOfService } from './out_of_service.js';
import { dateTime } from './records.js';
import { destinationOf, pauseOf, stateOf } from './robot_state.js';

/**
 * The page of one robot: its state, what it still has to do, and what happened to it.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../fleet.js').Robot} Robot
 * @typedef {import('./records.js').AuditRecord} AuditRecord
 * @typedef {import('../orders.js').Order & {ended_at?: string | null}} Order
 */

const PERIOD_MS = 2000;
const HISTORY_MAX = 30;
const STOPS_MAX = 15;  // leaves room for the other entries
const NEAR_M = 6;
const BATTERY_LOW = 0.25;

/** @param {import('./robot_state.js').State} state */
export function statePill({ label, tone }) {
  return el('span', { className: 'pill', 'data-state': tone || undefined }, label);
}

/** @param {Robot} robot */
export function batteryOf(robot) {
  const { battery } = robot.facts;
  return battery === null ? 'unknown' : reported(robot, el(
    'span', { className: 'battery', 'data-low': battery < BATTERY_LOW || null },
    el('meter', { value: battery, 'aria-hidden': true }), chargeOf(robot)));
}

/** The nearest place, '' if none is near. @param {Desk} desk @param {Robot} robot */
export function placeOf({ floor, incidents }, { name: robot, x, y, isPlaced }) {
  let [name, least] = ['', NEAR_M ** 2];
  for (const { place, node } of isPlaced && !incidents.isAway(robot) ? floor.plan.places : []) {
    const square = (floor.nodes[node][0] - x) ** 2 + (floor.nodes[node][1] - y) ** 2;
    if (square < least) [name, least] = [place, square];
  }
  return name;
}

/** @param {Desk} desk @param {string} name @param {string} [className] */
export function serviceButton(desk, name, className) {
  const [text, act] = isOutOfService(desk, name) ? ['Return to service', returnToService]
    : ['Take out of service', takeOutOfService];
  const made = button(text, () => act(desk, name), { className, 'data-needs': 'operator' });
  made.append(el('span', { className: 'unseen' }, ` ${name}`));  // also keeps the focus off other robots' buttons
  return made;
}

export class RobotPage {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.name = '';
    this.element = el('div', { className: 'robot' });
    /** @type {{why?: import('../card.js').Why, ended?: Order[], records?: AuditRecord[], submitted?: AuditRecord[]}} */
    this.known = {};
    this.sensors = new SensorPanel(desk);
    this.poll = new Poll(PERIOD_MS, (isCurrent) => this.read(isCurrent));
    /** @type {import('../standstills.js').Standstill[]} */
    this.stops = [];
    this.stopsPoll = new Poll(PERIOD_MS, async (isCurrent) => {
      const stops = desk.present.byName.has(this.name) && await readStops(
        desk.link, { robot: this.name, order: 'newest', limit: String(STOPS_MAX) });
      if (stops && isCurrent()) this.stops = stops;
    });
  }

  /** @param {string} name '' for none */
  show(name) {
    this.name = name;
    this.known = {};
    this.element.hidden = !name;
    this.stops = [];
    this.poll.restart();
    this.stopsPoll.restart();
  }

  /** @param {() => boolean} isCurrent */
  async read(isCurrent) {
    const { name, desk } = this;
    if (!desk.present.byName.has(name)) return;
    const get = (/** @type {string} */ path) => desk.link.get(path).catch(() => null);
    const ofRobot = `robot=${name}&limit=${HISTORY_MAX}`;
    const [why, ended, trail, submitted] = await Promise.all([
      get(`/robots/${name}/why`),
      get(`/orders?${ofRobot}&order=newest${[...ENDED].map((state) => `&state=${state}`).join('')}`),
      get(`/audit/trail?${ofRobot}&category=robots&category=stops&category=faults`),
      // A waiting order does not say which robot it is for; its submission does.
      get(`/audit/trail?robot=${name}&category=submissions`)]);
    if (isCurrent()) this.known = { why, ended: ended?.orders, records: trail?.records, submitted: submitted?.records };
  }

  /** @param {AuditRecord | undefined} takenOut the record of taking it out of service */
  update(takenOut) {
    const { desk, name } = this;
    const robot = desk.present.byName.get(name);
    const back = el('p', { className: 'back' }, el('a', { href: '#/robots' }, '← All robots'));
    if (!robot) {
      refill(this.element, [back, el('p', { className: 'empty' },
        desk.view ? `There is no robot ${name} in the fleet.` : 'Loading …')]);
      return;
    }
    this.poll.update();
    this.stopsPoll.update();
    refill(this.element, [
      back,
      el('div', { className: 'page-head' }, el('h2', {}, name, ' ', statePill(stateOf(desk, robot, false))),
        ...this.actions(robot)),
      el('div', { className: 'columns' },
        el('div', {}, this.status(robot, takenOut), this.pending(robot)),
        el('div', {}, sensorSlot(), this.history()))]);
    this.sensors.update(this.element, name);
  }

  /** @param {Robot} robot */
  actions({ name, facts }) {
    const { desk } = this;
    const { acts } = desk;
    const isPaused = desk.view?.paused.includes(name);
    const isManual = facts.mode === 'manual';
    return [
      button('Show on map', () => desk.chooseByName(name)),
      ...incidentButtons(desk, name),
      command(isPaused ? 'Resume' : 'Pause', () => acts.act(
        `${name} is ${isPaused ? 'resumed' : 'paused'}`, `/robots/${name}/${isPaused ? 'resume' : 'pause'}`)),
      command('Charge', () => acts.charge(name)),
      command(isManual ? 'Automatic mode …' : 'Manual mode …', () => acts.drive(name, !isManual)),
      serviceButton(desk, name, desk.incidents.of(name) ? undefined : 'main'),
      command('Stop robot', () => acts.stop(name), { className: 'danger' })];
  }

  /** @param {Robot} robot @param {AuditRecord | undefined} takenOut */
  status(robot, takenOut) {
    const { desk } = this;
    const { facts } = robot;
    const { why } = this.known;
    const pause = pauseOf(desk, robot);
    const incident = desk.incidents.of(robot.name);
    /** @type {[string, Node | string | null | undefined | false][]} */
    const rows = [
      ['Out of service', isOutOfService(desk, robot) && (takenOut
        ? `${takenOut.reason || 'No reason given'} (${takenOut.who}, ${dateTime(takenOut.time)})` : 'yes')],
      ['Paused', pause && (pause === robot.name ? 'only this robot'
        : `with ${pause === '*' ? 'the whole fleet' : pause}`)],
      ['Battery', batteryOf(robot)],
      ['Load', reported(robot, incident && !facts.is_heard ? incident.load_id ?? 'none'
        : facts.carrying ? 'on board' : 'none')],
      ['Near', reported(robot, placeOf(desk, robot))], ['Destination', destinationOf(desk, robot)],
      ['Speed', facts.is_heard ? speedOf(robot) : 'unknown'],
      ['Errors', reported(robot, facts.errors.join('; '))]];
    // Pausing and being out of service have their rows and buttons already.
    const causes = why?.causes.filter(({ kind }) => !['drained', 'paused'].includes(kind)) ?? [];
    const isExplained = why && causes.length === why.causes.length && why.person_needed;
    return el('section', { className: 'sheet' }, el('h3', {}, 'Status'),
      incident ? el('div', {}, ...incidentView(desk, incident, why))
        : isExplained && el('div', {}, ...whyView(desk, why)),
      factList(rows));
  }

  /** @param {Robot} robot */
  pending({ name }) {
    const { desk } = this;
    const own = new Set(this.known.submitted?.map(({ target }) => target));
    const open = [...desk.orders.live.values()].filter(
      (order) => (order.robot ? order.robot === name : own.has(order.order_id)));
    const isCurrent = (/** @type {Order} */ order) => Number(order.robot === name);
    const items = open.sort((a, b) => isCurrent(b) - isCurrent(a) || b.priority - a.priority).map(
      (order) => el('li', {},
        el('span', {}, taskOf(order), el('small', {}, orderLink(order.order_id), ' · ', stateLabel(desk, order))),
        Boolean(order.wait) && command('Confirm', () => desk.acts.confirm(order), { className: 'main' }),
        command('Cancel …', () => desk.acts.cancel(order.order_id))));
    if (open.some(isCurrent) && isOutOfService(desk, name)) {
      items.splice(1, 0, el('li', {}, 'Then: go out of service'));
    }
    return el('section', { className: 'sheet pending' }, el('h3', {}, 'Pending commands'),
      items.length ? el('ol', {}, ...items) : el('p', { className: 'faint' }, 'None.'));
  }

  history() {
    const { ended, records } = this.known;
    const items = [
      ...(records ?? []).map((record) => ({ time: record.time, content: [
        record.operator_text || record.text,
        el('small', {}, [record.who, record.reason].filter(Boolean).join(': '))] })),
      ...(ended ?? []).map((order) => ({ time: order.ended_at ?? '', content: [
        `${stateLabel(this.desk, order)}: ${taskOf(order)}`, el('small', {}, orderLink(order.order_id))] })),
      ...this.stops.map((stop) => ({ time: new Date(1000 * stop.time_s).toISOString(), content: [
        causeOf(stop), el('small', {}, whereStopped(this.desk, stop))] })),
    ].filter(({ time }) => time).sort((a, b) => Date.parse(b.time) - Date.parse(a.time)).slice(0, HISTORY_MAX);
    return el('section', { className: 'sheet history' }, el('h3', {}, 'History'),
      items.length ? el('ol', {}, ...items.map(({ time, content }) => el(
        'li', {}, el('time', { dateTime: time }, dateTime(time)), el('span', {}, ...content))))
        : el('p', { className: 'faint' }, records ? 'Nothing has happened yet.' : 'Not known yet.'),
      el('p', {}, el('a', { href: `#/audit/${this.name}` }, `Audit trail of ${this.name}`), ' · ',
        el('a', { href: `#/stops/${this.name}` }, 'Stops and lost time')));
  }
}
