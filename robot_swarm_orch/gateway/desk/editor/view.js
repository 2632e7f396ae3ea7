// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Floor } from '../floor.js';
import { MapView } from '../map_view.js';
import { beside, shape } from '../shape.js';
import { listOf } from './drawing.js';
import { escapeNames } from './escape.js';
import { lineOf, pointOf } from './laying.js';
import { marksOf } from './marks.js';
import { narrowOf } from './narrow.js';
import { drawMarks } from './symbols.js';

/**
 * Draws the map of the editor: the hall as the desk shows it, and over it what is chosen, wrong or warm.
 *
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {import('./drawing.js').Rack} Rack
 * @typedef {import('./changes.js').Choice} Choice
 * @typedef {{choice: Choice, wrong: Set<string>, grid: number, box: Rack | null, from: Point | null, aim: Point | null,
 *   words: string, heat: Map<string, number> | null, bottleneck: {node: string, words: string} | null,
 *   conflicts: Point[], findings: import('./roadmap.js').Finding[], robots: number[][],
 *   body: Point | null}} Scene
 *   what is to be seen besides the drawing; heat: 0 to 1; robots: x, y and yaw of each;
 *   body: where the pointer would put a robot
 */

const GRID_FROM = 7;  // pixels between two points of the grid from which it is shown
const LIMITS_FROM = 12;  // and from which speed limits are
const LIMITS_APART = 150;  // pixels between two speed limits that are the same
const NODES_FROM = 5;  // pixels to a metre from which nodes are
const NARROW_COLOR = '#e040a0';  // as in the pictures of `swarm map`

/** @param {Drawing} drawing @param {Iterable<string>} names of nodes */
const pointsOf = (drawing, names) => [...names].map((name) => pointOf(drawing, name));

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
  const zones = Object.entries(drawing.mapping('free_zones'));
  const radius = drawing.hasBuilding ? drawing.radius : drawing.clearance / 2;  // places must not hide doors
  return new Floor({
    name: '', hash: '', bounds: hall, footprint_radius_m: radius, nodes, node_names: names, places,
    streets, racks: [...drawing.racks.values()], areas: [], aisles: [],
    deep_lanes: Object.entries(drawing.mapping('deep_lanes')).map(
      ([lane, given]) => ({ lane, access: given?.access, places: listOf(given?.places) })),
    free_zones: zones.map(([zone, { polygon }]) => ({ zone, polygon })) });
}

export class View extends MapView {
  /** @param {import('./hand.js').Hand} hand */
  constructor(hand) {
    super(hand, /** @type {any} */ (null));
    /** @type {import('./marks.js').Mark[]} */
    this.marks = [];
  }

  /** @param {Drawing} drawing @param {Rack} hall @param {string} version of the drawing @param {Scene} scene */
  draw(drawing, hall, version, scene) {
    const { pen, camera, ratio } = this;
    const isOutdated = this.isOutdated(version);
    if (!this.hasChanged([scene, hall]) && !isOutdated) return;
    if (isOutdated) {
      this.ground.floor = floorOf(drawing, hall);
      this.ground.draw(this.colors, ratio);
      this.marks = marksOf(drawing);
    }
    this.copy(this.ground.canvas);
    pen.lineJoin = 'round';
    if (!drawing.hasBuilding && scene.grid * camera.scale >= GRID_FROM) this.drawGrid(scene.grid, hall);
    this.drawEscape(drawing);
    this.drawAreas(drawing, scene.choice);
    this.drawNarrow(drawing);
    const nodes = camera.scale >= NODES_FROM ? pointsOf(drawing, drawing.nodes.keys()) : [];
    shape(pen).circles(nodes, Math.min(0.13, 0.2 * drawing.radius)).fill(this.colors.mark);
    if (camera.scale >= LIMITS_FROM) this.drawLimits(drawing);
    if (scene.heat) this.drawHeat(drawing, scene.heat);
    this.drawChosen(drawing, scene.choice);
    pen.save();
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    drawMarks(pen, this.marks, camera, this.colors);
    pen.restore();
    this.rings(scene.conflicts, 0.5, this.colors.warning);
    this.rings(pointsOf(drawing, scene.wrong), 0.85, this.colors.severe);
    if (scene.bottleneck) this.drawBottleneck(pointOf(drawing, scene.bottleneck.node), scene.bottleneck.words);
    this.drawFindings(scene.findings);
    this.drawRobots(scene.robots, drawing.radius);
    if (scene.body) this.drawBody(scene.body, drawing);
    this.drawAim(scene);
  }

  /** Narrow lanes as bands, and at narrow places the gap as a line that ends at the wall. @param {Drawing} drawing */
  drawNarrow(drawing) {
    const { pen, camera } = this;
    const { lanes, places } = narrowOf(drawing);
    shape(pen).lines(lanes.map(([a, b]) => pointsOf(drawing, [a, b]))).stroke(
      NARROW_COLOR, Math.max(drawing.radius, 7 / camera.scale), { alpha: 0.4 });
    for (const [place, gap] of Object.entries(places)) {
      const at = pointOf(drawing, drawing.places.get(place)?.node ?? '');
      const yaw = gap?.toward_deg * Math.PI / 180;
      const wall = (/** @type {number} */ left) => beside(
        at, [Math.cos(yaw), Math.sin(yaw)], drawing.radius + gap?.gap_m, left);
      shape(pen).lines([[at, wall(0)], [wall(-drawing.radius), wall(drawing.radius)]])
        .stroke(NARROW_COLOR, 2.5 / camera.scale);
    }
  }

  /** A robot to scale, and dashed around it what its pose error adds. @param {Point} at @param {Drawing} drawing */
  drawBody(at, { radius, poseError }) {
    const { pen, colors, camera } = this;
    const width = 1.5 / camera.scale;
    shape(pen).circles([at], radius).fill(colors.driving, 0.3).stroke(colors.driving, width);
    shape(pen).circles([at], radius + poseError).stroke(colors.driving, width, { dash: [3 * width, 3 * width] });
  }

  /** Mark findings with their numbers in the panel's list. @param {Scene['findings']} findings */
  drawFindings(findings) {
    const { pen, colors, camera } = this;
    findings.forEach(({ at, outlines, place }, index) => {
      const color = place ? colors.severe : colors.warning;
      for (const outline of outlines) shape(pen).polygon(outline).fill(color, 0.15).stroke(color, 1 / camera.scale);
      if (!at) return;
      this.rings([at], 0, color);
      this.write(String(index + 1), at[0] + 6 / camera.scale, at[1], color);
    });
  }

  /** @param {Scene['robots']} poses @param {number} radius */
  drawRobots(poses, radius) {
    const { pen, colors, camera } = this;
    shape(pen).circles(poses, radius).fill(colors.driving).stroke(colors.ink, 1.5 / camera.scale);
    shape(pen).lines(poses.map(([x, y, yaw]) => [[x, y], beside([x, y], [Math.cos(yaw), Math.sin(yaw)], 0.8 * radius)]))
      .stroke(colors.halo, 0.25 * radius);
  }

  /** @param {number} grid @param {Rack} hall */
  drawGrid(grid, [x0, y0, x1, y1]) {
    const { pen, camera } = this;
    const size = 1 / camera.scale;
    pen.fillStyle = this.colors.mark;
    pen.beginPath();
    for (let x = Math.ceil(x0 / grid) * grid; x <= x1; x += grid) {
      for (let y = Math.ceil(y0 / grid) * grid; y <= y1; y += grid) pen.rect(x - size / 2, y - size / 2, size, size);
    }
    pen.fill();
  }

  /** @param {Drawing} drawing @param {Choice} choice */
  drawAreas(drawing, choice) {
    const { pen, colors, camera } = this;
    for (const [name, { polygon, nodes, robots_max: most, keepOut }] of drawing.areas) {
      const corners = polygon ?? pointsOf(drawing, nodes ?? []);
      if (!corners.length) continue;
      if (keepOut) {
        shape(pen).polygon(corners).fill(colors.severe, 0.25).stroke(
          colors.severe, (choice.areas.has(name) ? 4 : 1) / camera.scale);
        continue;
      }
      (polygon ? shape(pen).polygon(polygon) : shape(pen).circles(corners, 0.6)).stroke(
        colors.area, (choice.areas.has(name) ? 4 : 1.5) / camera.scale, { dash: [6 / camera.scale, 4 / camera.scale] });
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
        && Math.hypot(px - x, py - y) * this.camera.scale < LIMITS_APART);
      if (isSaid) continue;
      written.push([x, y, speed]);
      this.write(`${speed} m/s`, x, y, this.colors.warning);
    }
  }

  /** Words beside a point of the floor. @param {string} words @param {number} x @param {number} y
   * @param {string} color @param {boolean} [isWhole] not beneath the panel at the right */
  write(words, x, y, color, isWhole = false) {
    const { pen, camera, ratio, colors } = this;
    const [px, py] = camera.toScreen(x, y);
    pen.save();
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.font = '600 13px system-ui, sans-serif';
    pen.textAlign = 'left';
    pen.textBaseline = 'bottom';
    pen.lineWidth = 4;
    pen.strokeStyle = colors.halo;
    pen.fillStyle = color;
    const most = camera.width - camera.margin.right - pen.measureText(words).width;
    const left = isWhole ? Math.min(px + 3, most) : px + 3;
    pen.strokeText(words, left, py - 3);
    pen.fillText(words, left, py - 3);
    pen.restore();
  }

  /** @param {Drawing} drawing @param {Choice} choice */
  drawChosen(drawing, choice) {
    const { pen, colors, camera } = this;
    const streets = [...choice.streets].flatMap((key) => drawing.streets.get(key) ?? []);
    shape(pen).lines(streets.map((street) => lineOf(drawing, street)))
      .boxes([...choice.racks].map((key) => drawing.racks.get(key) ?? [0, 0, 0, 0]))
      .stroke(colors.driving, Math.max(0.25, 4 / camera.scale));
    shape(pen).circles(pointsOf(drawing, choice.nodes), Math.max(0.3, 5 / camera.scale)).fill(colors.driving);
  }

  /** @param {Point[]} points @param {number} size [m] @param {string} color */
  rings(points, size, color) {
    const { scale } = this.camera;
    shape(this.pen).circles(points, Math.max(size, 8 / scale)).stroke(color, Math.max(0.12, 2.5 / scale));
  }

  /** @param {Point} at @param {string} words */
  drawBottleneck([x, y], words) {
    const radius = Math.max(1.5, 14 / this.camera.scale);
    this.rings([[x, y]], radius, this.colors.severe);
    this.write(words, x + 0.7 * radius, y + 0.7 * radius, this.colors.severe, true);
  }

  /** Escape routes as green floor, and refuges as green rings. @param {Drawing} drawing */
  drawEscape(drawing) {
    const { pen, colors } = this;
    const nodeOf = (/** @type {string} */ name) => drawing.places.get(name)?.node ?? name;
    const known = (/** @type {string[]} */ names) => pointsOf(
      drawing, names.map(nodeOf).filter((node) => drawing.nodes.has(node)));
    for (const name of escapeNames(drawing, 'keep_clear')) {
      const { polygon = [], nodes = [name] } = drawing.areas.get(name) ?? {};
      shape(pen).circles(known(nodes), 0.9).fill(colors.station, 0.25);
      shape(pen).polygon(polygon).fill(colors.station, 0.25);
    }
    this.rings(known(escapeNames(drawing, 'refuges')), 1, colors.station);
  }

  /** Streets on which robots waited, from yellow to red. @param {Drawing} drawing @param {Map<string, number>} heat */
  drawHeat(drawing, heat) {
    for (const street of drawing.streets.values()) {
      const value = Math.max(heat.get(street.a) ?? 0, heat.get(street.b) ?? 0);
      if (value < 0.05) continue;
      const color = `hsl(${50 - 50 * value}, 95%, 52%)`;
      shape(this.pen).lines([lineOf(drawing, street)]).stroke(color, Math.min(0.9, drawing.radius), { alpha: 0.75 });
    }
  }

  /** Where the next click goes, and what is being pulled. @param {Scene} scene */
  drawAim({ box, from, aim, words }) {
    const { pen, colors, camera } = this;
    const width = 1.5 / camera.scale;
    if (box) shape(pen).boxes([box]).stroke(colors.driving, width, { dash: [5 / camera.scale, 4 / camera.scale] });
    shape(pen).circles([from, aim].filter((point) => point !== null), 6 / camera.scale).stroke(colors.driving, width);
    if (aim && words) this.write(words, aim[0] + 8 / camera.scale, aim[1] + 8 / camera.scale, colors.ink, true);
  }
}
