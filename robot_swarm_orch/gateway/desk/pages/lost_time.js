// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, lasting, refill, select, useStyle } from '../dom.js';
import { Poll } from '../poll.js';
import { causeOf, readStops, whereStopped } from '../standstills.js';
import { dateTime, failure, labelled } from './records.js';
import { RangePicker } from './report_range.js';

/**
 * Why and where robots lost time (`#/stops`, or `#/stops/ROBOT`): causes, places on a map, and single stops.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {{cause: string, label: string, stops: number, lost_s: number}} Cause
 * @typedef {{place: string, x_m: number, y_m: number, stops: number, lost_s: number, causes: Cause[]}} Place
 * @typedef {{causes: Cause[], places: Place[], oldest: string | null, warning: string | null}} Report
 */

useStyle(new URL('lost_time.css', import.meta.url));

const PERIOD_MS = 30e3;
const [PLACES_DRAWN, PLACES_LISTED, STOPS_LISTED] = [100, 10, 50];

/** @param {string} tag @param {Record<string, string | number>} attributes @param {...(Node | string)} inside */
function svg(tag, attributes, ...inside) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...inside);
  return made;
}

/** The lanes, and a circle for each place whose area shows its lost time.
 * @param {import('../floor.js').Plan} plan @param {Place[]} places the costliest first */
function map({ bounds: [left, bottom, right, top], nodes, streets }, places) {
  const unit = Math.max(right - left, 2 * (top - bottom), 10) / 40;
  const point = (/** @type {number} */ node) => `${nodes[node][0]} ${-nodes[node][1]}`;
  const hasRoom = (/** @type {number} */ rank) => places.slice(0, rank).every(
    ({ x_m: x, y_m: y }) => Math.hypot(x - places[rank].x_m, y - places[rank].y_m) > 0.9 * unit);
  return svg('svg', {
    viewBox: [left - 2 * unit, -top - 2 * unit, right - left + 4 * unit, top - bottom + 4 * unit].join(' '),
    role: 'img', 'aria-label': 'Map of lost time', 'font-size': 0.7 * unit },
  svg('path', { d: streets.map(([from, to]) => `M${point(from)}L${point(to)}`).join('') }),
  ...places.map(({ place, x_m: x, y_m: y, lost_s: lost }) => svg(
    'circle', { cx: x, cy: -y, r: unit * Math.max(0.15, 1.2 * Math.sqrt(lost / places[0].lost_s)) },
    svg('title', {}, `${place}: ${lasting(lost)}`))),
  ...places.slice(0, PLACES_LISTED).map(({ x_m: x, y_m: y }, rank) => (
    hasRoom(rank) ? svg('text', { x, y: -y }, String(rank + 1)) : '')));
}

/** A ranking with a bar in each row.
 * @template {Cause | Place} Row @param {Row[]} rows @param {(row: Row, rank: number) => Node} name */
function ranking(rows, name) {
  return el('ol', { className: 'ranking' }, ...rows.map((row, rank) => el(
    'li', {}, name(row, rank), el('meter', { value: row.lost_s / rows[0].lost_s, 'aria-hidden': true }),
    el('b', {}, lasting(row.lost_s)), el('small', {}, `${row.stops} ${row.stops === 1 ? 'stop' : 'stops'}`))));
}

/** @param {string} title @param {Node} content */
const sheet = (title, content) => el('section', { className: 'sheet' }, el('h3', {}, title), content);

/** @param {HTMLElement} root @param {Desk} desk */
export function mount(root, desk) {
  /** The cause whose places and stops are shown; null for all. @type {string | null} */
  let chosen = null;
  const poll = new Poll(PERIOD_MS, read);
  const picker = new RangePicker(desk, () => poll.restart());
  const robot = select([], { onchange: () => poll.restart() });
  const body = el('div', { className: 'lost-time' });
  root.append(el('div', { className: 'page-head' }, el('h2', {}, 'Stops and lost time'), labelled('Robot', robot)),
    picker.element, body);

  /** @param {() => boolean} isCurrent */
  async function read(isCurrent) {
    const found = await picker.read(isCurrent).then(
      async (range) => (typeof range === 'string' ? range : content(range))).catch(failure);
    if (isCurrent()) refill(body, typeof found === 'string' ? [el('p', { className: 'sheet empty' }, found)] : found);
  }

  /** @param {Record<string, string>} filters @returns {Promise<Report>} */
  const report = (filters) => desk.link.get(
    `/reports/lost-time?places=${PLACES_DRAWN}&${new URLSearchParams(filters)}`);

  /** @param {import('./report_range.js').Range} range */
  async function content({ since, until }) {
    const range = { since: since.toISOString(), until: until.toISOString(), ...robot.value && { robot: robot.value } };
    const all = await report(range);
    if (!all.causes.length) return all.warning ?? 'No lost time is on record for this period.';
    const only = all.causes.find(({ cause }) => cause === chosen);
    const filters = { ...range, ...only && { cause: only.cause } };
    const [{ places: nodes }, stops] = await Promise.all([only ? report(filters) : all,
      readStops(desk.link, { ...filters, order: 'newest', limit: String(STOPS_LISTED) })]);
    const places = nodes.map((one) => {
      const place = desk.floor.placeNear(one.place);
      return { ...one, place: place === one.place ? place : `Near ${place}` };
    });
    const suffix = only ? `: ${only.label}` : '';
    return [
      el('p', { className: 'faint' }, 'Choose a cause to see only its places. ',
        all.oldest && new Date(all.oldest) > since && `The record begins ${dateTime(all.oldest)}. `, all.warning),
      el('div', { className: 'plots' },
        sheet('Causes', ranking(all.causes, ({ cause, label }) => button(label, () => {
          chosen = cause === chosen ? null : cause;
          poll.restart();
        }, { 'aria-pressed': cause === chosen }))),
        sheet(`Places${suffix}`, ranking(places.slice(0, PLACES_LISTED), ({ place, causes }, rank) => el(
          'span', {}, `${rank + 1}. ${place} `, el('small', {}, causes[0].label))))),
      sheet(`Map${suffix}`, map(desk.floor.plan, places)),
      sheet(`Latest stops${suffix}`, el('ol', { className: 'latest' }, ...(stops ?? []).map((stop) => el(
        'li', {}, el('time', {}, dateTime(1000 * stop.time_s)), el('b', {}, `${stop.robot}: ${causeOf(stop)}`),
        whereStopped(desk, stop)))))];
  }

  /** @param {string} name the one to choose */
  function listRobots(name) {
    const names = [...new Set(['', name, ...desk.present.byName.keys()])].sort();
    if (names.length === robot.length && robot.value === name) return;
    robot.replaceChildren(...names.map((value) => el('option', { value }, value || 'All robots')));
    robot.value = name;
  }

  return {
    show(/** @type {string[]} */ [name = '']) {
      listRobots(name);
      poll.restart();
    },
    hide() {},
    update() {
      listRobots(robot.value);
      poll.update();
    },
  };
}
