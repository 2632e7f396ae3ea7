// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, note, refill } from '../dom.js';
import { retrying } from '../order_ids.js';
import { ENDED } from '../orders.js';
import { counted } from '../wording.js';
import { cancelOrders, changeDeadline, changePriority, exportOrders } from './order_actions.js';
import {
  duration, lateness, orderLink, priorityLabel, routeOf, sentence, SHORT_KINDS, stateLabel,
  statePill, taskOf, when,
} from './order_labels.js';
import { Table } from './table.js';

/**
 * The table of orders, with one-click filters, bulk actions and export.
 *
 * @typedef {import('../orders.js').Order} Order
 * @typedef {{title: string, empty: string,
 *   test?: (order: Order, now: number, desk: import('../desk.js').Desk) => boolean}} Filter
 */

/** By their name in the address. @type {Record<string, Filter>} */
const FILTERS = {
  open: { title: 'Open', empty: 'No open orders. Create one with New order, or upload a spreadsheet.',
    test: () => true },
  late: { title: 'Late', empty: 'No open order is late.', test: (order, now) => lateness(order, now) > 0 },
  waiting: { title: 'Waiting', empty: 'No order is waiting.', test: (order) => order.state === 'accepted' },
  active: { title: 'In progress', empty: 'No order is in progress.', test: (order) => order.state !== 'accepted' },
  attention: { title: 'Needs a person', empty: 'No order needs a person.',
    test: (order, _, desk) => desk.attention.orders.has(order.order_id) },
  ended: { title: 'Ended', empty: 'No order has ended yet.' },
};
const ENDED_QUERY = '/orders?limit=500&order=newest&state=done&state=failed&state=cancelled';
const CLOCK_STEP_MS = 2000;

/** @param {string | null | undefined} time */
const timeOf = (time) => (time ? Date.parse(time) : null);

export class OrderList {
  /** @param {import('../desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.filter = 'open';
    this.now = desk.fleetTime;
    this.shown = '';
    /** @type {Map<string, Order>} */
    this.ended = new Map();
    this.endedNext = '';
    this.filters = el('nav', { className: 'chips', 'aria-label': 'Which orders' });
    this.bulk = el('div', { className: 'toolbar bulk' });
    this.status = el('p', { className: 'faint' });
    const exporting = (/** @type {string} */ text, /** @type {'csv' | 'xlsx'} */ type) => button(text, () => {
      const { selected, matching } = this.table;
      exportOrders(desk, selected.length ? selected : matching, type, this.filter);
    }, { title: 'Exports the selected orders, or all that match the filter' });
    /** @type {Table<Order>} */
    this.table = new Table({
      caption: 'orders', columns: this.columns(), key: (order) => order.order_id, sortBy: 'Submitted',
      isDescending: true, onSelect: (orders) => this.showSelection(orders),
      state: (order) => (lateness(order, this.now) > 0 ? 'bad' : desk.attention.orders.has(order.order_id) && 'warn'),
      tools: [this.bulk, el('div', { className: 'toolbar exports' },
        exporting('Export Excel', 'xlsx'), exporting('Export CSV', 'csv'))] });
    this.element = el('div', { className: 'order-list' }, this.filters, this.table.element, this.status);
  }

  /** @returns {import('./table.js').Column<Order>[]} */
  columns() {
    const { desk } = this;
    const { acts, incidents } = desk;
    return [
      { title: 'Order', value: (order) => order.order_id, cell: (order) => orderLink(order.order_id) },
      { title: 'Task', value: taskOf, text: (order) => `${SHORT_KINDS[order.kind ?? ''] ?? ''} ${taskOf(order)}`,
        cell: (order) => el('span', {},
          el('span', { className: 'faint' }, SHORT_KINDS[order.kind ?? '']), ' ', routeOf(order)) },
      { title: 'Load', value: (order) => order.load_id },
      { title: 'State', value: (order) => stateLabel(desk, order), cell: (order) => el('span', {},
        statePill(desk, order), ' ', incidents.button(incidents.ofOrder(order)),
        Boolean(order.wait) && button('Confirm', () => acts.confirm(order), { 'data-needs': 'operator' })) },
      { title: 'Robot', value: (order) => order.robot },
      { title: 'Priority', value: (order) => order.priority, isMinor: true,
        cell: (order) => priorityLabel(order.priority), text: (order) => priorityLabel(order.priority) },
      { title: 'Deadline', value: (order) => timeOf(order.deadline), text: () => '',
        cell: (order) => when(order.deadline, this.now) },
      { title: 'Late by', value: (order) => lateness(order, this.now) || null, text: () => '', isNumber: true,
        cell: (order) => lateness(order, this.now) > 0
          && el('b', { className: 'late' }, duration(lateness(order, this.now))) },
      { title: 'Group', value: (order) => order.group, isMinor: true },
      { title: 'Submitted', value: (order) => timeOf(order.accepted_at), text: (order) => order.client ?? '',
        cell: (order) => when(order.accepted_at, this.now), isMinor: true },
    ];
  }

  /** @param {string} filter */
  show(filter) {
    const wasLate = this.filter === 'late';
    this.filter = filter in FILTERS ? filter : 'open';
    const { table } = this;
    if (wasLate !== (this.filter === 'late')) {
      table.sortBy = wasLate ? 'Submitted' : 'Late by';
      table.isDescending = true;
    }
    table.first = 0;
    table.options.empty = FILTERS[this.filter].empty;
    if (['ended', 'attention'].includes(this.filter)) this.readEnded('');  // failed orders may need a person
    this.update();
  }

  /** @param {string} after the last order of the previous page, '' for the newest */
  async readEnded(after) {
    try {
      const told = await retrying(
        () => this.desk.link.get(`${ENDED_QUERY}${after && `&after=${encodeURIComponent(after)}`}`));
      if (!after) this.ended.clear();
      for (const order of told.orders) this.ended.set(order.order_id, order);
      this.endedNext = told.next ?? '';
    } catch (error) {
      note(`Ended orders could not be loaded. ${sentence(error)}`, true);
    }
    this.shown = '';
    this.update();
  }

  update() {
    const { attention, orders, fleetTime: now } = this.desk;
    const key = String([this.filter, orders.changes, orders.isComplete, attention.changes,
      Math.floor(now / CLOCK_STEP_MS)]);
    if (key === this.shown) return;
    this.shown = key;
    this.now = now;
    const open = [...orders.live.values()];
    const needy = attention.orders.size + attention.unnamedOrders;
    let rows = open;
    refill(this.filters, Object.entries(FILTERS).map(([name, { title, test }]) => {
      const passing = test && open.filter((order) => test(order, now, this.desk));
      if (passing && name === this.filter) rows = passing;
      const count = name === 'attention' ? needy : passing?.length;
      return el('a', { href: `#/orders/~${name}`, 'aria-current': name === this.filter ? 'true' : null,
        'data-state': count ? { late: 'bad', attention: 'warn' }[name] : null },
      title, passing && ' ', passing && el('b', {}, count?.toLocaleString()));
    }));
    if (['ended', 'attention'].includes(this.filter)) {
      for (const order of orders.ended) if (!this.ended.has(order.order_id)) this.ended.set(order.order_id, order);
      rows = this.filter === 'ended' ? [...this.ended.values()]
        : [...rows, ...[...this.ended.values()].filter((order) => attention.orders.has(order.order_id))];
    }
    this.table.setRows(rows);
    refill(this.status, this.filter === 'ended' ? [
      Boolean(this.endedNext) && button('Load older orders', () => this.readEnded(this.endedNext))]
      : [!orders.isComplete && el('span', {}, 'Loading orders: the list may be incomplete …'),
        this.filter === 'attention' && needy > rows.length && el('span', {},
          `${needy - rows.length} more are not shown. The list beside the map groups them by cause.`)]);
  }

  /** @param {Order[]} selected */
  showSelection(selected) {
    const action = (/** @type {string} */ text, /** @type {typeof cancelOrders} */ act) => button(text, async () => {
      const open = this.table.selected.filter((order) => !ENDED.has(order.state));
      if (open.length && await act(this.desk, open)) this.table.clearSelection();
    }, { 'data-needs': 'operator' });
    refill(this.bulk, !selected.length ? [] : [el('b', {}, `${counted(selected.length, 'order')} selected`),
      ...this.filter === 'ended' ? [] : [
        action('Priority …', changePriority), action('Deadline …', changeDeadline), action('Cancel …', cancelOrders)]]);
  }
}
