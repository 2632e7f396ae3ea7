// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el } from '../dom.js';
import { showRefusal } from '../link.js';
import { charts, SERIES_MAX, swatch } from './charts.js';
import { whole } from './simulations.js';

/**
 * The kept results of sizings and simulations side by side; ticked sizings share their charts.
 *
 * @typedef {any} Result  a `Sized` or a `Tried`, with `kind`, `id`, `time`, `site` and `label`
 */

const COLUMNS = ['Result', 'Target per hour', 'Robots', 'Chargers', 'Orders per hour', 'Mean wait [s]'];

/** @param {Result} result */
const nameOf = (result) => result.label || `${result.kind === 'sizing' ? 'Sizing' : 'Simulation'} of ${result.site}`;

/** When it was made, and from what. @param {Result} result */
function detailsOf({ kind, time, settings, orders_file: file, of_s: duration }) {
  return [new Date(time).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' }), ...(kind === 'sizing' ? [
    file, settings.robot_type, `${settings.speed_mps} m/s`, `pick ${settings.pick_s} s`, `drop ${settings.drop_s} s`,
    settings.quick && 'quick'] : [`${whole(duration / 60)} min without charging`])].filter(Boolean).join(' · ');
}

export class Results {
  /** @param {import('../link.js').Link} link @param {(result: Result) => void} present shows one beside the map */
  constructor(link, present) {
    this.link = link;
    this.present = present;
    this.dialog = byId('results', HTMLDialogElement);
    /** @type {Result[]} */
    this.results = [];
    /** @type {Result[]} */
    this.ticked = [];
    this.plots = el('div');
  }

  /** @param {() => Promise<void>} work */
  request(work) {
    return work().catch((error) => {
      this.dialog.close();
      showRefusal(error);
    });
  }

  open() {
    return this.request(async () => {
      this.results = (await this.link.get('/drafts/results')).results;
      this.ticked = this.results.filter((result) => result.kind === 'sizing').slice(0, 2);
      this.show();
      this.dialog.showModal();
    });
  }

  /** @param {Result} result */
  remove(result) {
    return this.request(async () => {
      await this.link.call('DELETE', `/drafts/results/${encodeURIComponent(result.id)}`);
      [this.results, this.ticked] = [this.results, this.ticked].map((some) => some.filter((one) => one !== result));
      this.show();
    });
  }

  show() {
    const table = el('table', {}, el('thead', {}, el('tr', {}, ...COLUMNS.map((text) => el('th', {}, text)), el('td'))),
      el('tbody', {}, ...this.results.map((result) => this.row(result))));
    this.dialog.replaceChildren(
      el('h2', { id: 'results-title' }, 'Results'), this.plots,
      this.results.length ? table : el('p', {}, 'Each sizing and simulation that you run to the end is kept here.'),
      el('div', { className: 'acts' }, button('Close', () => this.dialog.close(), { className: 'main' })));
    this.showPlots();
  }

  showPlots() {
    const { ticked } = this;
    const shared = (/** @type {(result: Result) => number} */ of) => (
      new Set(ticked.map(of)).size === 1 ? of(ticked[0]) : undefined);
    this.plots.replaceChildren(
      el('div', { className: 'plots' }, ...charts(
        ticked, shared((result) => result.target), shared((result) => result.settings.wait_s))),
      el('ul', { className: 'legend' }, ...ticked.map((result, at) => el('li', {}, swatch(at), nameOf(result)))));
    for (const box of this.dialog.querySelectorAll('input')) box.disabled = !box.checked && ticked.length >= SERIES_MAX;
  }

  /** @param {Result} result */
  row(result) {
    const name = nameOf(result);
    const box = result.kind === 'sizing' && el('input', {
      type: 'checkbox', checked: this.ticked.includes(result), title: 'Compare in the charts', onchange: () => {
        this.ticked = this.ticked.includes(result) ? this.ticked.filter((one) => one !== result)
          : [...this.ticked, result];
        this.showPlots();
      } });
    const numbers = [
      result.target, result.robots, result.chargers, result.per_hour ?? result.orders_per_hour, result.wait_s];
    return el(
      'tr', {},
      el('th', { scope: 'row' }, el(box ? 'label' : 'div', {}, box, name), el('small', {}, detailsOf(result))),
      ...numbers.map((value, at) => el('td', { 'data-title': COLUMNS[at + 1] },
        typeof value === 'number' ? whole(value) : at === 1 ? 'none' : '–')),
      el('td', { className: 'controls' }, button('Show', () => {
        this.dialog.close();
        this.present(result);
      }, { 'aria-label': `Show ${name}` }),
      button('Delete', () => this.remove(result), { 'aria-label': `Delete ${name}` })));
  }
}
