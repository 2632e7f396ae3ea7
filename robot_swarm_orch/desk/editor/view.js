// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Floor } from '../floor.js';
import { Ground } from '../ground.js';
import { escapeNames } from './escape.js';
import { lineOf, pointOf } from './laying.js';
import { marksOf } from './marks.js';
import { drawMarks } from './symbols.js';

/**
 * Draws the map of the editor: the hall as the desk shows it, and over it what is chosen, wrong or warm.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('./drawing.js').Rack} Rack
 * @typedef {import('./changes.js').Choice} Choice
 * @typedef {import('../palette.js').Palette} Palette
 * @typedef {{choice: Choice, wrong: Set<string>, grid: number, box: Rack | null, from: Point | null, aim: Point | null,
 *   words: string, heat: Map<string, number> | null, bottleneck: {node: string, words: string} | null,
 *   conflicts: Point[]}} Scene  what is to be seen besides the drawing; heat: 0 to 1
 */

const TAU = 2 * Math.PI;
const GRID_FROM = 7;  // pixels between two points of the grid from which it is shown
const LIMITS_FROM = 12;  // and from which speed limits are
const LIMITS_APART = 150;  // pixels between two speed limits that are the same
const NODES_FROM = 5;  // pixels to a metre from which nodes are

/** A drawing as the desk's floor has it. @param {Drawing} drawing @param {Rack} hall */
export function floorOf(drawing, hall) {
  const names = [...drawing.nodes.keys()];
  const number = new Map(names.map((name, index) => [name, index]));
  const nodes = names.map((name) => pointOf(drawing, name));
  /** @type {import('../floor.js').Place[]} */
  const places = [];
  for (const [place, told] of drawing.places) {
    if ('spot' in told) places.push({ place, kind: told.kind, node: nodes.push([+told.spot[2], +told.spot[3]]) - 1 });
    else if (number.has(told.node)) places.push({ place, kind: told.kind, node: number.get(told.node) ?? 0 });
  }
  const streets = [...drawing.streets.values()].flatMap((street) => {
    if (!number.has(street.a) || !number.has(street.b)) return [];
    const inner = lineOf(drawing, street).slice(1, -1).map((point) => nodes.push(point) - 1);
    const way = [number.get(street.a), ...inner, number.get(street.b)];
    const marked = street.both ? -1 : Math.floor(inner.length / 2);  // one piece shows the direction
    return way.slice(1).map((to, at) => /** @type {[number, number, 0 | 1]} */ ([way[at], to, at === marked ? 0 : 1]));
  });
  const zones = Object.entries(drawing.parts.facts.get('free_zones') ?? {});
  return new Floor({
    name: '', hash: '', bounds: hall, footprint_radius_m: drawing.clearance / 2, nodes, node_names: names, places,
    streets, racks: [...drawing.racks.values()], areas: [], aisles: [],
    free_zones: zones.map(([zone, { polygon }]) => ({ zone, polygon })) });
}

export class View {
  /** @param {HTMLCanvasElement} canvas @param {import('./hand.js').Hand} hand */
  constructor(canvas, hand) {
    this.canvas = canvas;
    this.hand = hand;
    this.pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { alpha: false }));
    this.ground = new Ground(hand, /** @type {any} */ (null));
    this.colors = /** @type {Palette} */ ({});
    this.ratio = 1;
    /** @type {import('./marks.js').Mark[]} */
    this.marks = [];
    this.drawn = '';
  }

  /** @param {Palette} colors */
  use(colors) {
    this.colors = colors;
    this.drawn = '';
  }

  resize() {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    this.ratio = Math.min(2, devicePixelRatio || 1);
    for (const one of [this.canvas, this.ground.canvas]) {
      one.width = Math.round(width * this.ratio);
      one.height = Math.round(height * this.ratio);
    }
    this.drawn = '';
    this.hand.resize(width, height);
  }

  /** @param {Drawing} drawing @param {Rack} hall @param {string} version of the drawing @param {Scene} scene */
  draw(drawing, hall, version, scene) {
    const { pen, hand, ratio } = this;
    const key = `${version} ${hand.x} ${hand.y} ${hand.scale} ${hand.width} ${hand.height}`;
    if (key !== this.drawn) {
      this.ground.floor = floorOf(drawing, hall);
      this.ground.draw(this.colors, ratio);
      this.marks = marksOf(drawing);
      this.drawn = key;
    }
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.drawImage(this.ground.canvas, 0, 0);
    hand.aim(pen, ratio);
    pen.lineCap = 'round';
    pen.lineJoin = 'round';
    if (scene.grid * hand.scale >= GRID_FROM) this.drawGrid(scene.grid, hall);
    this.drawEscape(drawing);
    this.drawAreas(drawing, scene.choice);
    if (hand.scale >= NODES_FROM) this.dots(drawing.nodes.keys(), drawing, 0.13, this.colors.mark);
    if (hand.scale >= LIMITS_FROM) this.drawLimits(drawing);
    if (scene.heat) this.drawHeat(drawing, scene.heat);
    this.drawChosen(drawing, scene.choice);
    pen.save();
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    drawMarks(pen, this.marks, hand, this.colors);
    pen.restore();
    this.rings(scene.conflicts, 0.5, this.colors.warning);
    this.rings([...scene.wrong].map((name) => pointOf(drawing, name)), 0.85, this.colors.severe);
    if (scene.bottleneck) this.drawBottleneck(pointOf(drawing, scene.bottleneck.node), scene.bottleneck.words);
    this.drawAim(scene);
  }

  /** @param {number} grid @param {Rack} hall */
  drawGrid(grid, [x0, y0, x1, y1]) {
    const { pen, hand } = this;
    const size = 1 / hand.scale;
    pen.fillStyle = this.colors.mark;
    pen.beginPath();
    for (let x = Math.ceil(x0 / grid) * grid; x <= x1; x += grid) {
      for (let y = Math.ceil(y0 / grid) * grid; y <= y1; y += grid) pen.rect(x - size / 2, y - size / 2, size, size);
    }
    pen.fill();
  }

  /** @param {Iterable<string>} names @param {Drawing} drawing @param {number} radius @param {string} color */
  dots(names, drawing, radius, color) {
    const { pen } = this;
    pen.fillStyle = color;
    pen.beginPath();
    for (const name of names) {
      const [x, y] = pointOf(drawing, name);
      pen.moveTo(x + radius, y);
      pen.arc(x, y, radius, 0, TAU);
    }
    pen.fill();
  }

  /** @param {Drawing} drawing @param {Choice} choice */
  drawAreas(drawing, choice) {
    const { pen, colors, hand } = this;
    for (const [name, { polygon, nodes, robots_max: most }] of drawing.areas) {
      const corners = polygon ?? (nodes ?? []).map((node) => pointOf(drawing, node));
      if (!corners.length) continue;
      pen.strokeStyle = pen.fillStyle = colors.area;
      pen.lineWidth = (choice.areas.has(name) ? 4 : 1.5) / hand.scale;
      pen.setLineDash([6 / hand.scale, 4 / hand.scale]);
      pen.beginPath();
      if (polygon) {
        polygon.forEach(([x, y]) => pen.lineTo(x, y));
        pen.closePath();
      } else {
        for (const [x, y] of corners) {
          pen.moveTo(x + 0.6, y);
          pen.arc(x, y, 0.6, 0, TAU);
        }
      }
      pen.stroke();
      pen.setLineDash([]);
      const [left, top] = [Math.min(...corners.map(([x]) => x)), Math.max(...corners.map(([, y]) => y))];
      this.write(`${name}${most ? `, at most ${most}` : ''}`, left, top, colors.area);
    }
  }

  /** Write speed limits, once for neighbours that have the same. @param {Drawing} drawing */
  drawLimits(drawing) {
    /** @type {[number, number, number][]} */
    const written = [];
    for (const street of drawing.streets.values()) {
      const { speed } = street;
      if (!speed) continue;
      const line = lineOf(drawing, street);
      const [[ax, ay], [bx, by]] = line.slice(Math.floor(line.length / 2) - 1);
      const [x, y] = [(ax + bx) / 2, (ay + by) / 2];
      const isSaid = written.some(([px, py, limit]) => limit === speed
        && Math.hypot(px - x, py - y) * this.hand.scale < LIMITS_APART);
      if (isSaid) continue;
      written.push([x, y, speed]);
      this.write(`${speed} m/s`, x, y, this.colors.warning);
    }
  }

  /** Words beside a point of the floor. @param {string} words @param {number} x @param {number} y
   * @param {string} color @param {boolean} [isWhole] not beneath the panel at the right */
  write(words, x, y, color, isWhole = false) {
    const { pen, hand, ratio, colors } = this;
    const [px, py] = hand.toScreen(x, y);
    pen.save();
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.font = '600 13px system-ui, sans-serif';
    pen.textAlign = 'left';
    pen.textBaseline = 'bottom';
    pen.lineWidth = 4;
    pen.strokeStyle = colors.halo;
    pen.fillStyle = color;
    const most = hand.width - hand.margin.right - pen.measureText(words).width;
    const left = isWhole ? Math.min(px + 3, most) : px + 3;
    pen.strokeText(words, left, py - 3);
    pen.fillText(words, left, py - 3);
    pen.restore();
  }

  /** @param {Drawing} drawing @param {Choice} choice */
  drawChosen(drawing, choice) {
    const { pen, colors, hand } = this;
    pen.strokeStyle = colors.driving;
    pen.lineWidth = Math.max(0.25, 4 / hand.scale);
    pen.beginPath();
    for (const key of choice.streets) {
      const street = drawing.streets.get(key);
      if (!street) continue;
      pen.moveTo(...pointOf(drawing, street.a));
      for (const point of lineOf(drawing, street).slice(1)) pen.lineTo(...point);
    }
    for (const key of choice.racks) {
      const [x0, y0, x1, y1] = drawing.racks.get(key) ?? [0, 0, 0, 0];
      pen.rect(x0, y0, x1 - x0, y1 - y0);
    }
    pen.stroke();
    this.dots(choice.nodes, drawing, Math.max(0.3, 5 / hand.scale), colors.driving);
  }

  /** @param {Point[]} points @param {number} size [m] @param {string} color */
  rings(points, size, color) {
    const { pen, hand } = this;
    pen.strokeStyle = color;
    pen.lineWidth = Math.max(0.12, 2.5 / hand.scale);
    const radius = Math.max(size, 8 / hand.scale);
    pen.beginPath();
    for (const [x, y] of points) {
      pen.moveTo(x + radius, y);
      pen.arc(x, y, radius, 0, TAU);
    }
    pen.stroke();
  }

  /** @param {Point} at @param {string} words */
  drawBottleneck([x, y], words) {
    const radius = Math.max(1.5, 14 / this.hand.scale);
    this.rings([[x, y]], radius, this.colors.severe);
    this.write(words, x + 0.7 * radius, y + 0.7 * radius, this.colors.severe, true);
  }

  /** Escape routes as green floor, and refuges as green rings. @param {Drawing} drawing */
  drawEscape(drawing) {
    const { pen, colors } = this;
    const nodeOf = (/** @type {string} */ name) => drawing.places.get(name)?.node ?? name;
    const known = (/** @type {string[]} */ names) => names.map(nodeOf).filter((node) => drawing.nodes.has(node));
    pen.globalAlpha = 0.25;
    for (const name of escapeNames(drawing, 'keep_clear')) {
      const { polygon = [], nodes = [name] } = drawing.areas.get(name) ?? {};
      this.dots(known(nodes), drawing, 0.9, colors.station);
      pen.beginPath();
      polygon.forEach(([x, y]) => pen.lineTo(x, y));
      pen.fill();
    }
    pen.globalAlpha = 1;
    this.rings(known(escapeNames(drawing, 'refuges')).map((node) => pointOf(drawing, node)), 1, colors.station);
  }

  /** Streets on which robots waited, from yellow to red. @param {Drawing} drawing @param {Map<string, number>} heat */
  drawHeat(drawing, heat) {
    const { pen } = this;
    pen.lineWidth = 0.9;
    pen.globalAlpha = 0.75;
    for (const street of drawing.streets.values()) {
      const { a, b } = street;
      const value = Math.max(heat.get(a) ?? 0, heat.get(b) ?? 0);
      if (value < 0.05) continue;
      pen.strokeStyle = `hsl(${50 - 50 * value}, 95%, 52%)`;
      pen.beginPath();
      pen.moveTo(...pointOf(drawing, a));
      for (const point of lineOf(drawing, street).slice(1)) pen.lineTo(...point);
      pen.stroke();
    }
    pen.globalAlpha = 1;
  }

  /** Where the next click goes, and what is being pulled. @param {Scene} scene */
  drawAim({ box, from, aim, words }) {
    const { pen, colors, hand } = this;
    pen.strokeStyle = colors.driving;
    pen.lineWidth = 1.5 / hand.scale;
    if (box) {
      pen.setLineDash([5 / hand.scale, 4 / hand.scale]);
      pen.strokeRect(box[0], box[1], box[2] - box[0], box[3] - box[1]);
      pen.setLineDash([]);
    }
    for (const point of [from, aim]) {
      if (!point) continue;
      pen.beginPath();
      pen.arc(point[0], point[1], 6 / hand.scale, 0, TAU);
      pen.stroke();
    }
    if (aim && words) this.write(words, aim[0] + 8 / hand.scale, aim[1] + 8 / hand.scale, colors.ink, true);
  }
}
