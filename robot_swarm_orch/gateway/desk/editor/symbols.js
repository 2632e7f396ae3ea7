// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { shape } from '../shape.js';

/**
 * Draws the marks of marks.js as symbols, and a legend of those in use.
 *
 * @typedef {import('./marks.js').Mark} Mark
 * @typedef {import('./marks.js').Kind} Kind
 * @typedef {import('../palette.js').Palette} Palette
 * @typedef {import('../camera.js').Camera} Hand
 */

const UNIT_M = 0.5;
const UNIT_PX = { least: 5, most: 15, legend: 9 };
const ROW_PX = 24;
const LEGEND_FROM_PX = 736;  // on a narrower screen it would hide the site

/** A robot whose nose points to an angle, behind an arrow for the direction of travel. @param {number} degrees */
function driving(degrees) {
  const path = new Path2D('M .1 0 H 1.3 M .9 -.35 L 1.3 0 L .9 .35');
  path.addPath(new Path2D('M .65 0 L .1 -.45 H -.55 V .45 H .1 Z'), new DOMMatrix().translate(-0.6, 0).rotate(degrees));
  return path;
}

/** Legend text and outline, in units with x along the mark's yaw and y to its left.
 * @type {Record<Kind, [string, Path2D]>} */
const SYMBOLS = {
  heading: ['Heading', new Path2D('M 0 0 H 1.7 M 1.2 -.4 L 1.7 0 L 1.2 .4')],
  no_turn: ['No turning', new Path2D('M .75 0 A .75 .75 0 0 0 -.75 0 A .75 .75 0 0 0 .75 0 M -.53 .53 L .53 -.53')],
  dock: ['Docked position', new Path2D('M -.3 -1 H .3 V -.55 M -.3 1 H .3 V .55 M -.15 0 H .15 M 0 -.15 V .15')],
  forwards: ['Forwards', driving(0)],
  backwards: ['Backwards', driving(180)],
  left: ['Sideways, left', driving(-90)],
  right: ['Sideways, right', driving(90)],
  closed: ['Closed direction', new Path2D('M -1.1 0 H .6 M .2 -.35 L .6 0 L .2 .35 M 1 -.55 V .55')] };
const AT_NODES = ['heading', 'no_turn', 'dock'];

/** @param {CanvasRenderingContext2D} pen @param {Path2D} path @param {string} color @param {Palette} colors */
function stroke(pen, path, color, colors) {
  for (const [style, width] of /** @type {const} */ ([[colors.halo, 4.5], [color, 1.8]])) {
    pen.strokeStyle = style;
    pen.lineWidth = width;
    pen.stroke(path);
  }
}

/** @param {Path2D} path @param {Kind} kind @param {number[]} at [px] @param {number} yaw @param {number} unit [px]
 * @param {number} [aside] to the left [units] */
function addSymbol(path, kind, [x, y], yaw, unit, aside = 0) {
  path.addPath(SYMBOLS[kind][1],
    new DOMMatrix().translate(x, y).scale(unit, -unit).rotate(yaw * 180 / Math.PI).translate(0, aside));
}

/** @param {CanvasRenderingContext2D} pen in CSS pixels @param {Mark[]} marks @param {Hand} hand
 * @param {Palette} colors */
export function drawMarks(pen, marks, hand, colors) {
  const unit = Math.min(UNIT_PX.most, UNIT_M * hand.scale);
  if (unit < UNIT_PX.least || !marks.length) return;
  const [forAll, forSome] = [new Path2D(), new Path2D()];
  /** How many symbols are beside each lane already. @type {Map<string, number>} */
  const beside = new Map();
  for (const { kind, at, yaw, only, from } of marks) {
    const [x, y] = hand.toScreen(...at);
    if (Math.min(x, y, hand.width - x, hand.height - y) < -10 * unit && !from) continue;
    const path = only.length ? forSome : forAll;
    if (from) path.addPath(new Path2D(`M ${hand.toScreen(...from).join(' ')} L ${x} ${y}`));
    if (AT_NODES.includes(kind)) {
      addSymbol(path, kind, [x, y], yaw, unit);
    } else {
      const count = beside.get(`${at} ${yaw}`) ?? 0;
      beside.set(`${at} ${yaw}`, count + 1);
      addSymbol(path, kind, [x, y], yaw, unit, -1 - 1.5 * count);
    }
  }
  stroke(pen, forAll, colors.ink, colors);
  stroke(pen, forSome, colors.manual, colors);
  if (hand.width >= LEGEND_FROM_PX) drawLegend(pen, marks, hand, colors);
}

/** @param {CanvasRenderingContext2D} pen @param {Mark[]} marks @param {Hand} hand @param {Palette} colors */
function drawLegend(pen, marks, hand, colors) {
  const used = new Set(marks.map(({ kind }) => kind));
  const kinds = /** @type {Kind[]} */ (Object.keys(SYMBOLS)).filter((kind) => used.has(kind));
  const rows = kinds.length + Number(marks.some(({ only }) => only.length));
  const top = hand.height - hand.margin.bottom - rows * ROW_PX - 8;
  shape(pen).boxes([[10, top - 4, 168, top + rows * ROW_PX + 4]], 8).fill(colors.halo);
  pen.font = '13px system-ui, sans-serif';
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  pen.fillStyle = colors.ink;
  const path = new Path2D();
  kinds.forEach((kind, row) => {
    const y = top + (row + 0.5) * ROW_PX;
    addSymbol(path, kind, [kind === 'heading' ? 23 : 31, y], 0, UNIT_PX.legend);
    pen.fillText(SYMBOLS[kind][0], 52, y, 110);
  });
  stroke(pen, path, colors.ink, colors);
  pen.fillStyle = colors.manual;
  if (rows > kinds.length) pen.fillText('Some robot types only', 19, top + (rows - 0.5) * ROW_PX, 143);
}
