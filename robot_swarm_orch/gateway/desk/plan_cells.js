// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The cells of an occupancy map, colored for a theme and reduced for a zoom.
 *
 * @typedef {import('./palette.js').Palette} Palette
 */

/** The kinds of cell after "unknown", by their colors, as maps/floor_plans.py numbers them. */
const KINDS = /** @type {const} */ (['floor', 'slow', 'keepOut', 'wall']);
const GREY_STEP = 50;

/** @param {number} width @param {number} height */
function newPen(width, height) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  return /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
}

export class PlanCells {
  /** @param {ImageBitmap} bitmap */
  constructor(bitmap) {
    this.width = bitmap.width;
    this.height = bitmap.height;
    const pen = newPen(this.width, this.height);
    pen.drawImage(bitmap, 0, 0);
    const { data } = pen.getImageData(0, 0, this.width, this.height);
    const cells = this.cells = new Uint8Array(this.width * this.height);
    for (let at = 0; at < cells.length; at += 1) cells[at] = Math.round(data[4 * at] / GREY_STEP);
    /** The kinds that occur. @type {string[]} */
    this.kinds = KINDS.filter((_, index) => cells.includes(index + 1));
    /** @type {Map<string, HTMLCanvasElement>} */
    this.pictures = new Map();
  }

  /** @param {CanvasRenderingContext2D} pen in cells, from the upper left corner @param {Palette} colors
   * @param {number} scale pixels per cell */
  draw(pen, colors, scale) {
    const shift = Math.max(0, Math.round(-Math.log2(scale)));
    const key = `${colors.floor} ${shift}`;
    const picture = this.pictures.get(key) ?? this.paint(colors, shift);
    this.pictures.set(key, picture);
    pen.imageSmoothingEnabled = scale < 2;
    pen.drawImage(picture, 0, 0, picture.width << shift, picture.height << shift);
  }

  /** Each pixel gets the highest kind among its cells, so that thin walls stay visible.
   * @param {Palette} colors @param {number} shift how often the size is halved */
  paint(colors, shift) {
    const { cells, width, height } = this;
    const [columns, rows] = [width, height].map((size) => Math.ceil(size / 2 ** shift));
    const reduced = new Uint8Array(columns * rows);
    for (let y = 0; y < height; y += 1) {
      for (let x = 0; x < width; x += 1) {
        const at = (y >> shift) * columns + (x >> shift);
        reduced[at] = Math.max(reduced[at], cells[y * width + x]);
      }
    }
    const channels = KINDS.flatMap((kind) => [
      ...[1, 3, 5].map((at) => parseInt(colors[kind].slice(at, at + 2), 16)), 255]);
    const table = new Uint32Array(Uint8Array.of(0, 0, 0, 0, ...channels).buffer);
    const [pen, image] = [newPen(columns, rows), new ImageData(columns, rows)];
    const pixels = new Uint32Array(image.data.buffer);
    for (let at = 0; at < pixels.length; at += 1) pixels[at] = table[reduced[at]];
    pen.putImageData(image, 0, 0);
    return pen.canvas;
  }

  /** The editor does not store cells with a plan. */
  toJSON() {
    return undefined;
  }
}
