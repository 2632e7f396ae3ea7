// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { merge, remove, shift } from './changes.js';
import { beside, contains, cornersOf, distance, isInside, rectOf, sidesOf } from './geometry.js';
import { nodeNear, pointOf, streetNear } from './laying.js';

/**
 * Choosing and moving: a click takes what lies there, a pull moves it, or takes all in a rectangle.
 *
 * @typedef {import('./changes.js').Choice} Choice
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 */

/** @param {(part: keyof Choice) => Iterable<string>} keysOf @returns {Choice} */
export function choiceOf(keysOf) {
  const of = (/** @type {keyof Choice} */ part) => new Set(keysOf(part));
  return { nodes: of('nodes'), streets: of('streets'), racks: of('racks'), areas: of('areas') };
}

export const nothing = () => choiceOf(() => []);

/** A choice of things of one kind. @param {keyof Choice} kind @param {Iterable<string>} keys */
export const only = (kind, keys) => choiceOf((part) => (part === kind ? keys : []));

/** How many things are chosen. @param {Choice} choice */
export function sizeOf(choice) {
  return choice.nodes.size + choice.streets.size + choice.racks.size + choice.areas.size;
}

/** What lies at a point: the smallest thing first. @param {Drawing} drawing @param {Point} point
 * @param {number} reach @returns {Choice} */
export function lyingAt(drawing, point, reach) {
  const node = nodeNear(drawing, point, reach);
  if (node) return only('nodes', [node]);
  const street = streetNear(drawing, point, 0.7 * reach);
  if (street) return only('streets', [street.key]);
  const rack = [...drawing.racks].find(([, rect]) => contains(rect, point));
  if (rack) return only('racks', [rack[0]]);
  const area = [...drawing.areas].find(([, { polygon }]) => sidesOf(polygon ?? []).some(([from, to]) => {
    const [along, aside] = beside(from, to, point);
    return along >= 0 && along <= (distance(from, to) || 1) && aside < reach;
  })) ?? [...drawing.areas].find(([, { polygon, keepOut }]) => keepOut && isInside(point, polygon ?? []));
  return only('areas', area ? [area[0]] : []);
}

/** A street from end to end: what leads straight on from a piece of it. @param {Drawing} drawing
 * @param {string} piece @returns {Choice} */
export function straightOn(drawing, piece) {
  const found = only('streets', [piece]);
  const [from, to] = drawing.endsOf(piece).map((name) => pointOf(drawing, name));
  const isInLine = (/** @type {string} */ name) => beside(from, to, pointOf(drawing, name))[1] < 0.05;
  for (const key of found.streets) {  // it grows on the way
    for (const next of drawing.endsOf(key).flatMap((name) => drawing.streetsOf(name))) {
      if (drawing.endsOf(next).every(isInLine)) found.streets.add(next);
    }
  }
  return found;
}

/** All that lies whole in a rectangle. @param {Drawing} drawing @param {Point} from @param {Point} to
 * @returns {Choice} */
export function lyingIn(drawing, from, to) {
  const rect = rectOf([from, to]);
  const isIn = (/** @type {Point} */ point) => contains(rect, point);
  const found = nothing();
  for (const name of drawing.nodes.keys()) if (isIn(pointOf(drawing, name))) found.nodes.add(name);
  for (const [key, { a, b }] of drawing.streets) if (found.nodes.has(a) && found.nodes.has(b)) found.streets.add(key);
  for (const [key, rack] of drawing.racks) if (cornersOf(rack).every(isIn)) found.racks.add(key);
  for (const [name, { polygon }] of drawing.areas) if (polygon?.every(isIn)) found.areas.add(name);
  return found;
}

/** A choice with another one added, or taken out if it is in there. @param {Choice} choice @param {Choice} more
 * @returns {Choice} */
export function toggled(choice, more) {
  return choiceOf((part) => [...choice[part], ...more[part]].filter(
    (key) => choice[part].has(key) !== more[part].has(key)));
}

/** Whether all of one choice is in another. @param {Choice} small @param {Choice} large */
export function isWithin(small, large) {
  return sizeOf(small) > 0 && !sizeOf(choiceOf((part) => [...small[part]].filter((key) => !large[part].has(key))));
}

/** What is chosen, without what is there no more. @param {Drawing} drawing @param {Choice} choice */
export function alive(drawing, choice) {
  return choiceOf((part) => [...choice[part]].filter((key) => drawing.parts[part].has(key)));
}

/** Move a choice; a single node that comes to lie on another one becomes one with it. @param {Drawing} drawing
 * @param {Choice} choice @param {number} dx @param {number} dy */
export function move(drawing, choice, dx, dy) {
  shift(drawing, choice, dx, dy);
  const [name] = choice.nodes;
  if (sizeOf(choice) !== 1 || !name) return;
  const under = [...drawing.nodes.keys()].find(
    (other) => other !== name && distance(pointOf(drawing, other), pointOf(drawing, name)) < 0.05);
  if (under) merge(drawing, name, under);
}

/** Take out what is chosen, and the dead nodes that only its streets led to. @param {Drawing} drawing
 * @param {Choice} choice */
export function clear(drawing, choice) {
  const ends = [...choice.streets].flatMap((key) => drawing.endsOf(key));
  remove(drawing, choice);
  const bare = ends.filter((name) => drawing.nodes.has(name) && !drawing.streetsOf(name).length
    && !drawing.placeAt(name));
  remove(drawing, only('nodes', bare));
}
