// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, meant, select } from '../dom.js';
import {
  Field, filled, Invalid, listOf, numberIn, parametersText, parseParameters, textInput,
} from './order_fields.js';
import { KINDS } from './order_labels.js';

/**
 * The fields that depend on the kind of an order, or of one step of a sequence.
 *
 * @typedef {import('./order_labels.js').Body} Body
 */

/** The fields of each kind, by their names in POST /orders. @type {Record<string, string[]>} */
const SHOWN = {
  move: ['pick', 'drop', 'load_id', 'alternates', 'confirm', 'pick_parameters', 'drop_parameters'],
  go: ['drop', 'confirm'], charge: ['drop'], park: ['drop'], inspect: ['places', 'parameters'],
  act: ['drop', 'action', 'repeatable', 'parameters', 'confirm'], sequence: [] };
/** The kinds of place that an order may lead to, if not all. @type {Record<string, string[]>} */
const PLACE_KINDS = { move: ['storage', 'station'], charge: ['charger'], park: ['parking'] };
/** @type {Record<string, string>} */
const NEEDED = { move: 'a storage place or station', charge: 'a charger', park: 'a parking place' };
/** @type {Record<string, string>} */
const DROP_LABELS = { charge: 'Charger (optional)', park: 'Parking place', act: 'Place' };

/** The places and place groups of the site, and the suggestions for each kind of order. */
export class Places {
  /** @param {import('../floor.js').Floor} floor @param {Record<string, string[]>} groups */
  constructor(floor, groups) {
    this.groups = new Map(Object.entries(groups));
    /** @type {Map<string, string>} */
    this.kinds = new Map(Object.keys(groups).map((name) => [name, 'group']));
    for (const { place, kind } of floor.places.values()) this.kinds.set(place, kind);
    this.lists = [...Object.keys(PLACE_KINDS), 'any'].map((kind) => el('datalist', { id: `places-to-${kind}` },
      ...[...this.kinds].filter(([name]) => this.fits(name, kind)).map(
        ([value, its]) => el('option', { value }, its === 'group' ? 'place group: the nearest usable place' : its))));
  }

  /** @param {string} name @param {string} kind of order @returns {boolean} */
  fits(name, kind) {
    const members = this.groups.get(name);
    if (members) return kind !== 'inspect' && members.some((member) => this.fits(member, kind));
    return PLACE_KINDS[kind]?.includes(this.kinds.get(name) ?? '') ?? true;
  }

  /** The place that a text means; throws Invalid. @param {string} text @param {string} kind of order */
  named(text, kind) {
    const name = /^\d+$/.test(text) ? text : meant(text.normalize(), [...this.kinds.keys()]) ?? text;
    if (!this.kinds.has(name)) throw new Invalid(`There is no place “${text}”. Choose one from the list or the map.`);
    if (!this.fits(name, kind)) throw new Invalid(`${name} is not ${NEEDED[kind] ?? 'a single place'}.`);
    return name;
  }
}

export class Step {
  /** @param {Places} places @param {boolean} isLeg whether it is a step of a sequence */
  constructor(places, isLeg) {
    /** While true, fields may be left empty, as in a template. */
    this.isDraft = false;
    const required = (/** @type {string} */ message) => {
      if (!this.isDraft) throw new Invalid(message);
    };
    const place = (/** @type {string} */ text) => {
      if (text) return places.named(text, this.kind);
      return this.kind === 'charge' ? '' : required('Enter a place, or click one on the map.');
    };
    const many = (/** @type {string} */ text) => listOf(text).map((name) => places.named(name, this.kind));
    const parameters = (/** @type {string} */ label) => new Field(
      label, textInput({ placeholder: 'lane=3; height_m=1.2' }), { parse: parseParameters });
    this.places = places;
    /** @type {Record<string, Field>} */
    this.fields = {
      kind: new Field(isLeg ? 'Kind of step' : 'Kind of order',
        select(Object.entries(KINDS).filter(([kind]) => !isLeg || kind !== 'sequence'))),
      pick: new Field('From', textInput(),
        { parse: (text) => (text || !this.fields.load_id.input.value.trim() ? place(text) : '') }),
      drop: new Field('To', textInput(), { parse: (text) => {
        const name = place(text);
        if (name && this.kind === 'move' && name === this.fields.pick.input.value.trim()) {
          throw new Invalid('This is where the load comes from. Choose another place.');
        }
        return name;
      } }),
      places: new Field('Places to inspect', textInput(), { hint: 'Separate places with semicolons.',
        parse: (text) => (text ? many(text) : required('Enter places, or click them on the map.')) }),
      action: new Field('Action', textInput({ maxLength: 64, placeholder: 'scan' }), { parse: (text) => {
        if (text && !/^[A-Za-z_][\w.-]*$/.test(text)) throw new Invalid('Use letters, digits, _ . and - only.');
        return text || required('Enter the name of an action that a robot has.');
      } }),
      load_id: new Field('Load (optional)', textInput({ maxLength: 128, placeholder: 'pallet 4711' }),
        { hint: 'For a load in stock, you can leave From empty.' }),
      confirm: new Field('Wait for a person to confirm', select(
        [['', 'No'], ['drop', 'At the destination'], ['pick', 'At the pickup'], ['both', 'At both places']])),
      'confirm/prompt': new Field('Message to the person', textInput({ maxLength: 90 })),
      'confirm/timeout_s': new Field('Wait at most (minutes)', el('input', { type: 'number', step: 'any' }),
        { parse: numberIn(0.01, 10_080) }),
      'confirm/on_timeout': new Field('If nobody confirms', select([['fail', 'Fail'], ['continue', 'Continue']])),
      alternates: new Field('Other destinations, if it is occupied', textInput(),
        { hint: 'Best first, separated by semicolons.', parse: many }),
      repeatable: new Field('Safe to run twice', select([['', 'No'], ['yes', 'Yes']]), { parse: Boolean }),
      parameters: parameters('Parameters'),
      pick_parameters: parameters('Parameters for the pickup'),
      drop_parameters: parameters('Parameters for the drop'),
    };
    const main = ['kind', 'pick', 'drop', 'places', 'action', 'load_id'];
    const elements = (/** @type {boolean} */ isMain) => Object.entries(this.fields).filter(
      ([name]) => main.includes(name) === isMain).map(([, field]) => field.element);
    this.element = el('div', { onchange: () => this.arrange() }, ...elements(true));
    /** The fields that few orders need. */
    this.more = el('div', { onchange: () => this.arrange() }, ...elements(false));
    this.set({});
  }

  get kind() {
    return this.fields.kind.input.value;
  }

  /** The shown fields that a click on the map can fill. */
  get placeFields() {
    return ['pick', 'drop', 'places', 'alternates'].map((name) => this.fields[name]).filter((one) => one.isShown);
  }

  /** Put a clicked place into a field. @param {Field} field @param {string} place */
  fill(field, place) {
    field.set(this.isList(field) ? [...new Set([...listOf(field.input.value), place])].join('; ') : place);
    return field.read() !== undefined;
  }

  /** @param {Field} field */
  isList(field) {
    return field === this.fields.places || field === this.fields.alternates;
  }

  arrange() {
    const { fields, kind } = this;
    const confirm = /** @type {HTMLSelectElement} */ (fields.confirm.input);
    for (const option of [...confirm.options].slice(2)) option.disabled = option.hidden = kind !== 'move';
    if (confirm.selectedOptions[0]?.disabled) confirm.value = 'drop';
    for (const [name, field] of Object.entries(fields)) {
      const [own, part] = name.split('/');
      field.element.hidden = name !== 'kind' && (!SHOWN[kind].includes(own) || Boolean(part && !confirm.value));
    }
    fields.drop.label.textContent = DROP_LABELS[kind] ?? 'To';
    for (const field of this.placeFields) {
      field.input.setAttribute('list', `places-to-${kind in PLACE_KINDS ? kind : 'any'}`);
    }
  }

  /** @param {Body} order */
  set(order) {
    const { fields } = this;
    fields.kind.set(order.kind ?? 'move');
    for (const name of ['pick', 'action', 'load_id']) fields[name].set(order[name]);
    fields.drop.set(order.drop || order.place);
    for (const name of ['places', 'alternates']) fields[name].set(order[name]?.join('; '));
    for (const name of ['parameters', 'pick_parameters', 'drop_parameters']) {
      fields[name].set(parametersText(order[name]));
    }
    fields.repeatable.set(order.repeatable ? 'yes' : '');
    fields.confirm.set(order.confirm ? order.confirm.at ?? 'drop' : '');
    fields['confirm/prompt'].set(order.confirm?.prompt);
    fields['confirm/timeout_s'].set(Number(((order.confirm?.timeout_s ?? 600) / 60).toFixed(3)));
    fields['confirm/on_timeout'].set(order.confirm?.on_timeout ?? 'fail');
    this.arrange();
  }

  /** Validate the fields, and return their part of the order. @returns {Body} */
  read() {
    const { confirm: at, 'confirm/prompt': prompt, 'confirm/timeout_s': minutes, 'confirm/on_timeout': then, ...rest }
      = Object.fromEntries(Object.entries(this.fields).map(([name, field]) => [name, field.read()]));
    return filled({ ...rest, confirm: at && { at, prompt, timeout_s: Math.round(60 * minutes), on_timeout: then } });
  }
}
