// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, refill } from '../dom.js';
import { localText } from '../wording.js';
import { labelled, midnight, ZONE } from './records.js';

/**
 * The choice of a report's time range: a day or one of its shifts, the last days, or any two times.
 *
 * @typedef {{since: Date, until: Date, shift?: string}} Range
 * @typedef {{name: string, since: string, until: string}} Shift
 */

const PRESETS = {
  shift: 'Current shift', today: 'Today', yesterday: 'Yesterday', week: '7 days', month: '30 days', year: '12 months',
  custom: 'Custom range',
};
/** The first day and the one after the last, from today. @type {Record<string, [number, number]>} */
const DAYS = { today: [0, 1], yesterday: [-1, 0], week: [-6, 1], month: [-29, 1], year: [-364, 1] };
const CLOCK = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });

/** @param {Date | string} time */
export const clock = (time) => CLOCK.format(new Date(time));

export class RangePicker {
  /** @param {import('../desk.js').Desk} desk @param {() => unknown} onChange */
  constructor(desk, onChange) {
    this.desk = desk;
    this.onChange = onChange;
    /** A key of PRESETS, or 'day' for the day in the date field. */
    this.preset = 'today';
    /** The name of the chosen shift of a day, '' for all of the day. */
    this.shift = '';
    this.presets = el('div', { className: 'segments', role: 'group', 'aria-label': 'Period' });
    this.shifts = el('div', { className: 'segments', role: 'group', 'aria-label': 'Shift' });
    this.day = el('input', { type: 'date', onchange: () => this.day.value && this.choose('day', this.shift) });
    this.from = el('input', { type: 'datetime-local', onchange: onChange });
    this.to = el('input', { type: 'datetime-local', onchange: onChange });
    this.ofDay = el('div', { className: 'toolbar filters' }, labelled('Day', this.day), this.shifts);
    this.custom = el('div', { className: 'toolbar filters' }, labelled('From', this.from), labelled('To', this.to));
    this.element = el('div', { className: 'sheet range' }, this.presets, this.ofDay, this.custom);
  }

  /** @param {string} preset @param {string} [shift] */
  choose(preset, shift = '') {
    this.preset = preset;
    this.shift = shift;
    this.onChange();
  }

  /** @param {Date} since @param {Date} until @returns {Promise<Shift[]>} */
  async shiftsBetween(since, until) {
    const query = new URLSearchParams({ since: since.toISOString(), until: until.toISOString(), zone: ZONE });
    return (await this.desk.link.get(`/reports/shifts?${query}`)).shifts;
  }

  /** Show the choice, and return its range, or a sentence if it has none; raises Refused.
   * @param {() => boolean} isCurrent @returns {Promise<Range | string>} */
  async read(isCurrent) {
    const { preset } = this;
    const now = new Date(this.desk.fleetTime);
    const isDay = ['today', 'yesterday', 'day'].includes(preset);
    this.ofDay.hidden = !isDay;
    this.custom.hidden = preset !== 'custom';
    refill(this.presets, Object.entries(PRESETS).map(
      ([name, text]) => button(text, () => this.choose(name), { 'aria-pressed': name === preset })));
    if (preset === 'custom') {
      const [since, until] = [new Date(this.from.value), new Date(this.to.value)];
      return since < until ? { since, until } : 'Choose a start that is before the end.';
    }
    const chosenDay = new Date(`${this.day.value}T00:00`);
    const [since, until] = DAYS[preset]?.map((days) => midnight(now, days)) ?? [chosenDay, midnight(chosenDay, 1)];
    let shift;
    if (preset === 'shift') {
      [shift] = await this.shiftsBetween(now, new Date(now.getTime() + 1));
      if (!shift) return 'No shift is scheduled for this time of day.';
    } else if (isDay) {
      if (preset !== 'day') this.day.value = localText(since).slice(0, 10);
      const shifts = (await this.shiftsBetween(since, until)).filter((one) => new Date(one.since) >= since);
      shift = shifts.find(({ name }) => name === this.shift);
      if (isCurrent()) this.listShifts(shifts, now);
    }
    const range = shift ? { since: new Date(shift.since), until: new Date(shift.until), shift: shift.name }
      : { since, until };
    if (isCurrent()) [this.from.value, this.to.value] = [range.since, range.until].map(localText);
    return range;
  }

  /** @param {Shift[]} shifts @param {Date} now */
  listShifts(shifts, now) {
    refill(this.shifts, [
      button('Whole day', () => this.choose(this.preset), { 'aria-pressed': !this.shift }),
      ...shifts.map(({ name, since, until }) => button(
        `${name} ${clock(since)}–${clock(until)}`, () => this.choose(this.preset, name),
        { 'aria-pressed': name === this.shift, disabled: new Date(since) > now }))]);
  }
}
