// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, byId, el, field, lasting, note, pair, selectField } from '../dom.js';
import { counted } from '../wording.js';
import { toBase64 } from './base64.js';
import { charts } from './charts.js';
import { scopesOf } from './rules.js';
import { whole } from './simulations.js';

/**
 * Fleet sizing: asks for the demand, follows the sweep and shows its result. The documents are those of
 * sizing/sweep.py and sizing/summary.py, and the settings those of sizing/settings.py.
 *
 * @typedef {{robots: number, chargers: number, per_hour: number | null, wait_s: number | null}} Row
 * @typedef {{stage: string, share: number, target: number, rows: Row[]}} Progress
 * @typedef {{name: string, node: string, blocked_share: number, blocked: Record<string, number>}} Bottleneck
 * @typedef {{robots: number | null, chargers: number | null, target: number, verdict: string, notes: string[],
 *   rows: Row[], settings: Record<string, any>, bottleneck: Bottleneck | null, drawing?: string, label?: string}} Sized
 */

/** Label, default, minimum and maximum of each number. @type {Record<string, [string, number | '', number, number]>} */
const NUMBERS = {
  rate: ['Orders per hour', '', 0.1, 100_000], wait_s: ['Acceptable mean wait [s]', 60, 1, 86_400],
  pick_s: ['Pick time [s]', 5, 0, 600], drop_s: ['Drop time [s]', 5, 0, 600],
  speed_mps: ['Speed [m/s]', 1.5, 0.1, 5], acceleration_mps2: ['Acceleration [m/s²]', 1, 0.1, 10],
  battery_h: ['Battery life, driving [h]', 8, 0.1, 1000], charge_h: ['Full charge takes [h]', 1, 0.01, 100],
  robots_max: ['Largest fleet', 200, 1, 500], vda5050_share: ['Share of VDA 5050 vehicles, 0 to 1', 0, 0, 1] };
const FILE_BYTES_MAX = 10e6;
const CONGESTED = 0.05;

export class Sizing {
  /** @param {import('./editor.js').Editor} editor @param {import('./simulations.js').Simulations} simulations */
  constructor(editor, simulations) {
    this.editor = editor;
    this.simulations = simulations;
    /** What was entered last. @type {Record<string, any>} */
    this.settings = {};
    /** Kept between dialogs, with its file. */
    this.orders = el('input', { type: 'file', accept: '.csv,.xlsx,.txt' });
    /** @type {Sized | null} */
    this.result = null;
    this.isRunning = false;
    this.part = byId('sizing', HTMLElement);
    // These stay in place while the charts change, so that a click on Stop is not lost.
    this.body = el('div');
    this.closer = button('Stop', () => this.close());
    this.part.append(el('h2', {}, 'Fleet sizing'), this.body, this.closer);
    editor.addEventListener('change', () => this.result && !this.isRunning && this.showResult(this.result));
  }

  /** The dialog's content. */
  form() {
    const number = (/** @type {string} */ name) => {
      const [label, usual, min, max] = NUMBERS[name];
      return field(label, { name, type: 'number', min, max, step: name === 'robots_max' ? 1 : 'any', required: true,
        value: name === 'rate' ? this.settings.rate || '' : this.settings[name] ?? usual });
    };
    const rate = number('rate');
    const remove = button('Remove the file', () => {
      this.orders.value = '';
      this.orders.dispatchEvent(new Event('change'));
    });
    const rateInput = /** @type {HTMLInputElement} */ (rate.lastChild);
    this.orders.oninput = () => { rateInput.value = ''; };  // a rate would override the times in the file
    this.orders.onchange = () => {
      remove.hidden = !this.orders.value;
      Object.assign(rateInput, {
        required: !this.orders.value, placeholder: this.orders.value ? 'busiest hour of the file' : '' });
    };
    this.orders.dispatchEvent(new Event('change'));
    const types = scopesOf(this.editor.drawing).slice(1);
    return [
      el('p', {}, 'Simulates fleets of several sizes on this site and recommends the smallest that keeps up. '
        + 'It takes a few minutes.'),
      pair(rate, number('wait_s')),
      el('label', {}, 'Real orders (optional): CSV or XLSX with From, To and Not before', this.orders), remove,
      pair(number('pick_s'), number('drop_s')),
      types.length ? selectField('Robot type', types.map((type) => [type, type]),
        { name: 'robot_type', value: this.settings.robot_type }) : '',
      pair(number('speed_mps'), number('acceleration_mps2')), pair(number('battery_h'), number('charge_h')),
      number('vda5050_share'),
      pair(number('robots_max'), field('Name for this result', { name: 'label', maxLength: 80 })),
      el('label', {}, el('input', { type: 'checkbox', name: 'quick', checked: this.settings.quick }),
        ' Quick estimate: faster, but less accurate')];
  }

  async begin() {
    if (!this.simulations.mayStart()) return;
    const given = await ask('Size the fleet', this.form(), 'Start');
    if (!given) return;
    this.settings = { ...Object.fromEntries(Object.keys(NUMBERS).map((name) => [name, Number(given[name])])),
      robot_type: given.robot_type ?? '', quick: Boolean(given.quick) };
    const [file] = this.orders.files ?? [];
    const data = file?.size <= FILE_BYTES_MAX ? await toBase64(file).catch(() => '') : '';
    if (file && !data) {
      note(`${file.name} is empty, has changed, or has more than ${FILE_BYTES_MAX / 1e6} MB: select it again`, true);
      return;
    }
    const began = Date.now();
    this.isRunning = true;
    this.show(el('p', {}, 'Starting the simulations …'));
    this.part.scrollIntoView({ block: 'nearest' });
    const failure = await this.simulations.run('/drafts/size', {
      settings: this.settings, label: given.label, orders: file && { name: file.name, data } }, (told) => {
      this.isRunning = !told.is_over;
      if (told.is_over) this.present(told);
      else this.showProgress(told, (Date.now() - began) / 1000);
    });
    if (!failure) return;
    [this.isRunning, this.result] = [false, null];
    this.show(el('p', { className: 'wrong', role: 'alert' }, failure));
  }

  /** @param {Progress} told @param {number} seconds since the start */
  showProgress(told, seconds) {
    this.show(el('p', {}, `${told.stage} …`), el('progress', { max: 1, value: told.share, 'aria-label': 'Progress' }),
      el('p', {}, `Running for ${lasting(seconds)}. Keep this page open.`),
      ...charts([told], told.target, this.settings.wait_s));
  }

  /** Show a result, and its bottleneck on the map. The next dialog begins with its settings. @param {Sized} result */
  present(result) {
    this.result = result;
    if (!this.isRunning) this.settings = result.settings;
    const { bottleneck } = result;
    this.simulations.mark(bottleneck?.blocked ?? {}, bottleneck && {
      node: bottleneck.node,
      words: `${bottleneck.blocked_share >= CONGESTED ? 'Bottleneck' : 'Longest waits'}: ${bottleneck.name}` });
    this.showResult(result);
  }

  /** @param {Sized} result */
  showResult(result) {
    const { robots, chargers } = result;
    this.show(
      el('p', { role: 'status' }, robots && chargers
        ? el('b', { id: 'recommended' }, `${counted(robots, 'robot')}, ${counted(chargers, 'charger')}`)
        : el('b', { className: 'wrong' }, `No fleet found for ${whole(result.target)} orders per hour`)),
      result.drawing && result.drawing !== this.simulations.fingerprint
        ? el('p', { className: 'caution' }, 'This result is for a different layout.') : '',
      el('p', {}, result.verdict), ...charts([result], result.target, result.settings.wait_s),
      el('ul', {}, ...result.notes.map((text) => el('li', {}, text))));
  }

  close() {
    if (this.isRunning) this.simulations.stop();
    [this.isRunning, this.result, this.part.hidden] = [false, null, true];
    this.simulations.mark({});
  }

  /** @param {...(Node | string)} content */
  show(...content) {
    this.part.hidden = false;
    this.body.replaceChildren(...content);
    this.closer.textContent = this.isRunning ? 'Stop' : 'Dismiss';
  }
}
