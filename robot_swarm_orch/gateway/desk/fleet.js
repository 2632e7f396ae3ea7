// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * All robots as they were told last, and where each is by now.
 *
 * Frames come a few times a second; between two of them a robot is drawn where its speed takes it,
 * and what that was wrong by fades out. So motion is smooth, and nobody is drawn late.
 *
 * @typedef {{mode: string, limited_by: string, battery: number | null, order_id: string | null,
 *   carrying: boolean, held: number[], wanted: number[], goal: number | null,
 *   emergency_stop: boolean, errors: string[], estimated?: string[],
 *   passing: string, is_heard: boolean, is_unenrolled?: boolean,
 *   recorded?: import('./standstills.js').Recorded}} Facts
 * @typedef {{number: number, time: number, is_full?: boolean, names?: string[], places: number[],
 *   facts?: Record<string, Partial<Facts>>}} Frame  as the topic `frames` of /ws tells it
 */

const AHEAD_S = 0.5;   // a robot is carried on for so long without a word
const FADE_S = 0.12;   // what a place was wrong by is gone after some of these
const JUMP_M = 3;      // further off than this it is put there at once

/** @type {Facts} */
const NOTHING = {
  mode: 'unknown', limited_by: 'none', battery: null, order_id: null, carrying: false, held: [],
  wanted: [], goal: null, emergency_stop: false, errors: [], passing: 'none', is_heard: false,
};

export class Robot {
  /** @param {string} name @param {number} number */
  constructor(name, number) {
    this.name = name;
    this.number = number;
    this.isPlaced = false;
    /** Where it was told to be [m, rad, m/s], and when [s, page's clock]. */
    this.x = 0; this.y = 0; this.yaw = 0; this.speed = 0; this.toldAt = 0;
    /** By how much it was drawn elsewhere when that was told. */
    this.offX = 0; this.offY = 0; this.offYaw = 0;
    /** Where it is drawn now. */
    this.nowX = 0; this.nowY = 0; this.nowYaw = 0;
    /** Since when it stands [s, fleet's time]; 0: it moves. */
    this.standsSince = 0;
    /** @type {Facts} */
    this.facts = { ...NOTHING };
  }

  /** @param {number[]} places @param {number} at @param {number} now @param {number} time */
  place(places, at, now, time) {
    this.x = places[at + 1] / 100;
    this.y = places[at + 2] / 100;
    this.yaw = places[at + 3] / 100;
    this.speed = places[at + 4] / 100;
    this.standsSince = Math.abs(this.speed) > 0.02 ? 0 : this.standsSince || time;
    this.toldAt = now;
    const far = Math.hypot(this.nowX - this.x, this.nowY - this.y) > JUMP_M;
    if (!this.isPlaced || far) {
      this.offX = this.offY = this.offYaw = 0;
    } else {
      this.offX = this.nowX - this.x;
      this.offY = this.nowY - this.y;
      this.offYaw = wrap(this.nowYaw - this.yaw);
    }
    this.isPlaced = true;
  }

  /** Work out where it is by now [s, page's clock]. @param {number} now
   * @param {number} pace seconds of the fleet per real second */
  move(now, pace) {
    const passed = Math.max(0, now - this.toldAt);
    const way = this.speed * Math.min(passed * pace, AHEAD_S);
    const left = Math.exp(-passed / FADE_S);
    this.nowX = this.x + way * Math.cos(this.yaw) + this.offX * left;
    this.nowY = this.y + way * Math.sin(this.yaw) + this.offY * left;
    this.nowYaw = this.yaw + this.offYaw * left;
  }
}

export class Fleet {
  constructor() {
    /** @type {Robot[]} by number */
    this.numbered = [];
    /** @type {Robot[]} those to show */
    this.robots = [];
    /** @type {Map<string, Robot>} */
    this.byName = new Map();
    this.frame = 0;
    this.time = 0;
    /** Counts changes of facts, so that who shows them knows when to look. */
    this.changes = 0;
  }

  /** Take a frame in; false if it follows on one that was missed, so that a full one is needed.
   * @param {Frame} frame @param {number} now [s, page's clock] */
  take(frame, now) {
    if (!frame.is_full && frame.number !== this.frame + 1) return false;
    if (frame.is_full) this.begin(frame.names ?? []);
    else for (const name of frame.names ?? []) this.add(name);
    this.frame = frame.number;
    this.time = frame.time;
    const { places } = frame;
    for (let at = 0; at < places.length; at += 5) {
      this.numbered[places[at]].place(places, at, now, frame.time);
    }
    for (const [number, facts] of Object.entries(frame.facts ?? {})) {
      Object.assign(this.numbered[Number(number)].facts, facts);
      this.changes += 1;
    }
    return true;
  }

  /** Keep the robots that are known, so that they do not jump. @param {string[]} names */
  begin(names) {
    const known = this.byName;
    this.numbered = [];
    this.robots = [];
    this.byName = new Map();
    for (const name of names) this.add(name, known.get(name));
    this.changes += 1;
  }

  /** @param {string} name @param {Robot} [known] */
  add(name, known) {
    const robot = known ?? new Robot(name, this.numbered.length);
    robot.number = this.numbered.length;
    if (known) robot.facts = { ...NOTHING };
    this.numbered.push(robot);
    this.robots.push(robot);
    this.byName.set(name, robot);
    this.changes += 1;
    return robot;
  }

  /** Hide robots that are neither enrolled nor online, such as retired ones.
   * @param {(name: string) => boolean} isExpected whether such a robot may come back */
  hideGone(isExpected) {
    const shown = this.numbered.filter(({ name, facts }) => !facts.is_unenrolled || facts.is_heard || isExpected(name));
    if (shown.length === this.robots.length && shown.every((robot, at) => robot === this.robots[at])) return;
    this.robots = shown;
    this.byName = new Map(shown.map((robot) => [robot.name, robot]));
    this.changes += 1;
  }

  /** Work out where everybody is by now. @param {number} now @param {number} [pace] */
  move(now, pace = 1) {
    for (const robot of this.robots) robot.move(now, pace);
  }

  /** The robot at a point, within a reach, null for none.
   * @param {number} x @param {number} y @param {number} reach */
  at(x, y, reach) {
    let best = null;
    let least = reach;
    for (const robot of this.robots) {
      const gap = robot.isPlaced ? Math.hypot(robot.nowX - x, robot.nowY - y) : Infinity;
      if (gap < least) [best, least] = [robot, gap];
    }
    return best;
  }
}

/** @param {number} angle */
function wrap(angle) {
  return angle - 2 * Math.PI * Math.round(angle / (2 * Math.PI));
}
