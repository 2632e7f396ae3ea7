// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The orders that live, and the last that ended: read once, then followed by their events.
 *
 * @typedef {{order_id: string, state: string, robot: string | null, reason: string, priority: number,
 *   deadline: string | null, missed_deadline: boolean, leg: number, legs: number, index: number,
 *   wait?: number | null}} Order
 * @typedef {import('./link.js').Link} Link
 */

export const ENDED = new Set(['done', 'failed', 'cancelled', 'refused']);
const LIVE = ['accepted', 'assigned', 'working', 'picking', 'carrying', 'dropping', 'setting_down', 'in_doubt',
  'split'].map((state) => `state=${state}`).join('&');
const ENDED_KEPT = 50;
const PAGES_MAX = 20;

export class Orders {
  /** @param {() => number} clock the fleet's time [ms] */
  constructor(clock) {
    this.clock = clock;
    /** @type {Map<string, Order>} */
    this.live = new Map();
    /** @type {Order[]} newest first */
    this.ended = [];
    /** When orders ended [ms], for how many it is an hour. @type {number[]} */
    this.doneAt = [];
    this.changes = 0;
  }

  /** Take in where an order stands; what is older than what is known changes nothing.
   * @param {Order} order */
  hear(order) {
    const known = this.live.get(order.order_id);
    if (known && known.index > order.index) return;
    this.changes += 1;
    if (!ENDED.has(order.state)) {
      this.live.set(order.order_id, order);
      return;
    }
    this.live.delete(order.order_id);
    if (this.ended.some((one) => one.order_id === order.order_id)) return;
    this.ended.unshift(order);
    this.ended.length = Math.min(this.ended.length, ENDED_KEPT);
    if (order.state === 'done') this.doneAt.push(this.clock());
  }

  /** Read all that live. @param {Link} link */
  async read(link) {
    const seen = new Set();
    let after = '';
    for (let page = 0; page < PAGES_MAX; page += 1) {
      const told = await link.get(`/orders?limit=500&${LIVE}${after && `&after=${encodeURIComponent(after)}`}`);
      for (const order of told.orders) {
        if (!ENDED.has(order.state)) seen.add(order.order_id);
        this.hear(order);
      }
      after = told.next;
      if (!after) break;
    }
    for (const id of this.live.keys()) if (!seen.has(id)) this.live.delete(id);
  }

  /** Orders done in the last hour that this page saw, as a rate; null before it can be told. */
  get perHour() {
    const now = this.clock();
    this.doneAt = this.doneAt.filter((at) => now - at < 3.6e6);
    const [first] = this.doneAt;
    if (this.doneAt.length < 5) return null;
    return Math.round((this.doneAt.length - 1) / Math.max(1e-3, (now - first) / 3.6e6));
  }
}
