// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, el, field, meant, note, pair, select, useStyle } from '../dom.js';
import { choosePlace } from '../storage.js';
import { Refused } from '../link.js';
import { isUncertain, retrying, shortId, Submission } from '../order_ids.js';
import {
  Field, filled, Invalid, listOf, numberIn, PriorityFields, showFirstError, textInput,
} from './order_fields.js';
import { NORMAL, sentence, when } from './order_labels.js';
import { Places, Step } from './order_step.js';
import { Timing } from './order_timing.js';

/**
 * The form for a new order, template or schedule: a side panel, so that clicks on the map can fill it.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('./order_labels.js').Body} Body
 * @typedef {{name: string, order: Body, due_in_s: number | null, saved_by: string}} Template
 * @typedef {{template?: string, replaces?: string, isPaused?: boolean}} Purpose  `template`: the name of the one that
 *   is edited, '' for a new one; `replaces`: the schedule that ends when the new one is accepted; `isPaused`: that
 *   schedule is paused, and so is the new one
 */

const LEGS_MAX = 32;
const NAME = /^[^/\\%]*$/;

/** Has the event `change` when a form has saved a template or schedule. */
export const saved = new EventTarget();

class OrderForm {
  /** @param {Desk} desk @param {Places} places @param {Template[]} templates @param {Purpose} purpose */
  constructor(desk, places, templates, purpose) {
    this.desk = desk;
    this.places = places;
    this.templates = templates;
    this.purpose = purpose;
    this.isTemplate = purpose.template !== undefined;
    this.opener = document.activeElement;
    this.submission = new Submission(desk.link);
    this.step = new Step(places, false);
    /** @type {Step[]} */
    this.legs = [];
    this.timing = new Timing(desk);
    this.priority = new PriorityFields();
    /** The field that the next click on the map fills. @type {Field | undefined} */
    this.target = undefined;
    this.fields = this.commonFields();
    this.title = el('h2', { id: 'order-form-title' });
    this.legList = el('div');
    this.addLeg = button('Add a step', () => {
      this.appendLeg({}).fields.kind.input.focus();
      this.arrange();
    });
    this.sequence = el('div', { className: 'steps' }, this.legList, this.addLeg);
    this.more = el('details', {}, el('summary', {}, 'More: confirmation, group, parameters'), this.step.more,
      ...Object.values(this.fields).filter((one) => one !== this.fields.robot).map((one) => one.element));
    this.error = el('p', { className: 'error', role: 'alert' });
    this.submit = el('button', { type: 'submit', className: 'main', 'data-needs': 'operator' });
    this.form = this.build();
  }

  /** The fields that all kinds have, by their names in POST /orders. @returns {Record<string, Field>} */
  commonFields() {
    const robots = Object.keys(this.desk.view?.robots ?? {}).sort();
    const checked = (/** @type {RegExp} */ pattern, /** @type {string} */ rule) => (/** @type {string} */ text) => {
      if (text && !pattern.test(text)) throw new Invalid(rule);
      return text;
    };
    return {
      robot: new Field('Robot', select([['', 'Any robot'],
        ...robots.map((name) => /** @type {[string, string]} */ ([name, name]))])),
      group: new Field('Group', textInput({ maxLength: 64, placeholder: 'wave 7' }),
        { parse: checked(NAME, 'Leave out / \\ and %.') }),
      after: new Field('Only after these orders', textInput(), { hint: 'Order ids, separated by semicolons.',
        parse: (text) => listOf(text).map((id) => (/^\d+$/.test(id) ? id
          : meant(id, [...this.desk.orders.live.keys()].filter((one) => one.length === id.length)) ?? id)) }),
      load_mass_kg: new Field('Mass of the load (kg)', el('input', { type: 'number', min: 0, step: 'any' }),
        { parse: numberIn(0, 100_000, true) }),
      tools: new Field('Tools that the robot needs', textInput(), { hint: 'Separated by semicolons.', parse: listOf }),
      order_id: new Field('Your own order id', textInput({ maxLength: 56, placeholder: 'automatic' }),
        { parse: checked(/^[A-Za-z0-9][\w.-]*$/, 'Use A to Z, digits, _ . and - only.') }),
    };
  }

  build() {
    const { templates, timing } = this;
    const template = new Field('Start from a template', select([['', 'None'],
      ...templates.map(({ name }) => /** @type {[string, string]} */ ([name, name]))]));
    template.element.hidden = !templates.length || this.isTemplate || Boolean(this.purpose.replaces);
    template.input.addEventListener('change', () => {
      const chosen = templates.find(({ name }) => name === template.input.value);
      this.set({ ...chosen?.order, due_in_s: chosen?.due_in_s, ...timing.mode === 'repeat' && { repeat: '' } });
    });
    timing.start.element.hidden = this.isTemplate;
    const form = el('form', { id: 'order-form', noValidate: true, 'aria-labelledby': this.title.id },
      el('div', { className: 'head' }, this.title, button('×', () => this.close(), { 'aria-label': 'Close the form' })),
      el('div', { className: 'body' }, template.element, this.step.element,
        el('p', { className: 'map-tip' }, el('a', { href: '#/' }, 'Pick places on the map')), this.sequence,
        pair(this.priority.element, this.fields.robot.element), timing.element, this.more),
      el('div', { className: 'foot' }, this.error, this.submit,
        !this.isTemplate && button('Save as template', () => this.saveTemplate(), { 'data-needs': 'operator' })),
      ...this.places.lists);
    form.addEventListener('change', () => this.arrange());
    form.addEventListener('focusin', ({ target }) => {
      const focused = this.placeFields.find((one) => one.input === target);
      if (focused) this.aim(focused);
    });
    form.addEventListener('keydown', (event) => event.key === 'Escape' && this.close());
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      if (this.isTemplate) this.saveTemplate();
      else this.send();
    });
    return form;
  }

  get steps() {
    return this.step.kind === 'sequence' ? this.legs : [this.step];
  }

  get placeFields() {
    return this.steps.flatMap((step) => step.placeFields);
  }

  /** @param {Body} preset */
  open(preset) {
    this.set(preset);
    const { floor } = this.desk;
    this.desk.showSide({ element: this.form, pickAt: (x, y, reach) => {
      const node = floor.nearest(x, y, reach);
      if (floor.placeAt.has(node)) choosePlace(this.desk, node, (place) => this.pick(place));
    } });
    // On a touch screen, focus in a text field would cover the map with the keyboard.
    const first = this.target && !this.target.input.value && matchMedia('(pointer: fine)').matches;
    (first && this.target ? this.target : this.step.fields.kind).input.focus();
  }

  close() {
    if (!this.form.isConnected) return;
    const hadFocus = this.form.contains(document.activeElement);
    this.desk.showSide(null);
    if (hadFocus && this.opener instanceof HTMLElement) this.opener.focus();
  }

  /** @param {Body} order */
  set(order) {
    const { fields } = this;
    this.step.set(order);
    this.legs = [];
    this.legList.replaceChildren();
    for (const leg of order.legs ?? []) this.appendLeg(leg);
    this.priority.set(order.priority ?? NORMAL);
    this.timing.set(order);
    if (order.robot && !(order.robot in (this.desk.view?.robots ?? {}))) {  // never fall back to "any robot"
      fields.robot.input.append(el('option', { value: order.robot }, order.robot));
    }
    for (const [name, one] of Object.entries(fields)) one.set(order[name]?.join?.('; ') ?? (order[name] || ''));
    this.more.open = Boolean(order.confirm || order.group || order.alternates?.length);
    this.target = undefined;
    this.arrange();
    if (this.timing.mode === 'repeat') this.timing.occurrences();
  }

  /** @param {Body} leg */
  appendLeg(leg) {
    const step = new Step(this.places, true);
    step.set(leg);
    const box = el('fieldset', {}, el('legend'), step.element,
      el('details', { open: Boolean(leg.confirm) }, el('summary', {}, 'More'), step.more),
      button('Remove this step', () => {
        this.legs.splice(this.legs.indexOf(step), 1);
        box.remove();
        this.arrange();
        this.addLeg.focus();
      }, { className: 'link' }));
    this.legs.push(step);
    this.legList.append(box);
    return step;
  }

  /** Show the fields that belong to what is chosen. */
  arrange() {
    const isSchedule = this.timing.mode === 'repeat';
    this.sequence.hidden = this.step.kind !== 'sequence';
    if (!this.sequence.hidden && !this.legs.length) this.appendLeg({});
    this.legList.querySelectorAll('legend').forEach((legend, index) => { legend.textContent = `Step ${index + 1}`; });
    this.addLeg.disabled = this.legs.length >= LEGS_MAX;
    this.fields.load_mass_kg.element.hidden = !this.steps.some((step) => step.kind === 'move');
    for (const one of [this.fields.after, this.fields.order_id]) one.element.hidden = isSchedule || this.isTemplate;
    const noun = this.isTemplate ? 'template' : isSchedule ? 'schedule' : 'order';
    const isEdit = Boolean(this.purpose.template || this.purpose.replaces);
    this.title.textContent = `${isEdit ? 'Edit' : 'New'} ${noun}`;
    this.submit.textContent = `${isEdit || this.isTemplate ? 'Save' : 'Create'} ${noun}`;
    if (!this.target || !this.placeFields.includes(this.target)) this.aim(this.firstEmpty() ?? this.placeFields[0]);
  }

  firstEmpty() {
    return this.placeFields.find((one) => !one.input.value && !one.element.closest('details'));
  }

  /** @param {Field | undefined} target */
  aim(target) {
    this.target = target;
    for (const one of this.placeFields) {
      one.element.classList.toggle('target', one === target);
      one.input.setAttribute('placeholder', one === target ? 'Type a place, or click it on the map' : '');
    }
  }

  /** A place was clicked on the map. @param {string} place */
  pick(place) {
    const { target } = this;
    const step = this.steps.find((one) => target && one.placeFields.includes(target));
    if (!target || !step) return;
    if (step.fill(target, place) && !step.isList(target)) this.aim(this.firstEmpty() ?? target);
    target.element.scrollIntoView({ block: 'nearest' });
  }

  /** Validate the fields of everything but the timing. @param {boolean} isDraft @returns {Body} */
  read(isDraft) {
    this.error.textContent = '';
    for (const step of this.steps) step.isDraft = isDraft;
    return filled({
      ...this.step.read(), priority: this.priority.read(),
      legs: this.sequence.hidden ? [] : this.legs.map((leg) => leg.read()),
      ...Object.fromEntries(Object.entries(this.fields).map(([name, one]) => [name, one.read()])) });
  }

  /** Show what the gateway rejects next to its field, if it names one. @param {unknown} error */
  reject(error) {
    if (!(error instanceof Refused)) throw error;
    const errors = error.kind === 'key-reused' ? [{ where: 'order_id', detail: 'Another order has this id.' }]
      : error.problem.errors?.length ? error.problem.errors : [{ where: '', detail: error.message }];
    for (const { where, detail, operator_detail: short } of errors) {
      const [, leg, member, part] = /^(?:body\/?)?(?:order\/)?(?:legs\/(\d+)\/?)?(\w*)\/?(\w*)/.exec(where) ?? [];
      const { fields } = this.legs[Number(leg)] ?? this.step;
      const found = fields[`${member}/${part}`] ?? fields[member] ?? this.fields[member] ?? this.timing.fieldOf(member);
      const message = sentence(short ?? detail);
      if (found?.isShown) found.fail(message);
      else this.error.textContent = leg ? `Step ${Number(leg) + 1}: ${message}` : message;
    }
    showFirstError(this.form);
  }

  async send() {
    if (this.submit.disabled) return;
    this.submit.disabled = true;
    try {
      const order = { ...this.read(false), ...await this.timing.read() };
      if (!showFirstError(this.form)) await this.place(order);
    } catch (error) {
      this.reject(error);
      if (isUncertain(error)) {
        this.error.textContent = 'The fleet did not answer. Try again: the order will not be created twice.';
      }
    } finally {
      this.submit.disabled = false;
    }
  }

  /** @param {Body} order */
  async place(order) {
    const { link } = this.desk;
    const { replaces } = this.purpose;
    // The fleet names each occurrence of a schedule by its time in UTC; so is the first one named.
    const name = order.repeat && (this.timing.name.read() || order.kind);
    const { order_id: id, isEarlier } = await this.submission.send(order, name
      ? () => `${shortId(name)}.${order.not_before.replace(/[-:]/g, '').slice(0, 13)}` : undefined);
    this.close();
    if (isEarlier) note(`Order ${id} was already accepted at your first attempt. Later edits are not in it.`, true);
    else note(name ? `Schedule saved. First order: ${when(order.not_before)}` : `Order ${id} accepted`);
    if (name && this.purpose.isPaused) {
      await retrying(() => link.call('POST', `/orders/${encodeURIComponent(id)}/pause_schedule`)).catch(
        () => note('The changed schedule is not paused: pause it in the list.', true));
    }
    if (replaces) {
      await retrying(() => link.call('DELETE', `/schedules/${encodeURIComponent(replaces)}`)).catch((error) => {
        if (error.kind !== 'not-found') note(`The old schedule ${replaces} is still active: end it in the list.`, true);
      });
    }
    saved.dispatchEvent(new Event('change'));
  }

  async saveTemplate() {
    const order = { ...this.read(true), order_id: undefined, after: undefined };
    const { deadline } = this.timing;
    if (deadline.time.isShown) deadline.time.fail('For a template, choose a deadline “within” a time.');
    if (showFirstError(this.form)) return;
    const given = await ask('Save as template', [field('Name of the template', {
      name: 'name', required: true, maxLength: 64, value: this.purpose.template ?? '', autocomplete: 'off',
      pattern: '(?=.*[^ .])[^\\/\\\\%]+', title: 'Any text without / \\ and %' })], 'Save');
    const name = given?.name.trim();
    if (!name) return;
    if (name !== this.purpose.template && this.templates.some((one) => one.name === name)
      && !await ask(`Replace “${name}”?`, [el('p', {}, 'A template of this name exists.')], 'Replace')) return;
    try {
      await this.desk.link.call('PUT', `/order-templates/${encodeURIComponent(name)}`,
        { order, due_in_s: deadline.withinS });
    } catch (error) {
      this.reject(error);
      return;
    }
    note(`Template “${name}” saved`);
    saved.dispatchEvent(new Event('change'));
    if (this.isTemplate) this.close();
  }
}

/** Open the form. @param {Desk} desk
 * @param {Body} [preset] members of POST /orders to start from, and `due_in_s` @param {Purpose} [purpose] */
export async function openOrderForm(desk, preset = {}, purpose = {}) {
  useStyle(new URL('orders.css', import.meta.url));
  const [groups, templates] = await Promise.all(
    ['/place-groups', '/order-templates'].map((path) => desk.link.get(path).catch(() => null)));
  const form = new OrderForm(
    desk, new Places(desk.floor, groups?.place_groups ?? {}), templates?.templates ?? [], purpose);
  form.open(preset);
}
