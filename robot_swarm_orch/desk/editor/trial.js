// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, byId, el, field, lasting, refill } from '../dom.js';
import { Refused } from '../link.js';

/**
 * Tries the drawing with robots in the fleet's own simulation, and says what the hall does and where robots wait.
 *
 * @typedef {{time_s: number, of_s: number, counted_s: number, orders: number, orders_per_hour: number | null,
 *   bottleneck: string,
 *   bottleneck_share: number, waiting_share: number, stuck: number, without_traffic: number | null,
 *   waits_s: Record<string, number>, is_over: boolean, refused?: string}} Tried
 */

const RED = 0.1;      // a point at which robots wait for this share of the time is as red as can be
const HARDLY = 0.02;  // less waiting than this share of the time is none

export class Trial {
  /** @param {import('./editor.js').Editor} editor @param {import('../link.js').Link} link
   * @param {() => void} done */
  constructor(editor, link, done) {
    this.editor = editor;
    this.link = link;
    this.done = done;
    this.robots = 20;
    /** @type {AbortController | null} */
    this.running = null;
    editor.addEventListener('change', () => this.stop(true));
  }

  async begin() {
    const given = await ask('Simulate this site', [
      el('p', {}, 'Simulated robots carry loads from storage places to stations as fast as they can. '
        + 'It takes a minute or two.'),
      field('Robots', { name: 'robots', type: 'number', min: 1, max: 200, value: this.robots, required: true })],
    'Start');
    if (!given) return;
    this.stop(true);
    this.robots = Number(given.robots);
    await this.run();
  }

  async run() {
    const running = new AbortController();
    this.running = running;
    this.show([el('p', {}, 'Starting the simulation …')]);
    try {
      await this.link.lines('/drafts/try', { site: this.editor.drawing.site(), robots: this.robots }, running.signal,
        (/** @type {Tried} */ told) => this.tell(told));
    } catch (error) {
      if (running.signal.aborted) return;
      if (!(error instanceof Refused)) throw error;
      this.show([el('p', { className: 'wrong' }, error.message)]);
    } finally {
      if (this.running === running) this.running = null;
    }
  }

  /** End what runs; what it found counts no more if the drawing has changed. @param {boolean} [isPast] */
  stop(isPast = false) {
    this.running?.abort();
    this.running = null;
    if (isPast) this.show([]);
  }

  /** @param {Tried} told */
  tell(told) {
    if (told.refused) {
      this.show([el('p', { className: 'wrong' }, told.refused)]);
      return;
    }
    const most = RED * Math.max(60, told.counted_s);
    this.editor.heat = new Map(Object.entries(told.waits_s).map(
      ([name, waited]) => [name, Math.min(1, waited / most)]));
    const rate = told.orders_per_hour && Math.round(told.orders_per_hour);
    const isBusy = told.waiting_share > HARDLY;
    if (told.is_over) {
      this.running = null;
      this.done();
    }
    this.show([
      rate ? el('p', {}, el('b', { id: 'rate' }, `${rate.toLocaleString('en')} orders per hour`),
        ` with ${this.robots} robots`) : el('p', {}, 'Waiting for the first results …'),
      told.without_traffic && el('p', {},
        `${Math.round(told.without_traffic).toLocaleString('en')} without congestion (upper bound)`),
      rate && el('p', {}, isBusy ? `Robots wait ${Math.round(100 * told.waiting_share)} % of the time, mostly `
        + told.bottleneck.replace(/^(?!near )/, 'in ') : 'Robots rarely wait for each other'),
      told.stuck > 0 && el('p', { className: 'wrong' }, `${told.stuck} robots have been stuck for minutes`),
      told.is_over ? null : el('progress', { max: told.of_s, value: told.time_s, 'aria-label': 'Progress' }),
      told.is_over ? null : el('p', {}, `${lasting(told.time_s)} of ${lasting(told.of_s)}, simulated`)]);
  }

  /** @param {(Node | false | null | 0)[]} words */
  show(words) {
    const part = byId('trial', HTMLElement);
    part.hidden = !words.length;
    refill(part, words.length ? [el('h2', {}, 'Simulation'), .../** @type {(Node | null)[]} */ (words),
      this.running ? button('Stop', () => this.stop(true)) : button('Dismiss', () => {
        this.editor.heat = null;
        this.show([]);
      })] : []);
  }
}
