// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { symbolScale } from './ground.js';
import { shape } from './shape.js';

/**
 * What robots hold, solid, and what they want next, dotted. It changes with the frames that the fleet
 * sends, not with those that the page draws between them, so it is drawn on a sheet of its own.
 *
 * @typedef {import('./camera.js').Camera} Camera
 * @typedef {import('./fleet.js').Robot} Robot
 * @typedef {import('./floor.js').Floor} Floor
 */

export class Holds {
  /** @param {Camera} camera @param {Floor} floor */
  constructor(camera, floor) {
    this.camera = camera;
    this.floor = floor;
    this.canvas = document.createElement('canvas');
    this.pen = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d'));
  }

  /** @param {Robot[]} robots @param {Robot | null} chosen stands out
   * @param {string} color @param {number} ratio device pixels to one of the page */
  draw(robots, chosen, color, ratio) {
    const { pen } = this;
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.clearRect(0, 0, this.canvas.width, this.canvas.height);
    this.camera.aim(pen, ratio);
    const others = robots.filter((robot) => robot !== chosen);
    for (const isSolid of [false, true]) {
      this.stroke(others, color, isSolid, chosen ? 0.25 : 0.6);
      if (chosen) this.stroke([chosen], color, isSolid, 1);
    }
  }

  /** @param {Robot[]} robots @param {string} color @param {boolean} isSolid @param {number} alpha */
  stroke(robots, color, isSolid, alpha) {
    const { floor } = this;
    const unit = symbolScale(this);
    // Reserved nodes come in any order, and wanted ones in the order of driving.
    const pairs = robots.flatMap(({ facts: { held, wanted } }) => (isSolid
      ? held.flatMap((node, index) => held.slice(index + 1).map((other) => [node, other]))
      : wanted.map((node, index) => [wanted[index - 1] ?? held.at(-1), node])));
    shape(this.pen).lanes(floor, pairs.filter(([a, b]) => floor.isStreet(a, b)))
      .stroke(color, (isSolid ? 0.36 : 0.2) * unit, { alpha, dash: isSolid ? [] : [0.25 * unit, 0.25 * unit] });
  }
}
