// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { freeName } from './changes.js';
import { rounded } from './drawing.js';
import { layPockets, layRacks, layStations, runsAcross } from './blocks.js';
import { setEscape } from './escape.js';
import { layLoop, layStreet } from './laying.js';

/**
 * What can be drawn: by a line or a rectangle from one point to another. Each tool says in words what it does
 * and what came of it; the same function draws what one sees while one pulls, and what stays.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('./drawing.js').Rack} Rack
 * @typedef {{spacing: number, aisle: number, station: number, pocket: number, both: boolean,
 *   run: '' | 'up' | 'across', clockwise: boolean, kind: import('./drawing.js').Kind, chargerEvery: number}} How
 *   what people chose; lengths [m]; run: how lanes do, '' from street to street
 * @typedef {keyof How} Option
 * @typedef {{name: string, letter: string, help: string, shape: 'line' | 'rect', options: Option[],
 *   isChained?: boolean, lay: (drawing: Drawing, from: Point, to: Point, how: How) => string}} Tool
 *   lay: returns what it drew, in words
 */

/** @type {How} */
export const USUAL = {
  spacing: 2, aisle: 4, station: 4, pocket: 2, both: false, run: '', clockwise: false, kind: 'parking',
  chargerEvery: 4 };

/** @param {Point} from @param {Point} to @returns {Rack} */
export function rectOf([ax, ay], [bx, by]) {
  return [Math.min(ax, bx), Math.min(ay, by), Math.max(ax, bx), Math.max(ay, by)];
}

/** @param {number} number @param {string} word */
export function many(number, word) {
  return `${number} ${word}${number === 1 ? '' : 's'}`;
}

/** How many places of a kind a drawing has. @param {Drawing} drawing @param {string} kind */
function count(drawing, kind) {
  return [...drawing.places.values()].filter((place) => place.kind === kind).length;
}

/** How to lay a block of lanes. @param {Drawing} drawing @param {Rack} rect @param {How} how
 * @param {number} gap from one lane to the next [m] */
function columns(drawing, rect, { spacing, run }, gap) {
  return { spacing, gap, isAcross: run ? run === 'across' : runsAcross(drawing, rect) };
}

/** @param {Drawing} drawing @param {string} name @param {Rack} rect @returns {string} its size, '' if it is empty */
function layArea(drawing, name, [x0, y0, x1, y1]) {
  if (x0 === x1 || y0 === y1) return '';
  drawing.put('areas', name, { polygon: [[x0, y0], [x1, y0], [x1, y1], [x0, y1]] });
  return `${rounded(x1 - x0)} × ${rounded(y1 - y0)} m`;
}

/** @type {Record<string, Tool>} */
export const TOOLS = {
  loop: {
    name: 'Loop', letter: 'o', shape: 'rect', options: ['clockwise', 'both', 'spacing'],
    help: 'Drag from corner to corner to draw a one-way loop that connects the whole site.',
    lay(drawing, from, to, how) {
      const rect = rectOf(from, to);
      if (rect[0] === rect[2] || rect[1] === rect[3]) return '';
      layLoop(drawing, rect, how);
      return `${rounded(rect[2] - rect[0])} × ${rounded(rect[3] - rect[1])} m`;
    },
  },
  street: {
    name: 'Lane', letter: 's', shape: 'line', options: ['both', 'spacing'], isChained: true,
    help: 'Drag from start to end, or click point by point. One-way lanes run in the direction you draw '
      + 'them. Lanes that cross are connected.',
    lay(drawing, from, to, how) {
      layStreet(drawing, from, to, how);
      return `${rounded(Math.hypot(to[0] - from[0], to[1] - from[1]))} m`;
    },
  },
  stations: {
    name: 'Stations', letter: 't', shape: 'rect', options: ['station', 'run', 'spacing'],
    help: 'Drag a rectangle between two lanes to add a row of stations, each with room for a queue.',
    lay(drawing, from, to, how) {
      const before = count(drawing, 'station');
      layStations(drawing, rectOf(from, to), columns(drawing, rectOf(from, to), how, how.station));
      return many(count(drawing, 'station') - before, 'station');
    },
  },
  racks: {
    name: 'Racks', letter: 'r', shape: 'rect', options: ['aisle', 'run', 'spacing'],
    help: 'Drag a rectangle between two lanes to add rows of racks, one-way aisles and storage places.',
    lay(drawing, from, to, how) {
      const before = count(drawing, 'storage');
      layRacks(drawing, rectOf(from, to), columns(drawing, rectOf(from, to), how, how.aisle));
      return many(count(drawing, 'storage') - before, 'storage place');
    },
  },
  pockets: {
    name: 'Parking', letter: 'p', shape: 'line', options: ['kind', 'chargerEvery', 'pocket'],
    help: 'Drag a line next to a lane to add parking places and chargers along it.',
    lay(drawing, from, to, how) {
      return many(layPockets(drawing, from, to, { ...how, gap: how.pocket }), 'place');
    },
  },
  wall: {
    name: 'Obstacle', letter: 'w', shape: 'rect', options: [],
    help: 'Drag a rectangle over a single rack, a machine or a wall. Lanes must keep clear of it.',
    lay(drawing, from, to) {
      const rect = rectOf(from, to);
      if (rect[0] === rect[2] || rect[1] === rect[3]) return '';
      drawing.addRack(rect);
      return `${rounded(rect[2] - rect[0])} × ${rounded(rect[3] - rect[1])} m`;
    },
  },
  measure: {
    name: 'Floor plan scale', letter: '', shape: 'line', options: [],
    help: 'Drag between two points of the floor plan whose distance you know, such as the ends of a wall '
      + 'or two columns.',
    lay: (_drawing, from, to) => `${rounded(Math.hypot(to[0] - from[0], to[1] - from[1]))} m at the current scale`,
  },
  area: {
    name: 'Area', letter: 'a', shape: 'rect', options: [],
    help: 'Drag a rectangle to name a part of the site and, optionally, limit the number of robots in it.',
    lay: (drawing, from, to) => layArea(drawing, freeName(drawing.areas, 'area_'), rectOf(from, to)),
  },
  escape: {
    name: 'Escape route', letter: 'e', shape: 'rect', options: [],
    help: 'Drag a rectangle over lanes that people need in an emergency. Robots cross it but do not rest there, '
      + 'and leave it in a fire alarm. Select a place to make it a refuge.',
    lay(drawing, from, to) {
      const name = freeName(drawing.areas, 'escape_');
      const words = layArea(drawing, name, rectOf(from, to));
      if (words) setEscape(drawing, 'keep_clear', name, true);
      return words;
    },
  },
};
