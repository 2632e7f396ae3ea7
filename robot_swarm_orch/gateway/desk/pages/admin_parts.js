// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el } from '../dom.js';

/**
 * @typedef {object} Section  of the administration page
 * @property {string} title
 * @property {string} [path] the route that is polled for it
 * @property {(told: any, desk: import('../desk.js').Desk, reload: () => unknown) => (Node | false | null)[]} draw
 */

/** A row of a section. @param {string} name @param {string} detail @param {...(Node | false)} controls */
export function item(name, detail, ...controls) {
  return el('div', { className: 'item' }, el('div', {}, el('b', {}, name), el('small', {}, detail)), ...controls);
}
