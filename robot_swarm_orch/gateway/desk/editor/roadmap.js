// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, button, byId, el, note, refill } from '../dom.js';
import { counted } from '../wording.js';
import { move, only } from './choosing.js';
import { applyFleet, fleetFields } from './fleet_fields.js';
import { pointOf } from './laying.js';

/**
 * Has the server generate lanes around the places, and lists what it could not do.
 *
 * @typedef {import('./drawing.js').Point} Point
 * @typedef {{kind: string, at: Point | null, text: string, remedy: string, outlines: Point[][],
 *   place: string | null, move_to: Point | null}} Finding
 */

/** @param {string} label @param {string} name @param {boolean} checked */
const checkbox = (label, name, checked) => el(
  'label', { className: 'box' }, el('input', { type: 'checkbox', name, checked }), ` ${label}`);

/** @param {string} text starts with a capital afterwards, unless it starts with a name */
const sentence = (text) => text.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());

export class Roadmap {
  /** @param {import('./editor.js').Editor} editor @param {import('./simulations.js').Simulations} simulations */
  constructor(editor, simulations) {
    this.editor = editor;
    this.simulations = simulations;
    this.avoidsRacks = true;
    this.isRunning = false;
    /** Whether the drawing has changed since it was sent. */
    this.isEdited = false;
    editor.addEventListener('change', () => { this.isEdited = true; });
  }

  async begin() {
    const { drawing } = this.editor;
    const missing = drawing.whyNoMap() ?? (drawing.places.size ? null : 'Add places first, with the tool "Place"');
    if (missing) note(missing, true);
    if (missing || !this.simulations.mayStart()) return;
    const given = await ask('Generate lanes', [
      el('p', {}, 'Places stay where they are, and so do lanes that you drew or edited. Parking is added as needed.'),
      ...fleetFields(drawing, true), checkbox('Avoid suspected racks', 'racks', this.avoidsRacks),
      drawing.streets.size ? checkbox('Start over: discard generated lanes, even edited ones', 'anew', false) : '',
    ], 'Generate');
    if (!given) return;
    this.editor.take('');
    applyFleet(drawing, given);
    drawing.commit();
    this.avoidsRacks = 'racks' in given;
    await this.run({ robots: Number(given.robots), avoid_racks: this.avoidsRacks, keep_lanes: !given.anew });
  }

  /** @param {object} options */
  async run(options) {
    [this.isRunning, this.isEdited, this.editor.findings] = [true, false, []];
    this.showStage('starting');
    const failure = await this.simulations.run('/drafts/generate', options, (line) => {
      if (!line.is_over) this.showStage(line.stage);
      else if (this.isEdited) this.fail('The site was edited in the meantime: generate the lanes again.');
      else this.take(line);
    });
    if (failure) this.fail(failure);
  }

  /** @param {{site: Record<string, any>, findings: Finding[]}} result */
  take({ site, findings }) {
    const { editor } = this;
    this.isRunning = false;
    editor.onLeave();
    editor.drawing.replace(site);
    editor.findings = findings;
    this.show([
      el('p', {}, `${counted(editor.drawing.streets.size, 'lane')}, ${counted(findings.length, 'finding')}`),
      el('ol', {}, ...findings.map((finding) => el(
        'li', { className: finding.place ? 'wrong' : '' },
        finding.at ? button(finding.place ? finding.text : sentence(finding.text), () => this.lead(finding))
          : sentence(finding.text),
        this.remedy(finding))))]);
  }

  /** The remedy of a finding: as a button if it is to move a place. @param {Finding} finding */
  remedy(finding) {
    const { place, move_to: to } = finding;
    const text = sentence(finding.remedy.replace('pass --no-racks', 'uncheck "Avoid suspected racks"'));
    if (!place || !to) return el('p', {}, text);
    const line = el('p', {}, button(text, () => {
      const { editor } = this;
      const node = editor.drawing.places.get(place)?.node;
      if (!node) {
        note(`There is no place ${place} any more`, true);
        return;
      }
      const [x, y] = pointOf(editor.drawing, node);
      editor.take('', only('nodes', [node]));
      editor.change((paper) => move(paper, editor.choice, to[0] - x, to[1] - y));
      editor.findings = editor.findings.map((one) => (one === finding ? { ...one, at: null } : one));
      line.replaceChildren('Moved: generate the lanes again.');
    }, { className: 'remedy' }));
    return line;
  }

  /** Zoom to a finding, and select its place. @param {Finding} finding */
  lead({ at, place }) {
    const { editor } = this;
    const node = place && editor.drawing.places.get(place)?.node;
    if (node) editor.take('', only('nodes', [node]));
    if (at) editor.hand.go(...at, Math.max(editor.hand.scale, 30));
  }

  /** @param {string} stage */
  showStage(stage) {
    this.show([el('p', {}, `${sentence(`${stage} `)}…`), el('progress', { 'aria-label': 'Progress' })]);
  }

  /** @param {string} why */
  fail(why) {
    this.isRunning = false;
    this.show([el('p', { className: 'wrong', role: 'alert' }, sentence(why))]);
  }

  close() {
    if (this.isRunning) this.simulations.stop();
    [this.isRunning, this.editor.findings] = [false, []];
    byId('roadmap', HTMLElement).hidden = true;
  }

  /** @param {Node[]} content */
  show(content) {
    const part = byId('roadmap', HTMLElement);
    part.hidden = false;
    refill(part, [el('h2', {}, 'Generated lanes'), ...content,
      button(this.isRunning ? 'Stop' : 'Dismiss', () => this.close())]);
  }
}
