// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { matches } from '../glob.js';
import { isSame, listOf } from './drawing.js';
import { escapeNames, setEscapeNames } from './escape.js';

/**
 * Keeps place groups, deep lanes, assigned places, buttons, load types, devices and escape routes valid when what they
 * name is renamed or deleted. A renamed place keeps its memberships, also those by a pattern such as `dock_*`.
 * A fire panel whose area is deleted stays as it is: the check names it, and a person decides what it covers.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {Map<string, string>} Names  old name -> new name, '' if it is deleted
 */

/** What is removed as a whole once its places are gone: key in the file, and what it is called. */
const REMOVABLE = { deep_lanes: 'deep lane', place_groups: 'place group', buttons: 'button', devices: 'device' };

/** The patterns that select the same places after a change. @param {string[]} patterns @param {Names} names
 * @param {string[]} places those that patterns may select now */
function updated(patterns, names, places) {
  return [...new Set(patterns.flatMap((pattern) => {
    const hit = [...names].filter(([old]) => matches(pattern, old));
    if (!hit.length) return [pattern];
    const lost = hit.map(([, name]) => name).filter((name) => name && !matches(pattern, name));
    return places.some((place) => matches(pattern, place)) ? [pattern, ...lost] : lost;
  }))];
}

/** An order or leg of a button after a change; null if it has lost a place that it needs.
 * @param {Record<string, any>} order @param {Names} names @returns {Record<string, any> | null} */
function updatedOrder(order, names) {
  const now = (/** @type {string} */ place) => names.get(place) ?? place;
  const result = { ...order };
  for (const key of ['pick', 'drop', 'confirms'].filter((one) => order[one])) {
    result[key] = now(order[key]);
    if (!result[key]) return null;
  }
  for (const key of ['alternates', 'places'].filter((one) => Array.isArray(order[one]))) {
    result[key] = order[key].map(now).filter(Boolean);
    if (key === 'places' && order.places.length && !result.places.length) return null;
  }
  if (Array.isArray(order.legs)) result.legs = order.legs.map((leg) => updatedOrder(leg, names));
  if (order.order) result.order = updatedOrder(order.order, names);
  return result.order === null || result.legs?.includes(null) ? null : result;
}

/** @param {Drawing} drawing @param {Names} names of places or deep lanes */
export function updatePlaces(drawing, names) {
  const places = [...drawing.places.keys()];
  const resting = places.filter((name) => ['charger', 'parking'].includes(drawing.places.get(name)?.kind ?? ''));
  const ends = new Map(names);  // orders also name groups
  drawing.rewrite('deep_lanes', (name, lane) => {
    const left = listOf(lane?.places).map((place) => names.get(place) ?? place).filter(Boolean);
    if (isSame(left, listOf(lane?.places))) return [[name, lane]];
    if (left.length < 2) ends.set(name, left[0] ?? '');
    return left.length < 2 ? [] : [[name, { ...lane, places: left }]];
  });
  const changed = new Map(ends);
  drawing.rewrite('place_groups', (group, given) => {
    const members = updated(listOf(given), changed, places);
    if (isSame(members, listOf(given))) return [[group, given]];
    if (!members.length) ends.set(group, '');
    return members.length ? [[group, members]] : [];
  });
  const assigned = drawing.mapping('assigned');
  /** @type {Map<string, any>} */
  const users = new Map();  // two patterns may give a renamed place to different robots
  for (const [pattern, robots] of Object.entries(assigned)) {
    for (const key of updated([pattern], names, resting)) {
      users.set(key, users.has(key) ? [...listOf(users.get(key)), ...listOf(robots)] : robots);
    }
  }
  drawing.putFact('assigned', Object.fromEntries(users), assigned);
  drawing.rewrite('buttons', (name, button) => {
    const now = button && updatedOrder(button, ends);
    return button && !now ? [] : [[name, now]];
  });
  drawing.rewrite('largest_loads', (pattern, size) => updated([pattern], names, places).map((key) => [key, size]));
  drawing.rewrite('loads', (name, load) => {
    const allowed = updated(listOf(load?.places), names, places);
    return [[name, isSame(allowed, listOf(load?.places)) ? load : { ...load, places: allowed }]];
  });
  drawing.rewrite('devices', (name, device) => {
    const place = names.get(device?.place);
    return place === '' ? [] : [[name, place ? { ...device, place } : device]];
  });
}

/** A name in `escape` that still means something else stays. @param {Drawing} drawing @param {Names} names */
function updateEscape(drawing, names) {
  const exists = (/** @type {string} */ name) => [drawing.nodes, drawing.places, drawing.areas].some(
    (part) => part.has(name));
  for (const list of /** @type {const} */ (['keep_clear', 'refuges'])) {
    setEscapeNames(drawing, list, [...new Set(escapeNames(drawing, list).map(
      (name) => (exists(name) ? name : names.get(name) ?? name)).filter(Boolean))]);
  }
}

/** @param {Drawing} drawing @param {Names} names of areas */
function updatePassing(drawing, names) {
  if (!listOf(drawing.mapping('passing').not_in).some((area) => names.has(area))) return;
  drawing.rewrite('passing', (key, value) => [
    [key, key === 'not_in' ? listOf(value).map((area) => names.get(area) ?? area).filter(Boolean) : value]]);
}

/** Follow a change of name that the drawing already has. @param {Drawing} drawing
 * @param {'nodes' | 'places' | 'areas'} part @param {string} old @param {string} name */
export function renameReferences(drawing, part, old, name) {
  if (old === name) return;
  if (part === 'places') updatePlaces(drawing, new Map([[old, name]]));
  if (part === 'areas') {
    drawing.rewrite('devices', (key, device) => [[key, device?.area === old ? { ...device, area: name } : device]]);
    updatePassing(drawing, new Map([[old, name]]));
  }
  updateEscape(drawing, new Map([[old, name]]));
}

/** Remove the references to what the current step has deleted. @param {Drawing} drawing */
export function dropDeletedReferences(drawing) {
  const deleted = (/** @type {('nodes' | 'places' | 'areas')[]} */ ...parts) => new Map(parts.flatMap(
    (part) => drawing.step.filter((change) => change.part === part && !drawing.parts[part].has(change.key)),
  ).map(({ key }) => [key, '']));
  const places = deleted('places');
  if (places.size) updatePlaces(drawing, places);
  updatePassing(drawing, deleted('areas'));
  updateEscape(drawing, deleted('nodes', 'places', 'areas'));
}

/** The groups, buttons and devices that the current step has removed, in words. @param {Drawing} drawing */
export function removedReferences(drawing) {
  return Object.entries(REMOVABLE).flatMap(([key, words]) => {
    const first = drawing.step.find((change) => change.part === 'facts' && change.key === key);
    const now = drawing.mapping(key);
    // A renamed entry is still there, under another key.
    return Object.entries(first?.before ?? {}).filter(([name, entry]) => !Object.hasOwn(now, name)
      && !Object.values(now).includes(entry)).map(([name]) => `${words} ${name}`);
  });
}
