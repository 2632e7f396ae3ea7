// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { lasting } from '../dom.js';

/**
 * Decides which parts of a sensor view are old, and explains what is old or missing.
 *
 * @typedef {{age_s: number, pose_state: string, pose: {x_m: number, y_m: number, yaw_rad: number} | null,
 *   pose_error_m: number, pose_age_s: number | null, level: string | null, footprint_radius_m: number,
 *   footprint: number[][] | null, reserved_area: number[][][] | null, laser_state: string,
 *   scan_age_s: number | null, points: number[][]}} View
 * @typedef {{status: string, view: View | null}} Sensors  the response of GET /robots/ROBOT/sensors
 * @typedef {{area: boolean, pose: boolean, points: boolean}} Old
 */

// A view is old at this age even if no response says so.
const OLD_S = 3;

/** @type {Record<string, string>} */
const SILENCE = {
  asking: 'Asking the robot …',
  failed: 'The server sends no sensor data at the moment.',
  offline: 'The robot is offline, so it sends nothing.',
  no_answer: 'The robot does not answer. Its Wi-Fi connection may be poor.',
  unsupported: 'The robot does not offer this view. It probably runs an earlier software release: ask maintenance to '
    + 'update it.',
};

/** @type {Record<string, (age: string) => string>} */
const LASER = {
  old: (age) => `The laser points are ${age} old: the scanner sends no current data. Call maintenance.`,
  frozen: () => 'The laser points are old: the scanner keeps repeating the same data. Call maintenance.',
  rejected: () => 'The robot cannot use the data of its laser scanner. Call maintenance.',
  missing: () => 'No laser points: the scanner has sent nothing since the robot started. Call maintenance.',
  none: () => 'No laser points: this robot runs without a laser scanner.',
  vda5050: () => 'No laser points: VDA 5050 vehicles do not send them.',
};

/** @type {Record<string, (age: string, error: number) => string>} */
const POSE = {
  uncertain: (age, error) => `The position is uncertain by ${error.toFixed(2)} m (dashed circle). If the points miss `
    + 'the walls, the robot is not where it is drawn.',
  old: (age) => `The position is ${age} old, so the robot may be somewhere else.`,
  unknown: () => 'The robot does not know where it is. It is drawn facing up, without the map and its reserved area.',
};

/** @param {number[][]} points */
function nearest(points) {
  if (!points.length) return 'The laser detects nothing within its range.';
  const [ahead, left] = points.reduce((one, two) => (Math.hypot(...two) < Math.hypot(...one) ? two : one));
  const side = ['ahead of', 'left of', 'behind', 'right of'].at(Math.round(Math.atan2(left, ahead) / (Math.PI / 2)));
  return `Nearest object: ${Math.hypot(ahead, left).toFixed(1)} m ${side} the robot's center.`;
}

/** @param {Sensors} sensors @param {number} since seconds since that response
 * @returns {{label: string, old: Old, notes: string[]}} */
export function statusOf({ status, view }, since) {
  const age = (/** @type {number | null} */ sent) => lasting((sent ?? 0) + since);
  if (!view || status !== 'live' || view.age_s + since > OLD_S) {
    return { label: view ? `Old: ${age(view.age_s)} ago` : '', old: { area: true, pose: true, points: true },
      notes: [(SILENCE[status] ?? SILENCE.asking) + (view ? ' This is the last picture received.' : '')] };
  }
  const { points, laser_state: laser } = view;
  const old = { area: false, pose: view.pose_state === 'old',
    points: laser !== 'ok' && view.scan_age_s !== null };
  return { label: old.pose || old.points ? 'Partly old' : 'Live', old, notes: [
    POSE[view.pose_state]?.(age(view.pose_age_s), view.pose_error_m),
    LASER[laser]?.(age(view.scan_age_s)) ?? nearest(points),
    view.reserved_area ? '' : 'The reserved area is not shown while the robot uses another version of the site.',
  ].filter(Boolean) };
}
