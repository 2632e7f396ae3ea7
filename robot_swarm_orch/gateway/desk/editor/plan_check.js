// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el, refill } from '../dom.js';
import { counted } from '../wording.js';
import { only } from './choosing.js';
import { rounded } from './drawing.js';
import { distance, towards } from './geometry.js';
import { lineOf } from './laying.js';
import { narrowOf, widthsOf } from './narrow.js';

/**
 * Warns of lanes that pass closer to a dark line of the floor plan than a robot needs. These are no errors, since a
 * plan also shows doors, labels and floor markings. If there are none, it lists what the server's exact check of a
 * valid site finds in the building, as `swarm map check` does.
 *
 * @typedef {import('./backdrop.js').Plan} Plan
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {{source: unknown, columns: number, rows: number, cell: number, distances: Float32Array}} Grid
 *   from the plan's top left; cell: its side in the plan's units; distances: to the nearest dark cell, in cells
 */

const CELLS_MAX = 2000;   // along the longer side
const PIXELS_MAX = 4000;  // a picture is read at up to this size, so that thin lines stay dark
const LISTED_MAX = 5;
const NARROW_M = 0.05;    // beside a body on a narrow lane: its least gap, less what this grid may be off
const DARK = 128;         // Nav2 maps have 0 for occupied, and 205 for unknown

/** The pixels of a plan on white. @param {Plan} plan @param {number} zoom pixels to a unit */
function pixelsOf(plan, zoom) {
  const [width, height] = [plan.width, plan.height].map((side) => Math.floor(side * zoom) + 1);
  const pen = /** @type {CanvasRenderingContext2D} */ (
    el('canvas', { width, height }).getContext('2d', { willReadFrequently: true }));
  pen.fillStyle = 'white';
  pen.fillRect(0, 0, width, height);
  if (plan.picture) pen.drawImage(plan.picture, 0, 0, plan.width * zoom, plan.height * zoom);
  if (plan.lines) {
    pen.setTransform(zoom, 0, 0, -zoom, 0, plan.height * zoom);
    pen.lineWidth = 2 / zoom;
    pen.stroke(plan.lines);
  }
  return pen.getImageData(0, 0, width, height);
}

/** A chamfer distance transform of a plan. @param {Plan} plan @returns {Grid} */
function gridOf(plan) {
  const longer = Math.max(plan.width, plan.height);
  const zoom = plan.lines ? (CELLS_MAX - 1) / longer : Math.min(1, (PIXELS_MAX - 1) / longer);
  const { data, width, height } = pixelsOf(plan, zoom);
  const side = Math.ceil(Math.max(width, height) / CELLS_MAX);
  const [columns, rows] = [Math.ceil(width / side), Math.ceil(height / side)];
  const distances = new Float32Array(columns * rows).fill(Infinity);
  for (let at = 0; at < width * height; at += 1) {
    if (0.3 * data[4 * at] + 0.59 * data[4 * at + 1] + 0.11 * data[4 * at + 2] < DARK) {
      distances[Math.floor(at / width / side) * columns + Math.floor(at % width / side)] = 0;
    }
  }
  for (const way of [1, -1]) {
    for (let at = way > 0 ? 0 : distances.length - 1; at >= 0 && at < distances.length; at += way) {
      const [column, above] = [at % columns, at - way * columns];
      const [hasBefore, hasAfter] = [column !== (way > 0 ? 0 : columns - 1), column !== (way > 0 ? columns - 1 : 0)];
      let least = hasBefore ? Math.min(distances[at], distances[at - way] + 1) : distances[at];
      if (above >= 0 && above < distances.length) {
        least = Math.min(least, distances[above] + 1, hasBefore ? distances[above - way] + Math.SQRT2 : least,
          hasAfter ? distances[above + way] + Math.SQRT2 : least);
      }
      distances[at] = least;
    }
  }
  return { source: plan.picture ?? plan.lines, columns, rows, cell: side / zoom, distances };
}

/** How far a point of the site is from a line of the plan [m]. @param {Plan} plan @param {Grid} grid
 * @param {Point} point */
function clearanceAt(plan, grid, [x, y]) {
  const [dx, dy, cos, sin] = [x - plan.x, y - plan.y, Math.cos(plan.turn), Math.sin(plan.turn)];
  const column = Math.floor((dx * cos + dy * sin) / plan.scale / grid.cell);
  const row = Math.floor((plan.height - (dy * cos - dx * sin) / plan.scale) / grid.cell);
  const inColumn = Math.max(0, Math.min(grid.columns - 1, column));
  const inRow = Math.max(0, Math.min(grid.rows - 1, row));
  const cells = Math.hypot(grid.distances[inRow * grid.columns + inColumn], column - inColumn, row - inRow);
  return cells * grid.cell * plan.scale;
}

/** The point of a lane that is nearest to a line of the plan, if that is too near. @param {Plan} plan
 * @param {Grid} grid @param {Point[]} line @param {number} margin [m] */
function conflictOn(plan, grid, line, margin) {
  /** @type {Point | null} */
  let worst = null;
  let least = margin;
  for (let at = 1; at < line.length; at += 1) {
    const steps = Math.min(2000, Math.ceil(distance(line[at - 1], line[at]) / (margin / 4))) || 1;
    for (let step = 0; step <= steps; step += 1) {
      const point = towards(line[at - 1], line[at], step / steps);
      const clearance = clearanceAt(plan, grid, point);
      if (clearance < least) [least, worst] = [clearance, point];
    }
  }
  return worst;
}

export class PlanCheck {
  /** @param {import('./editor.js').Editor} editor @param {import('./backdrop.js').Backdrop} backdrop
   * @param {import('./checker.js').Checker} checker */
  constructor(editor, backdrop, checker) {
    this.editor = editor;
    this.backdrop = backdrop;
    /** @type {Grid | null} */
    this.grid = null;
    /** The lanes that are too close. @type {string[]} */
    this.lanes = [];
    for (const source of [editor, backdrop]) source.addEventListener('change', () => this.check());
    editor.addEventListener('judged', () => this.check());
    this.checker = checker;
  }

  /** @param {HTMLElement} part @param {import('./roadmap.js').Finding[]} findings */
  showFindings(part, findings) {
    const { editor } = this;
    editor.conflicts = findings.flatMap(({ at }) => (at ? [at] : []));
    part.dataset.state = 'warn';
    refill(part, [el('h2', {}, `${counted(findings.length, 'conflict')} with the map`),
      ...findings.slice(0, LISTED_MAX).map(({ text, remedy }) => el('p', {}, `${text}: ${remedy}`))]);
  }

  check() {
    const [{ drawing }, { plan }] = [this.editor, this.backdrop];
    const margin = drawing.clearance / 2;
    const part = byId('plan-check', HTMLElement);
    [this.lanes, this.editor.conflicts] = [[], []];
    part.hidden = !plan || !drawing.streets.size || !(plan.width + plan.height > 0);
    if (!plan || part.hidden) return;
    if (!this.grid || this.grid.source !== (plan.picture ?? plan.lines)) this.grid = gridOf(plan);
    const narrow = widthsOf(narrowOf(drawing));
    for (const [key, street] of drawing.streets) {
      const needed = narrow.has(key) ? drawing.radius + NARROW_M : margin;
      const point = conflictOn(plan, this.grid, lineOf(drawing, street), needed);
      if (!point) continue;
      this.lanes.push(key);
      this.editor.conflicts.push(point);
    }
    const count = this.lanes.length;
    const findings = this.checker.verdict?.building ?? [];
    if (!count && findings.length) {
      this.showFindings(part, findings);
      return;
    }
    part.dataset.state = count ? 'warn' : 'good';
    refill(part, count ? [
      el('h2', {}, `${count} ${count === 1 ? 'lane is' : 'lanes are'} too close to the floor plan`),
      el('p', {}, `Robots need ${rounded(margin)} m on each side. Move these lanes or mark them as narrow, unless `
        + 'the plan shows only a door, a label or a floor marking there.'),
      button('Select these lanes', () => this.select())] : [el('h2', {}, 'All lanes clear the floor plan')]);
  }

  select() {
    const { editor } = this;
    editor.take('', only('streets', this.lanes));
    editor.hand.go(...editor.conflicts[0], Math.max(editor.hand.scale, 16));
  }
}
