// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Ground } from './ground.js';
import { Holds } from './holds.js';
import { drawOverlay } from './overlay.js';
import { colorOf, severityOf } from './pages/robot_state.js';
import { HUES, paint } from './palette.js';
import { Stamps } from './stamps.js';

/**
 * Draws the map. What stands still is drawn once for each view, what robots hold once for each frame of
 * the fleet, and robots whenever the browser draws.
 *
 * @typedef {import('./fleet.js').Fleet} Fleet
 * @typedef {import('./fleet.js').Robot} Robot
 * @typedef {import('./palette.js').Palette} Palette
 * @typedef {{chosen: Robot | null, place: number, way: number[], chain: [number, number][][],
 *   overlay?: import('./overlay.js').Overlay, draft: number[],
 *   heat: Float32Array | null}} Scene  what is to be seen besides robots and floor
 */

const TAU = 2 * Math.PI;
const NAMES_FROM = 9;       // pixels to a metre from which robots show their names
const NAMES_AT_MOST = 250;  // of more robots at once nobody could read them
const NAMES_APART = 14;     // pixels to a metre from which the names of many robots do not overlap
const FEW = 40;
const ALWAYS_NAMED = 12;    // so few robots show their names at any zoom
const SMALLEST_PX = 3.2;    // radius of a robot however far away

export class Painter {
  /** @param {HTMLCanvasElement} canvas @param {import('./desk.js').Desk} desk */
  constructor(canvas, desk) {
    const { camera, floor } = desk;
    this.desk = desk;
    this.canvas = canvas;
    this.camera = camera;
    this.floor = floor;
    this.pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { alpha: false }));
    this.ground = new Ground(camera, floor);
    this.holds = new Holds(camera, floor);
    this.stamps = new Stamps();
    /** @type {Map<Robot, {color: string, severity: number}>} */
    this.looks = new Map();
    /** The view for which the ground is drawn, and the frame for which the holds are. */
    this.groundOf = '';
    this.holdsOf = '';
    /** @type {Palette} */
    this.colors = /** @type {Palette} */ ({});
    this.ratio = 1;
  }

  /** @param {Palette} colors */
  use(colors) {
    this.colors = colors;
    this.looks.clear();
    this.groundOf = '';
  }

  resize() {
    const { clientWidth: width, clientHeight: height } = this.canvas;
    this.ratio = Math.min(2, devicePixelRatio || 1);
    for (const one of [this.canvas, this.ground.canvas, this.holds.canvas]) {
      one.width = Math.round(width * this.ratio);
      one.height = Math.round(height * this.ratio);
    }
    this.groundOf = this.holdsOf = '';
    this.camera.resize(width, height);
  }

  /** @param {Fleet} fleet @param {Scene} scene */
  draw(fleet, scene) {
    const { pen, camera } = this;
    const key = `${camera.x} ${camera.y} ${camera.scale} ${camera.width}`;
    const groundKey = `${key} ${scene.overlay?.key}`;
    if (groundKey !== this.groundOf) {
      this.ground.draw(this.colors, this.ratio);
      if (scene.overlay) drawOverlay(this.ground, scene.overlay, this.ratio);
      this.groundOf = groundKey;
    }
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.drawImage(this.ground.canvas, 0, 0);
    camera.aim(pen, this.ratio);
    if (scene.heat) this.drawHeat(scene.heat);
    this.drawDraft(scene);
    const seen = this.seen(fleet);
    const frame = `${key} ${fleet.time} ${fleet.frame} ${scene.chosen?.name}`;
    if (frame !== this.holdsOf) {
      this.holds.draw(seen, scene.chosen, this.ratio);
      this.holdsOf = frame;
      this.looks.clear();
    }
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.drawImage(this.holds.canvas, 0, 0);
    camera.aim(pen, this.ratio);
    pen.lineCap = 'round';
    if (scene.way.length > 1) this.drawWay(scene);
    this.drawChain(scene.chain);
    this.drawBodies(seen, scene);
    pen.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    this.drawNames(seen, scene);
  }

  /** @param {Fleet} fleet @returns {Robot[]} */
  seen(fleet) {
    const { camera } = this;
    const [x0, y1] = camera.toFloor(-40, -40);
    const [x1, y0] = camera.toFloor(camera.width + 40, camera.height + 40);
    return fleet.robots.filter((robot) => robot.isPlaced
      && robot.nowX > x0 && robot.nowX < x1 && robot.nowY > y0 && robot.nowY < y1);
  }

  // -- what changes -----------------------------------------------------------------------------

  /** Where robots wait: a warm spot on each node. @param {Float32Array} heat 0 to 1 a node */
  drawHeat(heat) {
    const { pen, floor } = this;
    heat.forEach((value, node) => {
      if (value < 0.02) return;
      const [x, y] = floor.nodes[node];
      const radius = 1.1 + 1.4 * value;
      const glow = pen.createRadialGradient(x, y, 0, x, y, radius);
      glow.addColorStop(0, `hsla(${45 - 45 * value}, 95%, 52%, ${0.25 + 0.6 * value})`);
      glow.addColorStop(1, `hsla(${45 - 45 * value}, 95%, 52%, 0)`);
      pen.fillStyle = glow;
      pen.fillRect(x - radius, y - radius, 2 * radius, 2 * radius);
    });
  }

  /** The block that is being drawn. @param {Scene} scene */
  drawDraft({ draft }) {
    const { pen, floor, colors } = this;
    if (!draft.length) return;
    pen.lineCap = 'round';
    pen.strokeStyle = colors.blocked;
    pen.lineWidth = 1;
    pen.globalAlpha = 0.45;
    pen.beginPath();
    draft.forEach((node, index) => {
      const [x, y] = floor.nodes[node];
      if (index && floor.isStreet(draft[index - 1], node)) pen.lineTo(x, y);
      else pen.moveTo(x, y);
      pen.lineTo(x + 0.01, y);
    });
    pen.stroke();
    pen.globalAlpha = 1;
  }

  /** The chosen robot's way to its goal. @param {Scene} scene */
  drawWay({ way, chosen }) {
    const { pen, floor, colors } = this;
    pen.strokeStyle = chosen ? HUES[chosen.number % HUES.length] : colors.ink;
    pen.lineWidth = 0.14;
    pen.globalAlpha = 0.9;
    pen.beginPath();
    way.forEach((node) => pen.lineTo(...floor.nodes[node]));
    pen.stroke();
    pen.globalAlpha = 1;
    const [x, y] = floor.nodes[way[way.length - 1]];
    pen.fillStyle = pen.strokeStyle;
    pen.beginPath();
    pen.arc(x, y, 0.4, 0, TAU);
    pen.fill();
    pen.beginPath();
    pen.arc(x, y, 0.8, 0, TAU);
    pen.stroke();
  }

  /** Who waits for whom. @param {[number, number][][]} chain pairs of points */
  drawChain(chain) {
    const { pen, colors } = this;
    pen.strokeStyle = colors.warning;
    pen.fillStyle = colors.warning;
    pen.lineWidth = 0.25;
    for (const [[ax, ay], [bx, by]] of chain) {
      const length = Math.hypot(bx - ax, by - ay);
      if (length < 0.5) continue;
      const [ux, uy] = [(bx - ax) / length, (by - ay) / length];
      const [tipX, tipY] = [bx - 0.9 * ux, by - 0.9 * uy];
      pen.beginPath();
      pen.moveTo(ax + 0.9 * ux, ay + 0.9 * uy);
      pen.lineTo(tipX - 0.6 * ux, tipY - 0.6 * uy);
      pen.stroke();
      pen.beginPath();
      pen.moveTo(tipX, tipY);
      pen.lineTo(tipX - 0.9 * ux - 0.5 * uy, tipY - 0.9 * uy + 0.5 * ux);
      pen.lineTo(tipX - 0.9 * ux + 0.5 * uy, tipY - 0.9 * uy - 0.5 * ux);
      pen.fill();
    }
  }

  /** @param {Robot[]} robots @param {Scene} scene */
  drawBodies(robots, { chosen, place }) {
    const { pen, colors, camera, floor, ratio, stamps } = this;
    const radius = Math.max(0.9 * floor.plan.footprint_radius_m, SMALLEST_PX / camera.scale);
    stamps.use(colors, radius * camera.scale * ratio);
    pen.setTransform(1, 0, 0, 1, 0, 0);
    const hasPolygons = Boolean(floor.plan.footprints) && radius * camera.scale > 2 * SMALLEST_PX;
    for (const robot of robots) {
      const footprint = hasPolygons && floor.footprintOf(robot.name);
      if (footprint) {
        this.drawFootprint(robot, footprint);
        continue;
      }
      const stamp = stamps.get(this.lookOf(robot).color, robot.facts.carrying, robot.nowYaw);
      const [x, y] = camera.toScreen(robot.nowX, robot.nowY);
      pen.drawImage(stamp, Math.round(x * ratio - stamp.width / 2), Math.round(y * ratio - stamp.height / 2));
    }
    camera.aim(pen, ratio);
    this.drawAlarms(robots, radius);
    pen.strokeStyle = colors.chosen;
    pen.lineWidth = Math.max(0.16, 2.5 / camera.scale);
    const at = chosen?.isPlaced ? [chosen.nowX, chosen.nowY] : floor.nodes[place];
    if (!at) return;
    pen.beginPath();
    pen.arc(at[0], at[1], 1.6 * radius, 0, TAU);
    pen.stroke();
  }

  /** Draw a body in its true shape and size.
   * @param {Robot} robot @param {import('./floor.js').Footprint} footprint */
  drawFootprint(robot, { radius_m: radius, empty, loaded }) {
    const { pen, colors, camera } = this;
    const corners = robot.facts.carrying ? loaded : empty;
    const front = corners ? Math.max(...corners.map(([x]) => x)) : radius;
    const half = corners ? Math.max(...corners.map(([, y]) => Math.abs(y))) : radius;
    pen.save();
    camera.aim(pen, this.ratio);
    pen.translate(robot.nowX, robot.nowY);
    pen.rotate(robot.nowYaw);
    pen.beginPath();
    if (corners) corners.forEach(([x, y]) => pen.lineTo(x, y));
    else pen.arc(0, 0, radius, 0, TAU);
    pen.closePath();
    pen.fillStyle = this.lookOf(robot).color;
    pen.fill();
    pen.lineWidth = 1 / camera.scale;
    pen.strokeStyle = colors.halo;
    pen.stroke();
    pen.beginPath();
    pen.moveTo(front, 0);
    pen.lineTo(front - 0.5 * half, 0.5 * half);
    pen.lineTo(front - 0.5 * half, -0.5 * half);
    pen.fillStyle = colors.ink;
    pen.fill();
    pen.fillStyle = colors.load;
    if (robot.facts.carrying) pen.fillRect(-0.5 * half, -0.5 * half, half, half);
    pen.restore();
  }

  /** @param {Robot[]} robots @param {number} radius */
  drawAlarms(robots, radius) {
    const { pen, colors, camera } = this;
    for (const robot of robots) {
      const { severity } = this.lookOf(robot);
      if (!severity) continue;
      pen.strokeStyle = severity > 1 ? colors.severe : colors.warning;
      pen.lineWidth = Math.max(0.2, 2.5 / camera.scale);
      pen.setLineDash(severity > 1 ? [] : [0.5, 0.3]);
      pen.beginPath();
      pen.arc(robot.nowX, robot.nowY, 1.45 * radius, 0, TAU);
      pen.stroke();
    }
    pen.setLineDash([]);
  }

  /** Its color and severity, found once for each frame of the fleet. @param {Robot} robot */
  lookOf(robot) {
    let look = this.looks.get(robot);
    if (!look) {
      look = { color: paint(this.colors, colorOf(this.desk, robot)), severity: severityOf(this.desk, robot) };
      this.looks.set(robot, look);
    }
    return look;
  }

  /** @param {Robot[]} robots @param {Scene} scene */
  drawNames(robots, { chosen }) {
    const { pen, camera, colors } = this;
    pen.textAlign = 'center';
    pen.textBaseline = 'middle';
    const size = Math.min(14, 0.62 * camera.scale);
    pen.font = `600 ${Math.max(11, size)}px system-ui, sans-serif`;
    const isCrowded = robots.length > NAMES_AT_MOST
      || (robots.length > ALWAYS_NAMED && camera.scale < (robots.length > FEW ? NAMES_APART : NAMES_FROM));
    for (const robot of robots) {
      const { severity } = this.lookOf(robot);
      if (isCrowded && robot !== chosen && severity !== 2) continue;
      const [x, y] = camera.toScreen(robot.nowX, robot.nowY);
      const inside = camera.scale > 4 * NAMES_FROM;
      const below = inside ? 0 : 1.3 * camera.scale + 8;
      pen.lineWidth = 3;
      pen.strokeStyle = inside ? this.lookOf(robot).color : colors.halo;
      pen.strokeText(robot.name, x, y + below);
      pen.fillStyle = inside ? colors.onBody : severity === 2 ? colors.severe : colors.ink;
      pen.fillText(robot.name, x, y + below);
    }
  }
}
