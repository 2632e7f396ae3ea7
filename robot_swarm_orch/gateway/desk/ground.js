// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { drawThemedPlan } from './floor_plan.js';
import { boxAround, boxesAlong, BoxIndex, fontSize, layOutLabels, leaderLine } from './label_layout.js';
import { beside, shape } from './shape.js';

/**
 * What stands still: floor, streets, racks and places, drawn once for each view.
 *
 * @typedef {import('./camera.js').Camera} Camera
 * @typedef {import('./floor.js').Floor} Floor
 * @typedef {import('./palette.js').Palette} Palette
 */

// How many font sizes long a metre must be for places to show their names.
const NAMES_FROM = { station: 0.7, charger: 2.2, parking: 3, storage: 4.7 };
const FEW_PLACES = 40;  // so few show their names at any zoom, except for parking places
const MARKS_FROM = 7;   // pixels to a metre from which streets show their direction
/** Half the side of each kind of place [m]. @type {[import('./floor.js').Place['kind'], number][]} */
const SIZES = [['storage', 0.22], ['parking', 0.62], ['charger', 0.62], ['station', 0.75]];
/** The sign on a charger: colour alone does not tell. */
const BOLT = [[0.12, 0.4], [-0.15, -0.05], [0.15, 0.05], [-0.12, -0.4]];

/** The factor by which symbols and lines shrink on a site of small robots, as far as they stay visible.
 * @param {{camera: Camera, floor: Floor}} view */
export function symbolScale({ camera, floor }) {
  return Math.min(1, Math.max(floor.plan.footprint_radius_m / 0.6, 7 / camera.scale));
}

export class Ground {
  /** @param {Camera} camera @param {Floor} floor */
  constructor(camera, floor) {
    this.camera = camera;
    this.floor = floor;
    this.canvas = document.createElement('canvas');
    this.pen = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d', { alpha: false }));
    this.colors = /** @type {Palette} */ ({});
    /** @type {import('./floor_plan.js').Plan[]} */
    this.plans = [];
    /** The names of places. @type {Map<string, import('./label_layout.js').Label>} */
    this.names = new Map();
    this.namesScale = 0;
    /** Where those names and the places are on the screen. */
    this.nameBoxes = new BoxIndex();
    this.placeBoxes = new BoxIndex();
  }

  /** @param {Palette} colors @param {number} ratio device pixels to one of the page */
  draw(colors, ratio) {
    const { pen, floor, camera } = this;
    this.colors = colors;
    const { plan } = floor;
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.fillStyle = colors.ground;
    pen.fillRect(0, 0, this.canvas.width, this.canvas.height);
    camera.aim(pen, ratio);
    if (!this.plans.some(({ cells }) => cells)) shape(pen).boxes([plan.bounds], 1).fill(colors.floor);
    for (const one of this.plans) drawThemedPlan(pen, one, colors, camera.scale);
    for (const zone of plan.free_zones) shape(pen).polygon(zone.polygon).fill(colors.station, 0.12);
    pen.lineCap = 'round';
    const deepLanes = (plan.deep_lanes ?? []).map(
      ({ places }) => places.map((name) => floor.nodes[floor.find(name)] ?? [NaN, NaN]));
    shape(pen).lines(deepLanes).stroke(colors.storage, 1.3 * symbolScale(this), { alpha: 0.2 });
    shape(pen).lanes(floor, plan.streets).stroke(colors.street, Math.max(0.12 * symbolScale(this), 1 / camera.scale));
    if (camera.scale > MARKS_FROM) this.drawMarks(pen);
    shape(pen).boxes(plan.racks, 0.15).fill(colors.rack).stroke(colors.rackEdge, 1 / camera.scale);
    this.drawPlaces(pen);
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.drawPlaceNames(pen);
  }

  /** Mark the direction of one-way streets. @param {CanvasRenderingContext2D} pen */
  drawMarks(pen) {
    const { nodes, plan } = this.floor;
    const unit = symbolScale(this);
    const arrows = plan.streets.filter(([, , both]) => !both).map(([a, b]) => {
      const [[ax, ay], [bx, by]] = [nodes[a], nodes[b]];
      const length = Math.hypot(bx - ax, by - ay) / unit;
      const [middle, along] = [[(ax + bx) / 2, (ay + by) / 2], [(bx - ax) / length, (by - ay) / length]];
      return [beside(middle, along, -0.15, 0.2), beside(middle, along, 0.15), beside(middle, along, -0.15, -0.2)];
    });
    shape(pen).lines(arrows).stroke(this.colors.mark, Math.max(0.07 * unit, 1 / this.camera.scale));
  }

  /** @param {CanvasRenderingContext2D} pen */
  drawPlaces(pen) {
    const { floor, colors } = this;
    const unit = symbolScale(this);
    const shown = [...floor.placeAt.values()];
    const pointsOf = (/** @type {string} */ kind) => shown.filter((place) => place.kind === kind).map(
      ({ node }) => floor.nodes[node] ?? [NaN, NaN]);
    for (const [kind, half] of SIZES) {
      shape(pen).squares(pointsOf(kind), half * unit, 0.3 * half * unit)
        .fill(colors[kind], kind === 'station' ? 0.9 : 0.65);
    }
    shape(pen).lines(pointsOf('charger').map(([x, y]) => BOLT.map(([dx, dy]) => [x + dx * unit, y + dy * unit])))
      .stroke(colors.floor, 0.12 * unit);
  }

  /** @param {CanvasRenderingContext2D} pen */
  drawPlaceNames(pen) {
    const { camera, floor, colors } = this;
    const { width, height } = camera;
    pen.save();
    const scale = camera.scale * symbolScale(this);
    const size = Math.max(fontSize(camera) - 2, Math.min(fontSize(camera) + 1, 0.75 * camera.scale));
    Object.assign(pen, { textAlign: 'center', textBaseline: 'top', fillStyle: colors.name, lineJoin: 'round',
      font: `500 ${size}px system-ui, sans-serif` });
    const shown = [...floor.placeAt.values()];
    const places = SIZES.flatMap(([kind, half]) => shown.filter((place) => place.kind === kind).map(
      ({ place: name, node }) => {
        const [x, y] = camera.toScreen(...floor.nodes[node] ?? [NaN, NaN]);
        return { name, kind, x, y, radius: half * scale };
      })).filter(({ x, y }) => x > 0 && x < width && y > 0 && y < height).reverse();
    const areFew = floor.placeAt.size <= FEW_PLACES;
    const textOf = (/** @type {string} */ name) => floor.labelOf(floor.find(name));
    const items = places.filter(({ kind }) => scale >= NAMES_FROM[kind] * fontSize(camera)
      || (areFew && kind !== 'parking')).map(
      (place) => ({ ...place, radius: 0.75 * scale, width: pen.measureText(textOf(place.name)).width + size / 2,
        height: size, isMinor: place.kind === 'storage' }));
    const symbols = places.map(boxAround);
    [this.placeBoxes, this.nameBoxes] = [new BoxIndex(symbols), new BoxIndex()];
    if (scale !== this.namesScale) this.names.clear();  // while the map is only moved, they keep their positions
    this.namesScale = scale;
    const lanes = new BoxIndex(!items.length ? [] : floor.plan.streets.flatMap(
      ([a, b]) => boxesAlong(camera.toScreen(...floor.nodes[a]), camera.toScreen(...floor.nodes[b]), camera)));
    this.names = layOutLabels(items, { width, height, symbols, lanes, avoided: this.placeBoxes }, this.names, Infinity);
    for (const [name, { item, box }] of this.names) {
      if (!box) continue;
      const [x, y, text] = [(box[0] + box[2]) / 2, box[1], textOf(name)];
      this.nameBoxes.add(box);
      shape(pen).lines([leaderLine(item, box)]).stroke(colors.faint, 1);
      if (this.plans.length || lanes.overlaps(box)) {
        Object.assign(pen, { strokeStyle: colors.floor, lineWidth: 3 }).strokeText(text, x, y);
      }
      pen.fillText(text, x, y);
    }
    pen.restore();
  }
}
