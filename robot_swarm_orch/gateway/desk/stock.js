// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { Poll } from './poll.js';

/**
 * What the storage places hold, read again every few seconds while somebody looks.
 *
 * @typedef {{load_id: string, state: string, place: string | null, robot: string | null,
 *   order_id: string | null, who: string | null, since: string | null, history?: Load[]}} Load
 */

const PERIOD_MS = 2000;

export class Stock {
  /** @param {import('./link.js').Link} link */
  constructor(link) {
    this.link = link;
    /** The load at each occupied place, '' if it has no name; null: unknown. @type {Map<string, string> | null} */
    this.occupied = null;
    this.changes = 0;
    this.text = 'null';
    this.poll = new Poll(PERIOD_MS, () => this.read());
  }

  /** Read it again if that is due. */
  follow() {
    if (this.link.isOpen) this.poll.update();
  }

  async read() {
    const told = await this.link.get('/stock').catch(() => null);
    const text = told ? JSON.stringify(told.occupied) : this.text;
    if (text === this.text) return;
    this.text = text;
    this.occupied = told.occupied && new Map(Object.entries(told.occupied));
    this.changes += 1;
  }
}

/** Where a load is, behind its name. @param {Load} load */
export function whereabouts({ state, place, robot }, is = 'is') {
  if (state === 'carried') return `${is} on ${robot}${place ? `, on its way to ${place}` : ''}`;
  if (state === 'in_doubt') return `${is} either on ${robot} or at ${place}: please check`;
  if (state === 'gone') return `${is} no longer at ${place}; its location is unknown`;
  return `${state === 'stranded' ? 'was left' : is} at ${place}`;
}
