// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { lasting } from './dom.js';
import { beside, shape } from './shape.js';

/** Draws obstacle reports and tracked vehicles. @typedef {import('./painter.js').Painter} Painter */

const FADED_S = 10;  // a report that nobody has confirmed for this long is drawn hollow

/** @param {Painter} painter @param {import('./obstacles.js').Found} found */
export function drawObstacles(painter, { reports, vehicles }) {
  for (const one of vehicles) drawVehicle(painter, one);
  for (const one of reports) drawReport(painter, one);
}

/** A warning triangle with the report's age, on its dashed lane.
 * @param {Painter} painter @param {import('./obstacles.js').Report} report */
function drawReport(painter, { nodes, x_m: x, y_m: y, age_s: age, duration_s: duration }) {
  const { pen, camera, colors, floor } = painter;
  const pixel = 1 / camera.scale;
  const lane = nodes.map((name) => floor.find(name)).filter((node) => node >= 0);
  if (lane.length === 2) {
    shape(pen).lanes(floor, [lane]).stroke(colors.warning, 3 * pixel, { dash: [3 * pixel, 6 * pixel] });
  }
  const size = Math.max(0.3, 10 * pixel);
  const [fill, ink] = age < FADED_S ? [colors.warning, colors.halo] : [colors.halo, colors.warning];
  shape(pen).polygon([[x - size, y - 0.7 * size], [x + size, y - 0.7 * size], [x, y + size]])
    .fill(fill).stroke(colors.warning, 1.5 * pixel);
  shape(pen).lines([[[x, y + 0.4 * size], [x, y - 0.05 * size]]]).stroke(ink, 0.2 * size);
  shape(pen).circles([[x, y - 0.4 * size]], 0.12 * size).fill(ink);
  caption(painter, lasting(duration), x, y - 0.7 * size);
}

/** A forklift inside the circle that routes avoid.
 * @param {Painter} painter @param {import('./obstacles.js').Vehicle} vehicle */
function drawVehicle(painter, { vehicle, x_m: x, y_m: y, yaw_rad: yaw, radius_m: trueRadius }) {
  const { pen, camera, colors } = painter;
  const radius = Math.max(trueRadius, 9 / camera.scale);
  const at = (/** @type {number} */ ahead, /** @type {number} */ left) => beside(
    [x, y], [Math.cos(yaw), Math.sin(yaw)], ahead * radius, left * radius);
  shape(pen).circles([[x, y]], radius).fill(colors.manual, 0.15);
  shape(pen).polygon([at(-0.8, -0.42), at(0.3, -0.42), at(0.3, 0.42), at(-0.8, 0.42)]).fill(colors.manual);
  shape(pen).lines([-0.24, 0.24].map((left) => [at(0.3, left), at(0.88, left)])).stroke(colors.manual, 0.13 * radius);
  caption(painter, vehicle, x, y - radius);
}

/** Text below a point. @param {Painter} painter @param {string} text @param {number} x @param {number} y [m] */
function caption({ pen, camera, colors, ratio }, text, x, y) {
  const [left, top] = camera.toScreen(x, y);
  pen.save();
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  Object.assign(pen, { font: '600 11px system-ui, sans-serif', textAlign: 'center', textBaseline: 'top',
    lineJoin: 'round', lineWidth: 3, strokeStyle: colors.halo, fillStyle: colors.ink });
  pen.strokeText(text, left, top + 4);
  pen.fillText(text, left, top + 4);
  pen.restore();
}
