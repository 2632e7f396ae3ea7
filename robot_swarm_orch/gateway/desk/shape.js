// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * Draws on a canvas, in the coordinates that its context has: `shape(pen).circles(points, 0.5).fill(color)`.
 *
 * @typedef {number[]} Point
 */

class Shape {
  /** @param {CanvasRenderingContext2D} pen */
  constructor(pen) {
    this.pen = pen;
    pen.beginPath();
  }

  /** Add a line through each list of points. @param {Point[][]} lines */
  lines(lines) {
    for (const line of lines) line.forEach(([x, y], index) => this.pen[index ? 'lineTo' : 'moveTo'](x, y));
    return this;
  }

  /** @param {import('./floor.js').Floor} floor @param {number[][]} lanes the two nodes of each */
  lanes({ nodes }, lanes) {
    for (const [a, b] of lanes) {
      this.pen.moveTo(...nodes[a]);
      this.pen.lineTo(...nodes[b]);
    }
    return this;
  }

  /** Add the shortest of lines at some nodes, which round caps turn into dots.
   * @param {import('./floor.js').Floor} floor @param {number[]} nodes */
  dots(floor, nodes) {
    return this.lines(nodes.map((node) => [floor.nodes[node], beside(floor.nodes[node], [1, 0], 0.01)]));
  }

  /** @param {Point[]} corners */
  polygon(corners) {
    this.lines([corners]).pen.closePath();
    return this;
  }

  /** @param {Point[]} centers @param {number} radius */
  circles(centers, radius) {
    for (const [x, y] of centers) {
      this.pen.moveTo(x + radius, y);
      this.pen.arc(x, y, radius, 0, 2 * Math.PI);
    }
    return this;
  }

  /** @param {Iterable<number[]>} boxes left, bottom, right and top of each @param {number} [rounding] of corners */
  boxes(boxes, rounding = 0) {
    for (const [x0, y0, x1, y1] of boxes) this.pen.roundRect(x0, y0, x1 - x0, y1 - y0, rounding);
    return this;
  }

  /** @param {Point[]} centers @param {number} half of a side @param {number} [rounding] of corners */
  squares(centers, half, rounding = 0) {
    for (const [x, y] of centers) this.pen.roundRect(x - half, y - half, 2 * half, 2 * half, rounding);
    return this;
  }

  /** @param {string} color @param {number} [alpha] */
  fill(color, alpha = 1) {
    Object.assign(this.pen, { fillStyle: color, globalAlpha: alpha }).fill();
    this.pen.globalAlpha = 1;
    return this;
  }

  /** @param {string} color @param {number} width @param {{alpha?: number, dash?: number[]}} [style] */
  stroke(color, width, { alpha = 1, dash = [] } = {}) {
    this.pen.setLineDash(dash);
    Object.assign(this.pen, { strokeStyle: color, lineWidth: width, globalAlpha: alpha }).stroke();
    this.pen.setLineDash([]);
    this.pen.globalAlpha = 1;
    return this;
  }
}

/** Begin a shape; it is valid until the next one on this pen. @param {CanvasRenderingContext2D} pen */
export const shape = (pen) => new Shape(pen);

/** The point that lies ahead of and to the left of another, seen along a unit vector.
 * @param {Point} point @param {Point} direction @param {number} ahead @param {number} [left] */
export function beside([x, y], [ux, uy], ahead, left = 0) {
  return [x + ahead * ux - left * uy, y + ahead * uy + left * ux];
}
