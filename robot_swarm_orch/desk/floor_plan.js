// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { fromBase64 } from './editor/base64.js';

/**
 * A floor plan beneath the site: a picture, a Nav2 map or the lines of a DXF. On the server it is the JSON of a `Plan`
 * with `format`, its image in Base64, and neither `picture` nor `lines`.
 *
 * @typedef {{picture?: ImageBitmap, image?: Blob, lines?: Path2D, polylines?: number[][][], width: number,
 *   height: number, x: number, y: number, turn: number, scale: number}} Plan
 *   image, polylines: what `picture` or `lines` is made from; width, height: in pixels or units;
 *   x, y: its lower left corner [m]; turn: counter-clockwise [rad]; scale: meters per pixel or unit
 */

export const FORMAT = 1;
const OPACITY = 0.55;

/** @param {number[][][]} polylines */
export function pathOf(polylines) {
  const path = new Path2D();
  for (const line of polylines) line.forEach(([x, y], index) => (index ? path.lineTo(x, y) : path.moveTo(x, y)));
  return path;
}

/** Get a plan from the server; null if it has none.
 * @param {import('./link.js').Link} link @param {string} path @returns {Promise<Plan | null>} */
export async function fetchPlan(link, path) {
  const text = await (await link.send('GET', path)).text();
  if (!text) return null;
  const { format, image, ...rest } = JSON.parse(text);
  if (format !== FORMAT) throw new Error('it was stored by a later release. Select the file again.');
  const blob = image && fromBase64(image);
  return { ...rest, ...(blob ? { image: blob, picture: await createImageBitmap(blob) }
    : { lines: pathOf(rest.polylines) }) };
}

/** @param {CanvasRenderingContext2D} pen in meters @param {Plan} plan @param {string} color of lines
 * @param {number} scale pixels per meter */
export function drawPlan(pen, plan, color, scale) {
  pen.save();
  pen.globalAlpha = OPACITY;
  pen.translate(plan.x, plan.y);
  pen.rotate(plan.turn);
  if (plan.lines) {
    pen.scale(plan.scale, plan.scale);
    pen.strokeStyle = color;
    pen.lineWidth = 1 / (scale * plan.scale);
    pen.stroke(plan.lines);
  } else if (plan.picture) {
    pen.scale(plan.scale, -plan.scale);
    pen.drawImage(plan.picture, 0, -plan.height);
  }
  pen.restore();
}
