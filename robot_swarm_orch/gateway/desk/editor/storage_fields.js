// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, pair } from '../dom.js';
import { freeName, takesLoads } from './changes.js';
import { listOf, rounded } from './drawing.js';
import { choose, field } from './fields.js';
import { updatePlaces } from './references.js';
import { gapAt, setGap } from './narrow.js';
import { dropOrphanedRules, headingOf, scopesOf, setHeading } from './rules.js';

/**
 * The part of a node's card that edits its rack levels or its deep lane.
 *
 * @typedef {import('./editor.js').Editor} Editor
 * @typedef {import('./drawing.js').Drawing} Drawing
 * @typedef {import('./drawing.js').Place} Place
 */

/** The place that the card of a node shows. @param {Editor} editor @param {string} node
 * @returns {[string, Place] | undefined} */
export function shownPlace({ drawing, place: wanted }, node) {
  const here = drawing.placesAt(node);
  const name = here.find((one) => one === wanted) ?? here[0];
  const place = drawing.places.get(name);
  return place && [name, place];
}

/** Add a place above the highest on the same side. @param {Editor} editor @param {string} name @param {Place} place */
function addLevel(editor, name, place) {
  const { drawing, how } = editor;
  const { kind, node, level } = place;
  const top = Math.max(...drawing.placesAt(node).map((one) => drawing.places.get(one)?.level).filter(
    (other) => other?.side === level?.side).map((other) => Number(other?.height_m ?? 0)));
  if (level?.height_m === undefined) drawing.put('places', name, { ...place, level: { height_m: 0, ...level } });
  editor.place = freeName(drawing.places, name.match(/^(.*[_-][LR]?)\d$/)?.[1] ?? `${name}_`);
  drawing.put('places', editor.place, { kind, node, level: { ...level, height_m: rounded(top + how.levelHeight) } });
  drawing.putEntry('docking', editor.place, drawing.mapping('docking')[name]);
}

/** Delete one of several places at a node, which keeps its headings and gap.
 * @param {Drawing} drawing @param {string} name */
function removeLevel(drawing, name) {
  for (const scope of scopesOf(drawing)) {
    const known = headingOf(drawing, name, scope);
    if (known) setHeading(drawing, name, scope, { yaw_deg: known.yaw_deg, tolerance_deg: known.tolerance_deg });
  }
  const node = drawing.places.get(name)?.node ?? '';
  const gap = gapAt(drawing, node);
  drawing.put('places', name, undefined);
  if (gap) setGap(drawing, node, gap);
  dropOrphanedRules(drawing);
}

/** @param {Editor} editor @param {string} name @param {Place} place */
function levelFields(editor, name, place) {
  const here = editor.drawing.placesAt(place.node);
  const set = (/** @type {import('./drawing.js').Level} */ changed) => editor.change((paper) => {
    paper.update('places', [name], (now) => {
      const level = { ...now.level, ...changed };
      return { ...now, level: level.side || level.height_m !== undefined ? level : undefined };
    });
  });
  return [
    here.length > 1 && choose(`${here.length} places at this node`, name, here.map((one) => [one, one]), (one) => {
      editor.place = one;
      editor.choose(editor.choice);
    }),
    pair(
      field('Height [m]', place.level?.height_m ?? '', (text) => set({ height_m: text ? Number(text) : undefined }),
        { type: 'number', step: 'any', min: 0 }),
      choose('Side', place.level?.side ?? '', [['', 'none'], ['left', 'left'], ['right', 'right']],
        (side) => set({ side: side || undefined }))),
    el('div', { className: 'acts' }, button('Add a level', () => editor.change(() => addLevel(editor, name, place))),
      here.length > 1 && button('Remove this level', () => editor.change((paper) => removeLevel(paper, name))))];
}

/** @param {Editor} editor @param {string} name @param {Record<string, any>} lane */
function laneFields(editor, name, lane) {
  return [
    field('Deep lane', name, (text) => editor.change((paper) => {
      if (!text || paper.isDestination(text)) return text ? `The name ${text} is in use` : 'Enter a name';
      paper.rewrite('deep_lanes', (key, value) => [[key === name ? text : key, value]]);
      updatePlaces(paper, new Map([[name, text]]));
      return '';
    })),
    choose('Access', lane.access ?? 'lifo', [['lifo', 'last in, first out'], ['fifo', 'first in, first out']],
      (access) => editor.change((paper) => paper.putEntry('deep_lanes', name, { ...lane, access })))];
}

/** @param {Editor} editor @param {string} name @param {Place} place */
export function storageFields(editor, name, place) {
  const lane = Object.entries(editor.drawing.mapping('deep_lanes')).find(
    ([, one]) => listOf(one?.places).includes(name));
  if (lane) return laneFields(editor, ...lane);
  return takesLoads(place.kind) ? levelFields(editor, name, place) : [];
}
