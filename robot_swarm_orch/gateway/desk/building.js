// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { note } from './dom.js';
import { fetchPlan } from './floor_plan.js';
import { Refused } from './link.js';
import { Poll } from './poll.js';

/**
 * The floor plans of all levels, for the map and for the robots' sensor views.
 *
 * @typedef {import('./floor_plan.js').Plan} Plan
 */

const RETRY_MS = 10e3;

export class Building extends EventTarget {
  /** @param {import('./link.js').Link} link @param {import('./floor.js').Floor} floor */
  constructor(link, floor) {
    super();
    this.link = link;
    this.floor = floor;
    /** The plans by level; the level is null where the site has none. @type {Map<string | null, Plan | null>} */
    this.byLevel = new Map();
    /** The same, with a plan that several levels share only once. @type {Plan[]} */
    this.plans = [];
    /** The revision of the site that they belong to. @type {string | undefined} */
    this.revision = undefined;
    /** Why a plan could not be loaded. @type {Error | null} */
    this.error = null;
    this.poll = new Poll(RETRY_MS, (isCurrent) => this.load(isCurrent));
  }

  /** Load the plans if the site has changed, and those that failed. */
  update() {
    if (this.revision !== this.floor.plan.revision) {
      [this.revision, this.error] = [this.floor.plan.revision, null];
      this.byLevel = new Map();
      this.poll.restart();
    } else if (this.error) {
      this.poll.update();
    }
  }

  /** @param {() => boolean} isCurrent */
  async load(isCurrent) {
    const { byLevel, floor: { plan: { levels = [null] } } } = this;
    const results = await Promise.allSettled(levels.filter((level) => !byLevel.has(level)).map(async (level) => {
      byLevel.set(level, await fetchPlan(this.link, `/site/plan?level=${encodeURIComponent(level ?? '')}`));
    }));
    if (!isCurrent()) return;
    const error = results.find((result) => result.status === 'rejected')?.reason ?? null;
    if (error instanceof Refused && !this.error) note(error.message, true);
    this.error = error;
    const plans = [...byLevel.values()].filter((plan) => plan !== null);
    const before = this.plans;
    this.plans = [...new Map(plans.map((plan) => [`${cornersOf(plan)} ${plan.image?.size}`, plan])).values()];
    const isSame = before.length === this.plans.length && before.every((plan) => this.plans.includes(plan));
    if (!isSame) this.dispatchEvent(new Event('change'));
  }

  /** What the map shows at first: the lanes, and the building up to twice their extent around them.
   * @returns {[number, number, number, number]} */
  get bounds() {
    const [x0, y0, x1, y1] = this.floor.plan.bounds;
    const reach = 2 * Math.max(x1 - x0, y1 - y0);
    const corners = this.plans.flatMap(cornersOf);
    const xs = corners.map(([x]) => Math.max(x0 - reach, Math.min(x1 + reach, x)));
    const ys = corners.map(([, y]) => Math.max(y0 - reach, Math.min(y1 + reach, y)));
    return [Math.min(x0, ...xs), Math.min(y0, ...ys), Math.max(x1, ...xs), Math.max(y1, ...ys)];
  }
}

/** @param {Plan} plan */
function cornersOf({ x, y, turn, scale, width, height }) {
  const [cos, sin] = [scale * Math.cos(turn), scale * Math.sin(turn)];
  return [[0, 0], [width, 0], [0, height], [width, height]].map(
    ([right, up]) => [x + cos * right - sin * up, y + sin * right + cos * up]);
}
