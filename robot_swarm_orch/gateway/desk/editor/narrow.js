// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { between } from './drawing.js';

/**
 * The narrow lanes and places of a drawing: the file's `narrow`, read and changed in place. The keys are those of
 * site/narrow.py.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {[string, string, number]} Row  the ends of a straight lane, and the width between its walls [m]
 * @typedef {{gap_m: number, toward_deg: number}} Gap
 * @typedef {{lanes: Row[], places: Record<string, Gap>}} Narrow
 */

/** What is malformed in the file is left out. @param {Drawing} drawing @returns {Narrow} */
export function narrowOf(drawing) {
  const { lanes, places } = drawing.mapping('narrow');
  return {
    lanes: (Array.isArray(lanes) ? lanes : []).filter(Array.isArray).map(
      ([a, b, width]) => [String(a), String(b), width]),
    places: places?.constructor === Object ? places : {} };
}

/** @param {Narrow} narrow */
const written = ({ lanes, places }) => ({
  ...(lanes.length && { lanes }), ...(Object.keys(places).length && { places }) });

/** @param {Drawing} drawing @param {Partial<Narrow>} changed */
function store(drawing, changed) {
  const before = narrowOf(drawing);
  drawing.putFact('narrow', written({ ...before, ...changed }), written(before));
}

/** The widths by the keys of their lanes. @param {Narrow} narrow @returns {Map<string, number>} */
export const widthsOf = ({ lanes }) => new Map(lanes.map(([a, b, width]) => [between(a, b), width]));

/** @param {Drawing} drawing @param {string} node */
export const isOnNarrowLane = (drawing, node) => narrowOf(drawing).lanes.some(([a, b]) => a === node || b === node);

/** Make straight lanes narrow, or ordinary (0). @param {Drawing} drawing @param {Set<string>} keys
 * @param {number} width [m] */
export function setWidth(drawing, keys, width) {
  const rows = new Map(narrowOf(drawing).lanes.map((row) => [between(row[0], row[1]), row]));
  for (const key of keys) {
    const street = drawing.streets.get(key);
    if (street && !street.curve && width > 0) rows.set(key, [street.a, street.b, width]);
    else rows.delete(key);
  }
  store(drawing, { lanes: [...rows.values()] });
  dropOrphanedNarrow(drawing);
}

/** The gap of the places at a node, which they share. @param {Drawing} drawing @param {string} node
 * @returns {Gap | undefined} */
export function gapAt(drawing, node) {
  const { places } = narrowOf(drawing);
  return drawing.placesAt(node).map((place) => places[place]).find(Boolean);
}

/** @param {Drawing} drawing @param {string} node @param {Gap} [gap] */
export function setGap(drawing, node, gap) {
  const here = drawing.placesAt(node);
  const others = Object.entries(narrowOf(drawing).places).filter(([place]) => !here.includes(place));
  store(drawing, { places: { ...Object.fromEntries(others), ...(gap && { [here[0]]: gap }) } });
}

/** Both halves of a narrow lane are narrow. @param {Drawing} drawing @param {string} a @param {string} b
 * @param {string} node new, between a and b */
export function splitNarrow(drawing, a, b, node) {
  if (drawing.streets.has(between(a, b))) return;  // a curve beside the straight lane was split
  store(drawing, { lanes: narrowOf(drawing).lanes.flatMap(([from, to, width]) => /** @type {Row[]} */ (
    between(from, to) === between(a, b) ? [[from, node, width], [node, to, width]] : [[from, to, width]])) });
}

/** @param {Drawing} drawing @param {'nodes' | 'places' | 'areas'} part @param {string} old @param {string} name */
export function renameInNarrow(drawing, part, old, name) {
  const { lanes, places } = narrowOf(drawing);
  const now = (/** @type {string} */ one) => (one === old ? name : one);
  if (part === 'nodes') store(drawing, { lanes: lanes.map(([a, b, width]) => [now(a), now(b), width]) });
  if (part === 'places') {
    store(drawing, { places: Object.fromEntries(Object.entries(places).map(([place, gap]) => [now(place), gap])) });
  }
}

/** Give copies the widths and gaps of their originals.
 * @param {Drawing} drawing @param {Narrow} copied @param {Map<string, string>} names original place -> new one
 * @param {(a: string, b: string) => string[] | undefined} laneOf the ends of the new lane for an original one */
export function pasteNarrow(drawing, copied, names, laneOf) {
  const { lanes, places } = narrowOf(drawing);
  const rows = copied.lanes.flatMap(([a, b, width]) => {
    const ends = laneOf(a, b);
    return ends ? [/** @type {Row} */ ([ends[0], ends[1], width])] : [];
  });
  const gaps = Object.entries(copied.places).filter(([place]) => names.has(place)).map(
    ([place, gap]) => [names.get(place), gap]);
  store(drawing, { lanes: [...lanes, ...rows], places: { ...places, ...Object.fromEntries(gaps) } });
  dropOrphanedNarrow(drawing);
}

/** Take out the lanes that are gone or curved, and the places that are gone or on no narrow lane.
 * @param {Drawing} drawing */
export function dropOrphanedNarrow(drawing) {
  const { lanes, places } = narrowOf(drawing);
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const row of lanes) {
    const key = between(row[0], row[1]);
    const known = rows.get(key);  // of two lanes that were merged, the narrower one counts
    if (drawing.streets.has(key) && (!known || row[2] < known[2])) rows.set(key, row);
  }
  const ends = new Set([...rows.values()].flatMap(([a, b]) => [a, b]));
  const gaps = Object.entries(places).filter(([place]) => ends.has(drawing.places.get(place)?.node ?? ''));
  store(drawing, { lanes: [...rows.values()], places: Object.fromEntries(gaps) });
}
