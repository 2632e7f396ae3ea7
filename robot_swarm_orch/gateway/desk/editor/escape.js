// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { isSame, listOf } from './drawing.js';

/**
 * The file's `escape`: what robots keep clear, and where they go in an alarm. See site/escape_routes.py.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {'keep_clear' | 'refuges'} List
 */

/** @param {Drawing} drawing @param {List} list @returns {string[]} names of nodes, places and areas */
export function escapeNames(drawing, list) {
  return listOf(drawing.mapping('escape')[list]);
}

/** @param {Drawing} drawing @param {List} list @param {string[]} names */
export function setEscapeNames(drawing, list, names) {
  if (!isSame(names, escapeNames(drawing, list))) drawing.putEntry('escape', list, names.length ? names : undefined);
}

/** Add a name to a list, or remove it. @param {Drawing} drawing @param {List} list @param {string} name
 * @param {boolean} isListed */
export function setEscape(drawing, list, name, isListed) {
  const others = escapeNames(drawing, list).filter((one) => one !== name);
  setEscapeNames(drawing, list, isListed ? [...others, name] : others);
}
