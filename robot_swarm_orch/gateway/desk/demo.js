// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el } from './dom.js';

/**
 * The buttons that harm the fleet of `swarm demo`, for who wants to see that it bears it.
 *
 * What can be done changes as the demo goes on: it is asked for every now and then. The answer also
 * has the narration of a quick demo.
 *
 * @typedef {import('./acts.js').Acts} Acts
 * @typedef {{fault: string, text: string}} Fault
 */

const PATH = '/demo/faults';
const PERIOD_MS = 1000;

/** Show them for as long as the page is open. @param {Acts} acts */
export function offerFaults(acts) {
  const buttons = el('div', { className: 'acts' });
  const isWide = matchMedia('(min-width: 46rem)').matches;
  const section = el(
    'details', { id: 'faults', open: isWide, hidden: true }, el('summary', {}, 'Inject a fault'), buttons);
  byId('panel', HTMLElement).append(section);
  const narration = el('p', { id: 'narration', role: 'status', hidden: true });
  byId('banners', HTMLDivElement).before(narration);
  let shown = '';
  const look = async () => {
    /** @type {{faults: Fault[], narration?: string | null}} */
    const told = await acts.link.get(PATH).catch(() => ({ faults: [] }));
    const sentence = told.narration ?? '';
    if (narration.textContent !== sentence) narration.textContent = sentence;
    narration.hidden = !sentence;
    const text = JSON.stringify(told.faults);
    if (text === shown) return;
    shown = text;
    section.hidden = !told.faults.length;
    buttons.replaceChildren(...told.faults.map(
      ({ fault, text: act }) => button(act, () => acts.act('', PATH, { fault }))));
  };
  setInterval(look, PERIOD_MS);
  look();
}
