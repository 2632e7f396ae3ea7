// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el } from '../dom.js';

/**
 * Stacked bars over time.
 *
 * @typedef {Record<string, number | null>} Figures
 * @typedef {{tick: string, label: string, figures: Figures | undefined}} Bar
 * @typedef {{word: string, colour: string, of: (figures: Figures) => number}} Part
 */

const TICKS_MAX = 6;

/** A round number that is no less than another, and whose half is whole. @param {number} most */
function roundUp(most) {
  const unit = 10 ** Math.floor(Math.log10(Math.max(1, most)));
  return [1, 2, 4, 6, 8, 10].map((one) => one * unit).find((one) => one >= Math.max(2, most)) ?? 10 * unit;
}

/** @param {string} title @param {Part[]} parts @param {Bar[]} bars @param {(value: number) => string} written
 * @param {number} [top] the value at the top of the plot; default: enough for the highest bar */
export function plot(title, parts, bars, written, top) {
  const heights = bars.map(({ figures }) => (figures ? parts.reduce((sum, part) => sum + part.of(figures), 0) : 0));
  const full = top ?? roundUp(Math.max(...heights));
  const used = parts.filter((part, index) => !index || bars.some(({ figures }) => figures && part.of(figures) > 0));
  const every = Math.ceil(bars.length / TICKS_MAX);
  /** @param {Bar} bar */
  const column = ({ label, figures }) => el(
    'span', { title: `${label}: ${figures ? used.map(
      (part) => `${written(part.of(figures))} ${part.word}`).join(', ') : 'no data'}` },
    ...used.map((part) => figures && el('i', {
      style: `background: ${part.colour}; height: ${(100 * part.of(figures) / full).toFixed(2)}%` })).reverse());
  return el(
    'figure', { className: 'sheet plot' },
    el('figcaption', {}, el('b', {}, title), ...used.map((part) => el(
      'span', {}, el('i', { style: `background: ${part.colour}` }), part.word))),
    el('div', { role: 'img', 'aria-label': `${title}; the table by time has the values` },
      el('div', { className: 'scale' }, ...[full, full / 2, 0].map((value) => el('span', {}, written(value)))),
      el('div', { className: `bars${bars.length > 60 ? ' dense' : ''}` }, ...bars.map(column)),
      el('div', { className: 'ticks', 'data-each': every === 1 || null },
        ...bars.flatMap(({ tick }, at) => (at % every ? [] : [el(
          'span', { style: `flex: ${Math.min(every, bars.length - at)}` }, bars.length - at >= every && tick)])))));
}
