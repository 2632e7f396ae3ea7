// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { reversed, shifted, shiftedPoints } from './curves.js';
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
  drawing.update('places', drawing.placesAt(old), (place) => ({ ...place, node: name }));
  for (const [key, area] of drawing.areas) {
    if (area.nodes?.includes(old)) drawing.put('areas', key, { ...area, nodes: area.nodes.map(now) });
  }
  drawing.rewrite('free_zones', (key, zone) => [
    [key, zone.doors.includes(old) ? { ...zone, doors: zone.doors.map(now) } : zone]]);
  return '';
}

/** @param {string} kind */
export const takesLoads = (kind) => ['storage', 'station'].includes(kind);

/** Make a node a place, or none. @param {Drawing} drawing @param {string} node @param {Kind | ''} kind
 * @param {string} [name] */
export function setPlace(drawing, node, kind, name) {
  const known = drawing.placeAt(node);
  const here = drawing.placesAt(node);
  if (here.some((place) => drawing.places.get(place)?.level) && takesLoads(kind)) {
    drawing.update('places', here, (place) => ({ ...place, kind }));
    return;
  }
  if (known && known[1].kind !== kind) drawing.update('places', here, () => undefined);
  if (known && !kind) dropOrphanedRules(drawing);
  if (!kind || known?.[1].kind === kind) return;
  // Who called a place by a name of its own keeps it; a counted one is counted anew.
  const own = known && !known[0].startsWith(`${known[1].kind}_`) ? known[0] : undefined;
  const called = name ?? own ?? freeName(drawing.places, `${kind}_`, 2);
  drawing.put('places', called, { kind, node });
  if (known) renameInRules(drawing, 'places', known[0], called);
  if (here.length > 1) dropOrphanedRules(drawing);
}

/** Take out what is chosen, and what means nothing without it. @param {Drawing} drawing @param {Choice} choice */
export function remove(drawing, choice) {
  const isGone = (/** @type {string} */ node) => choice.nodes.has(node);
  for (const part of /** @type {const} */ (['racks', 'areas', 'streets', 'nodes'])) {
    drawing.update(part, choice[part], () => undefined);
  }
  drawing.update('streets', drawing.streets.keys(), (lane) => (isGone(lane.a) || isGone(lane.b) ? undefined : lane));
  drawing.update('places', drawing.places.keys(), (place) => (isGone(place.node) ? undefined : place));
  for (const [name, area] of [...drawing.areas]) {
    const nodes = area.nodes?.filter((node) => !isGone(node)) ?? [];
    if (area.nodes?.some(isGone)) drawing.put('areas', name, nodes.length ? { ...area, nodes } : undefined);
  }
  dropOrphanedRules(drawing);
}

/** Shift what is chosen. @param {Drawing} drawing @param {Choice} choice @param {number} dx @param {number} dy */
export function shift(drawing, choice, dx, dy) {
  const nodes = new Set([...choice.nodes, ...[...choice.streets].flatMap((key) => drawing.endsOf(key))]);
  drawing.update('nodes', nodes, (node) => ({ ...node, x: rounded(node.x + dx), y: rounded(node.y + dy) }));
  drawing.update('streets', drawing.streets.keys(), (lane) => (
    lane.curve && nodes.has(lane.a) && nodes.has(lane.b) ? { ...lane, curve: shifted(lane.curve, dx, dy) } : lane));
  drawing.update('racks', choice.racks, ([x0, y0, x1, y1]) => [x0 + dx, y0 + dy, x1 + dx, y1 + dy].map(rounded));
  drawing.update('areas', choice.areas, (area) => (
    area.polygon ? { ...area, polygon: shiftedPoints(area.polygon, dx, dy) } : area));
}

/** Turn one-way streets round, or make streets one-way or two-way. @param {Drawing} drawing
 * @param {Iterable<string>} keys @param {'turn' | 'both' | 'oneway'} way */
export function direct(drawing, keys, way) {
  for (const key of keys) {
    const street = drawing.streets.get(key);
    if (!street) continue;
    const { a, b, both, speed, curve, free } = street;
    if (way !== 'turn') drawing.put('streets', key, { a, b, both: way === 'both', speed, curve, free });
    else if (!both) drawing.put('streets', key, { a: b, b: a, both, speed, curve: curve && reversed(curve) });
    if (way === 'oneway' && both) keepOneWayRules(drawing, a, b, false);
    if (way === 'turn' && !both) keepOneWayRules(drawing, b, a, true);
  }
}

/** Give streets a speed limit, or none (0). @param {Drawing} drawing @param {Iterable<string>} keys
 * @param {number} speed [m/s] */
export function limit(drawing, keys, speed) {
  drawing.update('streets', keys, (street) => ({ ...street, speed: speed || undefined, back: undefined }));
}

/** Make a street an arc, or straight (no curve). @param {Drawing} drawing @param {string} key
 * @param {import('./curves.js').Curve} [curve] @returns {string} its new key, '' if it has a straight twin */
export function bend(drawing, key, curve) {
  const street = drawing.streets.get(key);
  if (!street || !curve && drawing.streets.has(between(street.a, street.b))) return '';
  drawing.put('streets', key, undefined);
  return drawing.addStreet({ ...street, curve, back: undefined });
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
  const isTaken = drawing.placeAt(into);
  drawing.update('places', drawing.placesAt(name), (place) => (isTaken ? undefined : { ...place, node: into }));
  drawing.put('nodes', name, undefined);
  renameInRules(drawing, 'nodes', name, into);
  dropOrphanedRules(drawing);
}
