// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { shape } from './shape.js';

/**
 * Robots as small pictures, one for each look and direction: a thousand bodies drawn line by line, or
 * turned one by one, would take a tenth of a second where no graphics processor helps.
 *
 * @typedef {import('./palette.js').Palette} Palette
 */

const TAU = 2 * Math.PI;
const DIRECTIONS = 32;

export class Stamps {
  constructor() {
    /** What the pictures are made for. */
    this.of = '';
    /** @type {Map<string, HTMLCanvasElement>} */
    this.kept = new Map();
  }

  /** Make new pictures if size or colours are others than before.
   * @param {Palette} colors @param {number} radius of a body, in device pixels */
  use(colors, radius) {
    const key = `${colors.halo} ${radius}`;
    if (key === this.of) return;
    this.of = key;
    this.kept.clear();
    this.colors = colors;
    this.radius = radius;
  }

  /** @param {string} color @param {boolean} carries a load @param {number} yaw [rad], counter-clockwise */
  get(color, carries, yaw) {
    const direction = Math.round(yaw / TAU * DIRECTIONS) & (DIRECTIONS - 1);
    const key = `${color} ${carries} ${direction}`;
    let stamp = this.kept.get(key);
    if (!stamp) {
      stamp = this.paint(color, carries, direction * TAU / DIRECTIONS);
      this.kept.set(key, stamp);
    }
    return stamp;
  }

  /** @param {string} color @param {boolean} carries @param {number} yaw */
  paint(color, carries, yaw) {
    const colors = /** @type {Palette} */ (this.colors);
    const radius = this.radius ?? 1;
    const canvas = document.createElement('canvas');
    canvas.width = canvas.height = 2 * Math.ceil(1.4 * radius + 2);
    const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    pen.translate(canvas.width / 2, canvas.height / 2);
    pen.rotate(-yaw);
    pen.scale(radius, radius);
    shape(pen).circles([[0, 0]], 1).fill(color).stroke(colors.halo, Math.max(0.2, 1 / radius));
    shape(pen).polygon([[1.35, 0], [0.92, 0.42], [0.92, -0.42]]).fill(colors.ink);
    if (carries) shape(pen).squares([[0, 0]], 0.55).fill(colors.load);
    return canvas;
  }
}
