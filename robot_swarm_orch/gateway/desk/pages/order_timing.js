// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, select } from '../dom.js';
import { localText } from '../wording.js';
import { Field, filled, Invalid, textInput, timeField } from './order_fields.js';
import { DAYS, duration, parseRule, sentence, TIME_ZONE, when } from './order_labels.js';

/**
 * The fields that say when an order starts, repeats and is due.
 *
 * @typedef {import('./order_labels.js').Body} Body
 */

const WITHIN_S = [900, 1800, 3600, 7200, 14_400, 28_800];

/** @param {number | undefined} time [ms] */
const stamp = (time) => time && new Date(time).toISOString();

/** @param {string} text */
function parseTimes(text) {
  const times = text.split(/[\s,;]+/).filter(Boolean);
  if (!times.length || times.length > 12 || !times.every((time) => /^([01]?\d|2[0-3]):[0-5]\d$/.test(time))) {
    throw new Invalid('Enter 1 to 12 times on the 24-hour clock, such as 06:00, 14:30.');
  }
  return times.map((time) => time.padStart(5, '0')).join(',');
}

export class DeadlineFields {
  /** @param {() => number} now the fleet's time [ms] */
  constructor(now) {
    this.now = now;
    this.choice = new Field('Deadline', select([]));
    this.time = timeField('Due at', now);
    this.element = el('div', { onchange: () => this.arrange() }, this.choice.element, this.time.element);
    this.set();
  }

  /** The deadline counted from the start [s], if it is given so. */
  get withinS() {
    return Number(this.choice.input.value) || undefined;
  }

  /** @param {number} [withinS] @param {string} [deadline] */
  set(withinS = undefined, deadline = undefined) {
    const spans = [...new Set([...WITHIN_S, withinS || WITHIN_S[0]])].sort((a, b) => a - b);
    this.choice.input.replaceChildren(el('option', { value: '' }, 'No deadline'),
      ...spans.map((value) => el('option', { value }, `Within ${value === 3600 ? '1 h' : duration(value)}`)),
      el('option', { value: 'at' }, 'At a set time …'));
    this.choice.set(deadline ? 'at' : withinS);
    this.time.set(deadline && localText(deadline));
    this.arrange();
  }

  arrange() {
    this.time.element.hidden = this.choice.input.value !== 'at';
    if (!this.time.element.hidden && !this.time.input.value) this.time.set(localText(this.now() + 3_600_000));
  }

  /** The deadline [ms], if there is one. @param {number} start [ms] @returns {number | undefined} */
  read(start) {
    const time = this.time.read();
    if (time <= start) this.time.fail('The deadline must be after the start.');
    return this.withinS ? start + 1000 * this.withinS : time;
  }
}

export class Timing {
  /** @param {import('../desk.js').Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.start = new Field('Start', select([['', 'As soon as possible'], ['not_before', 'Not before …'],
      ['appointment', 'Appointment: arrive at …'], ['repeat', 'Repeat on a schedule …']]));
    this.time = timeField('', () => desk.fleetTime);
    this.deadline = new DeadlineFields(() => desk.fleetTime);
    this.days = DAYS.map(() => el('input', { type: 'checkbox' }));
    this.times = new Field('Times of day', textInput({ placeholder: '06:00, 14:00' }), { parse: parseTimes });
    this.zone = new Field('Time zone', select([]));
    this.name = new Field('Schedule name (optional)', textInput({ maxLength: 21 }), { parse: (text) => {
      if (!/^([A-Za-z0-9][\w -]*)?$/.test(text)) throw new Invalid('Use A to Z, digits, spaces, _ and - only.');
      return text.replaceAll(' ', '-');
    } });
    this.next = el('p', { className: 'faint', role: 'status' });
    this.schedule = el('div', { onchange: () => this.times.input.value && this.occurrences() },
      el('fieldset', { className: 'days' }, el('legend', {}, 'Days'),
        ...this.days.map((box, day) => el('label', {}, box, DAYS[day]))),
      this.times.element, this.zone.element, this.next, this.name.element);
    this.element = el('div', { onchange: () => this.arrange() },
      this.deadline.element, this.start.element, this.time.element, this.schedule);
  }

  get mode() {
    return this.start.input.value;
  }

  /** The field that a member of the order comes from. @param {string} member */
  fieldOf(member) {
    const { choice, time } = this.deadline;
    return { deadline: time.isShown ? time : choice, not_before: this.time, appointment: this.time,
      repeat: this.times }[member];
  }

  arrange() {
    const { mode } = this;
    this.schedule.hidden = mode !== 'repeat';
    this.time.element.hidden = !mode || mode === 'repeat';
    this.time.label.textContent = mode === 'appointment' ? 'Arrive at' : 'Earliest start';
    this.time.hint.textContent = mode === 'appointment' ? 'The robot starts as late as is safe.' : '';
    this.deadline.choice.hint.textContent = mode && this.deadline.withinS
      ? `Counted from ${{ repeat: 'each start', appointment: 'the appointment' }[mode] ?? 'the earliest start'}.` : '';
  }

  /** @param {Body} order may have `due_in_s` instead of a deadline, and a `schedule_name` */
  set(order) {
    const mode = ['repeat', 'appointment', 'not_before'].find((name) => name in order && order[name] !== null) ?? '';
    const { days, times, zone } = parseRule(order.repeat || `mon-fri 06:00 ${TIME_ZONE}`);
    this.start.set(mode);
    this.time.set(mode && mode !== 'repeat' ? localText(order[mode]) : '');
    this.days.forEach((box, day) => { box.checked = days.includes(day); });
    this.times.set(times.join(', '));
    this.zone.input.replaceChildren(...[...new Set([zone, 'UTC', ...Intl.supportedValuesOf('timeZone')])].map(
      (value) => el('option', { value }, value)));
    this.name.set(order.schedule_name);
    this.deadline.set(order.due_in_s, order.deadline);
    this.arrange();
  }

  /** Show when the schedule falls due; returns its rule and first time [ms], unless a field is wrong. */
  async occurrences() {
    const times = this.times.read();
    const days = DAYS.filter((_, day) => this.days[day].checked).join(',').toLowerCase();
    this.next.textContent = '';
    if (times && !days) this.times.fail('Choose at least one day.');
    if (!times || !days) return undefined;
    const rule = `${days} ${times} ${this.zone.input.value}`;
    try {
      const told = await this.desk.link.get(`/schedule-times?repeat=${encodeURIComponent(rule)}`);
      this.next.textContent = `Next, in your time: ${
        told.times.map((/** @type {string} */ time) => when(time)).join(' · ')}`;
      return { rule, first: Date.parse(told.times[0]) };
    } catch (error) {
      this.times.fail(sentence(error));
      return undefined;
    }
  }

  /** Validate the fields, and return their part of the order. @returns {Promise<Body>} */
  async read() {
    const { mode, deadline } = this;
    this.name.read();
    const schedule = mode === 'repeat' ? await this.occurrences() : undefined;
    const start = schedule?.first ?? this.time.read();
    const due = deadline.read(start ?? this.desk.fleetTime);
    if (schedule && deadline.time.isShown) deadline.time.fail('For a schedule, choose a deadline “within” a time.');
    return filled({ repeat: schedule?.rule, deadline: stamp(due),
      [mode === 'appointment' ? mode : 'not_before']: stamp(start) });
  }
}
