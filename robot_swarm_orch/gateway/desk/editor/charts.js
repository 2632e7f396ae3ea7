// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el } from '../dom.js';
import { whole } from './simulations.js';

/**
 * Line charts of sizing results over the fleet size. The first series is solid; others differ in color and dashes.
 *
 * @typedef {import('./sizing.js').Row} Row
 * @typedef {{rows: Row[], robots?: number | null}} Series  robots: the recommended fleet, which gets a ring
 */

const [WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [280, 150, 38, 10, 8, 32];
export const SERIES_MAX = 4;

/** @param {string} tag @param {Record<string, string | number>} set @param {...(Node | string)} inside */
function svg(tag, set, ...inside) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(set)) made.setAttribute(name, String(value));
  made.append(...inside);
  return made;
}

/** Round whole values from 0 to at least a number. @param {number} most */
function ticks(most) {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(most / 5)));
  const step = power * ([1, 2, 5].find((times) => 5 * times * power >= most) ?? 10);
  return Array.from({ length: Math.max(1, Math.ceil(most / step)) + 1 }, (_, index) => index * step);
}

/** The line of a series, for a legend. @param {number} index */
export function swatch(index) {
  return svg('svg', { class: `swatch series-${index}`, viewBox: '0 0 24 8', 'aria-hidden': 'true' },
    svg('polyline', { points: '0,4 24,4' }));
}

/**
 * @param {string} title @param {'per_hour' | 'wait_s'} key @param {Series[]} series
 * @param {[string, number]} [limit] a horizontal line with its name
 */
function chart(title, key, series, limit) {
  const lines = series.map(({ rows }) => rows.flatMap((row) => (row[key] === null ? [] : [[row.robots, row[key]]])));
  if (!lines.flat().length) return null;
  const xs = ticks(Math.max(...series.flatMap(({ rows }) => rows.map((row) => row.robots))));
  const ys = ticks(1.05 * Math.max(limit?.[1] ?? 1, ...lines.flat().map(([, value]) => value)));
  const x = (/** @type {number} */ robots) => LEFT + (WIDTH - LEFT - RIGHT) * robots / xs[xs.length - 1];
  const y = (/** @type {number} */ value) => HEIGHT - BOTTOM - (HEIGHT - TOP - BOTTOM) * value / ys[ys.length - 1];
  const across = (/** @type {string} */ kind, /** @type {number} */ value) => svg(
    'line', { class: kind, x1: LEFT, x2: WIDTH - RIGHT, y1: y(value), y2: y(value) });
  const said = (/** @type {number[]} */ [robots, value]) => `${robots} robots: ${whole(value)}`;
  const description = `${title}. ${lines.map((line) => line.map(said).join(', ')).join('; ')}`;
  return el('figure', { className: 'chart' }, el('figcaption', {}, title), svg(
    'svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: 'img', 'aria-label': description },
    ...ys.flatMap((value) => [across('grid', value),
      svg('text', { x: LEFT - 5, y: y(value) + 3, 'text-anchor': 'end' }, whole(value))]),
    ...xs.map((robots) => svg('text', { x: x(robots), y: y(0) + 14, 'text-anchor': 'middle' }, String(robots))),
    svg('text', { x: (LEFT + WIDTH - RIGHT) / 2, y: HEIGHT - 3, 'text-anchor': 'middle' }, 'robots'),
    ...(limit ? [across('limit', limit[1]),
      svg('text', { class: 'limit', x: LEFT + 3, y: y(limit[1]) + (y(limit[1]) < 20 ? 11 : -3) }, limit[0])] : []),
    ...lines.map((line, index) => svg(
      'g', { class: `series-${index}` },
      svg('polyline', { points: line.map(([robots, value]) => `${x(robots)},${y(value)}`).join(' ') }),
      ...line.map((point) => svg('circle', {
        cx: x(point[0]), cy: y(point[1]),
        ...(point[0] === series[index].robots ? { r: 5, class: 'chosen' } : { r: 2.5 }),
      }, svg('title', {}, said(point))))))));
}

/** Throughput and waiting time; a chart without points is left out. @param {Series[]} series
 * @param {number} [target] orders per hour @param {number} [waitLimit] [s] */
export function charts(series, target, waitLimit) {
  return [
    chart('Orders per hour, with charging', 'per_hour', series, target ? ['target', target] : undefined),
    chart('Mean wait for a robot [s]', 'wait_s', series, waitLimit ? ['limit', waitLimit] : undefined),
  ].filter((one) => one !== null);
}
