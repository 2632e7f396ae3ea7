// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { attentionView } from './attention_list.js';
import { chargeOf, reported } from './card_parts.js';
import { button, el, lasting } from './dom.js';
import { titleOf } from './obstacles.js';
import { lateness, stateLabel, taskOf } from './pages/order_labels.js';
import { severityOf, stateOf } from './pages/robot_state.js';
import { PLACE_KINDS } from './place_cards.js';

/**
 * The lists beside the map: the same robots, orders and places as tables, for who cannot see the
 * map, and for who would rather read. In a replay they show only what is known of that moment.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {{name: string, act: () => unknown, cells: (Node | string | null | false)[][], severity?: number}} Row
 */

const ROWS_MAX = 300;

/** @template T @param {string[]} titles @param {T[]} items @param {(item: T) => Row} rowOf
 * @param {string} caption @param {string} none */
function table(titles, items, rowOf, caption, none) {
  if (!items.length) return [el('p', {}, none)];
  const more = items.length - ROWS_MAX;
  return [
    el('table', {}, el('caption', { className: 'unseen' }, caption),
      el('thead', {}, el('tr', {}, ...titles.map((title) => el('th', { scope: 'col' }, title)))),
      el('tbody', {}, ...items.slice(0, ROWS_MAX).map(rowOf).map(({ name, act, cells, severity }) => el(
        'tr', { 'data-alarm': severity }, el('td', {}, button(name, act)),
        ...cells.map((parts) => el('td', {}, ...parts)))))),
    more > 0 && el('p', {}, `${more} more: use the search`)];
}

/** @param {string} name @param {() => unknown} act @param {number | undefined} severity
 * @param {...(Node | string | null | false)} words @returns {Row} */
const row = (name, act, severity, ...words) => ({ name, act, severity, cells: [words] });

/** The stops, alarms and robot faults of the moment that is replayed. @param {Desk} desk @returns {Row[]} */
function ofPast(desk) {
  const { fleet, shownView: view } = desk;
  const open = () => desk.choose({ area: '*' });
  return [
    ...view?.alarm ? [row('Alarm', open, 2, view.alarm)] : [],
    ...view?.emergency_stop ? [row('The fleet', open, 2, 'Emergency stop')] : [],
    ...fleet.robots.filter(({ facts }) => !(view?.emergency_stop && facts.is_heard && facts.limited_by === 'emergency'))
      .map((robot) => row(
        robot.name, () => desk.choose({ robot: robot.name }), severityOf(desk, robot), stateOf(desk, robot).label))
      .filter(({ severity }) => severity).sort((one, two) => (two.severity ?? 0) - (one.severity ?? 0))];
}

/** Robots that people have taken off the lanes or must only switch on. @param {Desk} desk @returns {Row[]} */
function ofSetAside(desk) {
  const { attention, incidents } = desk;
  return [...incidents.byRobot.values()].filter((one) => !one.needs_person && !attention.robots.has(one.robot)).map(
    (one) => row(one.robot, () => desk.chooseByName(one.robot), 0, one.text, ' ', incidents.button(one)));
}

/** @param {Desk} desk @returns {Row[]} */
function ofLateOrders(desk) {
  const late = [...desk.orders.live.values()].filter((order) => order.missed_deadline);
  return late.length > 5 ? [row('Late orders', () => desk.router.go('orders', '~late'), 0, `${late.length} are late`)]
    : late.map((order) => row(order.order_id, () => desk.choose({ order: order.order_id }), 0,
      `${lasting(lateness(order, desk.fleetTime))} late`));
}

/** What people have paused, closed or taken out of service. @param {Desk} desk @returns {Row[]} */
function ofClosures(desk) {
  const { closures, fleet, floor, shownView: view } = desk;
  const pick = (/** @type {string} */ name) => () => desk.choose(
    fleet.byName.has(name) ? { robot: name } : { area: name });
  return [
    ...(view?.paused ?? []).map((name) => row(name === '*' ? 'The fleet' : name, pick(name), 0,
      `Paused${closures.origin('pause', name === '*' ? '' : name)}`)),
    ...(view?.drained ?? []).map((name) => row(name, pick(name), 0,
      `Out of service${closures.origin('out_of_service', name)}`)),
    ...closures.blocks.map(({ area, nodes, streets, words, title }) => {
      if (area) return row(words, pick(words), 0, `Closed${closures.origin('close', words)}`);
      const place = floor.nameOf(floor.find(nodes[0] ?? streets[0][1]));
      return row(title ?? words, () => desk.chooseByName(place), 0,
        `Blocked${closures.origin('close', nodes[0] ?? place)}`);
    })];
}

/** Obstacle reports on lanes, the oldest first. @param {Desk} desk @returns {Row[]} */
function ofObstacles({ obstacles }) {
  return obstacles.shown.reports.filter(({ nodes }) => nodes.length > 1)
    .sort((one, two) => two.duration_s - one.duration_s).map((one) => row(
      titleOf(one), () => obstacles.show(one), 0, `At ${obstacles.locationOf(one)} for ${lasting(one.duration_s)}`,
      el('small', {}, `Last seen ${lasting(one.age_s)} ago by ${one.robot}`), obstacles.clearButton(one)));
}

/** @type {Record<string, (desk: Desk) => (Node | false)[]>} */
export const LISTS = {
  now(desk) {
    if (desk.past.isPast) {
      return table(['Item', 'State'], [...ofPast(desk), ...ofClosures(desk)], (one) => one,
        'Faults and closures at this time', 'No robot fault is recorded for this time.');
    }
    const notes = [...ofLateOrders(desk), ...ofSetAside(desk), ...ofClosures(desk), ...ofObstacles(desk)];
    return [attentionView(desk), desk.signals.view(), ...!notes.length ? []
      : table(['For information', 'State'], notes, (one) => one, 'Late orders, closures and obstacles', '')];
  },

  robots(desk) {
    const robots = [...desk.fleet.robots].sort(
      (one, two) => one.name.localeCompare(two.name, undefined, { numeric: true }));
    return table(['Robot', 'Status', 'Battery'], robots, (robot) => ({
      name: robot.name, act: () => desk.choose({ robot: robot.name }), severity: severityOf(desk, robot) || undefined,
      cells: [[stateOf(desk, robot).label],
        [robot.facts.battery === null ? '' : reported(robot, chargeOf(robot))]],
    }), 'All robots', 'No robots yet.');
  },

  orders(desk) {
    if (desk.past.isPast) {
      const busy = desk.fleet.robots.filter(({ facts }) => facts.order_id);
      return table(['Order', 'Robot'], busy, ({ facts, name }) => row(
        facts.order_id ?? '', () => desk.choose({ order: facts.order_id ?? '' }), 0, name),
      'Orders that robots worked on at this time', 'No robot had an order at this time.');
    }
    const live = [...desk.orders.live.values()].sort(
      (one, two) => two.priority - one.priority || one.index - two.index);
    return table(['Order', 'State', 'Robot'], [...live, ...desk.orders.ended], (order) => ({
      name: order.order_id, act: () => desk.choose({ order: order.order_id }), severity: order.missed_deadline ? 1 : 0,
      cells: [[stateLabel(desk, order), el('small', {}, [taskOf(order), order.load_id].filter(Boolean).join(', '))],
        [order.robot ?? '']],
    }), 'Open orders, then recently ended orders', 'No open orders.');
  },

  places(desk) {
    const { areas, places } = desk.floor;
    const kinds = Object.keys(PLACE_KINDS);
    return table(['Place', 'Kind'], [
      row('The fleet', () => desk.choose({ area: '*' }), 0, 'All areas'),
      ...desk.floor.plan.areas.map(({ area }) => row(area, () => desk.choose({ area }), 0, 'Area')),
      ...desk.floor.plan.aisles.filter(({ area, nodes }) => desk.floor.aisleOf(nodes[0]) === areas.get(area)).map(
        ({ area }) => row(area, () => desk.choose({ area }), 0, 'Aisle')),
      ...[...places.values()].sort((one, two) => kinds.indexOf(one.kind) - kinds.indexOf(two.kind)).map(
        ({ place, kind }) => row(place, () => desk.chooseByName(place), 0, PLACE_KINDS[kind]))],
    (one) => one, 'Areas and places of the site', '');
  },
};
