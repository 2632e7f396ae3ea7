// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { clockTime } from './wording.js';

/**
 * What is closed, blocked, paused or out of service at the moment that is shown, and who did it why.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {{time: string, who: string, action: string, target: string, reason: string, nodes: string[]}} Record
 *   of /audit/trail
 */

const UNDONE_BY = { close: 'open', pause: 'resume', out_of_service: 'in_service' };
const REASONS_PERIOD_MS = 10_000;
const REASON_FOLLOWS_MS = 1500;  // a reason is logged just after its command

export class Closures {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.key = '';
    /** @type {import('./floor.js').Block[]} */
    this.blocks = [];
    /** @type {import('./floor.js').Area[]} */
    this.paused = [];
    /** Newest first. @type {Record[]} */
    this.records = [];
    this.readAt = -Infinity;
    this.changes = 0;
  }

  /** Follow the fleet's status. */
  update() {
    const { floor, link, past, shownView: view } = this.desk;
    const key = JSON.stringify([view?.blocked_nodes, view?.blocked_streets, view?.paused, view?.drained]);
    if (key !== this.key) {
      this.key = key;
      this.blocks = view ? floor.blocks(view.blocked_nodes, view.blocked_streets) : [];
      this.paused = (view?.paused ?? []).flatMap((name) => floor.areas.get(name) ?? []);
      this.records = [];
      this.readAt = performance.now() - REASONS_PERIOD_MS + REASON_FOLLOWS_MS;
      this.changes += 1;
    }
    const isAny = this.blocks.length > 0 || Boolean(view?.paused.length || view?.drained.length);
    if (isAny && link.isOpen && !past.isPast && performance.now() > this.readAt + REASONS_PERIOD_MS) this.read();
  }

  async read() {
    this.readAt = performance.now();
    const told = await this.desk.link.get('/audit/trail?category=closures&category=robots&limit=200').catch(() => null);
    this.records = told?.records ?? this.records;
    this.desk.refresh();
  }

  /** Who did something, when and why; '' if that is not known.
   * @param {keyof typeof UNDONE_BY} action @param {string} target an area, node or robot, '' for the fleet */
  origin(action, target) {
    const last = this.records.find((one) => (one.target === target || one.nodes.includes(target))
      && [action, UNDONE_BY[action]].includes(one.action));
    if (this.desk.past.isPast || last?.action !== action) return '';
    return ` by ${last.who || 'an operator'} at ${clockTime(last.time)}${last.reason && `: ${last.reason}`}`;
  }
}
