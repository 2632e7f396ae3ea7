// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { renameDocks } from './docks.js';
import { between, listOf } from './drawing.js';
import { dropOrphanedNarrow, renameInNarrow, splitNarrow } from './narrow.js';
import { dropDeletedReferences, renameReferences } from './references.js';

/**
 * Headings, lane orientations, lanes for empty robots and no-turn nodes of a drawing: the file's lists, read and
 * changed in place.
 *
 * A scope is the name of a robot type, or '' for all robots.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {Record<string, any>} Entry
 * @typedef {Record<string, Entry[]>} Rules
 */

/** Where names stand: [list, key in its entries, part of the drawing]. */
const NAMES = /** @type {const} */ ([['headings', 'places', 'places'], ['orientations', 'along', 'nodes'],
  ['no_turn', 'nodes', 'nodes'], ['no_turn', 'areas', 'areas'], ['empty_only', 'along', 'nodes']]);
/** The lists whose entries name a chain of lanes. */
const CHAINS = NAMES.filter(([, key]) => key === 'along').map(([list]) => list);

/** @param {Drawing} drawing @param {string} list @returns {Entry[]} */
export const entriesOf = (drawing, list) => [drawing.parts.facts.get(list) ?? []].flat().filter(Boolean);

/** @param {Entry} entry @param {string} scope */
const isFor = (entry, scope) => (scope ? listOf(entry.only).includes(scope) : !listOf(entry.only).length);

/** @param {Drawing} drawing @param {string} list @param {Entry[]} entries */
const store = (drawing, list, entries) => drawing.putFact(list, entries, entriesOf(drawing, list));

/** @param {Drawing} drawing */
export function scopesOf(drawing) {
  return ['', ...Object.keys(drawing.mapping('robots'))];
}

/** Take something out of a scope's entries, and add a new entry; those for a type come last, so they win.
 * @param {Drawing} drawing @param {string} list @param {string} scope @param {(entry: Entry) => boolean} has
 * @param {(entry: Entry) => Entry[]} without @param {Entry} [added] */
function replace(drawing, list, scope, has, without, added) {
  const kept = entriesOf(drawing, list).flatMap((entry) => {
    if (!isFor(entry, scope) || !has(entry)) return [entry];
    const others = listOf(entry.only).filter((type) => type !== scope);
    return others.length ? [{ ...entry, only: others }, ...without({ ...entry, only: [scope] })] : without(entry);
  });
  store(drawing, list, !added ? kept : scope ? [...kept, { ...added, only: [scope] }] : [added, ...kept]);
}

/** An entry with only some of its names; none if nothing is left. @param {Entry} entry @param {string} key
 * @param {(name: string) => boolean} stays @returns {Entry[]} */
function keeping(entry, key, stays) {
  const names = listOf(entry[key]);
  if (names.every(stays)) return [entry];
  const rest = { ...entry, [key]: names.filter(stays) };
  return ['places', 'nodes', 'areas'].some((one) => listOf(rest[one]).length) ? [rest] : [];
}

/** The pieces of an orientation's chain. @param {Entry} entry @param {(a: string, b: string) => boolean} stays
 * @returns {Entry[]} */
function cut(entry, stays) {
  const chain = listOf(entry.along);
  const pieces = [chain.slice(0, 1)];
  for (let at = 1; at < chain.length; at += 1) {
    if (stays(chain[at - 1], chain[at])) pieces[pieces.length - 1].push(chain[at]);
    else pieces.push([chain[at]]);
  }
  return pieces.length === 1 ? [entry]
    : pieces.filter((along) => along.length > 1).map((along) => ({ ...entry, along }));
}

/** A place and the others at its node, which have the same heading. @param {Drawing} drawing @param {string} place */
function sharing(drawing, place) {
  const node = drawing.places.get(place)?.node;
  return node ? drawing.placesAt(node) : [place];
}

/** @param {Drawing} drawing @param {string} place @param {string} scope @returns {Entry | undefined} */
export function headingOf(drawing, place, scope) {
  const places = sharing(drawing, place);
  return entriesOf(drawing, 'headings').filter(
    (entry) => isFor(entry, scope) && listOf(entry.places).some((name) => places.includes(name))).at(-1);
}

/** @param {Drawing} drawing @param {string} place @param {string} scope
 * @param {{yaw_deg: number, tolerance_deg: number}} [heading] */
export function setHeading(drawing, place, scope, heading) {
  const places = sharing(drawing, place);
  replace(drawing, 'headings', scope, (entry) => listOf(entry.places).some((name) => places.includes(name)),
    (entry) => keeping(entry, 'places', (name) => !places.includes(name)), heading && { places, ...heading });
}

/** @param {Drawing} drawing @param {'nodes' | 'areas'} key @param {string} name @param {string} scope */
export function isNoTurn(drawing, key, name, scope) {
  return entriesOf(drawing, 'no_turn').some((entry) => isFor(entry, scope) && listOf(entry[key]).includes(name));
}

/** @param {Drawing} drawing @param {'nodes' | 'areas'} key @param {string} name @param {string} scope
 * @param {boolean} forbids */
export function setNoTurn(drawing, key, name, scope, forbids) {
  replace(drawing, 'no_turn', scope, (entry) => listOf(entry[key]).includes(name),
    (entry) => keeping(entry, key, (other) => other !== name), forbids ? { [key]: [name] } : undefined);
}

/** @param {Entry} entry @param {string} a @param {string} b */
function leads(entry, a, b) {
  return listOf(entry.along).some((name, at, chain) => name === a && chain[at + 1] === b);
}

/** How a lane is driven from a to b, '' without a rule. @param {Drawing} drawing @param {string} a
 * @param {string} b @param {string} scope @returns {string} */
export function orientationOf(drawing, a, b, scope) {
  return entriesOf(drawing, 'orientations').filter((entry) => isFor(entry, scope)).map(
    (entry) => (leads(entry, a, b) && entry.drive) || (leads(entry, b, a) && entry.back)).filter(Boolean).at(-1) ?? '';
}

/** @param {Drawing} drawing @param {string} a @param {string} b @param {string} scope @param {string} drive */
export function setOrientation(drawing, a, b, scope, drive) {
  const back = orientationOf(drawing, b, a, scope);
  replace(drawing, 'orientations', scope, (entry) => leads(entry, a, b) || leads(entry, b, a),
    (entry) => cut(entry, (from, to) => !([a, b].includes(from) && [a, b].includes(to))),
    drive ? { along: [a, b], drive, ...(back && { back }) } : back ? { along: [b, a], drive: back } : undefined);
}

/** Set the orientations of a lane whose direction has changed: it keeps the rules of the directions that remain.
 * @param {Drawing} drawing @param {string} a @param {string} b it is now one-way from a to b
 * @param {boolean} isReversed it led from b to a before, and takes that rule along */
export function keepOneWayRules(drawing, a, b, isReversed) {
  for (const scope of scopesOf(drawing)) {
    const back = orientationOf(drawing, b, a, scope);
    if (!back) continue;
    setOrientation(drawing, b, a, scope, '');
    if (isReversed) setOrientation(drawing, a, b, scope, back);
  }
}

/** Give a new node in the lane between a and b, and both halves, the rules of that lane.
 * @param {Drawing} drawing @param {string} a @param {string} b @param {string} node */
export function splitRules(drawing, a, b, node) {
  const isLane = (/** @type {string} */ from, /** @type {string} */ to) => between(from, to) === between(a, b);
  splitNarrow(drawing, a, b, node);
  for (const list of CHAINS) {
    store(drawing, list, entriesOf(drawing, list).map((entry) => (
      leads(entry, a, b) || leads(entry, b, a) ? { ...entry, along: listOf(entry.along).flatMap(
        (name, at, chain) => (isLane(name, chain[at + 1]) ? [name, node] : [name])) } : entry)));
  }
  for (const scope of scopesOf(drawing)) {
    if ([a, b].every((end) => isNoTurn(drawing, 'nodes', end, scope))) setNoTurn(drawing, 'nodes', node, scope, true);
  }
}

/** The entries of all lists. @param {Drawing} drawing @returns {Rules} */
export function rulesOf(drawing) {
  return Object.fromEntries(NAMES.map(([list]) => [list, entriesOf(drawing, list)]));
}

/** Give copies the rules of their originals.
 * @param {Drawing} drawing @param {Rules} rules as they were when the originals were copied
 * @param {Record<'nodes' | 'places' | 'areas', Map<string, string>>} names original -> new item
 * @param {(a: string, b: string) => string[] | undefined} laneOf the ends of the new lane for an original one */
export function pasteRules(drawing, rules, names, laneOf) {
  for (const [list, key, part] of NAMES) {
    const copies = rules[list].flatMap((entry) => {
      const old = listOf(entry[key]);
      const lists = key === 'along' ? old.slice(1).map((to, at) => laneOf(old[at], to) ?? [])
        : [old.flatMap((name) => names[part].get(name) ?? [])];
      const rest = list === 'no_turn' ? entry.only && { only: entry.only } : entry;
      return lists.filter((one) => one.length).map((one) => Object.assign({ [key]: one }, rest, { [key]: one }));
    });
    store(drawing, list, [...entriesOf(drawing, list), ...copies]);
  }
}

/** @param {Drawing} drawing @param {'nodes' | 'places' | 'areas'} part @param {string} old @param {string} name */
export function renameInRules(drawing, part, old, name) {
  renameReferences(drawing, part, old, name);
  renameInNarrow(drawing, part, old, name);
  if (part === 'places') renameDocks(drawing, (place) => (place === old ? name : place));
  for (const [list, key] of NAMES.filter((row) => row[2] === part)) {
    store(drawing, list, entriesOf(drawing, list).map((entry) => (listOf(entry[key]).includes(old)
      ? { ...entry, [key]: listOf(entry[key]).map((one) => (one === old ? name : one)) } : entry)));
  }
}

/** Take out the rules for what has been deleted. @param {Drawing} drawing */
export function dropOrphanedRules(drawing) {
  dropDeletedReferences(drawing);
  dropOrphanedNarrow(drawing);
  renameDocks(drawing, (place) => (drawing.places.has(place) ? place : ''));
  for (const [list, key, part] of NAMES.filter((row) => row[1] !== 'along')) {
    store(drawing, list, entriesOf(drawing, list).flatMap(
      (entry) => keeping(entry, key, (name) => drawing.parts[part].has(name))));
  }
  for (const list of CHAINS.filter((one) => entriesOf(drawing, one).length)) {
    const lanes = new Set([...drawing.streets.values()].map(({ a, b }) => between(a, b)));
    store(drawing, list, entriesOf(drawing, list).flatMap((entry) => cut(entry, (a, b) => lanes.has(between(a, b)))));
  }
}
