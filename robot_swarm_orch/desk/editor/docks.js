// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The docks of a drawing: the file's `docking`, read and changed in place. The keys are those of
 * site/vehicles/docks.py.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {Record<string, any>} Dock
 */

/** All docks by place; an empty entry in the file is a dock with the defaults. @param {Drawing} drawing
 * @returns {Map<string, Dock>} */
export function docksOf(drawing) {
  return new Map(entriesOf(drawing).map(([place, dock]) => [place, dock ?? {}]));
}

/** @param {Drawing} drawing @returns {[string, Dock | null][]} */
function entriesOf(drawing) {
  return Object.entries(drawing.parts.facts.get('docking') ?? {});
}

/** @param {Drawing} drawing @param {Iterable<[string, Dock | null]>} docks */
function store(drawing, docks) {
  const entries = [...docks];
  drawing.put('facts', 'docking', entries.length ? Object.fromEntries(entries) : undefined);
}

/** Add or replace the dock of a place, or remove it. @param {Drawing} drawing @param {string} place
 * @param {Dock} [dock] */
export function setDock(drawing, place, dock) {
  const docks = new Map(entriesOf(drawing));
  if (dock) docks.set(place, dock);
  else docks.delete(place);
  store(drawing, docks);
}

/** Set one key of a dock; undefined restores its default. @param {Drawing} drawing @param {string} place
 * @param {string} key @param {any} value */
export function setDockKey(drawing, place, key, value) {
  const dock = { ...docksOf(drawing).get(place), [key]: value };
  if (value === undefined) delete dock[key];
  setDock(drawing, place, dock);
}

/** Rename the places of docks; '' deletes one. @param {Drawing} drawing @param {(place: string) => string} now */
export function renameDocks(drawing, now) {
  const docks = entriesOf(drawing);
  if (docks.every(([place]) => now(place) === place)) return;
  store(drawing, docks.filter(([place]) => now(place)).map(([place, dock]) => [now(place), dock]));
}
