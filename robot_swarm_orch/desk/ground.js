// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { beside, shape } from './shape.js';

/**
 * What stands still: floor, streets, racks and places, drawn once for each view.
 *
 * @typedef {import('./camera.js').Camera} Camera
 * @typedef {import('./floor.js').Floor} Floor
 * @typedef {import('./palette.js').Palette} Palette
 */

// Pixels to a metre from which places show their names, and streets their direction.
const NAMES_FROM = { station: 7.5, charger: 22, parking: 22, storage: 52 };
const MARKS_FROM = 7;
/** Half the side of each kind of place [m]. @type {[import('./floor.js').Place['kind'], number][]} */
const SIZES = [['storage', 0.22], ['parking', 0.62], ['charger', 0.62], ['station', 0.75]];
/** The sign on a charger: colour alone does not tell. */
const BOLT = [[0.12, 0.4], [-0.15, -0.05], [0.15, 0.05], [-0.12, -0.4]];

export class Ground {
  /** @param {Camera} camera @param {Floor} floor */
  constructor(camera, floor) {
    this.camera = camera;
    this.floor = floor;
    this.canvas = document.createElement('canvas');
    this.pen = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d', { alpha: false }));
    this.colors = /** @type {Palette} */ ({});
    /** Draws on the bare floor, in metres. @type {((pen: CanvasRenderingContext2D) => void) | null} */
    this.beneath = null;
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
    shape(pen).boxes([plan.bounds], 1).fill(colors.floor);
    this.beneath?.(pen);
    for (const zone of plan.free_zones) shape(pen).polygon(zone.polygon).fill(colors.station, 0.12);
    pen.lineCap = 'round';
    shape(pen).lanes(floor, plan.streets).stroke(colors.street, Math.max(0.12, 1 / camera.scale));
    if (camera.scale > MARKS_FROM) this.drawMarks(pen);
    shape(pen).boxes(plan.racks, 0.15).fill(colors.rack).stroke(colors.rackEdge, 1 / camera.scale);
    this.drawPlaces(pen);
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.drawPlaceNames(pen);
  }

  /** Mark the direction of one-way streets. @param {CanvasRenderingContext2D} pen */
  drawMarks(pen) {
    const { nodes, plan } = this.floor;
    const arrows = plan.streets.filter(([, , both]) => !both).map(([a, b]) => {
      const [[ax, ay], [bx, by]] = [nodes[a], nodes[b]];
      const length = Math.hypot(bx - ax, by - ay);
      const [middle, along] = [[(ax + bx) / 2, (ay + by) / 2], [(bx - ax) / length, (by - ay) / length]];
      return [beside(middle, along, -0.15, 0.2), beside(middle, along, 0.15), beside(middle, along, -0.15, -0.2)];
    });
    shape(pen).lines(arrows).stroke(this.colors.mark, Math.max(0.07, 1 / this.camera.scale));
  }

  /** @param {CanvasRenderingContext2D} pen */
  drawPlaces(pen) {
    const { floor, colors } = this;
    const pointsOf = (/** @type {string} */ kind) => floor.plan.places.filter((place) => place.kind === kind).map(
      ({ node }) => floor.nodes[node] ?? [NaN, NaN]);
    for (const [kind, half] of SIZES) {
      shape(pen).squares(pointsOf(kind), half, 0.3 * half).fill(colors[kind], kind === 'station' ? 0.9 : 0.65);
    }
    shape(pen).lines(pointsOf('charger').map(([x, y]) => BOLT.map(([dx, dy]) => [x + dx, y + dy])))
      .stroke(colors.floor, 0.12);
  }

  /** @param {CanvasRenderingContext2D} pen */
  drawPlaceNames(pen) {
    const { camera, floor, colors } = this;
    if (camera.scale < NAMES_FROM.station) return;
    pen.textAlign = 'center';
    pen.textBaseline = 'bottom';
    pen.fillStyle = colors.faint;
    const size = Math.max(9, Math.min(15, 0.75 * camera.scale));
    pen.font = `500 ${size}px system-ui, sans-serif`;
    for (const place of floor.plan.places) {
      if (camera.scale < NAMES_FROM[place.kind]) continue;
      const [x, y] = camera.toScreen(...floor.nodes[place.node]);
      const half = place.kind === 'storage' ? 0.3 : 0.85;
      if (x > -80 && x < camera.width + 80 && y > -20 && y < camera.height + 40) {
        pen.fillText(place.place, x, y - half * camera.scale);
      }
    }
  }
}
