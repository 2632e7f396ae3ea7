// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, refill } from '../dom.js';
import { gridsOf, gridView } from '../storage.js';

const PAGE_SIZE = 12;

/** The racks and deep lanes of the stock page, a few at a time, with a filter that marks what it finds. */
export class StockGrids {
  /** @param {import('../desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.grids = gridsOf(desk.floor);
    this.first = 0;
    const label = 'Filter racks and lanes';
    this.filter = el('input', { type: 'search', placeholder: 'Load, place or lane', 'aria-label': label,
      autocomplete: 'off', oninput: () => this.draw(0) });
    this.body = el('div', { className: 'grids' });
    this.foot = el('div', { className: 'paging' });
    this.element = el('div', { className: 'sheet' },
      el('div', { className: 'toolbar' }, this.filter), this.body, this.foot);
  }

  draw(first = this.first) {
    const { desk, grids } = this;
    const { occupied } = desk.stock;
    const sought = this.filter.value.trim().toLowerCase();
    const isMatch = (/** @type {string | undefined} */ place) => Boolean(
      sought && place && `${place}\n${occupied?.get(place) ?? ''}`.toLowerCase().includes(sought));
    const found = grids.filter(
      ({ title, rows }) => title.toLowerCase().includes(sought) || rows.some(({ places }) => places.some(isMatch)));
    this.first = first < found.length ? first : 0;
    const shown = found.slice(this.first, this.first + PAGE_SIZE);
    refill(this.body, shown.length ? shown.map((grid) => gridView(desk, grid, occupied, isMatch))
      : [el('p', { className: 'empty' }, 'No rack or lane matches. The list also has the other places and loads.')]);
    const turn = (/** @type {string} */ text, /** @type {number} */ to) => button(
      text, () => this.draw(to), { disabled: to < 0 || to >= found.length });
    refill(this.foot, found.length <= PAGE_SIZE ? [] : [
      el('span', {}, `${this.first + 1}–${this.first + shown.length} of ${found.length.toLocaleString()}`),
      turn('Previous', this.first - PAGE_SIZE), turn('Next', this.first + PAGE_SIZE)]);
  }
}
