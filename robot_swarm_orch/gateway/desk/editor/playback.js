// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * Plays the robots' poses of a trial at a steady speed, although they arrive in batches.
 *
 * @typedef {[number, number[][]]} Frame  simulated time [s], and x, y and yaw of each robot
 */

export const SPEED = 5;

export class Playback {
  constructor() {
    /** @type {Frame[]} */
    this.frames = [];
    /** The simulated time that is shown [s], and when it was shown [ms]. */
    this.time = 0;
    this.shownAt = 0;
  }

  /** The poses to draw now. @param {number} now [ms] */
  poses(now) {
    const { frames } = this;
    this.time = Math.min(this.time + SPEED * Math.min(0.5, (now - this.shownAt) / 1000), frames.at(-1)?.[0] ?? 0);
    this.shownAt = now;
    while (frames.length > 1 && frames[1][0] <= this.time) frames.shift();
    if (frames.length < 2) return frames[0]?.[1] ?? [];
    const [[start, before], [end, after]] = frames;
    const share = Math.max(0, (this.time - start) / (end - start));
    return before.map(([x, y, yaw], robot) => {
      const [toX, toY, toYaw] = after[robot];
      const turn = Math.atan2(Math.sin(toYaw - yaw), Math.cos(toYaw - yaw));
      return [x + share * (toX - x), y + share * (toY - y), yaw + share * turn];
    });
  }
}
