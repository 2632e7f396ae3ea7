// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Ground } from './ground.js';

/** What the maps of the console and the site editor share: a canvas, and the ground that is kept for it.
 * @typedef {import('./palette.js').Palette} Palette */
export class MapView {
  /** @param {import('./camera.js').Camera} camera @param {import('./floor.js').Floor} floor */
  constructor(camera, floor) {
    this.camera = camera;
    this.canvas = camera.canvas;
    this.pen = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d', { alpha: false }));
    this.ground = new Ground(camera, floor);
    /** The canvases that have the size of the map. */
    this.layers = [this.canvas, this.ground.canvas];
    this.colors = /** @type {Palette} */ ({});
    /** Device pixels to one of the page. */
    this.ratio = 1;
    /** What the ground is drawn for. */
    this.groundOf = '';
    /** What is drawn over the ground. */
    this.sceneOf = '';
    for (const one of this.layers) one.addEventListener('contextrestored', () => { this.groundOf = ''; });
  }

  /** @param {Palette} colors */
  use(colors) {
    this.colors = colors;
    this.groundOf = '';
  }

  resize() {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    this.ratio = Math.min(2, devicePixelRatio || 1);
    for (const one of this.layers) {
      one.width = Math.round(width * this.ratio);
      one.height = Math.round(height * this.ratio);
    }
    this.groundOf = '';
    this.camera.resize(width, height);
  }

  /** Whether the ground must be drawn anew; it counts as drawn then. @param {string} [version] of its content */
  isOutdated(version) {
    const { camera, groundOf } = this;
    this.groundOf = `${version} ${camera.x} ${camera.y} ${camera.scale} ${camera.width} ${camera.height}`;
    return this.groundOf !== groundOf;
  }

  /** Whether the map must be drawn anew; it counts as drawn then. @param {unknown} scene all that is over the ground */
  hasChanged(scene) {
    const { sceneOf } = this;
    this.sceneOf = JSON.stringify(scene, (_, one) => (one instanceof Set || one instanceof Map ? [...one] : one));
    return this.sceneOf !== sceneOf;
  }

  /** Copy a layer onto the map; the pen then draws in metres. @param {HTMLCanvasElement} layer */
  copy(layer) {
    this.pen.resetTransform();
    this.pen.drawImage(layer, 0, 0);
    this.camera.aim(this.pen, this.ratio);
    this.pen.lineCap = 'round';
  }
}
