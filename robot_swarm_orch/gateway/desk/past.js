// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId } from './dom.js';
import { Fleet } from './fleet.js';
import { showRefusal } from './link.js';
import { readStops } from './standstills.js';
import { clockTime } from './wording.js';

/**
 * Looking back: the slider over the last minutes. The gateway keeps the frames; a piece of them is
 * read when it is looked at, and plays on from there. Any other moment is a still from the stop record,
 * which knows where robots were stopped, but not where they drove.
 *
 * @typedef {import('./fleet.js').Frame} Frame
 * @typedef {import('./link.js').Link} Link
 */

const PIECE_S = 20;
const SETTLE_MS = 120;  // a slider that still moves reads nothing
const REACH_PERIOD_MS = 30_000;

export class Past extends EventTarget {
  /** @param {Link} link */
  constructor(link) {
    super();
    this.link = link;
    this.isPast = false;
    /** The fleet as it was. */
    this.fleet = new Fleet();
    /** The newest time of the fleet [s]. */
    this.present = 0;
    /** The time of the oldest frame that the gateway keeps [s]. */
    this.oldest = Infinity;
    this.time = 0;
    this.shownAt = 0;
    /** @type {Frame[]} */
    this.frames = [];
    /** The fleet's status around that time, oldest first. @type {(import('./desk.js').View & {time: number})[]} */
    this.views = [];
    /** The stops around that time. @type {import('./standstills.js').Standstill[]} */
    this.stops = [];
    this.stopsTime = -Infinity;
    this.isReading = false;
    this.timer = 0;
    this.slider = byId('moment', HTMLInputElement);
    this.word = byId('when', HTMLOutputElement);
    this.liveButton = byId('live', HTMLButtonElement);
    this.picker = byId('then', HTMLInputElement);
    /** Whether the stop record tells what is shown. */
    this.isTold = false;
    this.picker.addEventListener('change', () => this.recall(new Date(this.picker.value).getTime() / 1000));
    this.slider.addEventListener('input', () => this.slide());
    this.liveButton.addEventListener('click', () => this.leave());
    link.addEventListener('open', () => this.reach());
    setInterval(() => this.reach(), REACH_PERIOD_MS);
  }

  /** The fleet's status at the moment that is shown; null if it was not recorded. */
  get view() {
    return this.views.findLast(({ time }) => time <= this.time) ?? null;
  }

  /** Ask how far back the frames go: the gateway may have begun a moment ago. */
  async reach() {
    if (!this.link.isOpen) return;
    const told = await this.link.get('/frames?since=0&until=0').catch(() => null);
    if (told) this.oldest = told.oldest ?? Infinity;
  }

  slide() {
    const back = -Number(this.slider.value);
    if (back <= 0) {
      this.leave();
      return;
    }
    this.enter(this.present - back);
  }

  /** Look at any moment [s]. @param {number} time */
  async recall(time) {
    if (!Number.isFinite(time)) return;
    if (time > this.oldest) {
      this.enter(Math.min(time, this.present - 2));
      return;
    }
    await this.showRecord(time);
  }

  /** What the stop record has of a robot at the moment that is shown.
   * @param {import('./fleet.js').Robot} robot @returns {import('./standstills.js').Recorded | undefined} */
  recorded({ name, facts }) {
    if (!this.isPast || this.isTold) return facts.recorded;
    const stop = this.stops.find((one) => one.robot === name && this.isDuring(one));
    return stop && { state: 'stopped', stop };
  }

  /** @param {import('./standstills.js').Standstill} stop */
  isDuring({ time_s: begin, duration_s: duration }) {
    return begin <= this.time && this.time < begin + duration;
  }

  /** Read the stops around the moment that is shown; the frames do not wait for them. */
  async readStops() {
    const { time } = this;
    if (time >= this.stopsTime && time < this.stopsTime + PIECE_S / 2) return;
    this.stopsTime = time;
    const [since, until] = [time, time + PIECE_S].map((at) => new Date(1000 * at).toISOString());
    const stops = await readStops(this.link, { since, until, limit: '500' });
    if (time === this.stopsTime) this.stops = stops ?? [];
  }

  /** Put robots where they stopped: without a link or wheel data, frames lack that. @param {number} now */
  placeStopped(now) {
    for (const stop of this.stops) {
      const robot = this.isDuring(stop) && this.fleet.byName.get(stop.robot);
      if (!robot || stop.x_m === null || stop.y_m === null) continue;
      if (Math.hypot(robot.x - stop.x_m, robot.y - stop.y_m) > (stop.position_error_m ?? Infinity) + 0.1) {
        robot.place([0, 100 * stop.x_m, 100 * stop.y_m, 100 * robot.yaw, 0], 0, now, this.time);
      }
    }
  }

  /** Show a moment of the stop record [s]. @param {number} time */
  async showRecord(time) {
    const told = await this.link.get(`/moment?time=${time}`).catch(showRefusal);
    if (!told) return;
    this.enter(time);
    clearTimeout(this.timer);
    this.isTold = true;
    this.fleet = new Fleet();
    this.fleet.take(told.frame, 0);
    for (const [name, facts] of Object.entries(told.frame.unplaced)) Object.assign(this.fleet.add(name).facts, facts);
    this.slider.value = this.slider.min;
    this.show();
    this.dispatchEvent(new Event('change'));
  }

  /** Look at a moment of the last minutes [s]. @param {number} time */
  enter(time) {
    const was = this.isPast;
    this.isPast = true;
    this.isTold = false;
    this.time = time;
    this.frames = [];
    this.views = [];
    if (!was) this.fleet = new Fleet();
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.read(time), SETTLE_MS);
    this.show();
    if (!was) this.dispatchEvent(new Event('change'));
  }

  leave() {
    clearTimeout(this.timer);
    this.slider.value = '0';
    const was = this.isPast;
    this.isPast = this.isTold = false;
    this.picker.value = '';
    this.frames = [];
    this.show();
    if (was) this.dispatchEvent(new Event('change'));
  }

  /** @param {number} time */
  async read(time) {
    if (this.isReading) return;
    this.isReading = true;
    try {
      const told = await this.link.get(`/frames?since=${time.toFixed(2)}&until=${(time + PIECE_S).toFixed(2)}`);
      this.oldest = told.oldest ?? Infinity;
      if (!this.isPast || this.isTold || Math.abs(time - this.time) >= PIECE_S) return;
      this.frames = told.frames;
      this.views = told.fleet;
      if (time < this.oldest) this.time = Math.min(this.oldest, this.present);
    } catch {
      this.frames = [];
    } finally {
      this.isReading = false;
    }
  }

  /** Play on. @param {number} now [s, page's clock] */
  step(now) {
    const passed = Math.min(0.5, now - this.shownAt);
    this.shownAt = now;
    const least = String(Math.min(0, Math.round(this.oldest - this.present)));
    if (this.slider.min !== least) this.slider.min = least;
    if (!this.isPast || this.isTold) return;
    if (this.frames.length) this.time += passed;
    while (this.frames.length && this.frames[0].time <= this.time) {
      this.fleet.take(/** @type {Frame} */ (this.frames.shift()), now);
    }
    if (this.frames.length) this.readStops();
    this.placeStopped(now);
    if (this.frames.length < 10 && this.time < this.present - 2) this.read(this.time);
    if (this.time >= this.present - 1) this.leave();
    this.slider.value = String(Math.round(this.time - this.present));
    this.show();
  }

  show() {
    const back = Math.round(this.present - this.time);
    const ago = `${Math.floor(back / 60)}:${String(back % 60).padStart(2, '0')} ago`;
    const at = new Date(1000 * this.time);
    const text = this.isTold ? `${at.toLocaleString()}: only stopped robots are on the map`
      : this.isPast ? `${at.toLocaleTimeString()} (${ago})` : 'now';
    if (this.word.value !== text) this.word.value = text;
    const sign = byId('replay', HTMLParagraphElement);
    sign.hidden = !this.isPast;
    if (this.isPast) sign.textContent = `Replay of ${clockTime(1000 * this.time)}`;
    this.liveButton.setAttribute('aria-pressed', String(!this.isPast));
  }
}
