// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { sleep } from './dom.js';
import { retrying } from './order_ids.js';

/**
 * The orders that live, and the last that ended: read once, then followed by their events.
 *
 * @typedef {{order_id: string, state: string, robot: string | null, reason: string, priority: number,
 *   reason_code: string, reason_arguments?: object, operator_reason: string,
 *   deadline: string | null, missed_deadline: boolean, leg: number, legs: number, index: number,
 *   wait?: number | null, kind?: string | null, load_id?: string | null, pick?: string | null,
 *   drop?: string | null, client?: string | null, group?: string | null, accepted_at?: string | null,
 *   ended_at?: string | null, late_s?: number | null, estimate?: Estimate | null}} Order
 * @typedef {{start: string | null, end: string, rough: boolean, robot: string | null, position: number | null,
 *   after: string | null}} Estimate
 * @typedef {import('./link.js').Link} Link
 */

export const ENDED = new Set(['done', 'failed', 'cancelled', 'refused']);
const LIVE = ['accepted', 'assigned', 'working', 'picking', 'carrying', 'dropping', 'setting_down', 'in_doubt',
  'split'].map((state) => `state=${state}`).join('&');
const ENDED_KEPT = 50;
const RETRY_MS = 3000;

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
    /** Whether `live` holds all open orders. */
    this.isComplete = false;
    /** While the list is read: the log index of each order seen since. @type {Map<string, number> | null} */
    this.seen = null;
  }

  /** Take in where an order stands; what is older than what is known changes nothing.
   * @param {Order} order */
  hear(order) {
    const known = this.live.get(order.order_id);
    const newest = Math.max(known?.index ?? 0, this.seen?.get(order.order_id) ?? 0);
    this.seen?.set(order.order_id, Math.max(newest, order.index));
    if (newest > order.index) return;
    if (known?.kind && !order.kind) {  // an event may lack what the order asks for
      const { kind, load_id: load, pick, drop, client, group, accepted_at: accepted } = known;
      order = { ...order, kind, load_id: load, pick, drop, client, group, accepted_at: accepted };
    }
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

  /** Read all open orders, until that succeeds or a newer call takes over. @param {Link} link */
  async read(link) {
    const seen = new Map();
    this.seen = seen;
    this.isComplete = false;
    let after = '';
    for (;;) {
      const path = `/orders?limit=500&${LIVE}${after && `&after=${encodeURIComponent(after)}`}`;
      const told = await retrying(() => link.get(path)).catch(() => null);
      if (!told) await sleep(RETRY_MS);
      if (this.seen !== seen) return;
      for (const order of told?.orders ?? []) this.hear(order);
      if (told && !told.next) break;
      after = told?.next ?? after;
    }
    for (const id of this.live.keys()) if (!seen.has(id)) this.live.delete(id);
    this.seen = null;
    this.isComplete = true;
    this.changes += 1;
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
