// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el } from './dom.js';

/** A field for a place, or for a point of a lane. It shows such a point by the nearest place, and keeps its node. */
export class SpotField {
  /** @param {import('./floor.js').Floor} floor @param {string} [name] of a place or node */
  constructor(floor, name = '') {
    this.floor = floor;
    this.input = el('input', { list: 'known', autocomplete: 'off', spellcheck: false, maxLength: 128 });
    this.given = { name: '', shown: '' };
    this.name = name;
  }

  /** The name that the fleet knows, or what was typed. */
  get name() {
    return this.input.value === this.given.shown ? this.given.name : this.input.value.trim();
  }

  set name(name) {
    const node = this.floor.places.has(name) ? -1 : this.floor.find(name);
    this.given = { name, shown: node < 0 ? name : this.floor.describe(node, { isTitle: true }) };
    this.input.value = this.given.shown;
  }
}
