// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, pair, selectField } from '../dom.js';
import { bend, direct, limit, rename, setPlace } from './changes.js';
import { sizeOf } from './choosing.js';
import { docksOf, setDockKey } from './docks.js';
import { listOf, rounded } from './drawing.js';
import { escapeNames, setEscape } from './escape.js';
import { checkbox, choose, field, number } from './fields.js';
import { pointOf } from './laying.js';
import { gapAt, isOnNarrowLane, narrowOf, setGap, setWidth, widthsOf } from './narrow.js';
import { headingOf, isNoTurn, orientationOf, scopesOf, setHeading, setNoTurn, setOrientation } from './rules.js';
import { keepingSides } from './storage.js';
import { shownPlace, storageFields } from './storage_fields.js';

/**
 * The card of what is chosen: its name, where it is, what it is for, and what can be done to it.
 *
 * @typedef {import('./editor.js').Editor} Editor
 */

const KINDS = [['', 'none'], ['storage', 'storage'], ['station', 'station'], ['charger', 'charger'],
  ['parking', 'parking']];
const ORIENTATIONS = [['', 'no rule'], ['forwards', 'forwards'], ['backwards', 'backwards'],
  ['left', 'sideways, left'], ['right', 'sideways, right'], ['closed', 'closed']];
/** The numbers of a dock: key, label, default, and limits.
 * @type {[string, string, string, Record<string, number>][]} */
const DOCK_NUMBERS = [
  ['distance_m', 'Distance [m]', '0', { min: -10, max: 10 }],
  ['direction_deg', 'Direction [°]', 'automatic', { min: -360, max: 360 }],
  ['margin_m', 'Margin [m]', '0', { min: 0, max: 2 }],
  ['speed_mps', 'Speed [m/s]', '0.3', { min: 0.02, max: 1 }],
  ['attempts', 'Attempts', '3', { min: 1, max: 20, step: 1 }],
  ['timeout_s', 'Time limit [s]', '60', { min: 1, max: 3600 }]];

/** Fields for all robots, and again for each robot type. @param {Editor} editor
 * @param {(scope: string, suffix: string) => Node[]} fields */
function perScope(editor, fields) {
  return scopesOf(editor.drawing).flatMap((scope) => fields(scope, scope ? `, ${scope}` : ''));
}

/** @param {Editor} editor @param {'nodes' | 'areas'} key @param {string} name */
function turningFields(editor, key, name) {
  return perScope(editor, (scope, suffix) => [choose(
    `Turning${suffix}`, isNoTurn(editor.drawing, key, name, scope) ? 'no' : '', [['', 'no rule'], ['no', 'forbidden']],
    (value) => editor.change((paper) => setNoTurn(paper, key, name, scope, value === 'no')))]);
}

/** @param {Editor} editor @param {'keep_clear' | 'refuges'} list @param {string[]} names of one item; the first is
 *   written */
function escapeField(editor, list, names) {
  const listed = escapeNames(editor.drawing, list);
  return checkbox(list === 'refuges' ? 'Refuge in a fire alarm' : 'Escape route',
    names.some((name) => listed.includes(name)), (isOn) => editor.change((paper) => {
      for (const name of isOn ? names.slice(0, 1) : names) setEscape(paper, list, name, isOn);
    }));
}

/** @param {Editor} editor @param {string} place */
function headingFields(editor, place) {
  return perScope(editor, (scope, suffix) => {
    const known = headingOf(editor.drawing, place, scope);
    const tolerance = Number(known?.tolerance_deg ?? 5);
    const set = (/** @type {string} */ yaw, /** @type {number} */ within) => editor.change((paper) => setHeading(
      paper, place, scope, yaw === '' ? undefined : { yaw_deg: Number(yaw), tolerance_deg: within }));
    const yaw = field(`Heading [°]${suffix}`, known?.yaw_deg ?? '', (text) => set(text, tolerance),
      { type: 'number', step: 'any', min: -360, max: 360 });
    return known ? [pair(yaw, number(
      `Tolerance [°]${suffix}`, tolerance, (within) => set(known.yaw_deg, within), { min: 1, max: 180 }))] : [yaw];
  });
}

/** An empty field stands for the default. @param {Editor} editor @param {string} place */
function dockFields(editor, place) {
  const dock = docksOf(editor.drawing).get(place);
  const toggle = checkbox('Robots dock here', Boolean(dock),
    (docks) => editor.change((paper) => paper.putEntry('docking', place, docks ? {} : undefined)));
  if (!dock) return [toggle];
  const set = (/** @type {string} */ key, /** @type {any} */ value) => editor.change(
    (paper) => setDockKey(paper, place, key, value));
  const numbers = DOCK_NUMBERS.map(([key, label, placeholder, limits]) => field(
    label, dock[key] ?? '', (text) => set(key, text === '' ? undefined : Number(text)),
    { type: 'number', step: 'any', placeholder, ...limits }));
  const only = listOf(dock.only);
  const types = [...new Set([...scopesOf(editor.drawing).slice(1), ...only])].map((type) => checkbox(
    `Only for ${type}`, only.includes(type), (isFor) => {
      const now = isFor ? [...only, type] : only.filter((other) => other !== type);
      set('only', now.length ? now : undefined);
    }));
  return [toggle, el('div', { className: 'dock', role: 'group', 'aria-label': 'Dock' },
    pair(...numbers),
    field('Dock ID', dock.name ?? '', (text) => set('name', text || undefined), { placeholder: place }), ...types)];
}

/** The width of the selected lanes; only straight ones can be narrow. @param {Editor} editor */
function widthFields(editor) {
  const { choice, drawing } = editor;
  const keys = [...choice.streets].filter((key) => !drawing.streets.get(key)?.curve);
  if (!keys.length) return [];
  const known = widthsOf(narrowOf(drawing));
  const widths = new Set(keys.map((key) => known.get(key) ?? 0));
  return [number('Narrow: width between walls [m], 0: not narrow', widths.size === 1 ? [...widths][0] : NaN,
    (width) => editor.change((paper) => setWidth(paper, choice.streets, width)), { min: 0 })];
}

/** The gap to a wall, for a place on a narrow lane. @param {Editor} editor @param {string} node */
function gapFields(editor, node) {
  if (!isOnNarrowLane(editor.drawing, node)) return [];
  const known = gapAt(editor.drawing, node);
  const set = (/** @type {string | number} */ gap, /** @type {number} */ toward) => editor.change(
    (paper) => setGap(paper, node, gap === '' ? undefined : { gap_m: Number(gap), toward_deg: toward }));
  const gap = field('Wall gap [m]', known?.gap_m ?? '', (text) => set(text, known?.toward_deg ?? 0),
    { type: 'number', step: 'any', min: 0.1, max: 1, placeholder: 'none' });
  return known ? [pair(gap, number(
    'Wall direction [°]', known.toward_deg, (toward) => set(known.gap_m, toward), { min: -360, max: 360 }))] : [gap];
}

/** @param {Editor} editor @param {import('./drawing.js').Street} street */
function orientationFields(editor, { a, b, both }) {
  return perScope(editor, (scope, suffix) => (both ? [[a, b], [b, a]] : [[a, b]]).map(([from, to]) => choose(
    `Drive ${from} to ${to}${suffix}`, orientationOf(editor.drawing, from, to, scope), ORIENTATIONS,
    (value) => editor.change((paper) => setOrientation(paper, from, to, scope, value)))));
}

/** @param {Editor} editor @param {string} key @param {import('./drawing.js').Street} street */
function curveFields(editor, key, { a, b, curve, back }) {
  const [[ax, ay], [bx, by]] = [a, b].map((node) => pointOf(editor.drawing, node));
  const length = Math.hypot(bx - ax, by - ay);
  const set = (/** @type {import('./curves.js').Curve | undefined} */ next) => editor.change((paper) => {
    if (back) return 'A curve has one speed limit for both directions: set that first';
    if (next && widthsOf(narrowOf(paper)).has(key)) return 'A narrow lane must be straight: set its width to 0 first';
    if (Number(next?.radius_m) < length / 2 - 0.005) return `The radius must be at least ${rounded(length / 2)} m`;
    const bent = bend(paper, key, next);
    if (bent) editor.choice.streets.add(bent);
    return bent ? '' : `A straight lane already joins ${a} and ${b}`;
  });
  const turn = curve?.via ? 'via' : String(curve?.turn ?? '').toLowerCase();
  const shapes = [['', 'straight'], ['left', 'arc, turning left'], ['right', 'arc, turning right']];
  // A new arc is a quarter circle.
  const arc = { radius_m: rounded(length / Math.SQRT2), ...(curve?.via ? {} : curve) };
  return [
    choose('Shape', turn, turn === 'via' ? [...shapes, ['via', 'through points']] : shapes,
      (value) => set(value ? { ...arc, turn: value } : undefined)),
    ...(curve?.turn ? [pair(
      number('Radius [m]', Number(curve.radius_m), (value) => set({ ...curve, radius_m: value }), { min: 0 }),
      number('Deviation [m]', curve.within_m ?? 0.3, (value) => set({ ...curve, within_m: value }), { min: 0 }),
    )] : [])];
}

/** @param {Editor} editor @param {string} name */
function nodeCard(editor, name) {
  const { drawing } = editor;
  const [x, y] = pointOf(drawing, name);
  const place = shownPlace(editor, name);
  const names = place ? [...drawing.placesAt(name), name] : [name];
  const put = (/** @type {number} */ px, /** @type {number} */ py) => editor.change(
    (paper) => paper.put('nodes', name, { ...paper.nodes.get(name), x: rounded(px), y: rounded(py) }));
  const call = (/** @type {'nodes' | 'places'} */ part, /** @type {string} */ old) => (/** @type {string} */ text) => {
    if (part === 'nodes' && !drawing.nodes.has(text)) editor.choice.nodes.add(text);
    if (part === 'places' && text && !drawing.places.has(text)) editor.place = text;
    editor.change((paper) => rename(paper, part, old, text));
  };
  return [
    el('h2', {}, place ? place[0] : `Node ${name}`),
    selectField('Place kind', KINDS, { name: 'kind', value: place?.[1].kind ?? '',
      onchange: (/** @type {any} */ event) => editor.change((paper) => setPlace(paper, name, event.target.value)) }),
    place ? field('Place name', place[0], call('places', place[0])) : undefined,
    ...(place ? storageFields(editor, ...place) : []),
    field('Node name', name, call('nodes', name)),
    pair(number('x [m]', x, (value) => put(value, y)),
      number('y [m]', y, (value) => put(x, value))),
    ...(place?.[1].node ? headingFields(editor, place[0]) : []), ...turningFields(editor, 'nodes', name),
    ...(place?.[1].node ? [...gapFields(editor, name), ...dockFields(editor, place[0])] : []),
    escapeField(editor, 'keep_clear', names), escapeField(editor, 'refuges', names)];
}

/** @param {Editor} editor @param {string} name */
function areaCard(editor, name) {
  if (editor.drawing.areas.get(name)?.keepOut) return [el('h2', {}, 'Keep-out area')];
  const set = (/** @type {number} */ most) => editor.change((paper) => {
    const area = { ...paper.areas.get(name), robots_max: Math.round(most) };
    if (most < 1) delete (/** @type {any} */ (area).robots_max);
    paper.put('areas', name, area);
  });
  return [
    el('h2', {}, 'Area'),
    field('Area name', name, (text) => {
      editor.choice.areas.add(text);
      editor.change((paper) => rename(paper, 'areas', name, text));
    }),
    number('Robot limit, 0: none', editor.drawing.areas.get(name)?.robots_max ?? 0, set,
      { min: 0, step: 1 }), ...turningFields(editor, 'areas', name), escapeField(editor, 'keep_clear', [name])];
}

/** @param {Editor} editor @param {string} key */
function rackCard(editor, key) {
  const rack = editor.drawing.racks.get(key) ?? [0, 0, 0, 0];
  const side = (/** @type {number} */ index) => (/** @type {number} */ value) => editor.change((paper) => {
    const changed = /** @type {import('./drawing.js').Rack} */ ([...rack]);
    changed[index] = rounded(value);
    if (changed[0] >= changed[2] || changed[1] >= changed[3]) {
      return 'Left must be less than right, and bottom less than top';
    }
    paper.put('racks', key, changed);
    return '';
  });
  const sides = ['left', 'bottom', 'right', 'top'].map((words, at) => number(`${words} [m]`, rack[at], side(at)));
  return [el('h2', {}, 'Rack or obstacle'), pair(...sides)];
}

/** @param {Editor} editor */
function streetButtons(editor) {
  const way = (/** @type {'turn' | 'both' | 'oneway'} */ how) => () => editor.change(
    (paper) => keepingSides(paper, editor.choice.streets, () => direct(paper, editor.choice.streets, how)));
  return [button('Reverse', way('turn')), button('One-way', way('oneway')), button('Two-way', way('both'))];
}

/** @param {Editor} editor @returns {(Node | false | undefined)[]} */
export function cardOf(editor) {
  const { choice } = editor;
  const count = sizeOf(choice);
  if (!count) return [];
  const [node] = choice.nodes;
  const [street] = choice.streets;
  const [rack] = choice.racks;
  const [area] = choice.areas;
  const streets = choice.streets.size;
  const told = streets && count === 1 ? editor.drawing.streets.get(street) : null;
  /** @type {(Node | false | undefined)[]} */
  const card = count > 1 ? [el('h2', {}, `${count} items selected`)]
    : node ? nodeCard(editor, node) : area ? areaCard(editor, area) : rack ? rackCard(editor, rack)
      : [el('h2', {}, 'Lane'), told ? el('p', {}, `${told.a} ${told.both ? '↔' : '→'} ${told.b}`) : false];
  const speeds = new Set([...choice.streets].map((key) => editor.drawing.streets.get(key)?.speed ?? 0));
  return [
    ...card, streets > 0 && number('Speed limit [m/s], 0: none', speeds.size === 1 ? [...speeds][0] : NaN, (speed) => {
      editor.change((paper) => limit(paper, choice.streets, speed));
    }, { min: 0 }), ...widthFields(editor),
    ...(told ? [...curveFields(editor, street, told), ...orientationFields(editor, told)] : []),
    el('div', { className: 'acts' }, ...(streets ? streetButtons(editor) : []),
      button('Repeat …', () => editor.dispatchEvent(new Event('repeat'))),
      button('Delete', () => editor.clear()))];
}
