// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, select } from '../dom.js';
import { localText } from '../wording.js';
import { NORMAL, PRIORITIES } from './order_labels.js';

/** Form fields that validate themselves and show their error below the input. */

/** What is wrong with the text of a field. */
export class Invalid extends Error {}

let count = 0;

export class Field {
  /**
   * @param {string} label @param {HTMLInputElement | HTMLSelectElement} input
   * @param {{hint?: string, parse?: (text: string) => any}} [options] `parse` throws Invalid
   */
  constructor(label, input, { hint = '', parse = (text) => text } = {}) {
    const id = `order-field-${count += 1}`;
    this.input = input;
    this.parse = parse;
    this.label = el('label', { htmlFor: id }, label);
    this.hint = el('small', { id: `${id}-hint` }, hint);
    this.error = el('small', { id: `${id}-error`, className: 'error', 'aria-live': 'polite' });
    this.element = el('div', { className: 'field' }, this.label, input, this.error, this.hint);
    input.id = id;
    input.setAttribute('aria-describedby', `${id}-error ${id}-hint`);
    input.addEventListener('input', () => this.fail(''));
    input.addEventListener('change', () => input.value && this.read());
  }

  get isShown() {
    return !this.element.closest('[hidden]');
  }

  /** @param {unknown} value */
  set(value) {
    this.input.value = String(value ?? '');
    this.fail('');
  }

  /** Show an error; '' for none. @param {string} message */
  fail(message) {
    this.error.textContent = message;
    this.input.setAttribute('aria-invalid', String(Boolean(message)));
  }

  /** The value; undefined if the field is hidden, or has an error, which is then shown. */
  read() {
    this.fail('');
    if (!this.isShown) return undefined;
    try {
      if (this.input.validity.badInput) throw new Invalid('This is incomplete or not valid.');
      return this.parse(this.input.value.trim());
    } catch (error) {
      if (!(error instanceof Invalid)) throw error;
      this.fail(error.message);
      return undefined;
    }
  }
}

/** @param {Record<string, any>} [set] */
export function textInput(set = {}) {
  return el('input', { type: 'text', autocomplete: 'off', spellcheck: false, ...set });
}

/** The names in a text; semicolons separate them, since a name may contain a comma. @param {string} text */
export function listOf(text) {
  return text.split(';').map((name) => name.trim()).filter(Boolean);
}

/** A parser of numbers in a range. @param {number} min @param {number} max @param {boolean} [isOptional] */
export function numberIn(min, max, isOptional = false) {
  return (/** @type {string} */ text) => {
    if (!text && isOptional) return undefined;
    if (!text || !(Number(text) >= min && Number(text) <= max)) {
      throw new Invalid(`Enter a number from ${min} to ${max.toLocaleString()}.`);
    }
    return Number(text);
  };
}

/** A field for a time that lies ahead; its value is in ms. @param {string} label @param {() => number} now [ms] */
export function timeField(label, now) {
  return new Field(label, el('input', { type: 'datetime-local', max: '2037-12-31T23:59' }), { parse: (text) => {
    const time = new Date(text).getTime();
    if (!text) throw new Invalid('Enter a date and time.');
    if (!(time < Date.UTC(2038, 0))) throw new Invalid('Enter a time before the year 2038.');
    if (time <= now()) throw new Invalid('This time has passed. Enter a later one.');
    if (localText(time) !== text) throw new Invalid('This time does not exist: the clocks go forward then.');
    return time;
  } });
}

/** Named priorities, or any number. */
export class PriorityFields {
  constructor() {
    this.choice = new Field('Priority', select([...Object.entries(PRIORITIES), ['', 'Other …']]));
    this.number = new Field('Priority value', el('input', { type: 'number', min: 0, max: 255 }), {
      hint: '0 to 255; higher goes first.', parse: (text) => Math.round(numberIn(0, 255)(text) ?? NORMAL) });
    this.element = el('div', { onchange: () => this.arrange() }, this.choice.element, this.number.element);
    this.set(NORMAL);
  }

  /** @param {number} priority */
  set(priority) {
    this.choice.set(priority in PRIORITIES ? priority : '');
    this.number.set(priority);
    this.arrange();
  }

  arrange() {
    const { value } = this.choice.input;
    this.number.element.hidden = value !== '';
    this.choice.hint.textContent = Number(value) > NORMAL ? 'May take a robot from other work.' : '';
  }

  /** @returns {number | undefined} */
  read() {
    const number = this.number.read();
    return this.choice.input.value ? Number(this.choice.input.value) : number;
  }
}

/** Parse `lane=3; code="007"`. @param {string} text */
export function parseParameters(text) {
  const pairs = (text.match(/(?:"(?:\\.|[^"\\])*"|[^;])+/g) ?? []).filter((pair) => pair.trim()).map((pair) => {
    const [, name, value] = /^\s*([A-Za-z_][\w.-]{0,63})\s*=\s*(.*?)\s*$/.exec(pair) ?? [];
    if (!name) throw new Invalid(`Write “${pair.trim()}” as name=value, such as lane=3.`);
    return [name, typed(value)];
  });
  if (new Set(pairs.map(([name]) => name)).size < pairs.length) throw new Invalid('A name is given twice.');
  return pairs.length ? Object.fromEntries(pairs) : undefined;
}

/** The number, boolean or string that a text means; digits that a number would lose stay text.
 * @param {string} text */
function typed(text) {
  try {
    const value = JSON.parse(text);
    const isLossy = Number.isInteger(value) && !Number.isSafeInteger(value);
    return typeof value === 'object' || isLossy ? text : value;
  } catch {
    return text;
  }
}

/** @param {Record<string, unknown> | undefined} parameters */
export function parametersText(parameters) {
  return Object.entries(parameters ?? {}).map(([name, value]) => `${name}=${
    typeof value === 'string' && /^[\w.-]+$/.test(value) && typed(value) === value ? value : JSON.stringify(value)}`)
    .join('; ');
}

/** An object without its empty members. @param {Record<string, any>} values */
export function filled(values) {
  return Object.fromEntries(Object.entries(values).filter(
    ([, value]) => value !== undefined && value !== null && value !== '' && value?.length !== 0));
}

/** Bring the first error in a form into view; returns whether there is one. @param {HTMLElement} form */
export function showFirstError(form) {
  const wrong = [...form.querySelectorAll('[aria-invalid=true]')].find((input) => !input.closest('[hidden]'));
  if (!(wrong instanceof HTMLElement)) return false;
  const details = wrong.closest('details');
  if (details) details.open = true;
  wrong.focus();
  wrong.scrollIntoView({ block: 'center' });
  return true;
}
