// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The file's `escape`: what robots keep clear, and where they go in an alarm. See site/escape_routes.py.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {'keep_clear' | 'refuges'} List
 */

/** @param {Drawing} drawing @param {List} list @returns {string[]} names of nodes, places and areas */
export function escapeNames(drawing, list) {
  return [drawing.parts.facts.get('escape')?.[list] ?? []].flat().map(String);
}

/** @param {Drawing} drawing @param {List} list @param {string[]} names */
export function setEscapeNames(drawing, list, names) {
  if (JSON.stringify(names) === JSON.stringify(escapeNames(drawing, list))) return;
  const escape = { ...drawing.parts.facts.get('escape'), [list]: names };
  if (!names.length) delete escape[list];
  drawing.put('facts', 'escape', Object.keys(escape).length ? escape : undefined);
}

/** Add a name to a list, or remove it. @param {Drawing} drawing @param {List} list @param {string} name
 * @param {boolean} isListed */
export function setEscape(drawing, list, name, isListed) {
  const others = escapeNames(drawing, list).filter((one) => one !== name);
  setEscapeNames(drawing, list, isListed ? [...others, name] : others);
}
