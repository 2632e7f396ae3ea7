// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { addNode, freeName, join } from './changes.js';
import { shifted, shiftedPoints } from './curves.js';
import { docksOf, setDockKey } from './docks.js';
import { between, listOf, rounded } from './drawing.js';
import { nodeNear, pointOf } from './laying.js';
import { nothing } from './choosing.js';
import { narrowOf, pasteNarrow } from './narrow.js';
import { pasteRules, rulesOf } from './rules.js';

/**
 * Copies of what is chosen, once or in a row; where a copy comes to lie on a node, it is joined to it.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./changes.js').Choice} Choice
 * @typedef {{nodes: [string, number, number][], streets: import('./drawing.js').Street[],
 *   places: [string, import('./drawing.js').Place][], racks: import('./drawing.js').Rack[],
 *   areas: [string, import('./drawing.js').Area][], rules: import('./rules.js').Rules,
 *   docks: Map<string, import('./docks.js').Dock>, deepLanes: Record<string, any>,
 *   narrow: import('./narrow.js').Narrow}} Sheet  what was copied
 */

/** @param {Drawing} drawing @param {Choice} choice @returns {Sheet} */
export function copied(drawing, choice) {
  const names = new Set(choice.nodes);
  const streets = [...drawing.streets].filter(([key, { a, b }]) => choice.streets.has(key)
    || (names.has(a) && names.has(b))).map(([, street]) => street);
  for (const { a, b } of streets) names.add(a).add(b);
  return {
    nodes: [...names].map((name) => [name, ...pointOf(drawing, name)]), streets,
    places: [...drawing.places].filter(([, place]) => place.node && choice.nodes.has(place.node)),
    racks: [...drawing.racks].filter(([key]) => choice.racks.has(key)).map(([, rack]) => rack),
    areas: [...drawing.areas].filter(([name, { polygon }]) => polygon && choice.areas.has(name)),
    rules: rulesOf(drawing), docks: docksOf(drawing), deepLanes: drawing.mapping('deep_lanes'),
    narrow: narrowOf(drawing) };
}

/** Names for copies of places: all get the same next number, the first in each name, so that an aisle stays one.
 * @param {Drawing} drawing @param {string[]} names @returns {string[]} */
export function nextNames(drawing, names) {
  for (let more = 1; ; more += 1) {
    const found = names.map((name) => (/\d/.test(name) ? name.replace(/\d+/, (number) => String(
      Number(number) + more).padStart(number.length, '0')) : `${name}_${more + 1}`));
    if (found.every((name) => !drawing.isDestination(name))) return found;
  }
}

/** Put a copy down, so far from where it was taken. @param {Drawing} drawing @param {Sheet} sheet
 * @param {number} dx @param {number} dy @returns {Choice} what is new */
export function paste(drawing, sheet, dx, dy) {
  const made = nothing();
  /** @type {Map<string, string>} */
  const now = new Map();
  const copies = { nodes: new Map(), places: new Map(), areas: new Map() };
  const lanes = new Set();
  for (const [name, x, y] of sheet.nodes) {
    const under = nodeNear(drawing, [x + dx, y + dy]);
    now.set(name, under || addNode(drawing, x + dx, y + dy));
    if (under) continue;
    made.nodes.add(now.get(name) ?? '');
    copies.nodes.set(name, now.get(name));
  }
  for (const { a, b, both, speed, curve } of sheet.streets) {
    const [from, to] = [now.get(a) ?? '', now.get(b) ?? ''];
    if (curve || !drawing.streets.has(between(from, to))) lanes.add(between(a, b));
    if (curve) made.streets.add(drawing.addStreet({ a: from, b: to, both, speed, curve: shifted(curve, dx, dy) }));
    if (curve || drawing.streets.has(between(from, to))) continue;
    join(drawing, from, to, both, speed);
    made.streets.add(between(from, to));
  }
  const names = nextNames(drawing, sheet.places.map(([name]) => name));
  const taken = new Set([...drawing.places.values()].map(({ node }) => node));
  sheet.places.forEach(([place, { kind, node, level }], index) => {
    const at = now.get(node) ?? '';
    if (taken.has(at)) return;
    drawing.put('places', names[index], { kind, node: at, level });
    copies.places.set(place, names[index]);
    const dock = sheet.docks.get(place);
    if (!dock) return;
    drawing.putEntry('docking', names[index], dock);
    // A dock's name identifies one physical dock, so the copy gets the default: the name of its place.
    setDockKey(drawing, names[index], 'name', undefined);
  });
  for (const [name, lane] of Object.entries(sheet.deepLanes)) {
    const places = listOf(lane?.places).map((place) => copies.places.get(place));
    if (!places.length || !places.every(Boolean)) continue;
    drawing.putEntry('deep_lanes', nextNames(drawing, [name])[0], { ...lane, places });
  }
  for (const [x0, y0, x1, y1] of sheet.racks) {
    made.racks.add(drawing.addRack([rounded(x0 + dx), rounded(y0 + dy), rounded(x1 + dx), rounded(y1 + dy)]));
  }
  for (const [area, { polygon = [], robots_max: most, keepOut }] of sheet.areas) {
    const name = freeName(drawing.areas, keepOut ? 'keep-out ' : 'area_');
    drawing.put('areas', name, {
      polygon: shiftedPoints(polygon, dx, dy), ...(most && { robots_max: most }), ...(keepOut && { keepOut }) });
    made.areas.add(name);
    copies.areas.set(area, name);
  }
  const laneOf = (/** @type {string} */ a, /** @type {string} */ b) => (
    lanes.has(between(a, b)) ? [now.get(a) ?? '', now.get(b) ?? ''] : undefined);
  pasteRules(drawing, sheet.rules, copies, laneOf);
  pasteNarrow(drawing, sheet.narrow, copies.places, laneOf);
  return made;
}
