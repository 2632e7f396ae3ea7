// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { fromBase64 } from './editor/base64.js';
import { PlanCells } from './plan_cells.js';

/**
 * A floor plan beneath the site: a picture, a Nav2 map or the lines of a DXF. On the server it is the JSON of a `Plan`
 * with `format`, its image in Base64, and neither `picture` nor `lines`.
 *
 * @typedef {{picture?: ImageBitmap, image?: Blob, lines?: Path2D, polylines?: number[][][], width: number,
 *   height: number, x: number, y: number, turn: number, scale: number, cells?: PlanCells}} Plan
 *   cells: the walls, keep-out areas and speed limits of a Nav2 map;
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
  return text ? planOf(JSON.parse(text)) : null;
}

/** @param {any} json a plan as the server has it @returns {Promise<Plan>} */
export async function planOf({ format, image, cells, ...rest }) {
  if (format !== FORMAT) throw new Error('it was stored by a later release. Select the file again.');
  if (cells) rest.cells = new PlanCells(await createImageBitmap(fromBase64(cells)));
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

/** Draw a plan in the colors of the theme.
 * @param {CanvasRenderingContext2D} pen in meters @param {Plan} plan
 * @param {import('./palette.js').Palette} colors @param {number} scale pixels per meter */
export function drawThemedPlan(pen, plan, colors, scale) {
  pen.save();
  if (plan.cells) {
    pen.translate(plan.x, plan.y);
    pen.rotate(plan.turn);
    pen.transform(plan.scale, 0, 0, -plan.scale, 0, plan.scale * plan.height);
    plan.cells.draw(pen, colors, plan.scale * scale);
  } else {
    pen.imageSmoothingEnabled = plan.scale * scale < 1;
    if (plan.picture && document.documentElement.dataset.theme === 'dark') pen.filter = 'invert(1)';
    drawPlan(pen, plan, colors.ink, scale);
  }
  pen.restore();
}
