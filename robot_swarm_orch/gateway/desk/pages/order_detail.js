// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { facts, incidentView, whyView } from '../card_parts.js';
import { button, el, refill } from '../dom.js';
import { Refused } from '../link.js';
import { ENDED } from '../orders.js';
import { causeOf, readStops, whereStopped } from '../standstills.js';
import { cancelOrders, changeDeadline, changeDestination, changePriority, movesLoad } from './order_actions.js';
import { parametersText } from './order_fields.js';
import { openOrderForm } from './order_form.js';
import {
  duration, estimateRows, lateness, orderLink, priorityLabel, ruleLabel, sentence, statePill, STATES, taskOf, when,
} from './order_labels.js';

/**
 * The page of one order: what it asks for, why it waits, and its timeline.
 *
 * @typedef {import('./order_labels.js').Body} Body
 * @typedef {{time: string | null, state: string, robot: string | null, reason_code: string,
 *   operator_reason: string, who: string, kind: string}} Happening
 */

const PERIOD_MS = 2000;
/** Events that say more than the state that they lead to. @type {Record<string, string>} */
const EVENTS = {
  OrderPlaced: 'Submitted', OrderAmended: 'Priority or deadline changed', DeadlinesMissed: 'Deadline missed',
  TaskAssigned: 'Assigned', WaitConfirmed: 'Confirmed', WaitTimedOut: 'Nobody confirmed in time',
  OrderRedirected: 'Sent to another destination', PlaceChosen: 'Place chosen', OrderRepeated: 'Due by its schedule',
  SchedulePaused: 'Schedule paused or resumed', DestinationChanged: 'Destination changed',
  PickMoved: 'Its load was dug away',
  TaskPreempted: 'Robot taken by a more urgent order', OrderCancelled: 'Cancellation requested' };
/** The reasons of an order whose load was removed; a copy would move that load a second time. */
const STRANDED = ['load_left', 'load_arrived', 'load_rescued'];
const SECONDS = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });

/** An order as the form takes it, without what applies only once. @param {Body} order */
export function reusable(order) {
  const once = ['order_id', 'deadline', 'after', 'not_before', 'appointment', 'repeat'];
  return Object.fromEntries(Object.entries(order).filter(([name]) => !once.includes(name)));
}

/** The entries of a history that say something new. @param {Happening[]} history */
function milestones(history) {
  return history.flatMap((one, index) => {
    const before = history[index - 1];
    const event = one.kind.split(', ').map((kind) => EVENTS[kind]).find(Boolean);
    const reason = one.operator_reason === before?.operator_reason ? '' : one.operator_reason;
    if (!event && !reason && one.state === before?.state && one.robot === before.robot) return [];
    const state = index ? STATES[one.state] ?? one.state : 'Submitted';
    const isWait = reason && one.reason_code === 'waits_for_confirmation';
    const title = ENDED.has(one.state) ? state : event ?? (isWait ? 'Waiting for confirmation' : state);
    return [{ ...one, reason, title, isNewState: one.state !== before?.state }];
  });
}

export class OrderDetail {
  /** @param {import('../desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.id = '';
    this.readAt = -Infinity;
    /** @type {import('../standstills.js').Standstill[]} */
    this.stops = [];
    this.redraw = () => {};
    this.element = el('div', { className: 'order-detail' });
  }

  /** @param {string} id */
  show(id) {
    this.id = id;
    this.stops = [];
    this.redraw = () => {};
    this.element.replaceChildren(this.head(), el('p', { className: 'empty' }, 'Loading …'));
    this.read();
  }

  update() {
    if (performance.now() - this.readAt > PERIOD_MS) this.read();
  }

  async read() {
    const { id, desk: { link } } = this;
    const path = `/orders/${encodeURIComponent(id)}`;
    this.readAt = Infinity;  // one request at a time
    try {
      const page = await link.get(path);
      const isOpen = !ENDED.has(page.status.state);
      const why = isOpen ? await link.get(`${path}/why`).catch(() => null) : null;
      if (id !== this.id) return;
      this.drawWithStops(() => this.draw(page, why));
      if (isOpen) this.readAt = performance.now();
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (id !== this.id) return;
      const isUnknown = [400, 404, 422].includes(error.problem.status);
      if (!isUnknown) this.readAt = performance.now();
      const draw = () => refill(this.element, [this.head(), isUnknown && this.stops.length
        ? el('section', { className: 'sheet' }, el('h3', {}, 'Timeline'), this.timeline([], true))
        : el('p', { className: 'empty' }, isUnknown ? `There is no order “${id}”.` : sentence(error))]);
      if (error.problem.status === 404) this.drawWithStops(draw);  // stops are kept longer than orders
      else draw();
    }
  }

  /** Draw now, and again once the order's stops are read. @param {() => void} draw */
  async drawWithStops(draw) {
    const { id } = this;
    this.redraw = draw;
    draw();
    const stops = await readStops(this.desk.link, { order_id: id, limit: '500' });
    if (!stops?.length || id !== this.id) return;
    this.stops = stops;
    this.redraw();
  }

  /** @param {...(Node | false)} more */
  head(...more) {
    return el('div', {}, el('a', { href: '#/orders' }, '← All orders'),
      el('div', { className: 'page-head' }, el('h2', {}, this.id), ...more));
  }

  /** @param {any} page of GET /orders/{id} @param {import('../card.js').Why | null} why */
  draw({ order, status, history }, why) {
    const { desk } = this;
    const isOpen = !ENDED.has(status.state);
    const late = lateness(status, desk.fleetTime);
    const [isStranded, { rescue }] = [STRANDED.includes(status.reason_code), status.reason_arguments];
    const operate = (/** @type {string} */ text, /** @type {() => unknown} */ act, className = '') => button(
      text, async () => {
        await act();
        this.read();
      }, { className, 'data-needs': 'operator' });
    const incident = isOpen && desk.incidents.ofOrder(status);
    const explanation = incident ? incidentView(desk, incident, why)
      : why?.causes.length && !status.wait ? whyView(desk, why) : [sentence(status.operator_reason)];
    refill(this.element, [
      this.head(
        Boolean(status.wait) && operate('Confirm', () => desk.acts.confirm(status), 'main'),
        isOpen && button('Show on map', () => desk.choose({ order: this.id })),
        isOpen && operate('Priority …', () => changePriority(desk, [status])),
        isOpen && operate('Deadline …', () => changeDeadline(desk, [status])),
        isOpen && movesLoad(order) && operate('Destination …', () => changeDestination(desk, this.id)),
        Boolean(order) && !isStranded && operate('Copy', () => openOrderForm(desk, reusable(order))),
        isOpen && operate('Cancel …', () => cancelOrders(desk, [status]))),
      el('div', { className: 'sheet summary' }, statePill(desk, status),
        late > 0 && el('b', { className: 'late' }, `${duration(late)} late`),
        el('div', {}, ...explanation),
        Boolean(rescue) && el('div', {}, 'Follow the load in ', orderLink(rescue))),
      el('div', { className: 'columns' },
        el('section', { className: 'sheet' }, el('h3', {}, 'Details'), this.facts(order ?? {}, status)),
        el('section', { className: 'sheet' }, el('h3', {}, 'Timeline'), this.timeline(history, !isOpen)))]);
  }

  /** @param {Body} order @param {import('../orders.js').Order} status */
  facts(order, status) {
    const { confirm, legs = [], after = [] } = order;
    /** @type {[string, any][]} */
    const rows = [
      ['Task', legs.length ? el('ol', {}, ...legs.map((/** @type {Body} */ leg) => el('li', {}, taskOf(leg))))
        : taskOf({ ...order, pick: status.pick ?? order.pick, drop: status.drop ?? order.drop })],
      ['Progress', status.legs > 1 && !ENDED.has(status.state) && `step ${status.leg + 1} of ${status.legs}`],
      ['Load', status.load_id ?? order.load_id], ['Mass', order.load_mass_kg && `${order.load_mass_kg.toFixed(1)} kg`],
      ['Robot', status.robot ? el('a', { href: `#/robots/${status.robot}` }, status.robot) : order.robot],
      ['Priority', priorityLabel(status.priority)], ['Deadline', when(status.deadline)],
      ...estimateRows(status.estimate, this.desk.fleetTime),
      ['Not before', when(order.not_before)], ['Appointment', when(order.appointment)],
      ['Repeats', order.repeat && ruleLabel(order.repeat)],
      ['After', after.length && el('span', {}, ...after.flatMap((/** @type {string} */ id) => [orderLink(id), ' ']))],
      ['Other destinations', order.alternates?.join(', ')], ['Tools', order.tools?.join(', ')],
      ['Confirmation', confirm && `${{ pick: 'At the pickup', drop: 'At the destination' }[String(confirm.at)]
        ?? 'At both places'}${confirm.prompt && `: ${confirm.prompt}`}`],
      ['Parameters', parametersText(order.parameters)], ['Pickup parameters', parametersText(order.pick_parameters)],
      ['Drop parameters', parametersText(order.drop_parameters)], ['Group', order.group],
      ['Submitted by', order.client]];
    return facts(rows.filter(([, value]) => value));
  }

  /** @param {Happening[]} history @param {boolean} hasEnded */
  timeline(history, hasEnded) {
    /** @type {(ReturnType<typeof milestones>[number] & {where?: Node})[]} */
    const entries = milestones(history);
    for (const stop of this.stops) {
      const time = new Date(1000 * stop.time_s);
      const later = entries.findIndex((one) => one.time && new Date(one.time) > time);
      entries.splice(later < 0 ? entries.length : later, 0, {
        time: time.toISOString(), title: causeOf(stop), state: 'stopped', robot: stop.robot, isNewState: false,
        where: whereStopped(this.desk, stop), reason: '', reason_code: '', operator_reason: '', who: '', kind: '' });
    }
    if (!entries.length) return el('p', { className: 'faint' }, 'No history is stored for this order.');
    const now = this.desk.fleetTime;
    const times = entries.map(({ time }) => (time ? new Date(time) : null));
    return el('ol', { className: 'timeline' }, ...entries.map((entry, index) => {
      const { title, state, robot, reason, who, kind, isNewState } = entry;
      const time = times[index];
      const next = entries.findIndex((one, other) => other > index && one.isNewState);
      const until = times[next]?.getTime() ?? (hasEnded ? 0 : now);
      const took = time && isNewState ? (until - time.getTime()) / 1000 : 0;
      const isNewDay = time?.toDateString() !== (times[index - 1] ?? new Date(now)).toDateString();
      return el('li', { 'data-state': kind === 'DeadlinesMissed' ? 'failed' : state },
        el('time', {}, time && isNewDay && el('span', {}, time.toLocaleDateString()), time && SECONDS.format(time)),
        el('div', {}, el('b', {}, title), el('span', { className: 'faint' },
          [robot !== entries[index - 1]?.robot && robot, who && `by ${who}`, took >= 1 && `for ${duration(took)}`]
            .filter(Boolean).map((part) => ` · ${part}`).join('')),
        reason && el('p', {}, sentence(reason)), entry.where && el('p', {}, entry.where)));
    }));
  }
}
