// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, field, pair } from '../dom.js';

/**
 * The size and number of robots, as fields of a dialog. The number is not part of the site: the panel holds it.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 */

/** The number of robots that the user has stated, or else one for each parking place. @param {Drawing} drawing */
export function fleetSize(drawing) {
  return Number(byId('fleet-size', HTMLInputElement).value)
    || [...drawing.places.values()].filter(({ kind }) => kind === 'parking').length || 4;
}

/** @param {Drawing} drawing @param {boolean} hasMap on a map, the number and the pose error shape the lanes too */
export function fleetFields(drawing, hasMap) {
  const number = { type: 'number', step: 'any', required: true };
  const radius = field('Radius of the largest robot with its load [m]', {
    ...number, name: 'radius', value: drawing.radius, min: 0.05, max: 10 });
  return !hasMap ? [radius] : [radius, pair(
    field('Number of robots', { ...number, name: 'robots', value: fleetSize(drawing), min: 1, max: 200, step: 1 }),
    field('Position error [m]', { ...number, name: 'error', value: drawing.poseError, min: 0, max: 2 }))];
}

/** @param {Drawing} drawing @param {Record<string, string>} given the values of those fields */
export function applyFleet(drawing, { radius, error, robots }) {
  if (Number(radius) !== drawing.radius) drawing.put('facts', 'footprint_radius_m', Number(radius));
  if (error && Number(error) !== drawing.poseError) drawing.put('facts', 'pose_error_m', Number(error));
  if (robots) byId('fleet-size', HTMLInputElement).value = robots;
}
