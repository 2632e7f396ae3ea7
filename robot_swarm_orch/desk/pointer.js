// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el, meant, note } from './dom.js';

/**
 * What a click on the map is for when it is not to choose something: to name the place where a load
 * or robot shall go, or to draw a block along streets. Who does not click types its name.
 *
 * @typedef {import('./desk.js').Desk} Desk
 */

export class Pointer {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {((place: string) => void) | null} */
    this.aimed = null;
    /** Nodes of a block that is being drawn; null: none is. @type {number[] | null} */
    this.draft = null;
  }

  /** Let the next click name a place. @param {string} words @param {(place: string) => void} then */
  aim(words, then) {
    this.leave();
    this.aimed = then;
    this.begin('aim', words);
  }

  /** Draw a block from the next click on. */
  draw() {
    this.leave();
    this.draft = [];
    this.begin('draw', 'Click the first node to block');
  }

  /** @param {string} mode @param {string} words */
  begin(mode, words) {
    this.desk.map.dataset.mode = mode;
    this.desk.press('block', mode === 'draw');
    this.hint(words);
  }

  /** Use a click; false if it is to choose something. @param {number} x @param {number} y
   * @param {number} reach [m] */
  click(x, y, reach) {
    const { floor } = this.desk;
    if (!this.draft && !this.aimed) return false;
    this.take(floor.nearest(x, y, Math.max(this.draft ? 2 : 1, reach)));
    return true;
  }

  /** Use a node that was clicked or named; -1 for none. @param {number} node */
  take(node) {
    const place = this.desk.floor.placeAt.get(node);
    if (this.draft) {
      this.add(node);
    } else if (this.aimed && place) {
      const then = this.aimed;
      this.leave();
      then(place.place);
    }
  }

  /** Use what was typed. @param {string} said */
  named(said) {
    const { floor } = this.desk;
    const node = floor.find(meant(said, [...floor.places.keys(), ...floor.nodeOf.keys()]) ?? '');
    if (node < 0 || (this.aimed && !floor.placeAt.has(node))) note(`Unknown place: ${said}`, true);
    else this.take(node);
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
    const count = this.draft.length;
    this.hint(`${count} node${count > 1 ? 's' : ''} selected: click to extend`,
      button('Block selected', () => this.block()));
  }

  async block() {
    const { acts, floor } = this.desk;
    const nodes = (this.draft ?? []).map((node) => floor.plan.node_names[node]);
    this.leave();
    if (nodes.length) await acts.act(`Nodes blocked: ${nodes.length}`, '/ways/block', { nodes });
  }

  /** Let clicks choose again; false if they did already. */
  leave() {
    if (!this.aimed && !this.draft) return false;
    this.aimed = this.draft = null;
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
