// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, note } from './dom.js';
import { insist } from './entrance.js';
import { Floor } from './floor.js';

/** Follows live site changes without reloading the page, so that Stop all and open forms stay. */

/** @param {import('./desk.js').Desk} desk */
export function followSite(desk) {
  let loaded = Promise.resolve();
  desk.link.addEventListener('word', (event) => {
    const { type, data } = /** @type {CustomEvent} */ (event).detail;
    if (type !== 'site') return;
    loaded = loaded.then(async () => {  // in turn, so that a late answer cannot replace a newer one
      if (data.revision !== desk.floor.plan.revision) showSite(desk, await insist(desk.link, '/site'));
    });
  });
}

/** Replace the floor, and drop what was derived from the old one. Node numbers stay valid.
 * @param {import('./desk.js').Desk} desk @param {import('./floor.js').Plan} plan */
function showSite(desk, plan) {
  const { choice, floor, router } = desk;
  Object.assign(floor, new Floor(plan));  // all parts of the page share this object
  desk.showBuilding();
  desk.pointer.leave();
  desk.closures.key = desk.sought.key = '';
  desk.heat &&= new Float32Array(floor.nodes.length);
  desk.heatAt = 0;
  if ((choice?.place && floor.find(choice.place) < 0)
    || (choice?.area && choice.area !== '*' && !floor.areas.has(choice.area))) desk.choose(null);
  byId('site', HTMLHeadingElement).textContent = plan.name;
  byId('known', HTMLDataListElement).replaceChildren();
  router.mounted.delete('stock');  // it lists the places when it is mounted
  document.getElementById('page-stock')?.remove();
  if (router.name === 'stock') router.follow();
  desk.refresh();
  note('The site has changed');
}
