// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, meant } from './dom.js';
import { Refused, showRefusal } from './link.js';

/** The search in the header. Its answer is a card, which stays and follows changes. */

const SIMILAR_MAX = 5;

/** Nothing, if the gateway knows no such name or could not have one; else raise. @param {unknown} error */
function unknown(error) {
  if (error instanceof Refused && [400, 404, 422].includes(error.problem.status)) return null;
  throw error;
}

export class Search {
  /** @param {import('./desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.asked = 0;
    this.input = byId('sought', HTMLInputElement);
    byId('search', HTMLFormElement).addEventListener('submit', (event) => {
      event.preventDefault();
      if (this.input.value.trim()) this.find(this.input.value.trim());
    });
    this.input.addEventListener('change', () => {  // a suggestion was chosen
      if (desk.chooseByName(this.input.value)) this.input.value = '';
    });
  }

  /** @param {string} sought */
  async find(sought) {
    const { desk } = this;
    const names = [...desk.fleet.byName.keys(), ...desk.floor.places.keys(), ...desk.floor.areas.keys(),
      ...desk.orders.live.keys()];
    const asked = ++this.asked;
    // A load that has exactly this name goes before a robot that might be meant, such as r012 by 12.
    const isLoad = !names.includes(sought) && [...desk.stock.occupied?.values() ?? []].includes(sought);
    if (!isLoad && desk.chooseByName(meant(sought, names) ?? sought)) {
      this.input.value = '';
      return;
    }
    const choice = await this.lookUp(sought, names).catch((error) => showRefusal(error, 'The search failed: '));
    if (!choice || asked !== this.asked) return;
    if (!choice.missing) this.input.value = '';
    if (choice.load) desk.past.leave();
    desk.choose(choice);
  }

  /** Ask for a load, a group, and an order that has ended.
   * @param {string} sought @param {string[]} names @returns {Promise<import('./desk.js').Choice>} */
  async lookUp(sought, names) {
    const { link } = this.desk;
    const name = encodeURIComponent(sought);
    const { load, similar = [] } = await link.get(`/stock/search?load_id=${name}`).catch(unknown) ?? {};
    // A load without a name is called as its order, and who asks for that means the order.
    if (load && ![load, ...load.history].some((one) => one.order_id === load.load_id)) return { load: load.load_id };
    if (/^(?!\.\.?$)[^/\\%]{1,64}$/.test(sought)) {
      if (await link.get(`/groups/${name}`).catch(unknown)) return { group: sought };
      if (await link.get(`/orders/${name}`).catch(unknown)) return { order: sought };
    }
    const containing = [...this.desk.stock.occupied?.values() ?? [], ...names].filter(
      (one) => one.toLowerCase().includes(sought.toLowerCase()));
    return { missing: sought, similar: [...new Set([...similar, ...containing])].slice(0, SIMILAR_MAX) };
  }
}
