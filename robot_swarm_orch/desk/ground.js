// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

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
    const [x0, y0, x1, y1] = plan.bounds;
    pen.fillStyle = colors.floor;
    pen.beginPath();
    pen.roundRect(x0, y0, x1 - x0, y1 - y0, 1);
    pen.fill();
    this.beneath?.(pen);
    for (const zone of plan.free_zones) this.area(pen, zone.polygon, colors.station);
    pen.lineCap = 'round';
    pen.strokeStyle = colors.street;
    pen.lineWidth = Math.max(0.12, 1 / camera.scale);
    pen.beginPath();
    for (const [a, b] of plan.streets) floor.trace(pen, a, b);
    pen.stroke();
    if (camera.scale > MARKS_FROM) this.drawMarks(pen);
    pen.fillStyle = colors.rack;
    pen.strokeStyle = colors.rackEdge;
    pen.lineWidth = 1 / camera.scale;
    pen.beginPath();
    for (const [left, bottom, right, top] of plan.racks) {
      pen.roundRect(left, bottom, right - left, top - bottom, 0.15);
    }
    pen.fill();
    pen.stroke();
    this.drawPlaces(pen);
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.drawPlaceNames(pen);
  }

  /** @param {CanvasRenderingContext2D} pen @param {[number, number][]} points @param {string} color */
  area(pen, points, color) {
    pen.beginPath();
    points.forEach(([x, y]) => pen.lineTo(x, y));
    pen.closePath();
    pen.globalAlpha = 0.12;
    pen.fillStyle = color;
    pen.fill();
    pen.globalAlpha = 1;
  }

  /** Mark the direction of one-way streets. @param {CanvasRenderingContext2D} pen */
  drawMarks(pen) {
    pen.strokeStyle = this.colors.mark;
    pen.lineWidth = Math.max(0.07, 1 / this.camera.scale);
    pen.beginPath();
    for (const [a, b, both] of this.floor.plan.streets) {
      if (both) continue;
      const [[ax, ay], [bx, by]] = [this.floor.nodes[a], this.floor.nodes[b]];
      const length = Math.hypot(bx - ax, by - ay);
      const [ux, uy] = [(bx - ax) / length, (by - ay) / length];
      const [tipX, tipY] = [(ax + bx) / 2 + 0.15 * ux, (ay + by) / 2 + 0.15 * uy];
      pen.moveTo(tipX - 0.3 * ux - 0.2 * uy, tipY - 0.3 * uy + 0.2 * ux);
      pen.lineTo(tipX, tipY);
      pen.lineTo(tipX - 0.3 * ux + 0.2 * uy, tipY - 0.3 * uy - 0.2 * ux);
    }
    pen.stroke();
  }

  /** @param {CanvasRenderingContext2D} pen */
  drawPlaces(pen) {
    const { floor, colors } = this;
    /** @type {[import('./floor.js').Place['kind'], number][]} */
    const sizes = [['storage', 0.22], ['parking', 0.62], ['charger', 0.62], ['station', 0.75]];
    for (const [kind, half] of sizes) {
      pen.fillStyle = colors[kind];
      pen.beginPath();
      for (const place of floor.plan.places) {
        if (place.kind !== kind) continue;
        const [x, y] = floor.nodes[place.node] ?? [NaN, NaN];
        pen.roundRect(x - half, y - half, 2 * half, 2 * half, 0.3 * half);
      }
      pen.globalAlpha = kind === 'station' ? 0.9 : 0.65;
      pen.fill();
      pen.globalAlpha = 1;
    }
    pen.strokeStyle = colors.floor;
    pen.lineWidth = 0.12;
    pen.beginPath();  // a bolt on each charger: colour alone does not tell
    for (const place of floor.plan.places) {
      if (place.kind !== 'charger') continue;
      const [x, y] = floor.nodes[place.node];
      pen.moveTo(x + 0.12, y + 0.4);
      pen.lineTo(x - 0.15, y - 0.05);
      pen.lineTo(x + 0.15, y + 0.05);
      pen.lineTo(x - 0.12, y - 0.4);
    }
    pen.stroke();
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
