// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { sleep } from './dom.js';
import { Refused } from './link.js';

/**
 * Short order ids, such as `move-7K3Q9X`, and submission that is safe to repeat.
 *
 * The id is the idempotency key. It is random, so it may be taken: the fleet says so, and another is drawn.
 * Once an attempt has gone unanswered the id stays, because the order under it may be this one.
 *
 * @typedef {import('./link.js').Link} Link
 */

const ALPHABET = '23456789BCDFGHJKMNPQRSTVWXZ';  // no look-alikes, and no vowels to form words
const ATTEMPTS = 5;

/** @param {string} prefix */
export function shortId(prefix) {
  const random = crypto.getRandomValues(new Uint32Array(6));
  return `${prefix}-${Array.from(random, (number) => ALPHABET[number % ALPHABET.length]).join('')}`;
}

/** Whether a request may have taken effect despite its error. @param {unknown} error */
export function isUncertain(error) {
  return !(error instanceof Refused) || !error.problem.status || error.problem.status >= 500;
}

/** Send a request that is safe to repeat until it is answered, or a few attempts have failed.
 * @template T @param {() => Promise<T>} request @returns {Promise<T>} */
export async function retrying(request) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await request();
    } catch (error) {
      const isBusy = error instanceof Refused && error.kind === 'too-many-requests';
      if (attempt === ATTEMPTS || !(isBusy || isUncertain(error))) throw error;
      await sleep(300 * attempt);
    }
  }
}

/** One order on its way: however often `send` is called, at most one order results. */
export class Submission {
  /** @param {Link} link */
  constructor(link) {
    this.link = link;
    /** The id of an attempt that was not answered. */
    this.unansweredId = '';
  }

  /**
   * Submit an order; raises Refused. `isEarlier`: an unanswered attempt with other content was accepted instead.
   * @param {Record<string, any>} order a body of POST /orders; its `order_id`, if any, is the user's own
   * @param {() => string} [newId] @returns {Promise<{order_id: string, isEarlier: boolean}>}
   */
  async send(order, newId = () => shortId(order.kind)) {
    for (let draw = 1; ; draw += 1) {
      const id = this.unansweredId || order.order_id || newId();
      const mayRedraw = () => !this.unansweredId && !order.order_id && draw < ATTEMPTS;
      try {
        const response = await retrying(() => this.link.send('POST', '/orders', { ...order, order_id: id })
          .catch((error) => {
            if (isUncertain(error)) this.unansweredId = id;
            throw error;
          }));
        if (response.status === 201 || !mayRedraw()) return { order_id: id, isEarlier: false };
      } catch (error) {
        if (!(error instanceof Refused && error.kind === 'key-reused')) throw error;
        if (this.unansweredId) return { order_id: id, isEarlier: true };
        if (!mayRedraw()) throw error;
      }
    }
  }
}
