// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { addNode, freeName, join } from './changes.js';
import { rounded } from './drawing.js';
import { beside, distance, towards } from './geometry.js';
import { layStreet, nodeNear, pointOf } from './laying.js';
import { addBay, freePrefix, sideOf, twoDigits, yawOf } from './storage.js';

/**
 * Whole blocks at once: rows of racks with their aisles, rows of stations, parking places along a street.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('./drawing.js').Rack} Rack
 * @typedef {{spacing: number, gap: number, isAcross?: boolean}} How  spacing: between nodes; gap: from one aisle or
 *   place to the next [m]; isAcross: aisles lead from left to right
 */

/** How much farther from a street than a body reaches a rack stands [m]. */
const RACK_MARGIN_M = 0.25;

/** A rectangle, or with its axes exchanged. @param {Rack} rect @param {boolean} [isAcross] @returns {Rack} */
function turned([x0, y0, x1, y1], isAcross) {
  return isAcross ? [y0, x0, y1, x1] : [x0, y0, x1, y1];
}

/** Whether streets run along a line already, but for some metres of it.
 * @param {Drawing} drawing @param {Point} from @param {Point} to @param {number} [but] */
function hasStreet(drawing, from, to, but = 0.6 * drawing.clearance) {
  const length = distance(from, to);
  const near = 0.6 * drawing.clearance;
  let covered = 0;
  for (const { a, b } of drawing.streets.values()) {
    const [[begin, off], [end, offToo]] = [a, b].map((name) => beside(from, to, pointOf(drawing, name)));
    if (Math.max(off, offToo) > near) continue;
    covered += Math.max(0, Math.min(length, Math.max(begin, end)) - Math.max(0, Math.min(begin, end)));
  }
  return covered > length - but;
}

/** Whether lanes in a rectangle run from left to right if they are to lead from street to street.
 * @param {Drawing} drawing @param {Rack} rect */
export function runsAcross(drawing, [x0, y0, x1, y1]) {
  const along = (/** @type {Point} */ from, /** @type {Point} */ to) => Number(hasStreet(drawing, from, to));
  return along([x0, y0], [x0, y1]) + along([x1, y0], [x1, y1]) > along([x0, y0], [x1, y0]) + along([x0, y1], [x1, y1]);
}

/**
 * Lay parallel one-way streets, one to and the next fro, and lanes at their ends where there are none.
 * @param {Drawing} drawing @param {Rack} rect @param {How} how
 * @returns {string[][]} the nodes of each street in the order in which they are driven; none of one that was
 *   there: who stopped on it would be in the way of all who drive by
 */
function layColumns(drawing, rect, { spacing, gap, isAcross }) {
  const [x0, y0, x1, y1] = turned(rect, isAcross);
  const point = (/** @type {number} */ x, /** @type {number} */ y) => /** @type {Point} */ (isAcross ? [y, x] : [x, y]);
  const how = { spacing, isModest: true };
  let count = Math.floor((x1 - x0) / gap + 1e-6) + 1;
  const isLow = hasStreet(drawing, point(x0, y0), point(x1, y0));
  const isHigh = hasStreet(drawing, point(x0, y1), point(x1, y1));
  // Without a ring around them, the first and the last one close it: they lead in opposite directions.
  if (!isLow && !isHigh && count > 1) count -= count % 2;
  const end = x0 + (count - 1) * gap;
  if (!isLow && count > 1) layStreet(drawing, point(x0, y0), point(end, y0), how);
  if (!isHigh && count > 1) layStreet(drawing, point(end, y1), point(x0, y1), how);
  return Array.from({ length: count }, (_, index) => {
    const x = x0 + index * gap;
    const [from, to] = index % 2 ? [point(x, y0), point(x, y1)] : [point(x, y1), point(x, y0)];
    const isOld = hasStreet(drawing, from, to, (y1 - y0) / 2);
    const nodes = layStreet(drawing, from, to, how);
    return isOld ? [] : nodes;
  });
}

/** Racks in rows, with an aisle on each side, and storage places along the aisles: one at each node, or with
 * several levels a bay towards each rack.
 * @param {Drawing} drawing @param {Rack} rect @param {How & import('./storage.js').Levels} how */
export function layRacks(drawing, rect, how) {
  const aisles = layColumns(drawing, rect, how);
  const [x0, y0, , y1] = turned(rect, how.isAcross);
  const margin = drawing.clearance / 2 + RACK_MARGIN_M;
  const taken = new Set([...drawing.places.values()].map(({ node }) => node));
  for (const [aisle, nodes] of aisles.entries()) {
    const front = freePrefix(drawing, 'storage_');
    const yaw = yawOf(pointOf(drawing, nodes[0]), pointOf(drawing, nodes[1]));
    const sides = [-1, 1].filter((step) => aisles[aisle + step] || aisles.length === 1).map(
      (step) => sideOf(yaw, how.isAcross ? [0, step] : [step, 0]));
    // At the crossings with the lanes nobody stops; beside a lane that crosses the aisle neither.
    const inner = nodes.slice(1, -1).filter((node) => drawing.streetsOf(node).length < 3 && !taken.has(node));
    inner.forEach((node, index) => {
      const bay = `${front}_${twoDigits(index + 1)}`;
      if (how.levels > 1) for (const side of sides) addBay(drawing, node, bay, side, how);
      else drawing.put('places', bay, { kind: 'storage', node });
    });
  }
  for (let index = 1; index < aisles.length; index += 1) {
    const rack = turned([x0 + (index - 1) * how.gap + margin, y0 + margin, x0 + index * how.gap - margin, y1 - margin],
      how.isAcross);
    const [left, bottom, right, top] = rack;
    if (right - left < 0.2 || top - bottom < 0.2) continue;
    for (const part of cutByStreets(drawing, rack, margin)) drawing.addRack(/** @type {Rack} */ (part.map(rounded)));
  }
}

/** What streets that cross a rack leave of it. @param {Drawing} drawing @param {Rack} rack @param {number} margin
 * @returns {Rack[]} */
function cutByStreets(drawing, rack, margin) {
  let parts = [rack];
  for (const { a, b } of drawing.streets.values()) {
    const [[ax, ay], [bx, by]] = [pointOf(drawing, a), pointOf(drawing, b)];
    const [left, bottom, right, top] = [
      Math.min(ax, bx) - margin, Math.min(ay, by) - margin, Math.max(ax, bx) + margin, Math.max(ay, by) + margin];
    parts = parts.flatMap(([x0, y0, x1, y1]) => {
      if (left >= x1 - 1e-6 || right <= x0 + 1e-6 || bottom >= y1 - 1e-6 || top <= y0 + 1e-6) return [[x0, y0, x1, y1]];
      /** @type {Rack[]} */
      const left_over = Math.abs(bx - ax) > Math.abs(by - ay)
        ? [[x0, y0, x1, bottom], [x0, top, x1, y1]] : [[x0, y0, left, y1], [right, y0, x1, y1]];
      return left_over.filter(([l, d, r, u]) => r - l > 0.2 && u - d > 0.2);
    });
  }
  return parts;
}

/** Stations in a row between two lanes, each in a one-way street of its own: in front of it robots queue.
 * @param {Drawing} drawing @param {Rack} rect @param {How} how */
export function layStations(drawing, rect, how) {
  for (const nodes of layColumns(drawing, rect, how)) {
    const node = nodes[Math.max(1, nodes.length - 3)];
    if (nodes.length < 3 || drawing.placeAt(node)) continue;
    drawing.put('places', freeName(drawing.places, 'station_', 2), { kind: 'station', node });
  }
}

/** Places along a line beside a street, each joined at a right angle to a node of that street.
 * @param {Drawing} drawing @param {Point} from @param {Point} to
 * @param {How & {kind: import('./drawing.js').Kind, chargerEvery: number}} how chargerEvery: one of so many is a
 *   charger, 0: none
 * @returns {number} how many there are */
export function layPockets(drawing, from, to, { spacing, gap, kind, chargerEvery }) {
  const length = distance(from, to);
  const room = drawing.clearance - 1e-6;
  const near = [...drawing.nodes].map(([name, { x, y }]) => ({ name, off: beside(from, to, [x, y]) }))
    .filter(({ off: [along, aside] }) => along > -spacing / 2 && along < length + spacing / 2
      && aside >= room && aside <= 3 * spacing)
    .sort((one, two) => one.off[1] - two.off[1]);
  const row = near.filter(({ off }) => off[1] < near[0].off[1] + 0.1).sort((one, two) => one.off[0] - two.off[0]);
  let made = 0;
  let last = -Infinity;
  for (const { name, off: [along] } of row) {
    const point = towards(from, to, along / (length || 1));
    // Where streets meet already, who drives in and out would be in everybody's way.
    if (along - last < gap - 1e-6 || drawing.streetsOf(name).length > 2 || nodeNear(drawing, point, room)) continue;
    last = along;
    made += 1;
    const node = addNode(drawing, ...point);
    join(drawing, name, node, true);
    const what = chargerEvery && made % chargerEvery === 0 ? 'charger' : kind;
    drawing.put('places', freeName(drawing.places, `${what}_`, 2), { kind: what, node });
  }
  return made;
}
