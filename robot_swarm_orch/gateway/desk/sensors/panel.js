// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, refill, useStyle } from '../dom.js';
import { Poll } from '../poll.js';
import { Picture } from './picture.js';
import { statusOf } from './status.js';

/** What a robot sees, on its page. The robot is asked only while the panel is on the screen. */

const PAUSE_MS = 100;  // after a response; the page's updates set the rate
const TIMEOUT_MS = 10e3;
const SPANS_M = [5, 10, 25, 50];
const LEGEND = /** @type {const} */ ([['points', 'Laser points'], ['area', 'Reserved area'], ['pose', 'Robot']]);

/** The place of the panel in a page that is refilled. */
export function sensorSlot() {
  return el('section', { className: 'sheet sensors', 'data-kept': true });
}

export class SensorPanel {
  /** @param {import('../desk.js').Desk} desk */
  constructor(desk) {
    useStyle(new URL('sensors.css', import.meta.url));
    this.desk = desk;
    this.link = desk.link;
    this.name = '';
    /** @type {import('./status.js').Sensors} */
    this.sensors = { status: 'asking', view: null };
    this.receivedMs = 0;
    this.zoom = 1;
    this.picture = new Picture(desk.floor);
    this.head = el('div', { className: 'head' });
    this.caption = el('figcaption');
    this.element = el('figure', {}, this.head, this.picture.canvas, this.caption);
    this.poll = new Poll(PAUSE_MS, () => this.read());
  }

  /** @param {HTMLElement} page contains a `sensorSlot` @param {string} name of the robot */
  update(page, name) {
    const slot = page.querySelector('.sensors');
    if (slot && this.element.parentElement !== slot) slot.replaceChildren(this.element);
    const isOther = name !== this.name;
    if (isOther) [this.name, this.sensors] = [name, { status: 'asking', view: null }];
    this.draw();
    const { top, bottom } = this.element.getBoundingClientRect();
    if (bottom > 0 && top < window.innerHeight) this.poll[isOther ? 'restart' : 'update']();
  }

  async read() {
    const { name, link } = this;
    const sensors = await link.send('GET', `/robots/${name}/sensors`, undefined, {}, AbortSignal.timeout(TIMEOUT_MS))
      .then((response) => response.json()).catch(() => null);
    if (name !== this.name) return;
    if (sensors?.view) [this.sensors, this.receivedMs] = [sensors, performance.now()];
    else this.sensors.status = sensors?.status ?? 'failed';
    this.draw();
  }

  /** The floor plan of a level, as far as it has loaded. @param {string | null} level */
  planOf(level) {
    const { byLevel, plans, error } = this.desk.building;
    const plan = level ? byLevel.get(level) : plans[0] ?? byLevel.get(null);
    if (plan === undefined && error) return { note: 'The floor plan could not be loaded' };
    return { plan, note: plan === null ? 'No scanned floor plan is set up' : null };
  }

  /** @param {string} sign @param {string} label @param {number} step */
  zoomButton(sign, label, step) {
    return button(sign, () => {
      this.zoom += step;
      this.draw();
    }, { 'aria-label': label, disabled: !SPANS_M[this.zoom + step] });
  }

  draw() {
    const { picture, sensors: { view } } = this;
    const { label, old, notes } = statusOf(this.sensors, (performance.now() - this.receivedMs) / 1000);
    const floor = view?.pose && this.planOf(view.level ?? null);
    const tone = Object.values(old).includes(true) ? 'warn' : 'good';
    refill(this.head, [el('h3', {}, 'What it sees'), ...view ? [
      el('span', { className: 'pill', 'data-state': tone }, label),
      this.zoomButton('−', 'Zoom out', 1), this.zoomButton('+', 'Zoom in', -1)] : []]);
    refill(this.caption, [
      view && el('p', { className: 'key' }, ...LEGEND.map(([part, words]) => el(
        'span', {}, el('i', { 'data-part': part, 'data-old': old[part] || null }), words, old[part] && ' (old)')),
      ...[view.level && `Floor: ${view.level}`, floor?.note].filter(Boolean).map((text) => el('span', {}, text))),
      ...notes.map((text) => el('p', {}, text))]);
    picture.canvas.hidden = !view;
    picture.canvas.setAttribute('aria-label', `The surroundings of ${this.name}, from above`);
    if (!view || !picture.canvas.clientWidth) return;
    const others = this.desk.present.robots.filter(
      ({ name, isPlaced, facts }) => name !== this.name && isPlaced && facts.is_heard);
    picture.draw(view, old, floor?.plan ?? null, SPANS_M[this.zoom], others);
  }
}
