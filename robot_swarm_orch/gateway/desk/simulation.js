// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId } from './dom.js';
import { showRefusal } from './link.js';

/**
 * The clock of a simulated fleet: its controls below the map, and the pace at which the page ages
 * what it knows. On a real fleet the controls stay hidden and the pace is 1.
 *
 * @typedef {{paused: boolean, speed: number | null, real_time_factor: number}} State  as GET /simulation
 * @typedef {import('./link.js').Link} Link
 */

export class Simulation {
  /** @param {Link} link */
  constructor(link) {
    this.link = link;
    /** @type {State | null} */
    this.state = null;
    /** The last change of pace [s], by the page's clock and by `timeoutClock`. */
    this.changedAt = 0;
    this.timeoutAt = 0;
    this.button = byId('simulation-pause', HTMLButtonElement);
    this.choice = byId('simulation-speed', HTMLSelectElement);
    this.button.addEventListener('click', () => this.send({ command: this.state?.paused ? 'resume' : 'pause' }));
    this.choice.addEventListener('change', () => {
      const { value } = this.choice;
      this.send({ command: 'speed', speed: value === 'max' ? value : Number(value) });
    });
    link.addEventListener('shut', () => this.take(null));
  }

  /** Seconds of the fleet per real second. */
  get pace() {
    return this.state ? this.state.real_time_factor : 1;
  }

  /** The clock for time-outs [s]: it stops in a pause, and is never faster than real time.
   * @param {number} now [s, page's clock] */
  timeoutClock(now) {
    return this.timeoutAt + Math.min(1, this.pace) * (now - this.changedAt);
  }

  /** @param {State | null} state */
  take(state) {
    const now = performance.now() / 1000;
    this.timeoutAt = this.timeoutClock(now);
    this.changedAt = now;
    const isNewSpeed = state?.speed !== this.state?.speed;
    this.state = state;
    byId('simulation', HTMLDivElement).hidden = !state;
    byId('simulation-paused', HTMLParagraphElement).hidden = !state?.paused;
    byId('main', HTMLElement).dataset.paused = String(Boolean(state?.paused));
    if (!state) return;
    this.button.textContent = state.paused ? 'Resume' : 'Pause';
    this.button.setAttribute('aria-label', `${this.button.textContent} simulation`);
    this.button.classList.toggle('main', state.paused);
    const factor = state.real_time_factor;
    byId('simulation-factor', HTMLSpanElement).textContent = `${factor.toFixed(factor < 0.995 ? 2 : 1)}× real time`;
    if (isNewSpeed) this.showSpeed();
  }

  /** Select the requested speed; one that was set elsewhere is added to the choice. */
  showSpeed() {
    const value = String(this.state?.speed ?? 'max');
    if (![...this.choice.options].some((option) => option.value === value)) {
      this.choice.add(new Option(`${value}×`, value));
    }
    this.choice.value = value;
  }

  /** @param {object} command */
  async send(command) {
    if (!await this.link.send('POST', '/simulation', command).catch(showRefusal)) this.showSpeed();
  }
}
