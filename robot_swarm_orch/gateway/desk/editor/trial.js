// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, byId, el, field, lasting, pair, refill } from '../dom.js';
import { counted } from '../wording.js';
import { fleetSize } from './fleet_fields.js';
import { Playback, SPEED } from './playback.js';
import { whole } from './simulations.js';

/**
 * Tries the drawing with robots in the fleet's own simulation, and says what the hall does and where robots wait.
 *
 * @typedef {{robots: number, time_s: number, of_s: number, counted_s: number, orders: number,
 *   orders_per_hour: number | null, bottleneck: string, bottleneck_share: number, waiting_share: number,
 *   stuck: number, without_traffic: number | null, waits_s: Record<string, number>, is_over: boolean,
 *   drawing?: string, frames?: import('./playback.js').Frame[], contacts?: number | null}} Tried
 */

const HARDLY = 0.02;  // less waiting than this share of the time is none

export class Trial {
  /** @param {import('./editor.js').Editor} editor @param {import('./simulations.js').Simulations} simulations */
  constructor(editor, simulations) {
    this.editor = editor;
    this.simulations = simulations;
    this.robots = 20;
    this.minutes = 10;
    this.isRunning = false;
    editor.addEventListener('change', () => this.isRunning || this.hide());
  }

  async begin() {
    if (!this.simulations.mayStart()) return;
    if (this.editor.drawing.hasBuilding) this.robots = fleetSize(this.editor.drawing);
    const given = await ask('Simulate this site', [
      el('p', {}, 'Simulated robots carry loads from storage places to stations as fast as they can. '
        + `The map shows them at ${SPEED} times their speed. The result takes a minute or two.`),
      pair(
        field('Robots', { name: 'robots', type: 'number', min: 1, max: 200, value: this.robots, required: true }),
        field('Simulated minutes', {
          name: 'minutes', type: 'number', min: 3, max: 60, value: this.minutes, required: true })),
      field('Name for this result (optional)', { name: 'label', maxLength: 80 })],
    'Start');
    if (!given) return;
    [this.robots, this.minutes] = [Number(given.robots), Number(given.minutes)];
    this.isRunning = true;
    this.editor.playback = new Playback();
    this.show([el('p', {}, 'Starting the simulation …')]);
    const failure = await this.simulations.run(
      '/drafts/try', { robots: this.robots, duration_s: 60 * this.minutes, label: given.label },
      (/** @type {Tried} */ told) => {
        this.isRunning = !told.is_over;
        this.editor.playback.frames.push(...told.frames ?? []);
        this.present(told);
      });
    if (!failure) return;
    this.isRunning = false;
    this.show([el('p', { className: 'wrong' }, failure)]);
  }

  /** Show progress or a result. @param {Tried} told */
  present(told) {
    this.simulations.mark(Object.fromEntries(Object.entries(told.waits_s).map(
      ([name, waited]) => [name, waited / Math.max(60, told.counted_s)])));
    const rate = told.orders_per_hour;
    this.show([
      rate ? el('p', {}, el('b', { id: 'rate' }, `${whole(rate)} orders per hour`), ` with ${told.robots} robots`)
        : told.is_over && !told.orders ? el('p', { className: 'wrong' }, 'No order was completed after the warm-up: '
          + 'check where the robots wait, or simulate more minutes.')
        : el('p', {}, told.is_over ? `${counted(told.orders, 'order')} completed after the warm-up, `
          + 'too few to give a rate: simulate more robots or minutes.'
          : 'Waiting for the first results …'),
      told.without_traffic && el(
        'p', {}, `${whole(told.without_traffic)} orders per hour without congestion (upper bound)`),
      rate && el('p', {}, told.waiting_share > HARDLY
        ? `Robots wait ${whole(100 * told.waiting_share)} % of the time. Longest waits: ${told.bottleneck}`
        : 'Robots rarely wait for each other'),
      Object.keys(told.waits_s).length > 0 && el('p', {}, 'Robots waited on yellow lanes, and longer on red ones'),
      typeof told.contacts === 'number' && el('p', { className: told.contacts ? 'wrong' : '' },
        `Contacts with walls: ${told.contacts}`),
      told.stuck > 0 && el('p', { className: 'wrong' }, `${told.stuck} robots have been stuck for minutes`),
      Boolean(told.drawing) && told.drawing !== this.simulations.fingerprint
        && el('p', {}, 'This result is for a different layout.'),
      told.is_over ? null : el('progress', { max: told.of_s, value: told.time_s, 'aria-label': 'Progress' }),
      told.is_over ? null : el('p', {}, `${lasting(told.time_s)} of ${lasting(told.of_s)}, simulated`)]);
  }

  close() {
    if (this.isRunning) this.simulations.stop();
    this.isRunning = false;
    this.simulations.mark({});
    this.hide();
  }

  hide() {
    this.editor.playback = new Playback();
    this.show([]);
  }

  /** @param {(Node | false | null | 0)[]} words */
  show(words) {
    const part = byId('trial', HTMLElement);
    part.hidden = !words.length;
    refill(part, words.length ? [el('h2', {}, 'Simulation'), .../** @type {(Node | null)[]} */ (words),
      button(this.isRunning ? 'Stop' : 'Dismiss', () => this.close())] : []);
  }
}
