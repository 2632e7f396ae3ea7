// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, selectField } from './dom.js';
import { grouped } from './floor.js';

/**
 * Racks as elevations, and deep lanes in depth order.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {import('./floor.js').Floor} Floor
 * @typedef {import('./floor.js').Place} Place
 * @typedef {{label: string, places: (string | undefined)[], end?: string}} Row
 * @typedef {{title: string, rows: Row[]}} Grid  one side of a rack, one bay, or one lane
 */

/** A longer rack is shown in sections. */
const BAYS_MAX = 12;

/** @param {Place} place */
const isInRack = (place) => place.height_m !== undefined || place.side !== undefined;

/** Where a place is in its rack or lane; empty for any other. @param {Floor} floor @param {Place} place */
export function positionOf(floor, { place, height_m: height, side }) {
  const lane = floor.deepLaneOf.get(place);
  return [lane && `${lane.lane}, depth ${lane.places.indexOf(place) + 1} of ${lane.places.length}`,
    height !== undefined && `${height} m`, side].filter(Boolean).join(', ');
}

/** A row for each height, the highest first. @param {Place[][]} columns @returns {Row[]} */
function elevation(columns) {
  const heights = [...new Set(columns.flat().map((place) => place.height_m))];
  return heights.sort((one, two) => (two ?? -1) - (one ?? -1)).map((height) => ({
    label: height === undefined ? 'No height' : `${height} m`,
    places: columns.map((column) => column.find((place) => place.height_m === height)?.place) }));
}

/** @param {import('./floor.js').DeepLane} lane @returns {Grid} */
function laneGrid({ lane, access, places }) {
  return access === 'fifo'
    ? { title: `${lane}: first in, first out`, rows: [{ label: 'In →', places, end: '→ Out' }] }
    : { title: `${lane}: last in, first out`, rows: [{ label: 'In, out ⇄', places }] };
}

/** Split bays into runs of neighbors, each in its order on the map. A bay in a dead end counts where that begins.
 * @param {Floor} floor @param {Map<number, number[]>} neighbors @param {Place[][]} bays */
function* runsOf(floor, neighbors, bays) {
  const left = grouped(bays, ([{ node }]) => {
    const others = neighbors.get(node) ?? [];
    return others.length === 1 ? others[0] : node;
  });
  for (const first of left.keys()) {
    const [run, open] = [/** @type {Place[][]} */ ([]), [first]];
    for (const node of open) {
      run.push(...left.get(node) ?? []);
      if (left.delete(node)) open.push(...neighbors.get(node) ?? []);
    }
    const at = (/** @type {Place[]} */ [{ node }]) => floor.nodes[node];
    const [width, height] = [0, 1].map((axis) => Math.abs(at(run[0])[axis] - at(run[run.length - 1])[axis]));
    const along = Number(height > width);
    run.sort((one, two) => at(one)[along] - at(two)[along]);
    yield run[0][0].place > run[run.length - 1][0].place ? run.reverse() : run;
  }
}

/** Each side of each rack, and then each deep lane. @param {Floor} floor @returns {Grid[]} */
export function gridsOf(floor) {
  const { places, streets, deep_lanes: lanes = [] } = floor.plan;
  const racked = places.filter((one) => one.kind === 'storage' && isInRack(one) && !floor.deepLaneOf.has(one.place));
  const neighbors = new Map([...grouped(streets.flatMap(([a, b]) => [[a, b], [b, a]]), ([from]) => from)].map(
    ([node, ends]) => [node, ends.map(([, to]) => to)]));
  /** @type {Grid[]} */
  const racks = [];
  for (const [side, ofSide] of grouped(racked, (place) => place.side)) {
    for (const run of runsOf(floor, neighbors, [...grouped(ofSide, ({ node }) => node).values()])) {
      for (let first = 0; first < run.length; first += BAYS_MAX) {
        const bays = run.slice(first, first + BAYS_MAX);
        const ends = new Set([bays[0][0].place, bays.flat().at(-1)?.place]);
        racks.push({ title: `${[...ends].join(' to ')}${side ? `, on the ${side}` : ''}`, rows: elevation(bays) });
      }
    }
  }
  const { compare } = new Intl.Collator(undefined, { numeric: true });
  return [...racks.sort((one, two) => compare(one.title, two.title)), ...lanes.map(laneGrid)];
}

/** The lane of a place from top to bottom, or all places at its node; null if it is alone.
 * @param {Floor} floor @param {Place} place @returns {Grid | null} */
export function gridAround(floor, { place, node }) {
  const [lane, here] = [floor.deepLaneOf.get(place), floor.placesAt.get(node) ?? []];
  if (lane) {
    return { ...laneGrid(lane), rows: lane.places.map((name, at) => ({ label: `Depth ${at + 1}`, places: [name] })) };
  }
  const sides = ['left', undefined, 'right'].map((side) => here.filter((one) => one.side === side));
  return here.length > 1 ? { title: 'Places here', rows: elevation(sides.filter((side) => side.length)) } : null;
}

/** A button for each place, which selects it.
 * @param {Desk} desk @param {Grid} grid @param {Map<string, string> | null} occupied null: unknown
 * @param {(place: string) => boolean} isMarked */
export function gridView(desk, { title, rows }, occupied, isMarked) {
  const cell = (/** @type {string} */ place) => {
    const made = button(place, () => desk.chooseByName(place),
      { 'data-occupied': occupied?.has(place), 'aria-current': isMarked(place) || null });
    if (occupied) made.append(' ', el('b', {}, occupied.has(place) ? occupied.get(place) || 'no name' : 'empty'));
    return made;
  };
  return el('div', { className: 'storage' }, el('table', {}, el('caption', {}, title), el('tbody', {}, ...rows.map(
    ({ label, places, end }) => el('tr', {}, el('th', { scope: 'row' }, label),
      ...places.map((place) => el('td', {}, place && cell(place))), end && el('th', { scope: 'row' }, end))))));
}

/** Pass on the place at a node. Where there are several, the user chooses.
 * @param {Desk} desk @param {number} node @param {(place: string) => void} take */
export async function choosePlace({ floor, stock: { occupied } }, node, take) {
  const places = floor.placesAt.get(node) ?? [];
  const options = places.map((one) => [one.place, `${one.place} (${positionOf(floor, one)})${
    occupied?.has(one.place) ? `: ${occupied.get(one.place) || 'occupied'}` : ''}`]);
  const chosen = places.length < 2 ? places[0]
    : await ask('Which place?', [selectField('Level and side', options, { name: 'place' })], 'Select');
  if (chosen) take(chosen.place);
}
