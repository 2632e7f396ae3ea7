// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { rounded } from './drawing.js';

/**
 * The shapes of curved streets, as site/curves.py reads them. One that is malformed stays as it is, and looks straight.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {{via?: Point[], radius_m?: number, turn?: string, within_m?: number}} Curve
 */

const ARC_PARTS = 24;

/** The points that a curve names. @param {Curve} curve @returns {Point[]} */
function viaOf({ via }) {
  const numbers = Array.isArray(via) ? via.flat() : [];
  if (numbers.length % 2 || !numbers.every(Number.isFinite)) return [];
  return Array.from({ length: numbers.length / 2 }, (_, index) => [numbers[2 * index], numbers[2 * index + 1]]);
}

/** 1 for an arc to the left, else -1. @param {Curve} curve */
function sideOf({ turn }) {
  return String(turn).toLowerCase() === 'left' ? 1 : -1;
}

/** Points of a curve between its ends. @param {Curve} curve @param {Point} from @param {Point} to @returns {Point[]} */
export function pointsOn(curve, [ax, ay], [bx, by]) {
  const half = Math.hypot(bx - ax, by - ay) / 2;
  const radius = Math.max(half, Number(curve.radius_m));
  if (!radius || !half) return viaOf(curve);
  const [ux, uy, most] = [(bx - ax) / half / 2, (by - ay) / half / 2, Math.asin(half / radius)];
  return Array.from({ length: ARC_PARTS - 1 }, (_, index) => {
    const angle = most * (2 * (index + 1) / ARC_PARTS - 1);
    const [along, right] = [radius * Math.sin(angle), sideOf(curve) * radius * (Math.cos(angle) - Math.cos(most))];
    return [(ax + bx) / 2 + along * ux + right * uy, (ay + by) / 2 + along * uy - right * ux];
  });
}

/** The same curve from its other end. @param {Curve} curve @returns {Curve} */
export function reversed(curve) {
  if (curve.turn) return { ...curve, turn: sideOf(curve) > 0 ? 'right' : 'left' };
  return viaOf(curve).length ? { ...curve, via: viaOf(curve).reverse() } : curve;
}

/** @param {Point[]} points @param {number} dx @param {number} dy @returns {Point[]} */
export const shiftedPoints = (points, dx, dy) => points.map(([x, y]) => [rounded(x + dx), rounded(y + dy)]);

/** @param {Curve} curve @param {number} dx @param {number} dy @returns {Curve} */
export function shifted(curve, dx, dy) {
  return viaOf(curve).length ? { ...curve, via: shiftedPoints(viaOf(curve), dx, dy) } : curve;
}

/** Both parts of a curve that is cut behind so many of its points; a straight one is undefined.
 * @param {Curve} curve @param {number} count @returns {(Curve | undefined)[]} */
export function halves(curve, count) {
  const all = viaOf(curve);
  if (!all.length) return [curve, curve];
  return [all.slice(0, count), all.slice(count)].map((via) => (via.length ? { ...curve, via } : undefined));
}
