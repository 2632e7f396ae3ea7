// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { command, commands, facts, head, incidentView, linkTo } from './card_parts.js';
import { button, el } from './dom.js';
import { paused } from './mending.js';
import { openOrderForm } from './pages/order_form.js';
import { whereabouts } from './stock.js';
import { gridAround, gridView, positionOf } from './storage.js';
import { clockTime } from './wording.js';

/**
 * The cards of places, areas and loads, and of a search that found nothing.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {import('./stock.js').Load} Load
 */

export const PLACE_KINDS = { station: 'Station', charger: 'Charger', parking: 'Parking', storage: 'Storage' };

/** The button that closes an area or aisle, or opens it again.
 * @param {Desk} desk @param {import('./floor.js').Area} area */
function closing(desk, area) {
  const { acts, floor, view } = desk;
  const [words] = paused(desk, area.area);
  return floor.closedWays(area, view?.blocked_streets ?? []).length
    ? command(`Open ${words}`, () => acts.act(`Opened ${words}`, '/acts', { verb: 'open', area: area.area }))
    : command(`Close ${words} …`, () => acts.close(area.area, words));
}

/** @param {Desk} desk @param {string} name */
export function placeCard(desk, name) {
  const { acts, floor, past, shownView: view, stock } = desk;
  const place = floor.places.get(name);
  const node = floor.find(name);
  const nodeName = floor.plan.node_names[node];
  const isBlocked = view?.blocked_nodes.includes(nodeName);
  const parts = floor.partsWith(node);
  const aisle = floor.aisleOf(node);
  const at = desk.fleet.robots.find((robot) => robot.facts.held[0] === node && !robot.speed);
  const takes = place && ['storage', 'station'].includes(place.kind);
  const isStorage = place?.kind === 'storage';
  const occupied = isStorage && !past.isPast ? stock.occupied : null;
  const isClosed = floor.isClosed(node, view?.blocked_streets ?? []);
  const grid = place && gridAround(floor, place);
  return [
    head(desk, place ? name : floor.describe(node, { isTitle: true })),
    facts([
      ['Kind', place && PLACE_KINDS[place.kind]], ['Position', place && positionOf(floor, place)],
      ['Holds', occupied && (linkTo(desk, occupied.get(name), 'load')
        ?? (occupied.has(name) ? 'a load without a name' : 'nothing'))],
      ['Robot here', linkTo(desk, at?.name, 'robot')],
      ['Access', isBlocked ? `Blocked${desk.closures.origin('close', nodeName)}` : isClosed && 'Closed'],
      ['Area', parts.length > 0 && el('span', {}, ...parts.flatMap(
        ({ area }, index) => [index > 0 && ', ', linkTo(desk, area, 'area')]))]]),
    grid && gridView(desk, grid, occupied, (other) => other === name),
    commands(desk,
      takes && command('Move load to …', () => openOrderForm(desk, { kind: 'move', pick: name }),
        { className: 'main' }),
      takes && command('Bring a load here …', () => openOrderForm(desk, { kind: 'move', drop: name })),
      place && command('Send a robot here …', () => openOrderForm(desk, { kind: 'go', drop: name })),
      isStorage && (occupied?.has(name) ? command('Mark empty …', () => acts.vacate(name, occupied.get(name) ?? ''))
        : command('Mark occupied …', () => acts.occupy(name))),
      aisle && closing(desk, aisle),
      isBlocked ? command('Unblock', () => acts.act('Unblocked', '/ways/unblock', { nodes: [nodeName] }))
        : command('Block this spot …', () => acts.block([nodeName], floor.describe(node)))),
  ];
}

/** The card of an area of the site, or of the whole fleet ('*'). @param {Desk} desk @param {string} name */
export function areaCard(desk, name) {
  const { acts, closures, floor, shownView: view } = desk;
  const area = floor.areas.get(name);
  const pause = view?.paused.find((other) => other === name || other === '*'
    || area?.nodes.every((node) => floor.areas.get(other)?.nodes.includes(node)));
  const [words, path] = paused(desk, pause ?? name);
  const isClosed = area && floor.closedWays(area, view?.blocked_streets ?? []).length > 0;
  const inside = desk.fleet.robots.filter((robot) => !area || area.nodes.includes(robot.facts.held[0]));
  const says = [
    isClosed && `Closed${closures.origin('close', name)}. Robots can leave but not enter.`,
    pause !== undefined && `${pause === name ? 'Paused' : `Paused with ${words}`}${
      closures.origin('pause', pause === '*' ? '' : pause)}. Robots keep their orders and wait.`].filter(Boolean);
  return [
    head(desk, area ? name : 'The fleet'),
    view && el('div', { className: 'why' }, ...(says.length ? says : ['Open, and not paused.']).map(
      (text) => el('p', {}, text))),
    facts([['Robots', inside.length], ['Robot limit', area?.robots_max || null]]),
    commands(desk, area && closing(desk, area), pause === undefined
      ? command(`Pause ${words} …`, () => acts.pause(path, words))
      : command(`Resume ${words}`, () => acts.act(`Resumed ${words}`, `${path}/resume`), { className: 'main' })),
  ];
}

/** Where a load is; it is asked for again while the card is open.
 * @param {Desk} desk @param {string} name @param {{load: Load | null} | null} found */
export function loadCard(desk, name, found) {
  const load = found?.load;
  if (!load || desk.past.isPast) {
    return [head(desk, name), el('p', { className: 'why' }, desk.past.isPast ? 'Replay does not show stored loads.'
      : found ? 'This load is no longer known to the fleet.' : 'Loading …')];
  }
  const isThere = ['stands', 'stranded'].includes(load.state) && desk.floor.places.has(load.place ?? '');
  const incident = desk.incidents.ofOrder(load);
  return [
    head(desk, load.load_id),
    ...incident?.load_id === load.load_id ? incidentView(desk, incident) : [
      el('p', { className: `why${['gone', 'in_doubt'].includes(load.state) ? ' alarm' : ''}` },
        `${load.load_id} ${whereabouts(load)}.`)],
    facts([
      [{ carried: 'Destination', gone: 'Last seen' }[load.state] ?? 'Place', linkTo(desk, load.place, 'place')],
      ['Robot', linkTo(desk, load.robot, 'robot')], ['Order', linkTo(desk, load.order_id, 'order')],
      ['Since', load.since && clockTime(load.since)], ['Reported by', load.who]]),
    Boolean(load.history?.length) && el('details', {}, el('summary', {}, 'History'), el('ol', {},
      ...(load.history ?? []).map((past) => el(
        'li', {}, past.since && `${clockTime(past.since)}: `, whereabouts(past, 'was'))))),
    isThere && !load.order_id && commands(desk, command('Move load to …', () => openOrderForm(
      desk, { kind: 'move', pick: load.place, load_id: load.load_id }), { className: 'main' })),
  ];
}

/** @param {Desk} desk @param {string} sought @param {string[]} similar */
export function missingCard(desk, sought, similar) {
  return [
    head(desk, 'Nothing found'),
    el('p', { className: 'why' }, `No load, robot, place, order or group is called “${sought}”.`),
    similar.length > 0 && el('div', { className: 'acts' }, el('span', { className: 'faint' }, 'Did you mean'),
      ...similar.map((name) => button(name, () => desk.search.find(name), { className: 'link' })))];
}
