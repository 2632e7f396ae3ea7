// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el } from './dom.js';

/**
 * The buttons that harm the fleet of `swarm demo`, for who wants to see that it bears it.
 *
 * What can be done changes as the demo goes on: it is asked for every now and then.
 *
 * @typedef {import('./acts.js').Acts} Acts
 * @typedef {{fault: string, text: string}} Fault
 */

const PATH = '/demo/faults';
const PERIOD_MS = 2000;

/** Show them for as long as the page is open. @param {Acts} acts */
export function offerFaults(acts) {
  const buttons = el('div', { className: 'acts' });
  const isWide = matchMedia('(min-width: 46rem)').matches;
  const section = el(
    'details', { id: 'faults', open: isWide, hidden: true }, el('summary', {}, 'Inject a fault'), buttons);
  byId('panel', HTMLElement).append(section);
  let shown = '';
  const look = async () => {
    /** @type {{faults: Fault[]}} */
    const told = await acts.link.get(PATH).catch(() => ({ faults: [] }));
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
