// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, field, pair } from '../dom.js';

/**
 * The reach and loaded limits of each robot type, as fields of a dialog. An empty field means no limit.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 */

/** Label and least value of each field, in the order of `valuesOf`. @type {[string, number][]} */
const FIELDS = [['Lowest reach [m]', 0], ['Highest reach [m]', 0], ['Loaded speed [m/s]', 0.05],
  ['Loaded braking [m/s²]', 0.05]];

/** @param {Record<string, any> | null} type */
function valuesOf(type) {
  const reach = Array.isArray(type?.reach_m) ? type.reach_m : [undefined, type?.reach_m];
  return [reach[0], reach[1], type?.loaded_speed_mps, type?.loaded_brake_mps2];
}

/** @param {Drawing} drawing */
export function typeFields(drawing) {
  return Object.entries(drawing.mapping('robots')).map(([name, type]) => {
    const fields = pair(...FIELDS.map(([label, min], at) => field(label, {
      name: `${name} ${label}`, value: valuesOf(type)[at], type: 'number', step: 'any', min,
      placeholder: 'no limit' })));
    const [lowest, highest] = fields.querySelectorAll('input');
    fields.oninput = () => Object.assign(highest, { required: lowest.value !== '', min: lowest.value || 0 });
    return el('details', { 'aria-label': name }, el('summary', {}, `Robot type ${name}`), fields);
  });
}

/** @param {Drawing} drawing @param {Record<string, string>} given the values of those fields */
export function applyTypes(drawing, given) {
  drawing.rewrite('robots', (name, type) => {
    const [lowest, highest, speed, brake] = FIELDS.map(([label]) => given[`${name} ${label}`]).map(
      (text) => (text ? Number(text) : undefined));
    return [[name, { ...type, reach_m: lowest === undefined ? highest : [lowest, highest],
      loaded_speed_mps: speed, loaded_brake_mps2: brake }]];
  });
}
