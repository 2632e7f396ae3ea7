// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { beside } from '../shape.js';
import { counted } from '../wording.js';
import { freeName } from './changes.js';
import { rounded } from './drawing.js';
import { layPockets, layRacks, layStations, runsAcross } from './blocks.js';
import { setEscape } from './escape.js';
import { cornersOf, distance, rectOf } from './geometry.js';
import { layLoop, layStreet } from './laying.js';
import { addPlace } from './places.js';
import { layDeepLane, layRack } from './storage.js';

/**
 * What can be drawn: by a line or a rectangle from one point to another. Each tool says in words what it does
 * and what came of it; the same function draws what one sees while one pulls, and what stays.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('./drawing.js').Rack} Rack
 * @typedef {{spacing: number, aisle: number, station: number, pocket: number, both: boolean,
 *   run: '' | 'up' | 'across', clockwise: boolean, kind: import('./drawing.js').Kind, chargerEvery: number,
 *   place: import('./drawing.js').Kind, brush: number, levels: number, rackLevels: number, levelHeight: number,
 *   depth: number}} How
 *   what people chose; lengths [m]; run: how lanes do, '' from street to street
 * @typedef {keyof How} Option
 * @typedef {{name: string, letter: string, help: string, shape: 'line' | 'rect' | 'pose', options: Option[],
 *   isChained?: boolean, needsLane?: boolean, needsMap?: boolean, isExact?: boolean, saysWhyNot?: boolean,
 *   lay: (drawing: Drawing, from: Point, to: Point, how: How) => string}} Tool
 *   lay: returns what it drew, in words; isExact: points do not snap; saysWhyNot: or why it drew nothing
 */

/** @type {How} */
export const USUAL = {
  spacing: 2, aisle: 4, station: 4, pocket: 2, both: false, run: '', clockwise: false, kind: 'parking',
  chargerEvery: 4, place: 'storage', brush: 0, levels: 1, rackLevels: 3, levelHeight: 1.5, depth: 2 };

/** The `lay` of a block of lanes; it counts the new places. @param {typeof layRacks} lay
 * @param {'aisle' | 'station'} gap the option for the distance of lanes @param {string} kind @param {string} word
 * @returns {Tool['lay']} */
function block(lay, gap, kind, word) {
  return (drawing, from, to, how) => {
    const count = () => [...drawing.places.values()].filter((place) => place.kind === kind).length;
    const [rect, before] = [rectOf([from, to]), count()];
    const isAcross = how.run ? how.run === 'across' : runsAcross(drawing, rect);
    lay(drawing, rect, { ...how, gap: how[gap], isAcross });
    return counted(count() - before, word);
  };
}

/** The `lay` of a rectangle, which draws nothing if that is empty.
 * @param {(drawing: Drawing, rect: Rack, how: How) => unknown} lay @returns {Tool['lay']} */
function rectangle(lay) {
  return (drawing, from, to, how) => {
    const [x0, y0, x1, y1] = rectOf([from, to]);
    if (x0 === x1 || y0 === y1) return '';
    lay(drawing, [x0, y0, x1, y1], how);
    return `${rounded(x1 - x0)} × ${rounded(y1 - y0)} m`;
  };
}

/** @param {Drawing} drawing @param {string} front of its name @param {Rack} rect @returns {string} its name */
function layArea(drawing, front, rect) {
  const name = freeName(drawing.areas, front);
  drawing.put('areas', name, { polygon: cornersOf(rect) });
  return name;
}

/** A rectangle from corner to corner, or a stroke of the brush. @type {Tool['lay']} */
function layKeepOut(drawing, from, to, { brush }) {
  const length = distance(from, to);
  if (!length || (!brush && (from[0] === to[0] || from[1] === to[1]))) return '';
  const along = [(to[0] - from[0]) / length, (to[1] - from[1]) / length];
  const polygon = !brush ? cornersOf(rectOf([from, to])) : cornersOf([0, -brush / 2, length, brush / 2]).map(
    ([ahead, left]) => beside(from, along, ahead, left).map(rounded));
  drawing.put('areas', freeName(drawing.areas, 'keep-out '), { polygon, keepOut: { level: null } });
  return 'Keep-out area';
}

/** @type {Record<string, Tool>} */
export const TOOLS = {
  keepout: {
    name: 'Keep-out', letter: 'k', shape: 'line', options: ['brush'], needsMap: true, isExact: true,
    help: 'Drag over floor that robots must not use, such as stairs or pallet storage. On a tilted map, set a brush '
      + 'width and drag along the area.',
    lay: layKeepOut,
  },
  place: {
    name: 'Place', letter: 'l', shape: 'pose', options: ['place'], isExact: true,
    help: "Click where the robot's center stops. To set its heading too, drag from there in the direction it faces.",
    lay(drawing, from, to, how) {
      const yaw = distance(from, to) ? Math.round(Math.atan2(to[1] - from[1], to[0] - from[0]) * 180 / Math.PI)
        : undefined;
      const name = drawing.placeAt(addPlace(drawing, how.place, from, yaw))?.[0];
      return yaw === undefined ? `${name}` : `${name}, heading ${yaw}°`;
    },
  },
  loop: {
    name: 'Loop', letter: 'o', shape: 'rect', options: ['clockwise', 'both', 'spacing'],
    help: 'Drag from corner to corner to draw a one-way loop that connects the whole site.',
    lay: rectangle(layLoop),
  },
  street: {
    name: 'Lane', letter: 's', shape: 'line', options: ['both', 'spacing'], isChained: true,
    help: 'Drag from start to end, or click point by point. One-way lanes run in the direction you draw '
      + 'them. Lanes that cross are connected.',
    lay(drawing, from, to, how) {
      layStreet(drawing, from, to, how);
      return `${rounded(distance(from, to))} m`;
    },
  },
  stations: {
    name: 'Stations', letter: 't', shape: 'rect', options: ['station', 'run', 'spacing'], needsLane: true,
    help: 'Drag a rectangle between two lanes to add a row of stations, each with room for a queue.',
    lay: block(layStations, 'station', 'station', 'station'),
  },
  racks: {
    name: 'Racks', letter: 'r', shape: 'rect', options: ['aisle', 'run', 'spacing', 'levels', 'levelHeight'],
    needsLane: true,
    help: 'Drag a rectangle between two lanes to add rows of racks, one-way aisles and storage places.',
    lay: block(layRacks, 'aisle', 'storage', 'storage place'),
  },
  rack: {
    name: 'One rack', letter: 'n', shape: 'rect', options: ['rackLevels', 'levelHeight'], saysWhyNot: true,
    isExact: true,
    help: 'Drag over a rack that stands beside a lane. Each node along it gets a storage place on every level.',
    lay: (drawing, from, to, { rackLevels: levels, levelHeight }) => {
      if (from[0] === to[0] || from[1] === to[1]) return 'Drag from one corner of the rack to the opposite one';
      const bays = layRack(drawing, rectOf([from, to]), { levels, levelHeight });
      return bays ? counted(levels * bays, 'storage place') : 'Draw the rack beside free nodes of a lane, one per bay';
    },
  },
  deep: {
    name: 'Deep lane', letter: 'd', shape: 'line', options: ['depth'], saysWhyNot: true,
    help: 'Drag from a lane to the far end of a row of pallets on the floor: last in, first out. End on another lane '
      + 'for first in, first out.',
    lay: (drawing, from, to, how) => layDeepLane(drawing, from, to, how.depth),
  },
  pockets: {
    name: 'Parking', letter: 'p', shape: 'line', options: ['kind', 'chargerEvery', 'pocket'], needsLane: true,
    help: 'Drag a line next to a lane to add parking places and chargers along it.',
    lay: (drawing, from, to, how) => counted(layPockets(drawing, from, to, { ...how, gap: how.pocket }), 'place'),
  },
  wall: {
    name: 'Obstacle', letter: 'w', shape: 'rect', options: [],
    help: 'Drag a rectangle over a single rack, a machine or a wall. Lanes must keep clear of it.',
    lay: rectangle((drawing, rect) => drawing.addRack(rect)),
  },
  measure: {
    name: 'Floor plan scale', letter: '', shape: 'line', options: [], isExact: true,
    help: 'Drag between two points of the floor plan whose distance you know, such as the ends of a wall '
      + 'or two columns.',
    lay: (_drawing, from, to) => `${rounded(distance(from, to))} m at the current scale`,
  },
  area: {
    name: 'Area', letter: 'a', shape: 'rect', options: [],
    help: 'Drag a rectangle to name a part of the site and, optionally, limit the number of robots in it.',
    lay: rectangle((drawing, rect) => layArea(drawing, 'area_', rect)),
  },
  escape: {
    name: 'Escape route', letter: 'e', shape: 'rect', options: [],
    help: 'Drag a rectangle over lanes that people need in an emergency. Robots cross it but do not rest there, '
      + 'and leave it in a fire alarm. Select a place to make it a refuge.',
    lay: rectangle((drawing, rect) => setEscape(drawing, 'keep_clear', layArea(drawing, 'escape_', rect), true)),
  },
};
