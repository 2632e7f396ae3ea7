// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { addNode, join } from './changes.js';
import { halves, pointsOn } from './curves.js';
import { between } from './drawing.js';
import { beside, cornersOf, distance, sidesOf, towards } from './geometry.js';
import { splitRules } from './rules.js';

/**
 * Lays streets on a drawing so that they hang together: where one meets a node or crosses a street, both
 * have a node there, and on the way there is one every few metres for robots to wait on.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {{along: number, name?: string, street?: string}} Stop  along: metres from where the street begins;
 *   name: of the node there; street: the key of one that is crossed there
 */

const NEAR_M = 0.05;  // so near to each other two points are one

/** @param {Drawing} drawing @param {string} name @returns {Point} */
export function pointOf(drawing, name) {
  const { x, y } = drawing.nodes.get(name) ?? { x: NaN, y: NaN };
  return [x, y];
}

/** The points of a street, with its ends. @param {Drawing} drawing @param {import('./drawing.js').Street} street */
export function lineOf(drawing, { a, b, curve }) {
  const [from, to] = [pointOf(drawing, a), pointOf(drawing, b)];
  return curve ? [from, ...pointsOn(curve, from, to), to] : [from, to];
}

/** The straight pieces of all streets: key, ends, and which piece of its street each is. @param {Drawing} drawing
 * @returns {Generator<[string, Point, Point, number]>} */
function* piecesOf(drawing) {
  for (const [key, street] of drawing.streets) {
    const line = lineOf(drawing, street);
    for (let piece = 0; piece < line.length - 1; piece += 1) yield [key, line[piece], line[piece + 1], piece];
  }
}

/** The node at a point, if there is one. @param {Drawing} drawing @param {Point} point @param {number} [reach] */
export function nodeNear(drawing, [x, y], reach = NEAR_M) {
  let found = '';
  let least = reach;
  for (const [name, node] of drawing.nodes) {
    const gap = Math.hypot(node.x - x, node.y - y);
    if (gap <= least) [found, least] = [name, gap];
  }
  return found;
}

/** The street that leads nearest past a point, and the point on it. @param {Drawing} drawing @param {Point} point
 * @param {number} [reach] @returns {{key: string, at: Point, piece: number} | null} */
export function streetNear(drawing, point, reach = NEAR_M) {
  let found = null;
  let least = reach;
  for (const [key, from, to, piece] of piecesOf(drawing)) {
    const [along, aside] = beside(from, to, point);
    const length = distance(from, to);
    if (aside > least || along < -1e-6 || along > length + 1e-6 || !length) continue;
    found = { key, at: towards(from, to, along / length), piece };
    least = aside;
  }
  return found;
}

/** Put a node into a street; both halves lead as it did. @param {Drawing} drawing @param {string} key
 * @param {Point} at @param {number} [piece] of a curve, on which that is */
export function split(drawing, key, [x, y], piece = 0) {
  const street = drawing.streets.get(key);
  const name = addNode(drawing, x, y);
  if (!street) return name;
  drawing.put('streets', key, undefined);
  const { a, b, both, speed, curve } = street;
  const [first, second] = curve ? halves(curve, piece) : [];
  drawing.addStreet({ a, b: name, both, speed, curve: first });
  drawing.addStreet({ a: name, b, both, speed, curve: second });
  splitRules(drawing, a, b, name);
  return name;
}

/** The node at a point: one that is there, one put into the street there, or a new one.
 * @param {Drawing} drawing @param {Point} point */
export function nodeAt(drawing, point) {
  const known = nodeNear(drawing, point);
  if (known) return known;
  const street = streetNear(drawing, point);
  return street ? split(drawing, street.key, point, street.piece) : addNode(drawing, ...point);
}

/** Where a line from a to b crosses streets, between their ends. @param {Drawing} drawing @param {Point} from
 * @param {Point} to @param {number} length @returns {Stop[]} */
export function crossings(drawing, from, to, length) {
  const [ux, uy] = [(to[0] - from[0]) / length, (to[1] - from[1]) / length];
  const found = [];
  for (const [street, [px, py], [qx, qy]] of piecesOf(drawing)) {
    const [vx, vy] = [qx - px, qy - py];
    const turned = ux * vy - uy * vx;
    if (Math.abs(turned) < 1e-6) continue;
    const along = ((px - from[0]) * vy - (py - from[1]) * vx) / turned;
    const part = ((px - from[0]) * uy - (py - from[1]) * ux) / turned;
    const way = Math.hypot(vx, vy);
    const end = drawing.streets.get(street)?.curve ? -1e-6 : NEAR_M;  // no node is between the pieces of a curve
    if (along < -NEAR_M || along > length + NEAR_M || part * way < end || (1 - part) * way < end) continue;
    found.push({ along, street });
  }
  return found;
}

/**
 * Lay a straight street; its nodes, in order.
 * @param {Drawing} drawing @param {Point} from @param {Point} to
 * @param {{both?: boolean, spacing?: number, isModest?: boolean}} [how] spacing: between nodes on the way, or more [m];
 *   isModest: streets that are there already go on leading as they do
 * @returns {string[]}
 */
export function layStreet(drawing, from, to, { both = false, spacing = 2, isModest = false } = {}) {
  const length = distance(from, to);
  if (length < NEAR_M) return [];
  const room = drawing.clearance - 1e-6;
  /** @type {Stop[]} */
  const stops = [];
  for (const [name, { x, y }] of drawing.nodes) {
    const [along, aside] = beside(from, to, [x, y]);
    if (aside <= NEAR_M && along >= -NEAR_M && along <= length + NEAR_M) stops.push({ along, name });
  }
  const isFree = (/** @type {number} */ along) => stops.every((stop) => Math.abs(stop.along - along) >= room);
  const isThere = (/** @type {number} */ along) => stops.some((stop) => Math.abs(stop.along - along) <= NEAR_M);
  for (const along of [0, length]) if (!isThere(along)) stops.push({ along });
  // A crossing without room for a node stays one: only one of the two streets is driven at a time.
  for (const crossing of crossings(drawing, from, to, length)) {
    const end = stops.find((stop) => !stop.name && Math.abs(stop.along - crossing.along) <= NEAR_M);
    if (end) end.street = crossing.street;
    else if (isFree(crossing.along)) stops.push(crossing);
  }
  const count = Math.floor(length / spacing + 1e-6);
  for (let number = 1; number <= count; number += 1) {
    if (isFree(number * spacing)) stops.push({ along: number * spacing });
  }
  stops.sort((one, two) => one.along - two.along);
  const names = stops.map((stop) => stop.name ?? nodeAt(drawing, towards(from, to, stop.along / length)));
  for (let index = 1; index < names.length; index += 1) {
    const [a, b] = [names[index - 1], names[index]];
    if (!isModest || !drawing.streets.has(between(a, b))) join(drawing, a, b, both);
  }
  return names;
}

/** Lay a ring, against the clock; both ways if wanted. @param {Drawing} drawing
 * @param {import('./drawing.js').Rack} rect @param {{both?: boolean, spacing?: number, clockwise?: boolean}} how */
export function layLoop(drawing, rect, { clockwise = false, ...how }) {
  const corners = clockwise ? cornersOf(rect).reverse() : cornersOf(rect);
  for (const [from, to] of sidesOf(corners)) layStreet(drawing, from, to, how);
}
