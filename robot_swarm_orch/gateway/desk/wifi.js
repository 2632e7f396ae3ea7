// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el, lasting, refill } from './dom.js';
import { Poll } from './poll.js';
import { shape } from './shape.js';
import { counted } from './wording.js';

/**
 * The Wi-Fi layer of the map: where robots lost their connection, and the robots with the worst links.
 *
 * @typedef {{x_m: number, y_m: number, duration_s: number, age_s: number}} Gap
 * @typedef {{robot: string, state: string, is_poor: boolean, loss_up: number | null, loss_down: number | null,
 *   round_trip_s: number, gaps: Gap[]}} RobotLink
 */

const PERIOD_MS = 3000;
const WORST = 3;
const LONG_S = 1;  // the default lease: a longer gap stops the robot
/** @type {Record<string, string>} */
const DOWN = { silent: 'no Wi-Fi or no power', port_closed: 'software stopped' };

export class Wifi {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.box = byId('wifi', HTMLElement);
    this.span = byId('wifi-span', HTMLSelectElement);
    /** The gaps to draw. @type {Gap[]} */
    this.gaps = [];
    this.changes = 0;
    this.poll = new Poll(PERIOD_MS, async (isCurrent) => {
      if (this.box.hidden) return;
      const told = await desk.link.get('/links').catch(() => null);
      if (!isCurrent()) return;
      this.show(told?.robots ?? [], told ? 'No data: Wi-Fi is measured only for robots that connect through a relay.'
        : 'No data: the server does not answer.');
    });
    this.span.addEventListener('change', () => this.poll.restart());
  }

  toggle() {
    this.box.hidden = !this.box.hidden;
    this.desk.press('wifi', !this.box.hidden);
    this.show([], 'Loading …');
    this.poll.restart();
  }

  /** @param {RobotLink[]} all the worst first @param {string} otherwise what to say if there are none */
  show(all, otherwise) {
    const links = all.map((one) => ({ ...one, gaps: one.gaps.filter((gap) => gap.age_s <= Number(this.span.value)) }));
    this.gaps = links.flatMap((one) => one.gaps);
    this.changes += 1;
    const up = links.filter((one) => one.state === 'connected').length;
    const summary = links.length
      ? `${counted(this.gaps.length, 'gap')}; ${up} of ${links.length} robots connected` : otherwise;
    byId('wifi-summary', HTMLElement).textContent = summary;
    const worst = links.filter((one) => one.state !== 'connected' || one.is_poor || one.gaps.length);
    refill(byId('wifi-worst', HTMLElement), worst.slice(0, WORST).map((one) => el('li', {},
      button(one.robot, () => this.desk.chooseByName(one.robot), { className: 'link' }), ` ${describe(one)}`)));
  }
}

/** @param {RobotLink} link */
function describe({ state, gaps, loss_up: up, loss_down: down, round_trip_s: trip }) {
  if (state !== 'connected') return `offline: ${DOWN[state] ?? 'not admitted'}`;
  const longest = Math.max(...gaps.map((gap) => gap.duration_s));
  return `${Math.round(100 * Math.max(up ?? 0, down ?? 0))} % loss, ${Math.round(1000 * trip)} ms${gaps.length
    ? `, ${counted(gaps.length, 'gap')} up to ${longest < 10 ? `${longest.toFixed(1)} s` : lasting(longest)}` : ''}`;
}

/** A diamond for each gap, which no robot or place resembles. Many at one spot add up to a solid one.
 * @param {import('./ground.js').Ground} ground @param {Gap[]} gaps */
export function drawGaps({ pen, camera, colors }, gaps) {
  for (const { x_m: x, y_m: y, duration_s: duration } of gaps) {
    const [color, size] = duration < LONG_S ? [colors.warning, 0.7] : [colors.severe, 1.1];
    const half = size * Math.max(1, 9 / camera.scale);
    shape(pen).polygon([[x - half, y], [x, y + half], [x + half, y], [x, y - half]])
      .fill(color, 0.3).stroke(color, 1.5 / camera.scale);
  }
}
