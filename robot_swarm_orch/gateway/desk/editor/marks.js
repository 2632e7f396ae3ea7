// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { docksOf } from './docks.js';
import { listOf } from './drawing.js';
import { isInside } from './geometry.js';
import { lineOf, pointOf } from './laying.js';
import { entriesOf } from './rules.js';

/**
 * Where the map shows headings, lane orientations, no-turn nodes and docks. The file may be invalid: what is malformed
 * or refers to nothing gets no mark.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {'heading' | 'no_turn' | 'dock' | 'forwards' | 'backwards' | 'left' | 'right' | 'closed'} Kind
 * @typedef {{kind: Kind, at: Point, yaw: number, only: string[], from?: Point}} Mark
 *   yaw: the heading, or the direction of travel [rad]; only: its robot types, none for all; from: a dock's node
 */

const DRIVES = ['forwards', 'backwards', 'left', 'right', 'closed'];

/** @param {any} degrees */
const radians = (degrees) => Number(degrees ?? NaN) * Math.PI / 180;

/** @param {Drawing} drawing @returns {Mark[]} */
export function marksOf(drawing) {
  const headings = headingMarks(drawing);
  return [...laneMarks(drawing), ...noTurnMarks(drawing), ...dockMarks(drawing, headings),
    ...[...headings.values()].flat()].filter(({ at, yaw }) => [...at, yaw].every(Number.isFinite));
}

/** Add a mark to those of one item. As in the file, it overrides earlier ones for the same robots.
 * @param {Map<string, Mark[]>} marks @param {string} key @param {Mark} mark */
function override(marks, key, mark) {
  const remains = (/** @type {Mark} */ { only }) => mark.only.length > 0
    && (!only.length || only.some((type) => !mark.only.includes(type)));
  marks.set(key, [...(marks.get(key) ?? []).filter(remains), mark]);
}

/** @param {Drawing} drawing @returns {Map<string, Mark[]>} by place */
function headingMarks(drawing) {
  const marks = new Map();
  for (const { places, yaw_deg: yaw, only } of entriesOf(drawing, 'headings')) {
    for (const place of listOf(places)) {
      const node = drawing.places.get(place)?.node ?? '';
      if (!drawing.nodes.has(node)) continue;
      override(marks, place, { kind: 'heading', at: pointOf(drawing, node), yaw: radians(yaw), only: listOf(only) });
    }
  }
  return marks;
}

/** @param {Drawing} drawing @returns {Mark[]} */
function laneMarks(drawing) {
  const entries = entriesOf(drawing, 'orientations');
  if (!entries.length) return [];
  /** @type {Map<string, Point[][]>} */
  const lines = new Map();
  const add = (/** @type {string} */ lane, /** @type {Point[]} */ line) => lines.set(
    lane, [...(lines.get(lane) ?? []), line]);
  for (const street of drawing.streets.values()) {
    add(`${street.a}\n${street.b}`, lineOf(drawing, street));
    if (street.both) add(`${street.b}\n${street.a}`, lineOf(drawing, street).reverse());
  }
  const marks = new Map();
  for (const { along, drive, back, only } of entries) {
    for (const [value, chain] of [[drive, listOf(along)], [back, listOf(along).reverse()]]) {
      const kind = /** @type {Kind} */ (String(value).toLowerCase());
      for (let at = 1; at < chain.length && DRIVES.includes(kind); at += 1) {
        const lane = `${chain[at - 1]}\n${chain[at]}`;
        (lines.get(lane) ?? []).forEach((line, number) => {
          const [[ax, ay], [bx, by]] = line.slice(Math.floor(line.length / 2) - 1);
          override(marks, `${lane}\n${number}`, {
            kind, at: [(ax + bx) / 2, (ay + by) / 2], yaw: Math.atan2(by - ay, bx - ax), only: listOf(only) });
        });
      }
    }
  }
  return [...marks.values()].flat();
}

/** @param {Drawing} drawing @param {string} name @returns {string[]} */
function nodesOfArea(drawing, name) {
  const { nodes = [], polygon } = drawing.areas.get(name) ?? {};
  return polygon ? [...drawing.nodes.keys()].filter((node) => isInside(pointOf(drawing, node), polygon)) : nodes;
}

/** @param {Drawing} drawing @returns {Mark[]} */
function noTurnMarks(drawing) {
  /** @type {Map<string, string[]>} */
  const types = new Map();
  for (const entry of entriesOf(drawing, 'no_turn')) {
    const only = listOf(entry.only);
    for (const node of [...listOf(entry.nodes), ...listOf(entry.areas).flatMap((area) => nodesOfArea(drawing, area))]) {
      const known = types.get(node) ?? only;
      if (!drawing.nodes.has(node)) continue;
      types.set(node, known.length && only.length ? [...new Set([...known, ...only])] : []);
    }
  }
  return [...types].map(([node, only]) => ({ kind: 'no_turn', at: pointOf(drawing, node), yaw: 0, only }));
}

/** The direction of the only lane that leads to a node, else NaN. @param {Drawing} drawing @param {string} node */
function onward(drawing, node) {
  const lanes = [...drawing.streets.values()].filter(({ a, b, both }) => b === node || (both && a === node));
  if (lanes.length !== 1) return NaN;
  const line = lineOf(drawing, lanes[0]);
  const [[bx, by], [ax, ay]] = lanes[0].b === node ? line.reverse() : line;
  return Math.atan2(by - ay, bx - ax);
}

/** Marks at the docked positions, with the default direction of site/vehicles/docks.py.
 * @param {Drawing} drawing @param {Map<string, Mark[]>} headings @returns {Mark[]} */
function dockMarks(drawing, headings) {
  return [...docksOf(drawing)].flatMap(([place, dock]) => {
    const node = drawing.places.get(place)?.node ?? '';
    if (!drawing.nodes.has(node)) return [];
    const [from, only] = [pointOf(drawing, node), listOf(dock.only)];
    const heading = headings.get(place)?.filter(
      (mark) => !only.length || !mark.only.length || only.some((type) => mark.only.includes(type))).at(-1);
    const direction = dock.direction_deg === undefined ? heading?.yaw ?? onward(drawing, node)
      : radians(dock.direction_deg);
    const [yaw, distance] = Number.isFinite(direction) ? [direction, Number(dock.distance_m) || 0] : [0, 0];
    /** @type {Point} */
    const at = [from[0] + distance * Math.cos(yaw), from[1] + distance * Math.sin(yaw)];
    return [{ kind: /** @type {Kind} */ ('dock'), at, from, yaw, only }];
  });
}
