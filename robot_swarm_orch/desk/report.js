// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, el, lasting, note, refill } from './dom.js';
import { Refused } from './link.js';

/**
 * What the fleet did, over a day or a year: bars for each hour or day, and a table of its stations,
 * robots or kinds of order. Times are those of the viewer.
 *
 * @typedef {Record<string, number | null>} Figures
 * @typedef {{since: string, until: string, name: string | null, figures: Figures}} Row
 * @typedef {{zone: string, since: string, until: string, newest: string, rows: Row[]}} Told
 * @typedef {{from: Date, to: Date, figures: Figures | undefined}} Span
 * @typedef {{word: string, colour: string, of: (figures: Figures) => number}} Part
 */

/** How many days back a range begins, and ends, and what has a bar of its own.
 * @type {Record<string, [number, number, 'hour' | 'day']>} */
const RANGES = {
  today: [0, -1, 'hour'], yesterday: [1, 0, 'hour'],
  week: [6, -1, 'day'], month: [29, -1, 'day'], year: [364, -1, 'day'],
};

/** @param {string} name @returns {(figures: Figures) => number} */
const the = (name) => (figures) => figures[name] ?? 0;

/** @type {Part[]} */
const ORDERS = [
  { word: 'done on time', colour: 'var(--accent)', of: (one) => the('done')(one) - the('late')(one) },
  { word: 'late', colour: 'var(--warn)', of: the('late') },
  { word: 'failed', colour: 'var(--bad)', of: the('failed') },
];
/** @type {Part[]} */
const TIME = [
  { word: 'working', colour: 'var(--accent)', of: the('working') },
  { word: 'charging', colour: 'var(--good)', of: the('charging') },
  { word: 'paused or manual', colour: 'var(--warn)',
    of: (one) => the('paused')(one) + the('manual')(one) },
  { word: 'lost to faults', colour: 'var(--bad)', of: the('lost') },
];

/** @param {number | null | undefined} value */
const count = (value) => (value ?? 0).toLocaleString();
/** @param {number | null | undefined} value */
const time = (value) => (typeof value === 'number' ? lasting(value) : '–');
/** @param {number | null | undefined} value */
const share = (value) => (typeof value === 'number' ? `${(100 * value).toFixed(value < 0.1 ? 1 : 0)} %` : '–');

/** @param {number | null | undefined} value */
const way = (value) => `${(value ?? 0).toFixed(1)} km`;

/** The columns of the table: title, figure, how it is written.
 * @type {[string, string, (value: number | null | undefined) => string][]} */
const OF_ORDERS = [['Done', 'done', count], ['Late', 'late', count], ['Failed', 'failed', count],
  ['Waited', 'waiting_s', time], ['Drove', 'driving_s', time], ['Handled', 'handling_s', time]];
/** @type {typeof OF_ORDERS} */
const OF_ROBOTS = [['Done', 'done', count], ['At work', 'working', share], ['Charging', 'charging', share],
  ['Drove', 'driven_km', way], ['Held back', 'paused', share], ['Lost', 'lost', share],
  ['Fell silent', 'silences', count]];
/** Column headings on screen, by figure. The CSV file keeps the titles above: programs read them.
 * @type {Record<string, string>} */
const HEADINGS = {
  waiting_s: 'Waiting', driving_s: 'Driving', handling_s: 'Handling', working: 'Working', driven_km: 'Distance',
  paused: 'Paused', lost: 'Lost to faults', silences: 'Timeouts' };

/** Midnight, some days ago. @param {Date} now @param {number} days */
function midnight(now, days) {
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() - days);
}

/** The hours or days between two times, with the figures that are known of them.
 * @param {Date} from @param {Date} to @param {'hour' | 'day'} period @param {Row[]} rows @returns {Span[]} */
function spans(from, to, period, rows) {
  /** @type {Span[]} */
  const found = [];
  for (let at = from; at < to;) {
    const next = period === 'hour' ? new Date(at.getTime() + 3600e3) : midnight(at, -1);
    found.push({ from: at, to: next, figures: undefined });
    at = next;
  }
  for (const row of rows) {  // in some zones a day begins half an hour late: docs/how_to/reports.md
    const since = new Date(row.since);
    const span = found.find((one) => one.from <= since && since < one.to);
    if (span) span.figures = row.figures;
  }
  return found;
}

/** Bars that consist of parts; `full`: what a bar as high as the plot stands for.
 * @param {string} title @param {Part[]} parts @param {Span[]} bars @param {number} full
 * @param {(value: number) => string} written @param {(span: Span) => string} called */
function plot(title, parts, bars, full, written, called) {
  const used = parts.filter((part, index) => !index || bars.some((bar) => bar.figures && part.of(bar.figures) > 0));
  const ends = [bars[0], bars[bars.length - 1]].map((bar) => (bar ? called(bar) : ''));
  return el(
    'figure', {},
    el('figcaption', {}, el('b', {}, title), ...used.map((part) => el(
      'span', {}, el('i', { style: `background: ${part.colour}` }), part.word))),
    el('div', { className: `bars${bars.length > 40 ? ' dense' : ''}`, role: 'img',
      'aria-label': `${title}; the table by time lists the values` },
      el('small', {}, written(full)),
      ...bars.map(({ figures, ...span }) => el(
        'span', { title: `${called({ figures, ...span })}: ${figures ? used.map(
          (part) => `${written(part.of(figures))} ${part.word}`).join(', ') : 'no data'}` },
        ...used.map((part) => figures && el('i', {
          style: `background: ${part.colour}; height: ${(100 * part.of(figures) / full).toFixed(2)}%` })).reverse()))),
    el('p', {}, el('span', {}, ends[0]), el('span', {}, ends[1])));
}

/** A number that is easy to read and no less than another. @param {number} most */
function roundUp(most) {
  const unit = 10 ** Math.floor(Math.log10(Math.max(1, most)));
  return [1, 2, 3, 4, 5, 6, 8, 10].map((one) => one * unit).find((one) => one >= most) ?? 10 * unit;
}

/** A cell that no spreadsheet takes for a formula. @param {string} text */
function cell(text) {
  return `"${(/^'*[=+\-@\t\r]/.test(text) ? `'${text}` : text).replaceAll('"', '""')}"`;
}

export class Report {
  /** @param {import('./link.js').Link} link @param {() => number} clock the fleet's time [ms] */
  constructor(link, clock) {
    this.clock = clock;
    this.link = link;
    this.sheet = byId('report', HTMLElement);
    this.opener = byId('open-report', HTMLButtonElement);
    this.range = byId('range', HTMLSelectElement);
    this.group = byId('group', HTMLSelectElement);
    this.content = byId('figures', HTMLDivElement);
    this.asked = 0;
    /** The table as it is shown. @type {string[][]} */
    this.rows = [];
    for (const choice of [this.range, this.group]) choice.addEventListener('change', () => this.read());
    this.opener.addEventListener('click', () => (this.sheet.hidden ? this.enter() : this.leave()));
    this.sheet.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      this.leave();
    });
    byId('leave-report', HTMLButtonElement).addEventListener('click', () => this.leave());
    byId('save-report', HTMLButtonElement).addEventListener('click', () => this.save());
  }

  enter() {
    this.sheet.hidden = false;
    this.opener.setAttribute('aria-expanded', 'true');
    this.range.focus();
    this.read();
  }

  leave() {
    this.sheet.hidden = true;
    this.opener.setAttribute('aria-expanded', 'false');
    this.opener.focus();
  }

  async read() {
    const number = this.asked += 1;
    const now = new Date(this.clock());
    const [first, last, period] = RANGES[this.range.value];
    const [from, to] = [midnight(now, first), midnight(now, last)];
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone || 'UTC';
    const query = new URLSearchParams({ since: from.toISOString(), until: to.toISOString(), zone });
    const by = this.group.value;
    try {
      /** @type {Told[]} */
      const [whole, course, groups] = await Promise.all(['', `&by=${period}`, by && `&by=${by}`].map(
        (more, index) => (index && !more ? null : this.link.get(`/reports?${query}${more}`))));
      if (number === this.asked) this.show(whole, spans(from, to, period, course.rows), period, groups ?? course);
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      if (number === this.asked) refill(this.content, [el('p', { className: 'wrong' }, error.message)]);
    }
  }

  /** @param {Told} whole @param {Span[]} bars @param {'hour' | 'day'} period @param {Told} table */
  show(whole, bars, period, table) {
    const figures = whole.rows[0]?.figures ?? {};
    const called = (/** @type {{from: Date}} */ { from }) => (period === 'hour'
      ? from.toLocaleTimeString(undefined, { hour: '2-digit', minute: '2-digit' })
      : from.toLocaleDateString(undefined, { day: 'numeric', month: 'short' }));
    const most = roundUp(Math.max(...bars.map((bar) => (bar.figures
      ? the('done')(bar.figures) + the('failed')(bar.figures) : 0))));
    const by = this.group.value;
    const columns = by === 'robot' ? OF_ROBOTS : OF_ORDERS;
    const title = by ? this.group.selectedOptions[0].text.replace('by ', '') : period;
    const rows = table.rows.map((row) => [
      row.name === null ? called({ from: new Date(row.since) }) : row.name || 'from storage to storage',
      ...columns.map(([, name, written]) => written(row.figures[name]))]);
    this.rows = [[title, ...columns.map(([word]) => word)], ...rows];
    const headings = [title, ...columns.map(([word, name]) => HEADINGS[name] ?? word)];
    const tiles = [
      [count(figures.done), figures.done === 1 ? 'order done' : 'orders done'],
      [count(figures.late), `late${figures.late ? `, by ${time(figures.late_by_s)}` : ''}`],
      [time(figures.waiting_s), 'wait for a robot'], [share(figures.working), 'robot utilization'],
      [share(figures.lost), 'lost to faults']];
    refill(this.content, [
      el('ul', {}, ...tiles.map(([value, words]) => el('li', {}, el('b', {}, value), ` ${words}`))),
      plot(`Orders ended per ${period}`, ORDERS, bars, most, count, called),
      plot('Robot time, excluding idle', TIME, bars, 1, share, called),
      el('div', { className: 'wide' }, el(
        'table', {}, el('caption', { className: 'unseen' }, `Fleet report by ${title}`),
        el('thead', {}, el('tr', {}, ...headings.map((word) => el('th', { scope: 'col' }, word)))),
        el('tbody', {}, ...rows.map(([name, ...cells]) => el(
          'tr', {}, el('th', { scope: 'row' }, name), ...cells.map((text) => el('td', {}, text))))))),
      el('p', {}, `Time zone: ${whole.zone}. Data up to ${new Date(whole.newest).toLocaleTimeString()}.`
        + `${figures.missing_s ? ` No data for ${time(figures.missing_s)}.` : ''}`)]);
  }

  /** Hand the table out as a file for spreadsheets. */
  save() {
    if (!this.rows.length) {
      note('There is no report yet', true);
      return;
    }
    const text = this.rows.map((row) => row.map(cell).join(',')).join('\r\n');
    const address = URL.createObjectURL(new Blob(['\ufeff', text, '\r\n'], { type: 'text/csv' }));
    el('a', { href: address, download: `report-${this.range.value}.csv` }).click();
    URL.revokeObjectURL(address);
  }
}
