// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, byId, el, note, selectField } from '../dom.js';
import { cardOf } from './card.js';
import { placesWithoutLanes } from './checker.js';
import { sizeOf } from './choosing.js';
import { TOOLS } from './tools.js';

/**
 * The panel beside the map: the steps to a hall, the tool in hand with its options, and the card of what is chosen.
 *
 * @typedef {import('./editor.js').Editor} Editor
 * @typedef {import('./tools.js').Option} Option
 */

/** What people choose of a tool: words, and what the field takes; with choices, their values and words.
 * @type {Record<Option, [string, Record<string, any>]>} */
const OPTIONS = {
  spacing: ['Node spacing [m]', { type: 'number', min: 0.5, max: 50, step: 0.1 }],
  aisle: ['Aisle spacing [m]', { type: 'number', min: 1, max: 100, step: 0.1 }],
  station: ['Station spacing [m]', { type: 'number', min: 1, max: 100, step: 0.1 }],
  pocket: ['Place spacing [m]', { type: 'number', min: 1, max: 100, step: 0.1 }],
  depth: ['Place spacing [m]', { type: 'number', min: 0.5, max: 100, step: 0.1 }],
  levels: ['Levels', { type: 'number', min: 1, max: 20, step: 1 }],
  rackLevels: ['Levels', { type: 'number', min: 1, max: 20, step: 1 }],
  levelHeight: ['Level spacing [m]', { type: 'number', min: 0.1, max: 10, step: 0.01 }],
  chargerEvery: ['Places per charger, 0: no chargers', { type: 'number', min: 0, max: 1000, step: 1 }],
  both: ['Two-way traffic', { type: 'checkbox' }],
  run: ['Lane direction', {
    choices: [['', 'automatic'], ['up', 'vertical'], ['across', 'horizontal']] }],
  clockwise: ['Clockwise', { type: 'checkbox' }],
  brush: ['Brush width [m], 0: rectangle', { type: 'number', min: 0, max: 50, step: 0.1 }],
  place: ['Place kind', { choices: ['storage', 'station', 'charger', 'parking'].map((kind) => [kind, kind]) }],
  kind: ['Place kind', {
    choices: ['parking', 'charger', 'storage', 'station'].map((kind) => [kind, kind]) }] };

export class Panel {
  /** @param {Editor} editor @param {import('./checker.js').Checker} checker */
  constructor(editor, checker) {
    this.editor = editor;
    this.checker = checker;
    /** What the viewer did besides drawing. */
    this.done = { hasTried: false, hasSaved: false };
    this.shown = '';
    /** Adds a place at the pose of a robot; null without a fleet. @type {(() => void) | null} */
    this.takePose = null;
    /** Whose card is there; '': that of what is chosen. */
    this.tool = '';
    /** Whether a field of the card is being left. Replacing the card then would lose the focus on its way. */
    this.isLeaving = false;
    const card = byId('card', HTMLElement);
    card.addEventListener('change', () => {
      if (card.contains(document.activeElement)) return;
      this.isLeaving = true;
      setTimeout(() => {
        this.isLeaving = false;
        this.show();
        const active = document.activeElement;
        if (active instanceof HTMLInputElement && card.contains(active) && !editor.tool) active.select();
      });
    }, true);
    for (const event of ['change', 'choose']) editor.addEventListener(event, () => this.show());
    // A validation result must not replace the card, in which the user may be typing.
    editor.addEventListener('judged', () => this.showSteps());
    this.show();
  }

  /** @param {Partial<Panel['done']>} done */
  tick(done) {
    Object.assign(this.done, done);
    this.show();
  }

  show() {
    const { editor } = this;
    for (const tool of document.querySelectorAll('[data-tool]')) {
      tool.setAttribute('aria-pressed', String(/** @type {HTMLElement} */ (tool).dataset.tool === editor.tool));
    }
    this.showSteps();
    // A tool's card keeps what the user has typed into it.
    if (this.isLeaving || (editor.tool && editor.tool === this.tool)) return;
    this.tool = editor.tool;
    const card = byId('card', HTMLElement);
    const active = document.activeElement;
    const stood = card.contains(active) ? active?.getAttribute('name') : null;
    card.replaceChildren(.../** @type {Node[]} */ ((editor.tool ? this.toolCard() : cardOf(editor)).filter(Boolean)));
    if (stood) /** @type {HTMLElement | null} */ (card.querySelector(`[name="${CSS.escape(stood)}"]`))?.focus();
  }

  /** The way from an empty page to a hall; it goes once all is done. */
  showSteps() {
    const { editor, checker } = this;
    const { drawing } = editor;
    const kinds = new Set([...drawing.places.values()].map((place) => place.kind));
    /** @type {[string, boolean, string][]} */
    const layout = drawing.hasBuilding ? [
      ['Paint keep-out areas, if any', drawing.areas.size + drawing.places.size > 0, 'keepout'],
      ['Add storage places and stations', kinds.has('storage') && kinds.has('station'), 'place'],
      ['Generate the lanes', drawing.streets.size > 0 && !placesWithoutLanes(drawing).length, 'generate'],
    ] : [
      ['Draw a loop around the site', drawing.streets.size > 0, 'loop'],
      ['Add stations for deliveries', kinds.has('station'), 'stations'],
      ['Add racks for storage', kinds.has('storage'), 'racks'],
      ['Add parking and chargers', kinds.has('parking') || kinds.has('charger'), 'pockets']];
    /** @type {typeof layout} */
    const steps = [
      ...layout,
      ['Run a simulation', this.done.hasTried, 'try'],
      ['Save the site file', this.done.hasSaved, 'save']];
    const list = byId('steps', HTMLElement);
    list.hidden = !drawing.isNew || steps.every(([, isDone]) => isDone)
      || (editor.tool === '' && sizeOf(editor.choice) > 0);
    const next = steps.find(([, isDone]) => !isDone);
    const key = JSON.stringify([steps, checker.isSound]);
    if (key === this.shown) return;
    this.shown = key;
    list.replaceChildren(el('h2', {}, 'Getting started'), el('ol', {}, ...steps.map((step) => {
      const [words, isDone, act] = step;
      const go = () => (act in TOOLS ? editor.take(act) : byId(act, HTMLButtonElement).click());
      return el('li', { 'data-done': isDone, 'aria-current': step === next ? 'step' : undefined },
        button(words, go), isDone ? el('span', { className: 'unseen' }, ', done') : null);
    })));
  }

  /** @returns {(Node | false)[]} */
  toolCard() {
    const { editor } = this;
    const tool = TOOLS[editor.tool];
    return [
      el('h2', {}, tool.name, button('×', () => editor.take(''), { 'aria-label': 'Close the tool' })),
      el('p', {}, tool.help), ...tool.options.map((option) => this.option(option)),
      tool.shape === 'pose' && this.takePose !== null && button("Take a robot's pose …", this.takePose),
      this.exactly()];
  }

  /** @param {Option} option */
  option(option) {
    const { how } = this.editor;
    const [words, set] = OPTIONS[option];
    if (set.choices) {
      return selectField(words, set.choices, { name: option, value: how[option],
        onchange: (/** @type {any} */ event) => Object.assign(how, { [option]: event.target.value }) });
    }
    const isBox = set.type === 'checkbox';
    const input = el('input', {
      ...set, name: option, ...(isBox ? { checked: how[option] } : { value: how[option] }),
      onchange: () => {
        const isGood = input.checkValidity() && (isBox || input.value !== '');
        if (isGood) /** @type {any} */ (how)[option] = isBox ? input.checked : Number(input.value);
        else note(`${words}: ${input.validationMessage || 'enter a number'}`, true);
      } });
    return isBox ? el('label', { className: 'box' }, input, ` ${words}`) : el('label', {}, words, input);
  }

  /** Where to draw it, in figures, for who knows them or has no pointer. */
  exactly() {
    const { editor } = this;
    const isPose = TOOLS[editor.tool].shape === 'pose';
    const inputs = (isPose ? ['x', 'y'] : ['from x', 'from y', 'to x', 'to y']).map((name) => el('input', {
      type: 'number', step: 'any', required: true, name, 'aria-label': `${name} [m]`, placeholder: name }));
    return el('details', {}, el('summary', {}, 'Enter coordinates'), el('form', {
      className: 'pair', onsubmit: (/** @type {Event} */ event) => {
        event.preventDefault();
        const [x0, y0, x1 = x0, y1 = y0] = inputs.map((input) => Number(input.value));
        editor.lay([x0, y0], [x1, y1]);
      } }, ...inputs, el('button', { type: 'submit', className: 'main' }, 'Draw')));
  }
}
