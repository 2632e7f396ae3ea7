// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { confirmButton } from './card.js';
import { button, el } from './dom.js';
import { alarmOf, doingOf } from './fleet.js';

/**
 * The lists beside the map: the same robots, orders and places as tables, for who cannot see the
 * map, and for who would rather read.
 *
 * @typedef {import('./desk.js').Desk} Desk
 */

const ROWS_MAX = 300;

/** @param {string[]} titles @param {HTMLTableRowElement[]} rows @param {string} caption @param {string} none */
function table(titles, rows, caption, none) {
  if (!rows.length) return [el('p', {}, none)];
  const more = rows.length - ROWS_MAX;
  return [
    el('table', {}, el('caption', { className: 'unseen' }, caption),
      el('thead', {}, el('tr', {}, ...titles.map((title) => el('th', { scope: 'col' }, title)))),
      el('tbody', {}, ...rows.slice(0, ROWS_MAX))),
    more > 0 && el('p', {}, `${more} more: use the search`)];
}

/** @param {Desk} desk @param {string} name @param {() => void} act */
function link(desk, name, act) {
  return el('td', {}, button(name, act));
}

/** @type {Record<string, (desk: Desk) => (Node | false)[]>} */
export const LISTS = {
  now(desk) {
    const rows = desk.fleet.robots.flatMap((robot) => {
      const alarm = alarmOf(robot);
      return alarm ? [{ robot, alarm }] : [];
    }).sort((one, two) => two.alarm.severity - one.alarm.severity).map(({ robot, alarm }) => el(
      'tr', { 'data-alarm': alarm.severity }, link(desk, robot.name, () => desk.choose({ robot: robot.name })),
      el('td', {}, alarm.words)));
    const late = [...desk.orders.live.values()].filter((order) => order.missed_deadline).map((order) => el(
      'tr', { 'data-alarm': 1 }, link(desk, order.order_id, () => desk.choose({ order: order.order_id })),
      el('td', {}, 'late')));
    const waits = [...desk.orders.live.values()].filter((order) => order.wait).map((order) => el(
      'tr', { 'data-alarm': 1 }, link(desk, order.order_id, () => desk.choose({ order: order.order_id })),
      el('td', {}, `${order.robot} ${order.reason} `, confirmButton(desk, order))));
    const blocked = (desk.view?.blocked_nodes ?? []).map((name) => el(
      'tr', {}, link(desk, desk.floor.nameOf(desk.floor.find(name)), () => desk.choose({ place: name })),
      el('td', {}, 'blocked')));
    const shut = desk.view?.blocked_streets ?? [];
    const areas = (shut.length ? [...desk.floor.areas.values()] : []).filter(
      (area) => desk.floor.closedWays(area, shut).length);
    const closed = areas.filter((part) => !areas.some(  // a part of an aisle goes without saying
      (whole) => whole.area.length < part.area.length && part.nodes.every((node) => whole.nodes.includes(node))))
      .map(({ area }) => el('tr', {}, link(desk, area, () => desk.choose({ area })), el('td', {}, 'closed')));
    const { paused = [], drained = [], orders_waiting: waiting = 0, queue_bound: bound = 0 } = desk.view ?? {};
    const isRobot = (/** @type {string} */ name) => desk.fleet.byName.has(name);
    const held = [
      ...paused.map((name) => ({ name, words: 'paused' })),
      ...drained.map((name) => ({ name, words: 'drained: no new orders' })),
    ].map(({ name, words }) => el(
      'tr', {}, link(desk, name === '*' ? 'The fleet' : name, () => desk.choose(
        isRobot(name) ? { robot: name } : { area: name })), el('td', {}, words)));
    const queue = bound && waiting >= bound ? [el('tr', { 'data-alarm': 2 }, link(desk, 'Orders', () => {
      desk.tab = 'orders';
      desk.refresh();
    }), el('td', {}, `Queue full: ${waiting} waiting, new orders are rejected`))] : [];
    const stalls = (desk.past.isPast ? [] : desk.stalls).map(({ who, text, remedy }) => el(
      'tr', { 'data-alarm': 2 }, link(desk, who, () => desk.chooseByName(who)),
      el('td', {}, `${text.replace(/^is stalled/, 'Stuck')}. To fix it, ${remedy}.`)));
    return table(['Item', 'Problem'],
      [...queue, ...stalls, ...rows, ...waits, ...late, ...held, ...closed, ...blocked],
      'Items that need attention', 'Nothing needs attention.');
  },

  robots(desk) {
    const robots = [...desk.fleet.robots].sort(
      (one, two) => one.name.localeCompare(two.name, undefined, { numeric: true }));
    return table(['Robot', 'Status', 'Battery'], robots.map((robot) => el(
      'tr', { 'data-alarm': alarmOf(robot)?.severity },
      link(desk, robot.name, () => desk.choose({ robot: robot.name })),
      el('td', {}, doingOf(robot)),
      el('td', {}, robot.facts.battery === null ? '' : `${Math.round(100 * robot.facts.battery)} %`))),
    'All robots', 'No robots yet.');
  },

  orders(desk) {
    const live = [...desk.orders.live.values()].sort(
      (one, two) => two.priority - one.priority || one.index - two.index);
    return table(['Order', 'State', 'Robot'], [...live, ...desk.orders.ended].map((order) => el(
      'tr', { 'data-alarm': order.missed_deadline ? 1 : undefined },
      link(desk, order.order_id, () => desk.choose({ order: order.order_id })),
      el('td', {}, order.state.replace('_', ' ')), el('td', {}, order.robot ?? ''))),
    'Open orders, then recently ended orders', 'No open orders. Click a place on the map to create one.');
  },

  places(desk) {
    const kinds = ['station', 'charger', 'parking', 'storage'];
    const places = [...desk.floor.plan.places].sort((one, two) => kinds.indexOf(one.kind) - kinds.indexOf(two.kind));
    return table(['Place', 'Kind'], places.map((place) => el(
      'tr', {}, link(desk, place.place, () => desk.choose({ place: place.place })), el('td', {}, place.kind))),
    'Places of the site', 'This site has no places.');
  },
};
