// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { command } from '../card_parts.js';
import { ask, el } from '../dom.js';
import { reusable } from './order_detail.js';
import { openOrderForm } from './order_form.js';
import { duration, orderLink, priorityLabel, ruleLabel, sentence, taskOf, when } from './order_labels.js';
import { Table } from './table.js';

/**
 * The lists of schedules and templates.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('./order_form.js').Template} Template
 * @typedef {{schedule: string, is_paused: boolean, order: import('./order_labels.js').Body}} Schedule
 */

/** @param {number | null | undefined} seconds */
const within = (seconds) => (seconds ? `within ${duration(seconds)}` : '');

/** @param {Schedule} schedule */
function dueInS({ order }) {
  const start = order.not_before ?? order.appointment;
  const seconds = Math.round((Date.parse(order.deadline) - Date.parse(start)) / 1000);
  return seconds > 0 ? seconds : undefined;
}

/** @param {...Node} buttons */
const actions = (...buttons) => el('span', { className: 'toolbar' }, ...buttons);

export class Schedules {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.readAt = 0;
    this.status = el('p', { className: 'faint', role: 'status' });
    /** @type {Table<Schedule>} */
    this.table = new Table({
      caption: 'schedules', key: ({ order }) => order.order_id, sortBy: 'Next order',
      empty: 'No schedules. A schedule creates an order on set days and times.',
      tools: [command('New schedule', () => openOrderForm(desk, { repeat: '' }))],
      columns: [
        { title: 'Schedule', value: (one) => one.schedule,
          cell: (one) => Object.assign(orderLink(one.order.order_id), { textContent: one.schedule }) },
        { title: 'Task', value: ({ order }) => taskOf(order) },
        { title: 'Repeats', value: ({ order }) => ruleLabel(order.repeat) },
        { title: 'Next order', value: ({ order }) => order.not_before ?? order.appointment,
          cell: (one) => (one.is_paused ? 'Paused' : when(one.order.not_before ?? one.order.appointment)) },
        { title: 'Deadline', value: dueInS, cell: (one) => within(dueInS(one)), isMinor: true },
        { title: 'Actions', value: () => '', cell: (one) => actions(
          // The form has no repeating appointments, and would turn one into a start time.
          ...one.order.appointment ? [] : [command('Edit', () => this.edit(one))],
          command(one.is_paused ? 'Resume' : 'Pause', () => this.setPaused(one, !one.is_paused)),
          command('End …', () => this.end(one))) }] });
    this.element = el('div', {}, this.table.element, this.status);
  }

  async show() {
    this.readAt = Infinity;
    try {
      const told = await this.desk.link.get('/schedules');
      this.table.setRows(told.schedules);
      this.status.textContent = told.is_complete ? ''
        : 'Many orders are waiting, so a schedule that another system created may appear only after its first order.';
    } catch (error) {
      this.status.textContent = `The schedules could not be loaded. ${sentence(error)}`;
    }
    this.readAt = performance.now();
  }

  /** Read the list again when an order of it has started or was cancelled; reading it is costly. */
  update() {
    const { live } = this.desk.orders;
    if (performance.now() - this.readAt > 5000
      && this.table.rows.some(({ order }) => live.get(order.order_id)?.state !== 'accepted')) this.show();
  }

  /** @param {Schedule} one */
  edit(one) {
    openOrderForm(this.desk, { ...reusable(one.order), repeat: one.order.repeat, due_in_s: dueInS(one),
      schedule_name: one.schedule.replace(/-[2-9A-Z]{6}$/, '').replaceAll('.', '-').slice(0, 21) },
    { replaces: one.schedule, isPaused: one.is_paused });
  }

  /** @param {Schedule} one @param {boolean} isPaused */
  async setPaused({ schedule }, isPaused) {
    await this.desk.acts.act(isPaused ? 'Schedule paused: its orders are skipped' : 'Schedule resumed',
      `/orders/${encodeURIComponent(schedule)}/${isPaused ? 'pause' : 'resume'}_schedule`);
    this.show();
  }

  /** @param {Schedule} one */
  async end({ schedule }) {
    if (!await ask(`End the schedule ${schedule}?`, [
      el('p', {}, 'It creates no further orders. Orders that are already due continue.')],
    'End the schedule', { isDanger: true })) return;
    await this.desk.acts.act('Schedule ended', `/schedules/${encodeURIComponent(schedule)}`, undefined, 'DELETE');
    this.show();
  }
}

export class Templates {
  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.status = el('p', { className: 'faint', role: 'status' });
    const open = (/** @type {Template} */ one, more = {}, purpose = {}) => () => openOrderForm(
      desk, { ...one.order, due_in_s: one.due_in_s, ...more }, purpose);
    /** @type {Table<Template>} */
    this.table = new Table({
      caption: 'templates', key: (one) => one.name,
      empty: 'No templates. A template fills the order form with an order that you need often.',
      tools: [command('New template', () => openOrderForm(desk, {}, { template: '' }))],
      columns: [
        { title: 'Template', value: (one) => one.name },
        { title: 'Task', value: (one) => taskOf(one.order) },
        { title: 'Priority', value: (one) => priorityLabel(one.order.priority ?? 100), isMinor: true },
        { title: 'Deadline', value: (one) => one.due_in_s, cell: (one) => within(one.due_in_s), isMinor: true },
        { title: 'Saved by', value: (one) => one.saved_by, isMinor: true },
        { title: 'Actions', value: () => '', cell: (one) => actions(
          command('Use', open(one)), command('Schedule', open(one, { repeat: '' })),
          command('Edit', open(one, {}, { template: one.name })),
          command('Delete …', () => this.remove(one))) }] });
    this.element = el('div', {}, this.table.element, this.status);
  }

  async show() {
    try {
      this.table.setRows((await this.desk.link.get('/order-templates')).templates);
      this.status.textContent = '';
    } catch (error) {
      this.status.textContent = `The templates could not be loaded. ${sentence(error)}`;
    }
  }

  /** @param {Template} template */
  async remove({ name }) {
    if (!await ask(`Delete the template “${name}”?`, [
      el('p', {}, 'Orders and schedules that were created from it are not affected.')],
    'Delete', { isDanger: true })) return;
    await this.desk.acts.act('Template deleted', `/order-templates/${encodeURIComponent(name)}`, undefined, 'DELETE');
    this.show();
  }
}
