// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { reversed, shifted } from './curves.js';
import { between, rounded } from './drawing.js';
import { dropOrphanedRules, keepOneWayRules, renameInRules } from './rules.js';

/**
 * Changes of a drawing that keep it whole: names, and what refers to them.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Kind} Kind
 * @typedef {{nodes: Set<string>, streets: Set<string>, racks: Set<string>, areas: Set<string>}} Choice
 */

/** A name that nobody has yet: with the next number. @param {Map<string, any>} taken @param {string} front
 * @param {number} [digits] */
export function freeName(taken, front, digits = 1) {
  for (let number = 1; ; number += 1) {
    const name = front + String(number).padStart(digits, '0');
    if (!taken.has(name)) return name;
  }
}

/** @param {Drawing} drawing @param {number} x @param {number} y */
export function addNode(drawing, x, y) {
  let name;
  do {
    drawing.counts.nodes += 1;
    name = `n${drawing.counts.nodes}`;
  } while (drawing.nodes.has(name));
  drawing.put('nodes', name, { x: rounded(x), y: rounded(y) });
  return name;
}

/** Join two nodes; a street that is there takes the new direction. @param {Drawing} drawing
 * @param {string} a @param {string} b @param {boolean} both @param {number} [speed] its limit [m/s] */
export function join(drawing, a, b, both, speed) {
  if (a !== b) drawing.put('streets', between(a, b), { a, b, both, ...(speed && { speed }) });
}

/** Call a node, place or area something else. @param {Drawing} drawing @param {'nodes' | 'places' | 'areas'} part
 * @param {string} old @param {string} name @returns {string} why not, '' if it is done */
export function rename(drawing, part, old, name) {
  const entries = /** @type {Map<string, any>} */ (drawing.parts[part]);
  if (name === old) return '';
  if (!name || entries.has(name)) return name ? `The ${part.slice(0, -1)} ${name} already exists` : 'Enter a name';
  const value = entries.get(old);
  drawing.put(part, old, undefined);
  drawing.put(part, name, value);
  renameInRules(drawing, part, old, name);
  if (part !== 'nodes') return '';
  const now = (/** @type {string} */ node) => (node === old ? name : node);
  for (const key of drawing.streetsOf(old)) {
    const street = /** @type {import('./drawing.js').Street} */ (drawing.streets.get(key));
    drawing.put('streets', key, undefined);
    drawing.addStreet({ ...street, a: now(street.a), b: now(street.b) });
  }
  const place = drawing.placeAt(old);
  if (place) drawing.put('places', place[0], { ...place[1], node: name });
  for (const [key, area] of drawing.areas) {
    if (area.nodes?.includes(old)) drawing.put('areas', key, { ...area, nodes: area.nodes.map(now) });
  }
  const zones = drawing.parts.facts.get('free_zones') ?? {};
  if (Object.values(zones).some((zone) => zone.doors.includes(old))) {
    drawing.put('facts', 'free_zones', Object.fromEntries(Object.entries(zones).map(
      ([key, zone]) => [key, { ...zone, doors: zone.doors.map(now) }])));
  }
  return '';
}

/** Make a node a place, or none. @param {Drawing} drawing @param {string} node @param {Kind | ''} kind
 * @param {string} [name] */
export function setPlace(drawing, node, kind, name) {
  const known = drawing.placeAt(node);
  if (known && (!kind || known[1].kind !== kind)) drawing.put('places', known[0], undefined);
  if (known && !kind) dropOrphanedRules(drawing);
  if (!kind || known?.[1].kind === kind) return;
  // Who called a place by a name of its own keeps it; a counted one is counted anew.
  const own = known && !known[0].startsWith(`${known[1].kind}_`) ? known[0] : undefined;
  const called = name ?? own ?? freeName(drawing.places, `${kind}_`, 2);
  drawing.put('places', called, { kind, node });
  if (known) renameInRules(drawing, 'places', known[0], called);
}

/** Take out what is chosen, and what means nothing without it. @param {Drawing} drawing @param {Choice} choice */
export function remove(drawing, choice) {
  for (const key of choice.racks) drawing.put('racks', key, undefined);
  for (const key of choice.areas) drawing.put('areas', key, undefined);
  for (const key of choice.streets) drawing.put('streets', key, undefined);
  for (const [key, { a, b }] of [...drawing.streets]) {
    if (choice.nodes.has(a) || choice.nodes.has(b)) drawing.put('streets', key, undefined);
  }
  for (const [name, { node }] of [...drawing.places]) {
    if (node && choice.nodes.has(node)) drawing.put('places', name, undefined);
  }
  for (const [name, area] of [...drawing.areas]) {
    const nodes = area.nodes?.filter((node) => !choice.nodes.has(node));
    if (nodes && nodes.length < (area.nodes?.length ?? 0)) {
      drawing.put('areas', name, nodes.length ? { ...area, nodes } : undefined);
    }
  }
  for (const name of choice.nodes) drawing.put('nodes', name, undefined);
  dropOrphanedRules(drawing);
}

/** Shift what is chosen. @param {Drawing} drawing @param {Choice} choice @param {number} dx @param {number} dy */
export function shift(drawing, choice, dx, dy) {
  const nodes = new Set(choice.nodes);
  for (const key of choice.streets) {
    const { a, b } = drawing.streets.get(key) ?? { a: '', b: '' };
    nodes.add(a).add(b);
  }
  for (const name of nodes) {
    const node = drawing.nodes.get(name);
    if (node) drawing.put('nodes', name, { ...node, x: rounded(node.x + dx), y: rounded(node.y + dy) });
  }
  for (const [key, street] of drawing.streets) {
    if (street.curve && nodes.has(street.a) && nodes.has(street.b)) {
      drawing.put('streets', key, { ...street, curve: shifted(street.curve, dx, dy) });
    }
  }
  for (const key of choice.racks) {
    const [x0, y0, x1, y1] = drawing.racks.get(key) ?? [0, 0, 0, 0];
    drawing.put('racks', key, [rounded(x0 + dx), rounded(y0 + dy), rounded(x1 + dx), rounded(y1 + dy)]);
  }
  for (const key of choice.areas) {
    const area = drawing.areas.get(key);
    if (area?.polygon) {
      drawing.put('areas', key, { ...area, polygon: area.polygon.map(([x, y]) => [rounded(x + dx), rounded(y + dy)]) });
    }
  }
}

/** Turn one-way streets round, or make streets one-way or two-way. @param {Drawing} drawing
 * @param {Iterable<string>} keys @param {'turn' | 'both' | 'oneway'} way */
export function direct(drawing, keys, way) {
  for (const key of keys) {
    const street = drawing.streets.get(key);
    if (!street) continue;
    const { a, b, both, speed, curve } = street;
    if (way !== 'turn') drawing.put('streets', key, { a, b, both: way === 'both', speed, curve });
    else if (!both) drawing.put('streets', key, { a: b, b: a, both, speed, curve: curve && reversed(curve) });
    if (way === 'oneway' && both) keepOneWayRules(drawing, a, b, false);
    if (way === 'turn' && !both) keepOneWayRules(drawing, b, a, true);
  }
}

/** Give streets a speed limit, or none (0). @param {Drawing} drawing @param {Iterable<string>} keys
 * @param {number} speed [m/s] */
export function limit(drawing, keys, speed) {
  for (const key of keys) {
    const street = drawing.streets.get(key);
    if (street) drawing.put('streets', key, { ...street, speed: speed || undefined, back: undefined });
  }
}

/** Let a node become one with another: its streets and its place go over. @param {Drawing} drawing
 * @param {string} name @param {string} into */
export function merge(drawing, name, into) {
  for (const key of drawing.streetsOf(name)) {
    const street = drawing.streets.get(key);
    drawing.put('streets', key, undefined);
    if (!street) continue;
    const [a, b] = [street.a === name ? into : street.a, street.b === name ? into : street.b];
    if (a !== b && street.curve) drawing.addStreet({ ...street, a, b });
    else if (a !== b && !drawing.streets.has(between(a, b))) join(drawing, a, b, street.both, street.speed);
  }
  const place = drawing.placeAt(name);
  if (place) drawing.put('places', place[0], drawing.placeAt(into) ? undefined : { ...place[1], node: into });
  drawing.put('nodes', name, undefined);
  renameInRules(drawing, 'nodes', name, into);
  dropOrphanedRules(drawing);
}
