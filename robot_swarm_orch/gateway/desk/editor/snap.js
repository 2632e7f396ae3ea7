// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { rounded } from './drawing.js';
import { nodeNear, streetNear } from './laying.js';

/**
 * Where somebody means to draw who points near something: at a node, at a point of the grid, at a right angle
 * to where the line begins, or on a street.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 *
 * @param {Drawing} drawing @param {Point} point
 * @param {{grid: number, reach: number, from?: Point | null, isFree?: boolean}} how
 *   grid: distance of its points, 0: none; reach: how near is meant [m]; isFree: just there
 * @returns {Point}
 */
export function snapped(drawing, [x, y], { grid, reach, from = null, isFree = false }) {
  if (isFree) return [rounded(x), rounded(y)];
  const node = nodeNear(drawing, [x, y], reach);
  const found = drawing.nodes.get(node);
  if (found) return [found.x, found.y];
  if (grid > 0) return [rounded(Math.round(x / grid) * grid), rounded(Math.round(y / grid) * grid)];
  const street = streetNear(drawing, [x, y], reach);
  if (street) return [rounded(street.at[0]), rounded(street.at[1])];
  if (!from) return [rounded(x), rounded(y)];
  return [rounded(Math.abs(x - from[0]) < reach ? from[0] : x), rounded(Math.abs(y - from[1]) < reach ? from[1] : y)];
}
