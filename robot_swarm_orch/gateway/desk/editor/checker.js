// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { byId, el, refill } from '../dom.js';
import { refusal } from '../link.js';
import { only } from './choosing.js';

/**
 * Has the drawing checked by the fleet's own rules while one draws, and lists what is wrong.
 *
 * One question is under way at a time, and the next one asks for what is drawn then.
 *
 * @typedef {{text: string, nodes: string[]}} Flaw
 * @typedef {{robots: number, holds: boolean, text: string, advice: string[], nodes: string[]}} Progress
 * @typedef {{robots: number, text: string, advice: string[], nodes: string[]}} FleetSize
 * @typedef {{flaws: Flaw[], facts: string[], hints: string[], progress?: Progress | null,
 *   fleet?: FleetSize | null, building?: import('./roadmap.js').Finding[]}} Verdict
 */

const SETTLE_MS = 150;

/** @param {import('./drawing.js').Drawing} drawing @returns {Flaw[]} */
export function placesWithoutLanes(drawing) {
  const connected = new Set([...drawing.streets.values()].flatMap(({ a, b }) => [a, b]));
  return [...drawing.places].filter(([, { node }]) => node && !connected.has(node)).map(
    ([name, { node }]) => ({
      text: `${name} has no lane: generate the lanes again. If it was left out, move it first, or delete it`,
      nodes: [node] }));
}

export class Checker {
  /** @param {import('./editor.js').Editor} editor @param {import('../link.js').Link} link */
  constructor(editor, link) {
    this.editor = editor;
    this.link = link;
    /** @type {Verdict | null} */
    this.verdict = null;
    this.isAsking = false;
    /** Whether the drawing has changed since the question that is under way. */
    this.isDue = false;
    this.timer = 0;
    this.fleet = byId('fleet-size', HTMLInputElement);
    editor.addEventListener('change', () => this.wait());
    this.fleet.addEventListener('input', () => this.wait());
  }

  /** Whether the drawing is a site on which robots can drive; null while that is not known. */
  get isSound() {
    return this.timer || this.isAsking || !this.verdict ? null : this.verdict.flaws.length === 0;
  }

  /** Why there is nothing to check yet; null if there is. */
  get whyNoCheck() {
    const { drawing } = this.editor;
    if (drawing.hasBuilding && !drawing.streets.size) return 'No lanes yet';
    return drawing.nodes.size < 2 ? 'Nothing is drawn yet' : null;
  }

  wait() {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.ask(), SETTLE_MS);
    this.show();
  }

  async ask() {
    clearTimeout(this.timer);
    this.timer = 0;
    if (this.isAsking) {
      this.isDue = true;
      return;
    }
    const { drawing } = this.editor;
    if (this.whyNoCheck) {
      this.take({ flaws: [], facts: [], hints: [] });
      return;
    }
    const loose = drawing.hasBuilding ? placesWithoutLanes(drawing) : [];
    if (loose.length) {
      this.take({ flaws: loose, facts: [], hints: [] });
      return;
    }
    this.isAsking = true;
    try {
      const robots = this.fleet.validity.valid ? Number(this.fleet.value) : 0;
      this.take(await this.link.call('POST', '/drafts/check', { site: drawing.site(), robots }));
    } catch (error) {
      this.take({ flaws: [{ text: refusal(error).message, nodes: [] }], facts: [], hints: [] });
    } finally {
      this.isAsking = false;
      if (this.isDue) this.wait();
      this.isDue = false;
      this.show();
    }
  }

  /** @param {Verdict} verdict */
  take(verdict) {
    this.verdict = verdict;
    this.editor.wrong = new Set(verdict.flaws.flatMap((flaw) => flaw.nodes));
    this.show();
    this.editor.dispatchEvent(new Event('judged'));
  }

  show() {
    const list = byId('flaws', HTMLElement);
    const state = this.isSound;
    list.dataset.state = state === null ? 'asking' : state ? 'good' : 'bad';
    const { flaws, facts, hints } = this.verdict ?? { flaws: [], facts: [], hints: [] };
    const words = this.whyNoCheck ?? (flaws.length ? 'Errors' : state ? 'The site is valid' : 'Checking …');
    refill(list, [
      el('h2', {}, words),
      ...flaws.map((flaw) => el('button', {
        type: 'button', className: 'flaw', disabled: !flaw.nodes.length, onclick: () => this.lead(flaw) }, flaw.text)),
      ...facts.slice(0, 2).map((text) => el('p', {}, text)),
      hints.length > 0 && el('details', {}, el('summary', {}, 'Suggestions'), el(
        'ul', {}, ...hints.map((text) => el('li', {}, text))))]);
    this.showProgress(this.verdict?.progress ?? null);
  }

  /** Say whether the fleet can always resolve its deadlocks, and else what to add. @param {Progress | null} progress */
  showProgress(progress) {
    const section = byId('progress', HTMLElement);
    section.hidden = !progress;
    if (!progress) return;
    section.dataset.state = progress.holds ? 'good' : 'bad';
    this.fleet.placeholder = String(progress.robots);
    refill(byId('progress-verdict', HTMLElement), [
      ...this.adviceOf('progress', 'Show where'), ...this.adviceOf('fleet', 'Show the parking place')]);
  }

  /**
   * A part of the verdict, with a button that leads to its nodes.
   * @param {'progress' | 'fleet'} part @param {string} label
   */
  adviceOf(part, label) {
    const found = this.verdict?.[part];
    if (!found) return [];
    const show = () => this.lead({ text: '', nodes: this.verdict?.[part]?.nodes ?? [] });
    return [
      el('p', {}, found.text[0].toUpperCase() + found.text.slice(1)),
      found.advice.length > 0 && el('ul', {}, ...found.advice.map((text) => el('li', {}, text))),
      found.nodes.length > 0 && el('button', { type: 'button', onclick: show }, label)];
  }

  /** Show where something is wrong, and choose it. @param {Flaw} flaw */
  lead({ nodes }) {
    const { editor } = this;
    const known = nodes.filter((name) => editor.drawing.nodes.has(name));
    editor.take('', only('nodes', known));
    const first = editor.drawing.nodes.get(known[0]);
    if (first) editor.hand.go(first.x, first.y, Math.max(editor.hand.scale, 16));
  }
}
