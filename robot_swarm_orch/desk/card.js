// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { button, el, lasting } from './dom.js';
import { alarmOf, doingOf } from './fleet.js';
import { mending, paused } from './mending.js';
import { ENDED } from './orders.js';

/**
 * The card of what is chosen: what it does, why, and what the viewer may do about it.
 *
 * @typedef {import('./desk.js').Desk} Desk
 * @typedef {import('./fleet.js').Robot} Robot
 * @typedef {{kind: string, who: string, text: string, remedy: string, node: number, holder: string}} Cause
 * @typedef {{subject: string, text: string, person_needed: boolean, causes: Cause[]}} Why
 */

/** @param {Desk} desk @param {Why | null} why @param {string} plain what to say until why is known */
function reason(desk, why, plain) {
  if (!why) return [el('p', { className: 'why' }, plain)];
  const links = why.causes.length > 1 ? el('ol', {}, ...why.causes.map((cause) => el(
    'li', {}, button(cause.who, () => desk.chooseByName(cause.who), { className: 'link' }), ` ${cause.text}`))) : null;
  const buttons = desk.past.isPast ? [] : mending(desk, why.causes);
  return [el('p', { className: `why${why.person_needed ? ' alarm' : ''}` }, why.text), links,
    buttons.length > 0 && el('div', { className: 'acts' }, ...buttons)];
}

/** @param {[string, string | number | Node | null | undefined][]} rows */
function facts(rows) {
  return el('dl', {}, ...rows.filter(([, value]) => value !== null && value !== undefined && value !== '')
    .flatMap(([name, value]) => [el('dt', {}, name), el('dd', {}, /** @type {any} */ (value))]));
}

/** @param {Desk} desk @param {string} title */
function head(desk, title) {
  return el('h2', { tabIndex: -1 }, title, button('×', () => desk.choose(null), { 'aria-label': 'Close' }));
}

/** @param {Desk} desk @param {string | null} id */
function orderLink(desk, id) {
  return id && button(id, () => desk.choose({ order: id }), { className: 'link' });
}

/** The button for an order that waits for a person.
 * @param {Desk} desk @param {import('./orders.js').Order | undefined} order */
export function confirmButton(desk, order) {
  return order?.wait && desk.acts.may('operator') && !desk.past.isPast
    ? button('Confirm', () => desk.acts.confirm(order), { className: 'main' }) : null;
}

/** @param {Desk} desk @param {Robot} robot @param {Why | null} why */
export function robotCard(desk, robot, why) {
  const { acts, floor, view } = desk;
  const { facts: told, name } = robot;
  const near = floor.nearest(robot.nowX, robot.nowY, 3);
  const alarm = alarmOf(robot);
  const isPaused = view?.paused.includes(name);
  const isDrained = view?.drained.includes(name);
  const post = (/** @type {string} */ verb) => () => acts.act('', `/robots/${name}/${verb}`);
  const since = robot.standsSince ? `, for ${lasting(desk.fleet.time - robot.standsSince)}` : '';
  return [
    head(desk, name), ...reason(desk, why, `${doingOf(robot)}${since}`),
    facts([
      ['Order', orderLink(desk, told.order_id)],
      ['Destination', told.goal === null ? null : floor.nameOf(told.goal)],
      ['Load', told.carrying ? 'on board' : 'none'],
      ['Battery', told.battery === null ? 'unknown' : `${Math.round(100 * told.battery)} %`],
      ['Speed', `${Math.abs(robot.speed).toFixed(1)} m/s`],
      ['Near', near < 0 ? null : floor.nameOf(near)],
      ['Position', `${robot.nowX.toFixed(1)}, ${robot.nowY.toFixed(1)} m`],
      ['Errors', told.errors.join('; ')]]),
    acts.may('operator') && !desk.past.isPast && el(
      'div', { className: 'acts' },
      confirmButton(desk, [...desk.orders.live.values()].find((order) => order.wait && order.robot === name)),
      button('Send to …', () => desk.pointer.aim(`Click the destination of ${name}`, (place) => acts.order(
        { kind: 'go', drop: place, robot: name, priority: 200 }))),
      isPaused ? button('Resume', post('resume')) : button('Pause', post('pause')),
      isDrained ? button('Undrain', post('undrain')) : button('Drain', post('drain'), { title: 'No new orders' }),
      told.mode === 'manual' ? button('Automatic mode …', () => acts.drive(name, false))
        : button('Manual mode …', () => acts.drive(name, true)),
      button('Charge', () => acts.order({ kind: 'charge', robot: name })),
      // Also while it is stopped: a stop of its own keeps it stopped when the fleet is released.
      button('Stop robot', () => acts.stop(name), { className: 'danger' }),
      told.emergency_stop && acts.may('admin') && button('Release robot stop …', () => acts.release(name)),
      alarm && told.carrying && button('Load removed …', () => acts.strand(name)),
      !told.is_heard && acts.may('admin') && button('Clear …', () => acts.clear(name))),
  ];
}

/** @param {Desk} desk @param {string} id @param {any} page of GET /orders/{id} @param {Why | null} why */
export function orderCard(desk, id, page, why) {
  const { acts, floor } = desk;
  const status = desk.orders.live.get(id) ?? page?.status;
  if (!status) return [head(desk, id), el('p', { className: 'why' }, 'Loading …')];
  const order = page?.order;
  const isOpen = !ENDED.has(status.state);
  const place = (/** @type {string | undefined} */ name) => (name && floor.places.has(name)
    ? button(name, () => desk.choose({ place: name }), { className: 'link' }) : name);
  return [
    head(desk, id),
    ...reason(desk, isOpen ? why : null, status.state.replace('_', ' ') + (status.reason ? `: ${status.reason}` : '')),
    facts([
      ['State', status.state.replace('_', ' ')],
      ['Robot', status.robot && button(status.robot, () => desk.chooseByName(status.robot), { className: 'link' })],
      ['From', place(page?.status?.pick ?? order?.pick)], ['To', place(page?.status?.drop ?? order?.drop)],
      ['Load', page?.status?.load_id ?? order?.load_id],
      ['Priority', status.priority],
      ['Due', status.deadline
        && new Date(status.deadline).toLocaleTimeString() + (status.missed_deadline ? ', late' : '')],
      ['Group', order?.group && button(order.group, () => desk.choose({ group: order.group }), { className: 'link' })],
      ['Submitted by', order?.client]]),
    page?.history?.length > 0 && el('details', {}, el('summary', {}, 'History'), el(
      'ol', {}, ...page.history.map((/** @type {any} */ one) => el(
        'li', {}, `${one.time ? `${new Date(one.time).toLocaleTimeString()} ` : ''}${one.text || one.state}`)))),
    isOpen && acts.may('operator') && !desk.past.isPast && el(
      'div', { className: 'acts' },
      confirmButton(desk, status),
      button('Priority …', () => acts.prioritise(id, status.priority)),
      button('Cancel …', () => acts.cancel(id))),
  ];
}

/** The card of a group of orders, such as a wave.
 * @param {Desk} desk @param {string} name @param {any} page of GET /groups/{group} */
export function groupCard(desk, name, page) {
  const { acts } = desk;
  if (!page) return [head(desk, name), el('p', { className: 'why' }, 'Loading …')];
  return [
    head(desk, name),
    el('p', { className: 'why' }, page.live
      ? `Open orders: ${page.live}` : 'All orders have ended.'),
    facts(Object.entries(page.orders).filter(([, count]) => count).map(
      ([state, count]) => [state.replace('_', ' '), String(count)])),
    page.live > 0 && acts.may('operator') && !desk.past.isPast && el(
      'div', { className: 'acts' },
      button('Priority …', () => acts.prioritise(name, 100, 'groups')),
      button('Cancel all …', () => acts.cancel(name, 'groups'))),
  ];
}

/** @param {Desk} desk @param {string} name */
export function placeCard(desk, name) {
  const { acts, floor, view } = desk;
  const place = floor.places.get(name);
  const node = floor.find(name);
  const nodeName = floor.plan.node_names[node];
  const isBlocked = view?.blocked_nodes.includes(nodeName);
  const parts = floor.partsWith(node).map((area) => area.area);
  const at = desk.fleet.robots.find((robot) => robot.facts.held[0] === node && !robot.speed);
  const takes = place && ['storage', 'station'].includes(place.kind);
  return [
    head(desk, name),
    facts([
      ['Kind', place?.kind ?? 'node'], ['Robot here', at?.name], ['Blocked', isBlocked ? 'yes' : null],
      ['Area', parts.join(', ')]]),
    parts.length > 0 && button(`Show ${parts[0]}`, () => desk.choose({ area: parts[0] })),
    acts.may('operator') && !desk.past.isPast && el(
      'div', { className: 'acts' },
      takes && button('Move load to …', () => desk.pointer.aim(
        `Click the destination of the load at ${name}`,
        (to) => acts.order({ kind: 'move', pick: name, drop: to, priority: 200 }))),
      takes && button('Bring a load here …', () => desk.pointer.aim(
        `Click the load to bring to ${name}`,
        (from) => acts.order({ kind: 'move', pick: from, drop: name, priority: 200 }))),
      place && button('Send a robot here', () => acts.order({ kind: 'go', drop: name, priority: 200 })),
      isBlocked ? button('Unblock', () => acts.act('', '/ways/unblock', { nodes: [nodeName] }))
        : button('Block node', () => acts.act('', '/ways/block', { nodes: [nodeName] })),
      place?.kind === 'storage' && button('Mark occupied', () => acts.slot(name, true)),
      place?.kind === 'storage' && button('Mark empty', () => acts.slot(name, false))),
  ];
}

/** The card of an area of the site, or of the whole fleet ('*'). @param {Desk} desk @param {string} name */
export function areaCard(desk, name) {
  const { acts, floor, view } = desk;
  const area = floor.areas.get(name);
  const pause = view?.paused.find((other) => other === name || other === '*'
    || area?.nodes.every((node) => floor.areas.get(other)?.nodes.includes(node)));
  const [words, path] = paused(desk, pause ?? name);
  const isPaused = pause !== undefined;
  const isClosed = area && floor.closedWays(area, view?.blocked_streets ?? []).length > 0;
  const inside = desk.fleet.robots.filter((robot) => !area || area.nodes.includes(robot.facts.held[0]));
  return [
    head(desk, area ? name : 'The fleet'),
    el('p', { className: 'why' }, isPaused ? `An operator paused ${words}: robots keep their orders and wait.`
      : 'Not paused.', isClosed && ' Closed by an operator: robots can leave but not enter.'),
    facts([['Robots', inside.length], ['Robot limit', area?.robots_max || null]]),
    acts.may('operator') && !desk.past.isPast && el('div', { className: 'acts' }, button(
      isPaused ? `Resume ${words}` : `Pause ${words}`,
      () => acts.act('', `${path}/${isPaused ? 'resume' : 'pause'}`), { className: 'main' }),
    area && button(`${isClosed ? 'Open' : 'Close'} ${paused(desk, name)[0]}`,
      () => acts.act('', '/acts', { verb: isClosed ? 'open' : 'close', area: name }))),
  ];
}
