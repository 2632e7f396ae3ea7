// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * Points, lines and rectangles on the floor.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('./drawing.js').Rack} Rect
 */

/** @param {Point} from @param {Point} to */
export const distance = ([ax, ay], [bx, by]) => Math.hypot(bx - ax, by - ay);

/** The point at a share of the way. @param {Point} from @param {Point} to @param {number} share @returns {Point} */
export const towards = ([ax, ay], [bx, by], share) => [ax + share * (bx - ax), ay + share * (by - ay)];

/** How far along a line and how far off it a point lies [m]. @param {Point} from @param {Point} to
 * @param {Point} point @returns {[number, number]} */
export function beside([ax, ay], [bx, by], [x, y]) {
  const length = Math.hypot(bx - ax, by - ay) || 1;
  const [ux, uy] = [(bx - ax) / length, (by - ay) / length];
  return [(x - ax) * ux + (y - ay) * uy, Math.abs((y - ay) * ux - (x - ax) * uy)];
}

/** The smallest rectangle around points. @param {Point[]} points @returns {Rect} */
export function rectOf(points) {
  return points.reduce((/** @type {Rect} */ [x0, y0, x1, y1], [x, y]) => [
    Math.min(x0, x), Math.min(y0, y), Math.max(x1, x), Math.max(y1, y)], [Infinity, Infinity, -Infinity, -Infinity]);
}

/** Against the clock, from the lower left. @param {Rect} rect @returns {Point[]} */
export const cornersOf = ([x0, y0, x1, y1]) => [[x0, y0], [x1, y0], [x1, y1], [x0, y1]];

/** @param {Rect} rect @param {Point} point */
export const contains = ([x0, y0, x1, y1], [x, y]) => x >= x0 && x <= x1 && y >= y0 && y <= y1;

/** The ends of each side of a polygon. @param {Point[]} corners */
export const sidesOf = (corners) => corners.map((corner, at) => [corner, corners[(at + 1) % corners.length]]);

/** Whether a point is in a polygon, by the rule of site/areas.py. @param {Point} point @param {Point[]} corners */
export function isInside([x, y], corners) {
  const crossed = sidesOf(corners).filter(
    ([[ax, ay], [bx, by]]) => (ay > y) !== (by > y) && x < ax + (y - ay) / (by - ay) * (bx - ax));
  return crossed.length % 2 === 1;
}
