// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * Which part of the floor is to be seen: moved by mouse, fingers and keys.
 *
 * `scale` is pixels to a metre; `x`, `y` the point in the middle [m]. Moves asked for by the program
 * glide, unless the viewer prefers less motion.
 */

const KEY_STEP = 80;
const CLICK_PX = 5;   // who moves the pointer less than this has clicked
const GLIDE_MS = 350;

export class Camera extends EventTarget {
  /** @param {HTMLCanvasElement} canvas @param {[number, number, number, number]} bounds */
  constructor(canvas, bounds) {
    super();
    this.canvas = canvas;
    this.bounds = bounds;
    this.x = this.y = 0;
    this.scale = 1;
    this.width = this.height = 1;
    /** Pixels at each side that panels cover. */
    this.margin = { top: 0, right: 0, bottom: 0, left: 0 };
    this.isTouched = false;
    /** @type {Map<number, {x: number, y: number}>} */
    this.pointers = new Map();
    this.moved = 0;
    /** @type {{from: number[], to: number[], began: number} | null} */
    this.glide = null;
    canvas.addEventListener('pointerdown', (event) => this.down(event));
    canvas.addEventListener('pointermove', (event) => this.drag(event));
    canvas.addEventListener('pointerup', (event) => this.up(event));
    canvas.addEventListener('pointercancel', (event) => this.pointers.delete(event.pointerId));
    canvas.addEventListener('wheel', (event) => this.wheel(event), { passive: false });
    canvas.addEventListener('keydown', (event) => this.key(event));
  }

  /** @param {number} width @param {number} height */
  resize(width, height) {
    [this.width, this.height] = [width, height];
    if (!this.isTouched) this.fit(false);
  }

  /** Show the whole site. @param {boolean} [glides] */
  fit(glides = true) {
    const [x0, y0, x1, y1] = this.bounds;
    const { top, right, bottom, left } = this.margin;
    const scale = 0.97 * Math.min(
      Math.max(50, this.width - left - right) / (x1 - x0),
      Math.max(50, this.height - top - bottom) / (y1 - y0));
    this.isTouched = false;
    this.go((x0 + x1) / 2, (y0 + y1) / 2, scale, glides);
  }

  /** Show a point in the middle of what no panel covers.
   * @param {number} x @param {number} y @param {number} [scale] @param {boolean} [glides] */
  go(x, y, scale = this.scale, glides = true) {
    const { top, right, bottom, left } = this.margin;
    const to = [x + (right - left) / 2 / scale, y + (top - bottom) / 2 / scale, scale];
    if (glides && !matchMedia('(prefers-reduced-motion: reduce)').matches) {
      this.glide = { from: [this.x, this.y, this.scale], to, began: performance.now() };
    } else {
      [this.x, this.y, this.scale] = to;
      this.glide = null;
    }
  }

  /** Go on with a glide. @param {number} now [ms] */
  step(now) {
    if (!this.glide) return;
    const { from, to, began } = this.glide;
    const part = Math.min(1, (now - began) / GLIDE_MS);
    const eased = 1 - (1 - part) ** 3;
    this.scale = from[2] * (to[2] / from[2]) ** eased;
    this.x = from[0] + (to[0] - from[0]) * eased;
    this.y = from[1] + (to[1] - from[1]) * eased;
    if (part >= 1) this.glide = null;
  }

  /** @param {number} x @param {number} y @returns {[number, number]} pixels */
  toScreen(x, y) {
    return [(x - this.x) * this.scale + this.width / 2, (this.y - y) * this.scale + this.height / 2];
  }

  /** @param {number} px @param {number} py @returns {[number, number]} metres */
  toFloor(px, py) {
    return [(px - this.width / 2) / this.scale + this.x, (this.height / 2 - py) / this.scale + this.y];
  }

  /** Let a pen draw in metres. @param {CanvasRenderingContext2D} pen
   * @param {number} ratio device pixels to one of the page */
  aim(pen, ratio) {
    const by = this.scale * ratio;
    pen.setTransform(by, 0, 0, -by, ratio * this.width / 2 - this.x * by, ratio * this.height / 2 + this.y * by);
  }

  /** Zoom by a factor, keeping the point under a pixel.
   * @param {number} factor @param {number} [px] @param {number} [py] */
  zoom(factor, px = this.width / 2, py = this.height / 2) {
    const [x, y] = this.toFloor(px, py);
    const [x0, , x1] = this.bounds;
    const least = Math.min(2, 0.3 * this.width / (x1 - x0));
    this.scale = Math.max(least, Math.min(200, this.scale * factor));
    const [nowX, nowY] = this.toFloor(px, py);
    this.x += x - nowX;
    this.y += y - nowY;
    this.touched();
  }

  touched() {
    this.isTouched = true;
    this.glide = null;
  }

  /** @param {number} dx @param {number} dy pixels */
  pan(dx, dy) {
    this.x -= dx / this.scale;
    this.y += dy / this.scale;
    this.touched();
  }

  /** @param {PointerEvent} event */
  down(event) {
    this.canvas.setPointerCapture(event.pointerId);
    this.pointers.set(event.pointerId, { x: event.offsetX, y: event.offsetY });
    if (this.pointers.size === 1) this.moved = 0;
  }

  /** @param {PointerEvent} event */
  drag(event) {
    const before = this.pointers.get(event.pointerId);
    if (!before) return;
    const now = { x: event.offsetX, y: event.offsetY };
    this.moved += Math.abs(now.x - before.x) + Math.abs(now.y - before.y);
    const other = [...this.pointers].find(([id]) => id !== event.pointerId)?.[1];
    this.pointers.set(event.pointerId, now);
    if (this.moved < CLICK_PX) return;
    if (!other) {
      this.pan(now.x - before.x, now.y - before.y);
      return;
    }
    const gap = (/** @type {{x: number, y: number}} */ one) => Math.hypot(one.x - other.x, one.y - other.y);
    this.pan((now.x - before.x) / 2, (now.y - before.y) / 2);
    this.zoom(gap(now) / Math.max(1, gap(before)), (now.x + other.x) / 2, (now.y + other.y) / 2);
  }

  /** @param {PointerEvent} event */
  up(event) {
    const was = this.pointers.delete(event.pointerId);
    if (was && !this.pointers.size && this.moved < CLICK_PX) {
      this.dispatchEvent(new CustomEvent('pick', {
        detail: { at: this.toFloor(event.offsetX, event.offsetY), touch: event.pointerType === 'touch' },
      }));
    }
  }

  /** @param {WheelEvent} event */
  wheel(event) {
    event.preventDefault();
    const lines = event.deltaMode === 1 ? 30 : 1;
    this.zoom(Math.exp(-0.0016 * lines * Math.max(-400, Math.min(400, event.deltaY))), event.offsetX, event.offsetY);
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    /** @type {Record<string, () => void>} */
    const moves = {
      ArrowLeft: () => this.pan(KEY_STEP, 0), ArrowRight: () => this.pan(-KEY_STEP, 0),
      ArrowUp: () => this.pan(0, KEY_STEP), ArrowDown: () => this.pan(0, -KEY_STEP),
      '+': () => this.zoom(1.3), '=': () => this.zoom(1.3), '-': () => this.zoom(1 / 1.3),
      0: () => this.fit(),
    };
    if (event.ctrlKey || event.metaKey || event.altKey || !moves[event.key]) return;
    event.preventDefault();
    moves[event.key]();
  }
}
