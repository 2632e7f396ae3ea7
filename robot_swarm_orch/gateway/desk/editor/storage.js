// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { addNode, join } from './changes.js';
import { rounded } from './drawing.js';
import { beside, distance, towards } from './geometry.js';
import { crossings, nodeAt, nodeNear, pointOf, streetNear } from './laying.js';
import { headingOf, setHeading } from './rules.js';

/**
 * Adds rack levels and deep lanes to a drawing.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {{levels: number, levelHeight: number}} Levels  the lowest is the floor
 */

/** @param {number} number */
export const twoDigits = (number) => String(number).padStart(2, '0');

/** The first numbered name with which no destination begins. @param {Drawing} drawing @param {string} front */
export function freePrefix(drawing, front) {
  const used = new Set([...drawing.places.keys()].filter((name) => name.startsWith(front)).map(
    (name) => name.slice(front.length).match(/^(\d+)_/)?.[1]));
  let number = 1;
  while (used.has(twoDigits(number)) || drawing.isDestination(front + twoDigits(number))) number += 1;
  return front + twoDigits(number);
}

/** The side of a robot on which something lies. @param {number} yaw of the robot @param {number[]} offset */
export const sideOf = (yaw, [dx, dy]) => (Math.cos(yaw) * dy > Math.sin(yaw) * dx ? 'left' : 'right');

/** @param {Point} from @param {Point} to */
export const yawOf = (from, to) => Math.atan2(to[1] - from[1], to[0] - from[0]);

/** Add the places on one side of a node. @param {Drawing} drawing @param {string} node @param {string} bay its name
 * @param {string | undefined} side none: ahead @param {Levels} how */
export function addBay(drawing, node, bay, side, { levels, levelHeight }) {
  for (let level = 0; level < levels; level += 1) {
    drawing.put('places', `${bay}_${side?.[0].toUpperCase() ?? ''}${level}`,
      { kind: 'storage', node, level: { height_m: rounded(level * levelHeight), side } });
  }
}

/** The yaw of a robot that works at a node, and whether that needs a heading in the file.
 * @param {Drawing} drawing @param {string} node @param {number} along the yaw to use if nothing decides it */
function facing(drawing, node, along) {
  const place = drawing.placeAt(node);
  const heading = place && headingOf(drawing, place[0], '');
  if (heading) return { yaw: heading.yaw_deg * Math.PI / 180, needsHeading: false };
  const from = [...drawing.streets.values()].flatMap(({ a, b, both }) => (b === node && [a])
    || (both && a === node ? [b] : []));
  return from.length === 1 ? { yaw: yawOf(pointOf(drawing, from[0]), pointOf(drawing, node)), needsHeading: false }
    : { yaw: along, needsHeading: true };
}

/** Change the directions of lanes, so that the sides of their places still point at the same racks.
 * @param {Drawing} drawing @param {Iterable<string>} keys of the lanes @param {() => void} change */
export function keepingSides(drawing, keys, change) {
  const sided = (/** @type {string} */ node) => drawing.placesAt(node).filter(
    (name) => drawing.places.get(name)?.level?.side);
  const bays = [...new Set([...keys].flatMap((key) => drawing.endsOf(key)))].filter((node) => sided(node).length)
    .map((node) => ({ node, ...facing(drawing, node, 0) })).filter((bay) => !bay.needsHeading);
  change();
  for (const { node, yaw } of bays) {
    const now = facing(drawing, node, yaw);
    if (now.needsHeading) {
      setHeading(drawing, drawing.placesAt(node)[0], '', { yaw_deg: rounded(yaw * 180 / Math.PI), tolerance_deg: 5 });
    } else if (now.yaw !== yaw) {
      drawing.update('places', sided(node), (place) => (
        { ...place, level: { ...place.level, side: place.level?.side === 'left' ? 'right' : 'left' } }));
    }
  }
}

/** Add a rack, with a bay at each free node of the lanes along its two long sides.
 * @param {Drawing} drawing @param {import('./drawing.js').Rack} rect @param {Levels} how
 * @returns {number} how many bays it has; without any, nothing is added */
export function layRack(drawing, rect, how) {
  const along = Number(rect[3] - rect[1] > rect[2] - rect[0]);
  const across = 1 - along;
  const near = [...drawing.nodes.keys()].map((node) => {
    const at = pointOf(drawing, node);
    return { node, at, gap: Math.min(Math.max(at[across], rect[across]), rect[across + 2]) - at[across] };
  }).filter(({ at, gap }) => at[along] >= rect[along] && at[along] <= rect[along + 2] && gap
    && Math.abs(gap) <= drawing.clearance + 0.5);
  near.sort((one, two) => Math.sign(two.gap) - Math.sign(one.gap) || one.at[along] - two.at[along]);
  const name = freePrefix(drawing, 'rack_');
  let bays = 0;
  for (const { node, gap } of near.filter((one) => [1, 2].includes(drawing.streetsOf(one.node).length))) {
    const { yaw, needsHeading } = facing(drawing, node, along * Math.PI / 2);
    const isAhead = Math.abs(along ? Math.cos(yaw) : Math.sin(yaw)) > Math.SQRT1_2;
    const side = isAhead ? undefined : sideOf(yaw, along ? [gap, 0] : [0, gap]);
    const there = drawing.placesAt(node).map((place) => drawing.places.get(place));
    if (there.some((place) => place?.kind !== 'storage' || !place.level || place.level.side === side)) continue;
    bays += 1;
    addBay(drawing, node, `${name}_${twoDigits(bays)}`, side, how);
    if (needsHeading) setHeading(drawing, drawing.placesAt(node)[0], '', { yaw_deg: 90 * along, tolerance_deg: 5 });
  }
  if (bays) drawing.addRack(rect);
  return bays;
}

/** Add a deep lane that begins on a lane. If it also ends on one, it is first in, first out.
 * @param {Drawing} drawing @param {Point} from @param {Point} to @param {number} spacing between its places [m]
 * @returns {string} what was added, or why nothing was */
export function layDeepLane(drawing, from, to, spacing) {
  const [hasEntry, isFifo] = [from, to].map((at) => Boolean(nodeNear(drawing, at) || streetNear(drawing, at)));
  const length = distance(from, to);
  const steps = Math.floor(length / spacing + 1e-6);
  const count = steps - Number(isFifo);
  const isInside = (/** @type {number} */ along) => along > 0.1 && along < length - 0.1;
  if (!hasEntry) return 'Start on a lane';
  if (count < 2) return `Too short for two places that are ${spacing} m apart`;
  if (crossings(drawing, from, to, length).some(({ along }) => isInside(along)) || [...drawing.nodes.values()].map(
    ({ x, y }) => beside(from, to, [x, y])).some(([along, aside]) => isInside(along) && aside < 0.1)) {
    return 'A deep lane cannot cross or follow another lane';
  }
  const name = freePrefix(drawing, 'lane_');
  let last = nodeAt(drawing, from);
  const places = Array.from({ length: count }, (_, index) => `${name}_${twoDigits(index + 1)}`);
  places.forEach((place, index) => {
    const node = addNode(drawing, ...towards(from, to, (index + 1) * (isFifo ? 1 / steps : spacing / length)));
    join(drawing, last, node, true);
    drawing.put('places', place, { kind: 'storage', node });
    last = node;
  });
  if (isFifo) join(drawing, last, nodeAt(drawing, to), true);
  drawing.putEntry('deep_lanes', name, { places, access: isFifo ? 'fifo' : 'lifo' });
  return `${name}: ${count} places, ${isFifo ? 'first' : 'last'} in, first out`;
}
