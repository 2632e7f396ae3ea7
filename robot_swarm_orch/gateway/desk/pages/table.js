// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, refill } from '../dom.js';

/**
 * @template Row
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: Row) => string | number | null | undefined} value what is sorted by; empty values come last
 * @property {(row: Row) => Node | string | null | false} [cell] what is shown, if not the value
 * @property {(row: Row) => string} [text] what the filter searches, if not the value
 * @property {boolean} [isNumber] aligned to the right
 * @property {boolean} [isMinor] left out on a phone
 */

/**
 * @template Row
 * @typedef {object} Options
 * @property {string} caption what the rows are, in the plural: "orders"
 * @property {Column<Row>[]} columns
 * @property {(row: Row) => string} key unique for each row
 * @property {string} [empty] shown when there are no rows
 * @property {string} [sortBy] the title of a column; without it the rows keep their order
 * @property {boolean} [isDescending]
 * @property {number} [pageSize]
 * @property {(rows: Row[]) => void} [onSelect] adds check boxes; called when the selection changes
 * @property {(row: Row) => 'warn' | 'bad' | undefined | false} [state] marks a row
 * @property {Node[]} [tools] shown beside the filter
 */

const COLLATOR = new Intl.Collator(undefined, { numeric: true });

/** @param {string | number | null | undefined} value */
const isEmpty = (value) => value === null || value === undefined || value === '';

/**
 * A table with sorting, a text filter, paging and optional selection. Append `element`, then call `setRows`.
 * Cells are updated in place (see `refill`), so give them handlers by `onclick` only.
 * @template Row
 */
export class Table {
  /** @param {Options<Row>} options */
  constructor(options) {
    this.options = options;
    this.sortBy = options.sortBy ?? '';
    this.isDescending = options.isDescending ?? false;
    this.first = 0;
    /** @type {Row[]} */
    this.rows = [];
    /** The rows that pass the filter, sorted, of all pages. @type {Row[]} */
    this.matching = [];
    /** @type {Set<string>} */
    this.keys = new Set();
    const label = `Filter ${options.caption}`;
    this.filter = el('input', { type: 'search', placeholder: label, 'aria-label': label, autocomplete: 'off',
      oninput: () => this.rearrange() });
    this.body = el('div', { className: 'rows' });
    this.foot = el('div', { className: 'paging' });
    this.element = el('div', { className: 'table' },
      el('div', { className: 'toolbar' }, this.filter, ...options.tools ?? []), this.body, this.foot);
  }

  /** The selected rows; a row that the filter hides is never selected. */
  get selected() {
    return this.matching.filter((row) => this.keys.has(this.options.key(row)));
  }

  /** @param {Row[]} rows */
  setRows(rows) {
    this.rows = rows;
    this.arrange();
  }

  /** @param {string} text */
  setFilter(text) {
    this.filter.value = text;
    this.rearrange();
  }

  clearSelection() {
    this.select(this.matching, false);
  }

  /** @param {Row[]} rows @param {boolean} isOn */
  select(rows, isOn) {
    for (const row of rows) this.keys[isOn ? 'add' : 'delete'](this.options.key(row));
    this.draw();
    this.options.onSelect?.(this.selected);
  }

  rearrange() {
    this.first = 0;
    this.arrange();
  }

  arrange() {
    const { columns, key, onSelect } = this.options;
    const words = this.filter.value.toLowerCase().split(/\s+/).filter(Boolean);
    this.matching = !words.length ? this.rows : this.rows.filter((row) => {
      const text = columns.map((column) => (column.text ?? column.value)(row) ?? '').join('\n').toLowerCase();
      return words.every((word) => text.includes(word));
    });
    const value = columns.find((column) => column.title === this.sortBy)?.value;
    if (value) {
      const sign = this.isDescending ? -1 : 1;
      this.matching = this.matching.map((row) => ({ row, by: value(row) })).sort(({ by: a }, { by: b }) => {
        if (isEmpty(a) || isEmpty(b)) return Number(isEmpty(a)) - Number(isEmpty(b));
        return sign * (typeof a === 'number' && typeof b === 'number' ? a - b : COLLATOR.compare(`${a}`, `${b}`));
      }).map(({ row }) => row);
    }
    const before = this.keys.size;
    if (before) this.keys = new Set(this.selected.map(key));
    this.draw();
    if (this.keys.size !== before) onSelect?.(this.selected);
  }

  /** @param {Column<Row>} column */
  heading({ title, isNumber, isMinor }) {
    const isSorted = title === this.sortBy;
    return el('th', { scope: 'col', 'data-number': isNumber || null, 'data-minor': isMinor || null,
      'aria-sort': isSorted ? (this.isDescending ? 'descending' : 'ascending') : null }, button(title, () => {
      this.isDescending = this.sortBy === title && !this.isDescending;
      this.sortBy = title;
      this.rearrange();
    }));
  }

  /** @param {string} label @param {Row[]} rows */
  checkBox(label, rows) {
    const checked = rows.every((row) => this.keys.has(this.options.key(row)));
    return el('input', {
      type: 'checkbox', checked, 'aria-label': label, onclick: () => this.select(rows, !checked) });
  }

  draw() {
    const { caption, columns, empty, key, onSelect, pageSize = 50, state } = this.options;
    const count = this.matching.length;
    this.first = Math.min(this.first, pageSize * Math.max(0, Math.ceil(count / pageSize) - 1));
    const shown = this.matching.slice(this.first, this.first + pageSize);
    const none = this.rows.length ? `No ${caption} match the filter.` : empty ?? `No ${caption}.`;
    refill(this.body, [!count ? el('p', { className: 'empty' }, none) : el(
      'table', {}, el('caption', { className: 'unseen' }, caption),
      el('thead', {}, el('tr', {},
        onSelect && el('th', { scope: 'col', className: 'select' },
          this.checkBox(`Select all ${count}`, this.matching)),
        ...columns.map((column) => this.heading(column)))),
      el('tbody', {}, ...shown.map((row) => el('tr', { 'data-state': state?.(row) || null },
        onSelect && el('td', { className: 'select' }, this.checkBox(`Select ${key(row)}`, [row])),
        ...columns.map(({ title, value, cell, isNumber, isMinor }) => el('td', {
          'data-title': title, 'data-number': isNumber || null, 'data-minor': isMinor || null },
        (cell ?? value)(row)))))))]);
    const turn = (/** @type {string} */ text, /** @type {number} */ step) => count > pageSize && button(text, () => {
      this.first += step;
      this.draw();
    }, { disabled: this.first + step < 0 || this.first + step >= count });
    refill(this.foot, [
      count > 0 && el('span', {}, `${this.first + 1}–${this.first + shown.length} of ${count.toLocaleString()}`),
      turn('Previous', -pageSize), turn('Next', pageSize)]);
  }
}
