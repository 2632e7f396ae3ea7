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
  return new Map(Object.entries(drawing.mapping('docking')).map(([place, dock]) => [place, dock ?? {}]));
}

/** Set one key of a dock; undefined restores its default. @param {Drawing} drawing @param {string} place
 * @param {string} key @param {any} value */
export function setDockKey(drawing, place, key, value) {
  const dock = { ...docksOf(drawing).get(place), [key]: value };
  if (value === undefined) delete dock[key];
  drawing.putEntry('docking', place, dock);
}

/** Rename the places of docks; '' deletes one. @param {Drawing} drawing @param {(place: string) => string} now */
export function renameDocks(drawing, now) {
  drawing.rewrite('docking', (place, dock) => (now(place) ? [[now(place), dock]] : []));
}
