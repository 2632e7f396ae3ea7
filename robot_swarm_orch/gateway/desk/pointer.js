// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el, meant, note } from './dom.js';

/**
 * Drawing a block along lanes by clicks on the map. Who does not click types the names of places.
 * The same tool closes the aisle that was clicked or named.
 *
 * @typedef {import('./desk.js').Desk} Desk
 */

export class Pointer {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** Nodes of a block that is being drawn; null: none is. @type {number[] | null} */
    this.draft = null;
  }

  /** Draw a block from the next click on. */
  draw() {
    this.desk.past.leave();
    this.draft = [];
    this.desk.map.dataset.mode = 'draw';
    this.desk.press('block', true);
    this.hint('Click an aisle or lane');
  }

  /** Use a click; false if it is to choose something. @param {number} x @param {number} y
   * @param {number} reach [m] */
  click(x, y, reach) {
    if (this.draft) this.add(this.desk.floor.nearest(x, y, Math.max(2, reach)));
    return this.draft !== null;
  }

  /** Use what was typed. @param {string} said */
  named(said) {
    const { floor } = this.desk;
    const node = floor.find(meant(said, [...floor.places.keys(), ...floor.nodeOf.keys()]) ?? '');
    const area = meant(said, [...floor.areas.keys()]);
    if (node >= 0) this.add(node);
    else if (area) this.close(area);
    else note(`Unknown place or aisle: ${said}`, true);
  }

  /** Add the nodes up to one that was clicked, along streets. @param {number} node */
  add(node) {
    const { floor } = this.desk;
    if (!this.draft || node < 0) return;
    const last = this.draft[this.draft.length - 1];
    const there = last === undefined ? [] : floor.way(last, node);
    const back = last === undefined ? [] : floor.way(node, last).reverse();
    const way = back.length && (!there.length || back.length < there.length) ? back : there;
    const known = new Set(this.draft);
    this.draft.push(...[...way, node].filter((one) => !known.has(one) && known.add(one)));
    const aisle = floor.aisleOf(node);
    const isInside = aisle && this.draft.every((one) => aisle.nodes.includes(one));
    this.hint('Click again to extend it', button('Block selected', () => this.block()),
      ...isInside ? [button(`Close ${aisle.area} …`, () => this.close(aisle.area))] : []);
  }

  /** @param {string} area */
  async close(area) {
    if (await this.desk.acts.close(area, area)) this.leave();
  }

  async block() {
    const { acts, floor } = this.desk;
    const nodes = (this.draft ?? []).map((node) => floor.plan.node_names[node]);
    if (nodes.length && await acts.block(nodes, 'the marked lanes')) this.leave();
  }

  /** Let clicks choose again; false if they did already. */
  leave() {
    if (!this.draft) return false;
    this.draft = null;
    delete this.desk.map.dataset.mode;
    this.desk.press('block', false);
    this.hint('');
    return true;
  }

  /** @param {string} words @param {...Node} buttons */
  hint(words, ...buttons) {
    const line = byId('hint', HTMLFormElement);
    const active = document.activeElement;
    const isTyped = line.hidden ? active?.matches('button:focus-visible') : line.contains(active);
    const input = el('input', {
      'aria-label': `${words}, or type a name`, placeholder: 'or type a name', list: 'known', autocomplete: 'off' });
    line.hidden = !words;
    line.onsubmit = (event) => {
      event.preventDefault();
      if (input.value.trim()) this.named(input.value.trim());
    };
    line.replaceChildren(...(words ? [
      el('span', { role: 'status' }, words), input, ...buttons, button('Back', () => this.leave())] : []));
    if (isTyped) (words ? input : this.desk.map).focus();
  }
}
