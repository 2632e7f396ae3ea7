// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el } from './dom.js';
import { mending } from './mending.js';
import { sentence } from './wording.js';

/**
 * What the cards beside the map are made of.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {import('./card.js').Why} Why
 * @typedef {Node | false | null | undefined} Part
 */

/** @param {Desk} desk @param {string} title */
export function head(desk, title) {
  return el('h2', { tabIndex: -1 }, title, button('×', () => desk.choose(null), { 'aria-label': 'Close' }));
}

/** @param {[string, string | number | Part][]} rows */
export function facts(rows) {
  return el('dl', {}, ...rows.filter(([, value]) => value || value === 0)
    .flatMap(([name, value]) => [el('dt', {}, name), el('dd', {}, value)]));
}

/** A name that selects something. @param {Desk} desk @param {string | null | undefined} name
 * @param {keyof import('./desk.js').Choice} kind */
export function linkTo(desk, name, kind) {
  if (name && kind === 'place' && desk.floor.find(name) < 0) return name;
  return name ? button(name, () => desk.choose({ [kind]: name }), { className: 'link' }) : null;
}

/** A button for operators. @param {string} text @param {() => void} act @param {Record<string, any>} [set] */
export function command(text, act, set = {}) {
  return button(text, act, { 'data-needs': 'operator', ...set });
}

/** A row of commands; the past has none. @param {Desk} desk @param {...Part} buttons */
export function commands(desk, ...buttons) {
  return !desk.past.isPast && el('div', { className: 'acts' }, ...buttons);
}

/** A value from a robot's last report, marked as old if the robot is offline.
 * @param {import('./fleet.js').Robot} robot @param {string | Node} value */
export function reported({ facts: told }, value) {
  return told.is_heard || !value ? value : el('span', { className: 'old' }, value, ' (last known)');
}

/** @param {import('./fleet.js').Robot} robot @param {'speed' | 'battery'} name */
const estimateNote = (robot, name) => (robot.facts.estimated?.includes(name) ? ' (estimated)' : '');

/** A known state of charge. @param {import('./fleet.js').Robot} robot */
export const chargeOf = (robot) => `${Math.round(100 * (robot.facts.battery ?? 0))} %${estimateNote(robot, 'battery')}`;

/** @param {import('./fleet.js').Robot} robot */
export const speedOf = (robot) => `${Math.abs(robot.speed).toFixed(1)} m/s${estimateNote(robot, 'speed')}`;

/** What is wrong with a robot, and the button that recovers it.
 * @param {Desk} desk @param {import('./incidents.js').Incident} incident @param {Why | null} [why]
 * @returns {Part[]} */
export function incidentView(desk, incident, why) {
  const link = incident.kind === 'offline'
    && why?.causes.find(({ code, who }) => code === 'link_down' && who === incident.robot);
  return [el('div', { className: `why${incident.needs_person ? ' alarm' : ''}` }, el('p', {}, incident.text),
    link && el('p', {}, `It ${link.operator_text}.`),
    link && el('p', { className: 'remedy' }, sentence(link.operator_remedy))),
    commands(desk, desk.incidents.button(incident)), why && technical(desk, why)];
}

/** @param {Desk} desk @param {Why} why */
function technical(desk, why) {
  return why.person_needed && desk.acts.may('admin') && el('details', { className: 'technical' },
    el('summary', {}, 'Details for maintenance'), el('p', {}, why.text));
}

/** Why a robot or order waits, what to do, and the buttons that do it. @param {Desk} desk @param {Why} why
 * @returns {Part[]} */
export function whyView(desk, why) {
  const [first, ...others] = why.causes;
  if (!first) return [];
  const remedies = [...new Set(why.causes.map((cause) => sentence(cause.operator_remedy)).filter(Boolean))];
  // The chain ends at a robot that it has passed before.
  const isDeadlock = why.causes.some(
    ({ holder }, index) => why.causes.slice(0, index).some(({ who }) => who === holder));
  const name = first.who === why.subject ? first.who : `Order ${why.subject}`;
  const buttons = mending(desk, why.causes);
  return [
    el('div', { className: `why${why.person_needed ? ' alarm' : ''}` },
      el('p', {}, `${name} ${first.operator_text}.`),
      others.length > 0 && el('ol', {}, ...others.map((cause) => el('li', {},
        button(cause.who, () => desk.chooseByName(cause.who), { className: 'link' }), ` ${cause.operator_text}`))),
      isDeadlock && el('p', {},
        'These robots block each other. They reroute within seconds; if not, drive one out manually.'),
      remedies.length > 0 && el('p', { className: 'remedy' }, remedies.join(' '))),
    buttons.length > 0 && commands(desk, ...buttons), technical(desk, why)];
}
