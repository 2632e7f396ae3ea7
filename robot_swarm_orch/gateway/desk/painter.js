// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { symbolScale } from './ground.js';
import { Holds } from './holds.js';
import { labelAt } from './label_layout.js';
import { MapView } from './map_view.js';
import { drawObstacles } from './obstacle_marks.js';
import { drawOverlay } from './overlay.js';
import { colorOf, severityOf } from './pages/robot_state.js';
import { paint } from './palette.js';
import { RobotLabels } from './robot_labels.js';
import { beside, shape } from './shape.js';
import { Stamps } from './stamps.js';

/**
 * Draws the map. What stands still is drawn once for each view, what robots hold once for each frame of
 * the fleet, and robots whenever one has moved or changed.
 *
 * @typedef {import('./fleet.js').Fleet} Fleet
 * @typedef {import('./fleet.js').Robot} Robot
 * @typedef {{chosen: Robot | null, place: number, way: number[], chain: [number, number][][],
 *   overlay?: import('./overlay.js').Overlay, draft: number[], now: number,
 *   obstacles?: import('./obstacles.js').Found,
 *   heat: Float32Array | null}} Scene  what is to be seen besides robots and floor
 */

const JITTER_PX = 0.75;     // a stopped robot is not drawn anew for so little noise in its pose
const SMALLEST_PX = 3.2;    // radius of a robot however far away
const SMALL_FLEET = 20;     // up to so many robots are drawn larger from far away

export class Painter extends MapView {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    super(desk.camera, desk.floor);
    this.desk = desk;
    this.floor = desk.floor;
    this.holds = new Holds(desk.camera, desk.floor);
    this.layers.push(this.holds.canvas);
    this.stamps = new Stamps();
    this.labels = new RobotLabels(this);
    /** @type {Map<Robot, {color: string, severity: number}>} */
    this.looks = new Map();
    /** The frame of the fleet that the holds and looks are of, what they were, and how often they have changed. */
    this.frameOf = '';
    this.statesOf = '';
    this.changes = 0;
    /** @type {number[][]} where the robots are drawn */
    this.poses = [];
  }

  /** @param {Fleet} fleet @param {Scene} scene */
  draw(fleet, scene) {
    const isOutdated = this.isOutdated(scene.overlay?.key);
    if (isOutdated) {
      this.ground.draw(this.colors, this.ratio);
      if (scene.overlay) drawOverlay(this.ground, scene.overlay, this.ratio);
    }
    const seen = this.seen(fleet);
    const { chosen, place, way, chain, draft, heat, obstacles } = scene;
    const frame = `${fleet.time} ${fleet.frame} ${chosen?.name}`;
    if (isOutdated || frame !== this.frameOf) {
      this.frameOf = frame;
      this.takeStates(seen, chosen, isOutdated);
    }
    const hasChanged = this.hasChanged([this.changes, seen.length, place, way, chain, draft, !heat, obstacles]);
    if (!hasChanged && !heat && scene.now < this.labels.dueAt && !this.haveMoved(seen)) return;
    this.poses = seen.map(({ nowX, nowY, nowYaw }) => [nowX, nowY, nowYaw]);
    this.copy(this.ground.canvas);
    if (heat) this.drawHeat(heat);
    this.drawDraft(scene);
    this.copy(this.holds.canvas);
    if (scene.way.length > 1) this.drawWay(scene);
    this.drawChain(scene.chain);
    this.drawBodies(seen, scene);
    if (obstacles) drawObstacles(this, obstacles);
    this.drawNames(seen, scene);
  }

  /** @param {Robot[]} robots as many as are drawn */
  haveMoved(robots) {
    return robots.some(({ nowX, nowY, nowYaw, standsSince }, index) => {
      const [x, y, yaw] = this.poses[index];
      return Math.hypot(nowX - x, nowY - y, nowYaw - yaw) * this.camera.scale > (standsSince ? JITTER_PX : 0);
    });
  }

  /** Find the robots' looks, and draw their holds if anything has changed.
   * @param {Robot[]} robots @param {Robot | null} chosen @param {boolean} isOutdated the view has changed */
  takeStates(robots, chosen, isOutdated) {
    this.looks.clear();
    const states = JSON.stringify([chosen?.name, robots.map((robot) => (
      [robot.name, this.lookOf(robot), robot.facts.carrying, robot.facts.held, robot.facts.wanted]))]);
    if (!isOutdated && states === this.statesOf) return;
    this.statesOf = states;
    this.changes += 1;
    this.holds.draw(robots, chosen, this.colors.driving, this.ratio);
  }

  /** @param {Fleet} fleet @returns {Robot[]} */
  seen(fleet) {
    const { camera } = this;
    const [x0, y1] = camera.toFloor(-40, -40);
    const [x1, y0] = camera.toFloor(camera.width + 40, camera.height + 40);
    return fleet.robots.filter((robot) => robot.isPlaced && !this.desk.incidents.isAway(robot.name)
      && robot.nowX > x0 && robot.nowX < x1 && robot.nowY > y0 && robot.nowY < y1);
  }

  /** The radius of a robot that is drawn as a disc [m]. */
  get radius() {
    const smallest = SMALLEST_PX * (this.desk.fleet.robots.length > SMALL_FLEET ? 1 : 1.5);
    return Math.max(0.9 * this.floor.plan.footprint_radius_m, smallest / this.camera.scale);
  }

  /** The footprint of a robot that is drawn in its true shape. @param {Robot} robot */
  footprintOf(robot) {
    return this.radius * this.camera.scale > 2 * SMALLEST_PX ? this.floor.footprintOf(robot.name) : undefined;
  }

  /** The robot whose label or body is at a point [m]. @param {Fleet} fleet @param {number} x @param {number} y */
  robotAt(fleet, x, y) {
    const name = labelAt(this.labels.layout, ...this.camera.toScreen(x, y));
    if (name) return fleet.byName.get(name);
    const gap = (/** @type {Robot} */ robot) => Math.hypot(robot.nowX - x, robot.nowY - y);
    return this.seen(fleet).sort((one, two) => gap(one) - gap(two)).find((robot) => {
      const footprint = this.footprintOf(robot);
      const corners = footprint?.[robot.facts.carrying ? 'loaded' : 'empty'];
      if (!corners) return gap(robot) <= (footprint?.radius_m ?? this.radius);
      const [ahead, left] = beside(
        [0, 0], [Math.cos(robot.nowYaw), -Math.sin(robot.nowYaw)], x - robot.nowX, y - robot.nowY);
      this.pen.resetTransform();
      return shape(this.pen).polygon(corners).pen.isPointInPath(ahead, left);
    });
  }

  // -- what changes -----------------------------------------------------------------------------

  /** Where robots wait: a warm spot on each node. @param {Float32Array} heat 0 to 1 a node */
  drawHeat(heat) {
    const { pen, floor } = this;
    heat.forEach((value, node) => {
      if (value < 0.02) return;
      const [x, y] = floor.nodes[node];
      const radius = (1.1 + 1.4 * value) * symbolScale(this);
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
    const lanes = draft.slice(1).map((node, index) => [draft[index], node]).filter(([a, b]) => floor.isStreet(a, b));
    shape(pen).dots(floor, draft).lanes(floor, lanes).stroke(colors.blocked, symbolScale(this), { alpha: 0.45 });
  }

  /** The chosen robot's way to its goal. @param {Scene} scene */
  drawWay({ way }) {
    const { pen, floor, colors } = this;
    const color = colors.ink;
    const points = way.map((node) => floor.nodes[node]);
    const unit = symbolScale(this);
    shape(pen).lines([points]).stroke(color, 0.14 * unit, { alpha: 0.9 });
    shape(pen).circles(points.slice(-1), 0.4 * unit).fill(color);
    shape(pen).circles(points.slice(-1), 0.8 * unit).stroke(color, 0.14 * unit);
  }

  /** Who waits for whom. @param {[number, number][][]} chain pairs of points */
  drawChain(chain) {
    const { pen, colors } = this;
    const unit = symbolScale(this);
    for (const [from, to] of chain) {
      const length = Math.hypot(to[0] - from[0], to[1] - from[1]) / unit;
      if (length < 0.5) continue;
      const along = [(to[0] - from[0]) / length, (to[1] - from[1]) / length];
      shape(pen).lines([[beside(from, along, 0.9), beside(to, along, -1.5)]]).stroke(colors.warning, 0.25 * unit);
      shape(pen).polygon([beside(to, along, -0.9), beside(to, along, -1.8, 0.5), beside(to, along, -1.8, -0.5)])
        .fill(colors.warning);
    }
  }

  /** @param {Robot[]} robots @param {Scene} scene */
  drawBodies(robots, { chosen, place }) {
    const { pen, colors, camera, floor, ratio, stamps, radius } = this;
    stamps.use(colors, radius * camera.scale * ratio);
    pen.setTransform(1, 0, 0, 1, 0, 0);
    for (const robot of robots) {
      const footprint = this.footprintOf(robot);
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
    const at = chosen?.isPlaced ? [chosen.nowX, chosen.nowY] : floor.nodes[place];
    if (at) shape(pen).circles([at], 1.6 * radius).stroke(colors.chosen, Math.max(radius / 4, 2.5 / camera.scale));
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
    (corners ? shape(pen).polygon(corners) : shape(pen).circles([[0, 0]], radius))
      .fill(this.lookOf(robot).color).stroke(colors.halo, 1 / camera.scale);
    shape(pen).polygon([[front, 0], [front - half / 2, half / 2], [front - half / 2, -half / 2]]).fill(colors.ink);
    if (robot.facts.carrying) shape(pen).squares([[0, 0]], half / 2).fill(colors.load);
    pen.restore();
  }

  /** @param {Robot[]} robots @param {number} radius */
  drawAlarms(robots, radius) {
    const { pen, colors, camera } = this;
    for (const robot of robots) {
      const { severity } = this.lookOf(robot);
      if (!severity) continue;
      shape(pen).circles([[robot.nowX, robot.nowY]], 1.45 * radius).stroke(
        severity > 1 ? colors.severe : colors.warning, Math.max(0.3 * radius, 2.5 / camera.scale),
        { dash: severity > 1 ? [] : [0.8 * radius, 0.5 * radius] });
    }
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
  drawNames(robots, { chosen, now }) {
    const { camera } = this;
    this.labels.draw(robots.map((robot) => {
      const [x, y] = camera.toScreen(robot.nowX, robot.nowY);
      const { severity } = this.lookOf(robot);
      const hasRing = robot === chosen || severity > 0;
      const radius = hasRing ? 1.7 * this.radius : this.footprintOf(robot)?.radius_m ?? 1.35 * this.radius;
      return { name: robot.name, x, y, radius: radius * camera.scale, isChosen: robot === chosen,
        isSevere: severity > 1 };
    }), now);
  }
}
