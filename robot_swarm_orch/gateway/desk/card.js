// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import {
  chargeOf, command, commands, facts, head, incidentView, linkTo, reported, speedOf, whyView,
} from './card_parts.js';
import { el, lasting } from './dom.js';
import { ENDED } from './orders.js';
import { openOrderForm } from './pages/order_form.js';
import { estimateRows, KINDS, lateness, priorityLabel, stateLabel, STATES } from './pages/order_labels.js';
import { isOutOfService, returnToService, takeOutOfService } from './pages/out_of_service.js';
import { destinationOf, stateOf } from './pages/robot_state.js';
import { areaCard, loadCard, missingCard, placeCard } from './place_cards.js';
import { locationOf } from './standstills.js';
import { clockTime } from './wording.js';

/**
 * The card of what is chosen: what it does, why, and what the viewer may do about it.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {import('./fleet.js').Robot} Robot
 * @typedef {{kind: string, who: string, operator_text: string, operator_remedy: string, node: number,
 *   holder: string, code?: string, arguments?: object}} Cause
 * @typedef {{subject: string, text: string, person_needed: boolean, causes: Cause[]}} Why
 */

/** The content of the card. @param {Desk} desk */
export function cardOf(desk) {
  const { choice, page, why } = desk;
  const robot = choice?.robot && desk.fleet.byName.get(choice.robot);
  if (robot) return robotCard(desk, robot, why);
  if (choice?.order) return orderCard(desk, choice.order, page, why);
  if (choice?.group) return groupCard(desk, choice.group, page);
  if (choice?.load) return loadCard(desk, choice.load, page);
  if (choice?.place) return placeCard(desk, choice.place);
  if (choice?.obstacle) return desk.obstacles.reportCard(choice.obstacle);
  if (choice?.vehicle) return desk.obstacles.vehicleCard(choice.vehicle);
  if (choice?.area) return areaCard(desk, choice.area);
  return choice?.missing ? missingCard(desk, choice.missing, choice.similar ?? []) : [];
}

/** The button for an order that waits for a person.
 * @param {Desk} desk @param {import('./orders.js').Order | undefined} order */
function confirmButton(desk, order) {
  return order?.wait ? command('Confirm', () => desk.acts.confirm(order), { className: 'main' }) : null;
}

/** @param {Desk} desk @param {import('./standstills.js').Recorded} recorded @returns {[string, string | null][]} */
function recordedRows({ floor }, { stop, previous, next }) {
  const brief = (/** @type {typeof previous} */ one) => (
    one ? `${clockTime(1000 * one.time_s)}: ${one.label}, ${locationOf(floor, one)}` : null);
  return stop ? [['Detail', stop.detail], ['Stopped', `${clockTime(1000 * stop.time_s)}, for ${stop.duration}`],
    ['Location', locationOf(floor, stop)]]
    : [['Location', 'unknown'], ['Previous stop', brief(previous)], ['Next stop', brief(next)]];
}

/** @param {Desk} desk @param {Robot} robot @param {Why | null} why */
function robotCard(desk, robot, why) {
  const { acts, floor, past, view } = desk;
  const { facts: told, name } = robot;
  const recorded = past.recorded(robot);
  const near = recorded ? -1 : floor.nearest(robot.nowX, robot.nowY, 3);
  const orders = past.isPast ? [] : [...desk.orders.live.values()].filter((order) => order.robot === name);
  const state = stateOf(desk, robot);
  const post = (/** @type {string} */ done, /** @type {string} */ verb) => () => acts.act(
    `${name} ${done}`, `/robots/${name}/${verb}`);
  const incident = desk.incidents.of(name);
  const standing = told.is_heard && robot.standsSince && !past.isPast ? desk.fleet.time - robot.standsSince : 0;
  return [
    head(desk, name),
    el('div', { className: 'state' },
      el('span', { className: 'pill', 'data-state': state.tone || undefined }, state.label),
      // Also while it is stopped: a stop of its own keeps it stopped when the fleet is released.
      !past.isPast && command('Stop robot', () => acts.stop(name), { className: 'danger' })),
    ...incident ? incidentView(desk, incident, why) : why ? whyView(desk, why) : [],
    facts([
      ...recorded ? recordedRows(desk, recorded) : [],
      ['Order', linkTo(desk, incident ? incident.order_id : told.order_id, 'order')],
      ['Destination', destinationOf(desk, robot)],
      ['Load', told.carrying === null ? 'unknown' : reported(robot, incident && !told.is_heard
        ? incident.load_id ?? 'none'
        : told.carrying ? orders.find((order) => order.load_id)?.load_id ?? 'on board' : 'none')],
      ['Battery', told.battery === null ? 'unknown' : reported(robot, chargeOf(robot))],
      ['Speed', !past.isTold && (told.is_heard ? speedOf(robot) : 'unknown')],
      ['Standing for', standing > 5 && lasting(standing)],
      ['Location', near < 0 || desk.incidents.isAway(name) ? null : reported(robot, floor.describe(near))],
      ['Reports', reported(robot, told.errors.join('; ').replaceAll('_', ' '))]]),
    commands(desk,
      confirmButton(desk, orders.find((order) => order.wait)),
      command('Send to …', () => openOrderForm(desk, { kind: 'go', robot: name })),
      command('Charge', () => acts.charge(name)),
      view?.paused.includes(name) ? command('Resume', post('resumed', 'resume'))
        : command('Pause', post('paused', 'pause')),
      isOutOfService(desk, name) ? command('Return to service …', () => returnToService(desk, name))
        : command('Out of service …', () => takeOutOfService(desk, name)),
      told.mode === 'manual' ? command('Automatic mode …', () => acts.drive(name, false))
        : command('Manual mode …', () => acts.drive(name, true))),
    !past.isPast && el('a', { className: 'more', href: `#/robots/${name}` }, 'Details and history'),
  ];
}

/** @param {Desk} desk @param {string} id @param {any} page of GET /orders/{id} @param {Why | null} why */
function orderCard(desk, id, page, why) {
  const { acts, floor, past } = desk;
  if (past.isPast) {
    const robot = desk.fleet.robots.find((one) => one.facts.order_id === id);
    return [head(desk, id),
      el('p', { className: 'why' }, `${robot?.name ?? 'No robot'} was working on it at this time.`)];
  }
  const status = desk.orders.live.get(id) ?? page?.status;
  if (!status) return [head(desk, id), el('p', { className: 'why' }, 'Loading …')];
  const order = page?.order;
  const isOpen = !ENDED.has(status.state);
  const place = (/** @type {string | undefined} */ name) => (
    name && floor.places.has(name) ? linkTo(desk, name, 'place') : name);
  const incident = isOpen && desk.incidents.ofOrder(status);
  const late = lateness(status, desk.fleetTime);
  return [
    head(desk, id),
    ...incident ? incidentView(desk, incident, why)
      : isOpen && why ? whyView(desk, why) : [el('p', { className: 'why' },
        stateLabel(desk, status) + (status.reason ? `: ${status.operator_reason}` : ''))],
    facts([
      ['Task', KINDS[order?.kind ?? status.kind]], ['State', stateLabel(desk, status)],
      ['Robot', linkTo(desk, status.robot ?? order?.robot, 'robot')],
      ['From', place(page?.status?.pick ?? order?.pick)], ['To', place(page?.status?.drop ?? order?.drop)],
      ['Load', page?.status?.load_id ?? order?.load_id],
      ['Priority', priorityLabel(status.priority)],
      ['Due', status.deadline && clockTime(status.deadline) + (late > 0 ? `, ${lasting(late)} late` : '')],
      ...estimateRows(isOpen ? page?.status?.estimate : null, desk.fleetTime),
      ['Group', linkTo(desk, order?.group, 'group')], ['Submitted by', order?.client]]),
    isOpen && commands(desk, confirmButton(desk, status),
      command('Priority …', () => acts.prioritise(id, status.priority)), command('Cancel …', () => acts.cancel(id))),
    el('a', { className: 'more', href: `#/orders/${encodeURIComponent(id)}` }, 'Details and timeline'),
  ];
}

/** The card of a group of orders, such as a wave.
 * @param {Desk} desk @param {string} name @param {any} page of GET /groups/{group} */
function groupCard(desk, name, page) {
  const { acts, past } = desk;
  if (!page || past.isPast) {
    return [head(desk, name),
      el('p', { className: 'why' }, past.isPast ? 'Replay does not show groups.' : 'Loading …')];
  }
  return [
    head(desk, name),
    el('p', { className: 'why' }, page.live ? `Open orders: ${page.live}` : 'All orders have ended.'),
    facts(Object.entries(page.orders).filter(([, count]) => count).map(
      ([state, count]) => [STATES[state] ?? state, String(count)])),
    page.live > 0 && commands(desk, command('Priority …', () => acts.prioritise(name, 100, 'groups')),
      command('Cancel all …', () => acts.cancel(name, 'groups'))),
  ];
}
