// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Camera } from '../camera.js';
import { el } from '../dom.js';
import { Ground } from '../ground.js';
import { paletteOf } from '../palette.js';
import { beside, shape } from '../shape.js';

/**
 * Draws a sensor view, centered on its robot.
 *
 * @typedef {import('./status.js').View} View
 * @typedef {import('./status.js').Old} Old
 * @typedef {import('../palette.js').Palette} Palette
 * @typedef {import('../fleet.js').Robot} Robot
 */

const POINT_PX = 2.2;

export class Picture {
  /** @param {import('../floor.js').Floor} floor */
  constructor(floor) {
    // The camera gets no events, so the wheel and fingers scroll the page.
    this.camera = new Camera(el('canvas'), floor.plan.bounds);
    this.ground = new Ground(this.camera, floor);
    this.canvas = this.ground.canvas;
    this.pen = this.ground.pen;
    this.canvas.setAttribute('role', 'img');
  }

  /** @param {View} view @param {Old} old @param {import('../floor_plan.js').Plan | null} plan
   * @param {number} span meters across the shorter side @param {Robot[]} others the other online robots */
  draw(view, old, plan, span, others) {
    const { canvas, camera, pen } = this;
    const { clientWidth: width, clientHeight: height } = canvas;
    const { x_m: x, y_m: y, yaw_rad: yaw } = view.pose ?? { x_m: 0, y_m: 0, yaw_rad: Math.PI / 2 };
    const isDark = document.documentElement.dataset.theme === 'dark';
    const colors = paletteOf(isDark);
    const ratio = window.devicePixelRatio;
    Object.assign(canvas, { width: Math.round(width * ratio), height: Math.round(height * ratio) });
    Object.assign(camera, { x, y, width, height, scale: Math.min(width, height) / span });
    if (view.pose) this.drawFloor(plan, colors);
    else shape(pen).boxes([[0, 0, canvas.width, canvas.height]]).fill(colors.ground);
    camera.aim(pen, ratio);
    const area = (view.pose && view.reserved_area) ?? [];
    shape(pen).lines(area).fill(old.area ? colors.unheard : colors.station, 0.3);
    this.drawRobot(view, old, colors, ([ahead, left]) => beside([x, y], [Math.cos(yaw), Math.sin(yaw)], ahead, left));
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    if (view.pose && !old.pose) this.drawNames(others, colors);
    this.drawScale(span / 5, colors);
  }

  /** @param {import('../floor_plan.js').Plan | null} plan @param {Palette} colors */
  drawFloor(plan, colors) {
    const { ground } = this;
    ground.plans = plan ? [plan] : [];
    // Drawn racks must not hide the scanned ones, and green means reserved here.
    ground.draw({ ...colors, ground: colors.floor, station: colors.mark, rack: plan ? 'transparent' : colors.rack },
      window.devicePixelRatio);
  }

  /** @param {View} view @param {Old} old @param {Palette} colors @param {(point: number[]) => number[]} toMap */
  drawRobot(view, old, colors, toMap) {
    const { pen } = this;
    const { footprint, footprint_radius_m: radius } = view;
    const [pixel, center] = [1 / this.camera.scale, toMap([0, 0])];
    const color = old.pose ? colors.unheard : colors.driving;
    const body = footprint ? shape(pen).polygon(footprint.map(toMap)) : shape(pen).circles([center], radius);
    body.fill(colors.floor, 0.7).fill(color, 0.35).stroke(color, 2 * pixel);
    const size = Math.min(0.3, 0.6 * radius);
    shape(pen).polygon([[size, 0], [-size / 2, 0.6 * size], [-size / 2, -0.6 * size]].map(toMap)).fill(color);
    if (view.pose_state === 'uncertain') {
      shape(pen).circles([center], Math.min(100, radius + view.pose_error_m))
        .stroke(old.pose ? color : colors.warning, 2 * pixel, { dash: [6 * pixel, 6 * pixel] });
    }
    const points = shape(pen).circles(view.points.map(toMap), POINT_PX * pixel);
    if (old.points) points.fill(colors.floor).stroke(colors.faint, pixel);
    else points.fill(colors.severe);
  }

  /** Without a name, the points on another robot look like an obstacle.
   * @param {Robot[]} robots @param {Palette} colors */
  drawNames(robots, colors) {
    const { pen, camera: { x, y, width, height, scale } } = this;
    Object.assign(pen, { fillStyle: colors.ink, font: 'bold 12px system-ui', textAlign: 'center',
      textBaseline: 'middle' });
    for (const robot of robots) {
      pen.fillText(robot.name, width / 2 + (robot.x - x) * scale, height / 2 - (robot.y - y) * scale);
    }
  }

  /** @param {number} meters @param {Palette} colors */
  drawScale(meters, colors) {
    const { pen, camera } = this;
    const [left, right, y] = [12, 12 + meters * camera.scale, camera.height - 12];
    shape(pen).boxes([[left - 6, y - 20, right + 6, y + 6]], 4).fill(colors.floor, 0.85);
    shape(pen).lines([[[left, y - 5], [left, y], [right, y], [right, y - 5]]]).stroke(colors.ink, 1.5);
    Object.assign(pen, { fillStyle: colors.ink, font: '12px system-ui', textAlign: 'center', textBaseline: 'bottom' });
    pen.fillText(`${meters} m`, (left + right) / 2, y - 3);
  }
}
