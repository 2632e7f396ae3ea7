// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

/**
 * The list of what needs a person, which the gateway pushes. The console adds nothing to it.
 *
 * @typedef {{field: string, label: string, type: 'place' | 'text'}} Input
 * @typedef {{name: string, label: string, role: 'operator' | 'admin', method: string, path: string,
 *   body: Record<string, any> | null, inputs: Input[], confirm: string | null, dialog: string | null,
 *   subject_id: string}} Remedy
 * @typedef {{id: string, kind: string, code: string, severity: 'critical' | 'warning',
 *   subject: {type: string, name: string}, title: string, text: string, action: string, since: string,
 *   place: string | null, robots: string[], orders: string[], order_count: number, alert_id: string | null,
 *   remedies: Remedy[]}} Need  a row of GET /attention
 */

/** A row that returns within this time is not new: it flickers, or its gateway has restarted. */
const REMEMBERED_MS = 30_000;

export class Attention {
  /** @param {(rows: Need[]) => void} announce gets the rows that are new, but not those found on loading the page */
  constructor(announce) {
    this.announce = announce;
    /** The most urgent first. @type {Need[]} */
    this.rows = [];
    /** False while rows may be missing. */
    this.isComplete = false;
    this.wasComplete = false;
    /** Until when each row is remembered [ms, page's clock]. @type {Map<string, number>} */
    this.known = new Map();
    /** @type {Set<string>} */
    this.robots = new Set();
    /** @type {Set<string>} */
    this.orders = new Set();
    this.changes = 0;
  }

  /** @param {{rows: Need[], is_complete: boolean}} told @param {number} [now] [ms, page's clock] */
  take({ rows, is_complete: isComplete }, now = performance.now()) {
    for (const [id, until] of this.known) {
      if (until < now) this.known.delete(id);
      else if (isComplete) this.known.set(id, Math.min(until, now + REMEMBERED_MS));
    }
    const isBacklog = !this.changes || (isComplete && !this.wasComplete);
    const fresh = isBacklog ? [] : rows.filter(({ id }) => !this.known.has(id));
    for (const { id } of rows) this.known.set(id, Infinity);
    [this.rows, this.isComplete] = [rows, isComplete];
    this.wasComplete ||= isComplete;
    this.robots = new Set(rows.flatMap((row) => row.robots));
    this.orders = new Set(rows.flatMap((row) => row.orders));
    this.changes += 1;
    if (fresh.length) this.announce(fresh);
  }

  /** How many orders the rows count without naming them. */
  get unnamedOrders() {
    return this.rows.reduce((sum, row) => sum + row.order_count - row.orders.length, 0);
  }
}
