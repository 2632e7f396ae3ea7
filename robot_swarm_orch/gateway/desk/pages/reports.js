// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, lasting, note, select } from '../dom.js';
import { Poll } from '../poll.js';
import { KINDS } from './order_labels.js';
import { dateTime, exportButtons, failure, labelled, midnight, ZONE } from './records.js';
import { plot } from './report_plot.js';
import { clock, RangePicker } from './report_range.js';
import { Table } from './table.js';

/**
 * What the fleet did in a shift or any range: key figures, plots over time, and a table to export.
 *
 * @typedef {import('./report_plot.js').Figures} Figures
 * @typedef {import('./report_plot.js').Part} Part
 * @typedef {import('./report_range.js').Range} Range
 * @typedef {{since: string, until: string, name: string | null, shift: string | null, figures: Figures}} Row
 * @typedef {{since: string, until: string, newest: string, rows: Row[]}} Report
 * @typedef {[string, string, (value: number | null | undefined) => string, boolean?]} Column
 *   title, figure, how it is written, whether a phone leaves it out
 */

const GROUPS = { time: 'Time', shift: 'Shift', station: 'Station', robot: 'Robot', kind: 'Order type' };
const PERIOD_MS = 30e3;
const HOUR_MS = 3600e3;
const HOURLY_UP_TO_MS = 49 * HOUR_MS;
const DAYS_MAX = 400;
const DAY = new Intl.DateTimeFormat(undefined, { day: 'numeric', month: 'short' });
const DATE = new Intl.DateTimeFormat(undefined, { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });

/** @param {number | null | undefined} value */
const count = (value) => (value ?? 0).toLocaleString(undefined, { maximumFractionDigits: 1 });
/** @param {number | null | undefined} value */
const time = (value) => (typeof value === 'number' ? lasting(value) : '–');
/** @param {number | null | undefined} value */
const share = (value) => (
  typeof value === 'number' ? `${(100 * value).toFixed(value && value < 0.1 ? 1 : 0)} %` : '–');
/** @param {...string} names @returns {(figures: Figures) => number} */
const sum = (...names) => (figures) => names.reduce((total, name) => total + (figures[name] ?? 0), 0);

/** @type {Part[]} */
const ORDERS = [
  { word: 'on time', colour: 'var(--accent)', of: (one) => sum('done')(one) - sum('late')(one) },
  { word: 'completed late', colour: 'var(--warn)', of: sum('late') },
  { word: 'failed', colour: 'var(--bad)', of: sum('failed') }];
/** @type {Part[]} */
const ROBOT_TIME = [
  { word: 'working', colour: 'var(--accent)', of: sum('working') },
  { word: 'charging', colour: 'var(--good)', of: sum('charging') },
  { word: 'paused or manual', colour: 'var(--warn)', of: sum('paused', 'manual') },
  { word: 'faults', colour: 'var(--bad)', of: sum('lost') }];
/** @type {Part[]} */
const ORDER_TIME = [
  { word: 'waiting', colour: 'var(--faint)', of: sum('waiting_s') },
  { word: 'driving', colour: 'var(--accent)', of: sum('driving_s') },
  { word: 'handling', colour: 'var(--good)', of: sum('handling_s') }];
/** @type {Part[]} */
const OVERDUE = [{ word: 'open after their deadline', colour: 'var(--warn)', of: sum('overdue') }];

/** @type {Column[]} */
const OF_ORDERS = [['Completed', 'done', count], ['Late', 'late_total', count], ['Failed', 'failed', count],
  ['Mean wait', 'waiting_s', time], ['Mean driving', 'driving_s', time, true],
  ['Mean handling', 'handling_s', time, true]];
/** @type {Column[]} */
const OF_ROBOTS = [['Completed', 'done', count], ['Late', 'late_total', count, true], ['Working', 'working', share],
  ['Charging', 'charging', share], ['Paused', 'paused', share, true], ['Faults', 'lost', share],
  ['Distance', 'driven_km', (value) => `${(value ?? 0).toFixed(1)} km`, true],
  ['Times offline', 'silences', count, true]];

/** @param {Range} range */
const periodOf = ({ since, until }) => (until.getTime() - since.getTime() <= HOURLY_UP_TO_MS ? 'hour' : 'day');

/** @param {Range} range */
const queryOf = ({ since, until }) => new URLSearchParams({ since: since.toISOString(), until: until.toISOString() });

/** @param {Date} since @param {Date} until */
function rangeText(since, until) {
  const isWhole = [since, until].every((one) => one.getTime() === midnight(one).getTime());
  const [first, last] = [DATE.format(since), DATE.format(isWhole ? midnight(until, -1) : until)];
  if (isWhole) return first === last ? first : `${first} to ${last}`;
  return `${first}, ${clock(since)} to ${first === last ? '' : `${last}, `}${clock(until)}`;
}

/** A bar for each hour or day of a range. @param {Range} range @param {Row[]} rows */
function barsOf(range, rows) {
  const isHourly = periodOf(range) === 'hour';
  const starts = rows.map((row) => Date.parse(row.since));
  const bars = [];
  for (let at = isHourly ? new Date(range.since.getTime() - 60e3 * range.since.getMinutes()) : midnight(range.since);
    at < range.until;) {
    const next = isHourly ? new Date(at.getTime() + HOUR_MS) : midnight(at, 1);
    const [from, to] = [at.getTime(), next.getTime()];
    bars.push({ tick: isHourly ? clock(at) : DAY.format(at), label: rangeText(at, next),
      figures: rows[starts.findIndex((start) => from <= start && start < to)]?.figures });
    at = next;
  }
  return bars;
}

/** @param {Figures} figures */
function tiles(figures) {
  const { done, late_total: late, overdue, failed } = figures;
  return el('ul', { className: 'tiles' }, ...[
    [count(done), done === 1 ? 'order completed' : 'orders completed'], [count(figures.done_per_hour), 'per hour'],
    [count(late), overdue ? `late, ${count(overdue)} still open` : 'late'], [count(failed), 'failed'],
    [time(figures.waiting_s), 'mean wait for a robot'], [share(figures.working), 'robot utilization'],
  ].map(([value, words]) => el('li', {}, el('b', {}, value), ` ${words}`)));
}

/** @param {string} group a key of GROUPS @param {HTMLElement} tool @returns {Table<Row>} */
function tableBy(group, tool) {
  /** @param {Row} row */
  const label = ({ name, shift, since, until }) => (name === null
    ? `${shift ? `${shift}: ` : ''}${rangeText(new Date(since), new Date(until))}`
    : (group === 'kind' && KINDS[name]) || name || 'Within storage');
  return new Table({
    caption: 'rows', key: label, empty: 'There is no data for this period.', tools: [tool], columns: [
      { title: GROUPS[/** @type {keyof typeof GROUPS} */ (group)], value: (row) => row.name ?? Date.parse(row.since),
        cell: label, text: label },
      ...(group === 'robot' ? OF_ROBOTS : OF_ORDERS).map(([title, name, written, isMinor]) => ({
        title, isMinor, isNumber: true, text: () => '', value: (/** @type {Row} */ row) => row.figures[name],
        cell: (/** @type {Row} */ row) => written(row.figures[name]) }))],
  });
}

/** @param {HTMLElement} root @param {import('../desk.js').Desk} desk */
export function mount(root, desk) {
  /** The range of the newest choice, once it is known. @type {Promise<Range | string>} */
  let chosen = Promise.resolve('');
  const poll = new Poll(PERIOD_MS, read);
  const picker = new RangePicker(desk, () => poll.restart());
  const group = select(Object.entries(GROUPS), { onchange() {
    regroup();
    group.focus();
    poll.restart();
  } });
  const tool = labelled('Rows by', group);
  const [figures, rows] = [el('div', { className: 'figures' }), el('div')];
  let table = tableBy(group.value, tool);
  rows.append(table.element);
  root.append(
    el('div', { className: 'page-head' }, el('h2', {}, 'Reports'), ...exportButtons(desk.link, async () => {
      const range = await chosen;
      if (typeof range !== 'string') return `/reports/export?${queryOf(range)}&by=${groupOf(range)}`;
      note(range, true);
      return null;
    })), picker.element, figures, rows);

  function regroup() {
    table = tableBy(group.value, tool);
    rows.replaceChildren(table.element);
  }

  /** @param {Range} range */
  function groupOf(range) {
    return group.value === 'time' ? periodOf(range) : group.value;
  }

  /** @param {Range | string} range */
  function checked(range) {
    if (typeof range === 'string') return range;
    if (range.since.getTime() >= desk.fleetTime) return 'This period has not begun yet.';
    return range.until > midnight(range.since, DAYS_MAX) ? `Choose a range of at most ${DAYS_MAX} days.` : range;
  }

  /** @param {() => boolean} isCurrent */
  async function read(isCurrent) {
    chosen = picker.read(isCurrent).then(checked, failure);
    const range = await chosen;
    const found = typeof range === 'string' ? range : await ask(range).catch(failure);
    if (!isCurrent()) return;
    rows.hidden = typeof found === 'string';
    if (typeof found === 'string') figures.replaceChildren(el('p', { className: 'sheet empty' }, found));
    else draw(/** @type {Range} */ (range), ...found);
  }

  /** @param {Range} range @returns {Promise<[Report, Report, Report]>} in total, over time, and for the table */
  async function ask(range) {
    const path = `/reports?${queryOf(range)}&exact=true&zone=${encodeURIComponent(ZONE)}`;
    const overTime = desk.link.get(`${path}&by=${periodOf(range)}`);
    return Promise.all([desk.link.get(path), overTime,
      group.value === 'time' ? overTime : desk.link.get(`${path}&by=${group.value}`)]);
  }

  /** @param {Range} range @param {Report} total @param {Report} overTime @param {Report} grouped */
  function draw(range, total, overTime, grouped) {
    const all = total.rows[0]?.figures;
    const isOver = range.until.getTime() <= desk.fleetTime;
    const covered = { since: new Date(total.since), until: isOver ? new Date(total.until) : range.until };
    const bars = barsOf({ ...covered, until: range.until }, overTime.rows);
    const period = periodOf(range);
    table.setRows(grouped.rows);
    rows.hidden = !all;
    figures.replaceChildren(
      el('h3', {}, `${range.shift ? `${range.shift}: ` : ''}${rangeText(covered.since, covered.until)}`),
      el('p', { className: 'faint' }, `Time zone: ${ZONE}.`, !isOver && all && ` Data up to ${dateTime(total.newest)}.`,
        Boolean(all?.missing_s) && ` No data for ${time(all.missing_s)}.`),
      all ? tiles(all) : el('p', { className: 'sheet empty' }, 'There is no data for this period.'),
      !all ? '' : el('div', { className: 'plots' },
        plot(`Orders per ${period}`, ORDERS, bars, count),
        plot('Robot time, excluding idle', ROBOT_TIME, bars, share, 1),
        plot('Mean time per order', ORDER_TIME, bars, (value) => `${count(value)} s`),
        plot(`Overdue at the end of each ${period}`, OVERDUE, bars, count)));
  }

  return { show: () => poll.restart(), hide() {}, update: () => poll.update() };
}
