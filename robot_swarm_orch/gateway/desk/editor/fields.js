// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, selectField } from '../dom.js';

/** A field whose value counts when it is left, or with Enter. @param {string} label @param {string | number} value
 * @param {(text: string) => void} act @param {Record<string, any>} [set] */
export function field(label, value, act, set = {}) {
  return el('label', {}, label, el('input', {
    value, name: label, autocomplete: 'off',
    onchange: (/** @type {any} */ event) => act(event.target.value.trim()), ...set }));
}

/** @param {string} label @param {number} value @param {(number: number) => void} act
 * @param {Record<string, any>} [set] */
export function number(label, value, act, set = {}) {
  return field(label, value, (text) => Number.isFinite(Number(text)) && text !== '' && act(Number(text)),
    { type: 'number', step: 'any', ...set });
}

/** @param {string} label @param {string} now @param {string[][]} options @param {(value: string) => void} act */
export function choose(label, now, options, act) {
  return selectField(label, options, {
    name: label, value: now, onchange: (/** @type {any} */ event) => act(event.target.value) });
}

/** @param {string} label @param {boolean} checked @param {(checked: boolean) => void} act */
export function checkbox(label, checked, act) {
  return el('label', { className: 'box' }, el('input', {
    type: 'checkbox', name: label, checked, onchange: (/** @type {any} */ event) => act(event.target.checked) }),
  ` ${label}`);
}
