// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, download, el, note, refill, select } from '../dom.js';
import { Refused } from '../link.js';
import { retrying, shortId } from '../order_ids.js';
import { counted } from '../wording.js';
import { Field, textInput } from './order_fields.js';
import { orderLink, priorityLabel, ruleLabel, sentence, taskOf, TIME_ZONE, when } from './order_labels.js';
import { Table } from './table.js';

/**
 * Upload of a spreadsheet: a preview with the errors of each row, then submission.
 *
 * Each row has an order id, its own or one made of the file name and row, so uploading a file again is safe.
 *
 * @typedef {{row: number, errors: {column: string, detail: string}[], content?: string,
 *   order?: import('./order_labels.js').Body, outcome?: 'earlier' | 'submitted', isKnown?: boolean}} Row
 * @typedef {{rows: Row[], operator_notes: string[], has_ids: boolean}} Preview
 */

const AT_ONCE = 200;
const IDS = 'swarm-upload-ids ';  // and a file name: how its ids begin since it was declared a new list
const OUTCOMES = { earlier: 'Already submitted', submitted: 'Submitted' };

/** @param {Row} row */
const isReady = (row) => !row.errors.length && !row.outcome;

/** @param {Row} row */
const errorsOf = (row) => row.errors.map(
  ({ column, detail }) => (column ? `${sentence(`${column} `).trim()}: ${detail}` : sentence(detail)));

/** @param {Row} row */
const result = (row) => errorsOf(row).join(' ') || (row.outcome ? OUTCOMES[row.outcome] : 'Ready');

/** Add what depends on the orders that the fleet has already.
 * @param {Row[]} rows @param {Map<string, {state: string, content: string | null}>} known @param {number} now [ms] */
function compare(rows, known, now) {
  const above = new Set();
  for (const row of rows) {
    if (!row.order) continue;
    const { order_id: id, deadline, after = [] } = row.order;
    const fail = (/** @type {string} */ column, /** @type {string} */ detail) => row.errors.push({ column, detail });
    const existing = known.get(id);
    row.isKnown = Boolean(existing);
    if (existing && [null, row.content].includes(existing.content)) {
      row.outcome = 'earlier';
      row.errors = [];
    } else if (existing) {
      fail('order', `a different order with the id ${id} was submitted earlier`);
    } else {
      if (Date.parse(deadline) <= now) fail('deadline', 'is in the past');
      for (const other of after.filter((/** @type {string} */ one) => !above.has(one))) {
        const state = known.get(other)?.state;
        if (!state) fail('after', `order ${other} is neither in a valid row above nor known`);
        else if (['failed', 'cancelled'].includes(state)) fail('after', `order ${other} is ${state}`);
      }
    }
    if (!row.errors.length) above.add(id);
  }
}

export class Upload {
  /** @param {import('../desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {File | null} */
    this.file = null;
    /** @type {Preview | null} */
    this.preview = null;
    this.reads = 0;
    this.isSending = false;
    this.options = {
      dates: new Field('Date format', select([['', 'Detect'], ['dmy', 'Day first: 31/12'],
        ['mdy', 'Month first: 12/31']])),
      sheet: new Field('Sheet', textInput({ placeholder: 'Detect', maxLength: 128 })),
      encoding: new Field('CSV encoding', select([['', 'Detect'], ['utf-8', 'UTF-8'], ['cp1252', 'Western European'],
        ['cp1250', 'Central European'], ['cp1251', 'Cyrillic']])) };
    this.input = el('input', { type: 'file', accept: '.csv,.tsv,.txt,.xlsx', hidden: true,
      onchange: () => this.choose(this.input.files?.[0]) });
    this.message = el('div', { className: 'upload-result', role: 'status' });
    /** @type {Table<Row>} */
    this.table = new Table({
      caption: 'rows', key: (row) => String(row.row), state: (row) => row.errors.length > 0 && 'bad',
      columns: this.columns() });
    this.table.element.hidden = true;
    this.element = el('div', {}, this.dropZone(), this.message, this.table.element);
  }

  dropZone() {
    const example = (/** @type {string} */ text, /** @type {string} */ type) => button(text, () => this.desk.link.send(
      'GET', `/order-sheets/example?file_type=${type}`).then(
      async (response) => download(`orders.${type}`, await response.blob()),
      (error) => note(sentence(error), true)), { className: 'link' });
    return el('div', { className: 'sheet drop-zone',
      ondragover: (/** @type {DragEvent} */ event) => event.preventDefault(),
      ondrop: (/** @type {DragEvent} */ event) => {
        event.preventDefault();
        this.choose(event.dataTransfer?.files[0]);
      } },
    el('p', {}, button('Choose a file …', () => this.input.click(), { className: 'main', 'data-needs': 'operator' }),
      ' or drop an Excel or CSV file here. You see a preview before anything is submitted.', this.input),
    el('p', { className: 'faint' }, 'One order per row, with the columns From and To. Load, Priority, Deadline, Group '
      + `and Order are optional. Times are read as ${TIME_ZONE}, such as 2030-01-31 14:00.`),
    el('p', {}, example('Download an Excel template', 'xlsx'), ' · ', example('Download a CSV template', 'csv')),
    el('details', { onchange: () => this.read() }, el('summary', {}, 'File options'),
      el('div', { className: 'toolbar' }, ...Object.values(this.options).map((field) => field.element))));
  }

  /** @returns {import('./table.js').Column<Row>[]} */
  columns() {
    return [
      { title: 'Row', value: (row) => row.row },
      { title: 'Check', value: result, cell: (row) => (row.errors.length
        ? el('span', {}, ...errorsOf(row).map((text) => el('span', { className: 'error' }, text)))
        : el('span', { className: 'pill', 'data-state': row.outcome === 'earlier' ? null : 'good' }, result(row))) },
      { title: 'Order', value: (row) => row.order?.order_id,
        cell: ({ order, outcome }) => (outcome ? orderLink(order?.order_id) : order?.order_id) },
      { title: 'Task', value: ({ order }) => order && taskOf(order) },
      { title: 'Load', value: ({ order }) => order?.load_id },
      { title: 'Priority', value: ({ order }) => order && priorityLabel(order.priority), isMinor: true },
      { title: 'Deadline', value: ({ order }) => order?.deadline, cell: ({ order }) => when(order?.deadline) },
      { title: 'Other', isMinor: true, value: ({ order }) => order && [
        order.group, order.robot, order.load_mass_kg && `${order.load_mass_kg} kg`,
        order.not_before && `not before ${when(order.not_before)}`,
        order.appointment && `arrive ${when(order.appointment)}`, order.after && `after ${order.after.join(', ')}`,
        order.repeat && ruleLabel(order.repeat), order.confirm && 'with confirmation'].filter(Boolean).join(' · ') },
    ];
  }

  /** @param {File | undefined} file */
  choose(file) {
    if (!file) return;
    this.file = file;
    this.input.value = '';  // so that the same file can be chosen again once it is corrected
    this.read();
  }

  async read() {
    const { file, desk: { link } } = this;
    if (!file || this.isSending) return;
    const turn = this.reads += 1;
    this.preview = null;
    this.table.element.hidden = true;
    refill(this.message, [el('p', {}, `Checking ${file.name} …`)]);
    const query = new URLSearchParams([
      ['name', file.name.slice(-128)], ['time_zone', TIME_ZONE], ['ids', localStorage.getItem(IDS + file.name)],
      ...Object.entries(this.options).map(([name, field]) => [name, field.read()])].filter(([, value]) => value));
    try {
      const data = new Blob([await file.arrayBuffer()]);
      /** @type {Preview} */
      const preview = await link.call('POST', `/order-sheets/preview?${query}`, data);
      const ids = [...new Set(preview.rows.filter((row) => row.content).flatMap(
        ({ order }) => [order?.order_id, ...order?.after ?? []]))];
      const { orders } = await retrying(() => link.call('POST', '/order-sheets/known', { order_ids: ids }));
      if (turn !== this.reads) return;
      compare(preview.rows, new Map(orders.map((/** @type {any} */ one) => [one.order_id, one])), this.desk.fleetTime);
      this.preview = preview;
      this.table.setFilter('');
      this.draw();
    } catch (error) {
      if (turn !== this.reads) return;
      const why = error instanceof DOMException ? 'The file has changed or cannot be read. Choose it again.'
        : error instanceof Refused && error.kind === 'too-large' ? `${file.name} is too large (${
          error.problem.size_max ? `the limit is ${error.problem.size_max} bytes` : error.message}). Split it.`
          : sentence(error);
      refill(this.message, [el('p', { className: 'error' }, `Nothing was submitted. ${why}`)]);
    }
  }

  /** @param {string} [failure] */
  draw(failure = '') {
    if (!this.preview) return;
    const { rows, operator_notes: notes, has_ids: hasIds } = this.preview;
    const wrong = rows.filter((row) => row.errors.length);
    const ready = rows.filter(isReady).length;
    const [earlier, submitted] = Object.keys(OUTCOMES).map((its) => rows.filter((row) => row.outcome === its).length);
    const summary = [
      submitted && `${counted(submitted, 'order')} submitted`, ready && `${counted(ready, 'order')} ready`,
      earlier && `${earlier.toLocaleString()} already submitted`,
      wrong.length && `${counted(wrong.length, 'row')} with errors`];
    const mayRenumber = !hasIds && !submitted && rows.some((row) => row.isKnown);
    refill(this.message, [
      el('div', { className: 'toolbar' }, el('h3', {}, `${this.file?.name}: ${summary.filter(Boolean).join(', ')}`),
        ready > 0 && button(this.isSending ? 'Submitting …'
          : `Submit ${wrong.length ? 'only the ' : ''}${counted(ready, wrong.length ? 'valid order' : 'order')}`,
        () => this.send(),
        { className: wrong.length ? '' : 'main', disabled: this.isSending, 'data-needs': 'operator' }),
        submitted > 0 && el('a', { href: '#/orders' }, 'Show all orders')),
      Boolean(failure) && el('p', { className: 'error' }, failure),
      wrong.length > 0 && el('p', {}, 'Correct the marked rows in your file and choose it again. Keep its name and '
        + 'the row numbers: then no order is created twice.'),
      mayRenumber && el('p', {}, 'A file of this name was submitted before. ', button('This is a new list', () => {
        localStorage.setItem(IDS + this.file?.name, shortId('list'));
        this.read();
      }), ' gives all its rows new order ids.'),
      ...notes.map((text) => el('p', { className: 'faint' }, sentence(text)))]);
    this.table.element.hidden = false;
    this.table.setRows([...wrong, ...rows.filter((row) => !row.errors.length)]);
  }

  async send() {
    if (!this.preview || this.isSending) return;
    const rows = this.preview.rows.filter(isReady);
    let failure = '';
    this.isSending = true;
    try {
      for (let start = 0; start < rows.length && !failure; start += AT_ONCE) {
        this.draw();
        failure = await this.sendBatch(rows.slice(start, start + AT_ONCE));
      }
    } catch (error) {
      failure = `${sentence(error)} Submit again: no order is created twice.`;
    }
    this.isSending = false;
    this.draw(failure);
  }

  /** Returns why no more can be submitted now, '' if more can. @param {Row[]} rows */
  async sendBatch(rows) {
    const told = await retrying(
      () => this.desk.link.call('POST', '/orders', { orders: rows.map((row) => row.order) }));
    let failure = '';
    rows.forEach((row, index) => {
      const { problem } = told.orders[index];
      if (!problem) row.outcome = 'submitted';
      else if ([429, 503].includes(problem.status)) failure = `${sentence(problem.detail)}. Submit the rest later.`;
      else row.errors.push({ column: '', detail: problem.detail });
    });
    return failure;
  }
}
