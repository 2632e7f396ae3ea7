// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, el } from './dom.js';
import { paint } from './palette.js';
import { STATES } from './robot_states.js';

/** The legend below the map. @typedef {import('./palette.js').Palette} Palette */

const [WORKING, ...OTHERS] = STATES.filter(({ legend }) => legend).reverse().map(
  ({ legend, color }) => [legend, 'robot', color]);
/** Words, shape, colour. */
const ENTRIES = [
  WORKING, ['Loaded', 'loaded', 'driving'], ...OTHERS, ['Fault', 'ring', 'severe'],
  ['Warning', 'dashed-ring', 'warning'], ['Reserved route', 'route', 'driving'], ['Requested', 'dotted', 'driving'],
  ['Planned', 'line', 'ink'], ['Station', 'place', 'station'], ['Charger', 'place', 'charger'],
  ['Parking', 'place', 'parking'], ['Occupied', 'place', 'load'], ['Empty', 'slot', 'storage'],
  ['Closed or blocked', 'band', 'blocked'], ['Paused', 'band', 'warning'], ['Obstacle', 'triangle', 'warning'],
  ['Tracked vehicle', 'area', 'manual'],
];
const BUILDING = [['Wall', 'route', 'wall'], ['Keep-out', 'area', 'keepOut'], ['Speed limit', 'area', 'slow']];

/** @param {Palette} colors @param {import('./floor_plan.js').Plan[]} plans */
export function showLegend(colors, plans) {
  const building = BUILDING.filter(([, , kind]) => plans.some(({ cells }) => cells?.kinds.includes(kind)));
  const list = byId('legend-entries', HTMLUListElement);
  list.style.setProperty('--load', colors.load);
  list.replaceChildren(...[...ENTRIES, ...building].map(([words, shape, color]) => {
    const swatch = el('i', { 'data-shape': shape });
    swatch.style.color = paint(colors, color);
    return el('li', {}, swatch, words);
  }));
}
