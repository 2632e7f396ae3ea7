// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, note, selectField } from '../dom.js';
import { addNode, setPlace } from './changes.js';
import { only } from './choosing.js';
import { nodeNear } from './laying.js';
import { setHeading } from './rules.js';

/** Places at exact poses. They have no lane until one is drawn or generated. */

/** Add a place, and return its node.
 * @param {import('./drawing.js').Drawing} drawing @param {import('./drawing.js').Kind} kind
 * @param {import('./drawing.js').Point} at @param {number} [yaw] its heading [degrees] */
export function addPlace(drawing, kind, at, yaw) {
  const node = nodeNear(drawing, at, 0.005) || addNode(drawing, ...at);
  setPlace(drawing, node, kind);
  const place = drawing.placeAt(node);
  if (place && yaw !== undefined) setHeading(drawing, place[0], '', { yaw_deg: yaw, tolerance_deg: 5 });
  return node;
}

/** Add a place at the pose of a robot of the fleet.
 * @param {import('./editor.js').Editor} editor @param {import('../link.js').Link} link */
export async function placeAtRobot(editor, link) {
  /** @returns {Promise<{robot: string, speed_mps: number, pose: Record<string, number>}[]>} */
  const located = async () => (await link.get('/robots')).robots.filter((/** @type {any} */ one) => one.pose);
  const names = (await located()).map(({ robot }) => [robot, robot]);
  if (!names.length) {
    note('No robot reports its position: switch one on, and wait until it is localized', true);
    return;
  }
  const given = await ask("Take a robot's pose", [selectField('Robot', names, { name: 'robot' })], 'Add the place');
  if (!given) return;
  const found = (await located()).find(({ robot }) => robot === given.robot);
  if (!found || Math.abs(found.speed_mps) > 0.02) {
    note(`${given.robot} is ${found ? 'moving' : 'offline'}: try again when it is stopped at the place`, true);
    return;
  }
  const { x_m: x, y_m: y, yaw_rad: yaw } = found.pose;
  const node = addPlace(editor.drawing, editor.how.place, [x, y], Math.round(yaw * 1800 / Math.PI) / 10);
  editor.drawing.commit();
  editor.take('', only('nodes', [node]));
}
