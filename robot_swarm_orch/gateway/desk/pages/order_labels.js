// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el, lasting } from '../dom.js';
import { ENDED } from '../orders.js';

/**
 * What the pages call the kinds, states, priorities and times of orders.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../orders.js').Order} Order
 * @typedef {Record<string, any>} Body an order or step, as POST /orders takes it
 */

/** @type {Record<string, string>} */
export const KINDS = { move: 'Move a load', go: 'Send a robot', charge: 'Charge', park: 'Park', inspect: 'Inspect',
  act: 'Run an action', sequence: 'Several steps' };
/** For tables, where a move shows by its arrow. @type {Record<string, string>} */
export const SHORT_KINDS = { go: 'Go to', charge: 'Charge', park: 'Park at', inspect: 'Inspect', act: 'Action',
  sequence: 'Steps, now' };
/** @type {Record<string, string>} */
export const STATES = { accepted: 'Waiting', assigned: 'On the way', picking: 'Picking up', carrying: 'Carrying',
  dropping: 'Setting down', working: 'Working', setting_down: 'Returning the load', in_doubt: 'Needs a check',
  split: 'Shared among robots', done: 'Done', failed: 'Failed', cancelled: 'Cancelled', refused: 'Rejected' };
/** @type {Record<number, string>} */
export const PRIORITIES = { 0: 'Low', 100: 'Normal', 200: 'High' };
export const NORMAL = 100;
export const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];
export const TIME_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

const CLOCK = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });
const DATE = new Intl.DateTimeFormat(undefined,
  { weekday: 'short', day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });
const DATE_WITH_YEAR = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });

/** A time; with its date unless that is the day of `now`.
 * @param {string | number | null | undefined} time
 * @param {number} [now] [ms] */
export function when(time, now = 0) {
  if (!time) return '';
  const date = new Date(time);
  if (date.toDateString() === new Date(now).toDateString()) return CLOCK.format(date);
  return (date.getFullYear() === new Date().getFullYear() ? DATE : DATE_WITH_YEAR).format(date);
}

/** @param {number} seconds */
export function duration(seconds) {
  return seconds < 172_800 ? lasting(seconds).replace('.0 h', ' h') : `${Math.round(seconds / 86_400)} days`;
}

/** The rows that say when an order is expected to start and to end, and in whose plan it is.
 * @param {import('../orders.js').Estimate | null | undefined} estimate
 * @param {number} now [ms]
 * @returns {[string, string | null][]} */
export function estimateRows(estimate, now) {
  if (!estimate) return [];
  const { start, end, rough, robot, position } = estimate;
  const expected = (/** @type {string} */ time) => (
    `${when(time, now)}, in ${rough ? 'roughly ' : ''}${duration(Math.max(0, Date.parse(time) - now) / 1000)}`);
  return [['Planned for', position ? `${robot}, number ${position} in its plan` : null],
    ['Expected start', start && expected(start)], ['Expected end', expected(end)]];
}

/** @param {number} priority */
export function priorityLabel(priority) {
  return PRIORITIES[priority] ?? String(priority);
}

/** @param {Desk} desk @param {Order} order */
export function stateLabel(desk, order) {
  const incident = !ENDED.has(order.state) && order.state !== 'in_doubt' && desk.incidents.ofOrder(order);
  if (incident && incident.kind === 'stock_difference') return 'Load not found';
  if (incident) return ['offline', 'awaited'].includes(incident.kind) ? 'Robot offline' : 'Robot needs recovery';
  return order.wait ? 'To confirm' : STATES[order.state] ?? order.state;
}

/** @param {Desk} desk @param {Order} order */
export function statePill(desk, order) {
  const state = { done: 'good', failed: 'bad', refused: 'bad' }[order.state]
    ?? (desk.attention.orders.has(order.order_id) ? 'warn' : null);
  const isActive = !ENDED.has(order.state) && order.state !== 'accepted';
  return el('span', { className: 'pill', 'data-state': state ?? (isActive ? 'active' : null) },
    stateLabel(desk, order));
}

/** By how many seconds an order is late, or was at its end; 0 if it is not.
 * @param {Order} order @param {number} now [ms] */
export function lateness(order, now) {
  if (ENDED.has(order.state)) return order.late_s ?? 0;
  return order.deadline ? Math.max(0, (now - Date.parse(order.deadline)) / 1000) : 0;
}

/** Where an order leads. @param {Body} order @returns {string} */
export function routeOf(order) {
  if (order.legs?.length) return order.legs.map((/** @type {Body} */ leg) => taskOf(leg)).join('; ');
  if (order.places?.length) return order.places.length > 3 ? `${order.places.length} places` : order.places.join(', ');
  if (order.kind === 'move') return `${order.pick || order.load_id || '…'} → ${order.drop || '…'}`;
  return [order.action, order.drop].filter(Boolean).join(' at ');
}

/** What an order asks for, in one line. @param {Body} order */
export function taskOf(order) {
  return [KINDS[order.kind], routeOf(order)].filter(Boolean).join(': ');
}

/** The parts of a repeat rule, such as `mon-fri 06:00,14:00 Europe/Berlin`; days count from Monday, 0.
 * @param {string} rule */
export function parseRule(rule) {
  const [days = '', times = '', zone = ''] = rule.trim().split(/\s+/);
  const index = (/** @type {string} */ day) => DAYS.findIndex((name) => day.startsWith(name.toLowerCase()));
  const numbers = days.toLowerCase().replace('daily', 'mon-sun').split(',').flatMap((part) => {
    const [first, last = first] = part.split('-').map(index);
    return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, step) => (first + step) % 7);
  });
  return { days: [...new Set(numbers)].sort(), times: times.split(','), zone };
}

/** @param {string} rule */
export function ruleLabel(rule) {
  const { days, times, zone } = parseRule(rule);
  const named = { '0123456': 'Every day', '01234': 'Mon–Fri' }[days.join('')];
  return `${named ?? days.map((day) => DAYS[day]).join(', ')} at ${times.join(', ')} (${zone})`;
}

/** A sentence of the gateway, with a capital letter. @param {unknown} error */
export function sentence(error) {
  const { errors, operator_detail: worded } = /** @type {any} */ (error)?.problem ?? {};
  const whole = error instanceof Error ? error.message : String(error);
  /** @type {string} */
  const text = errors?.length === 1 && !worded ? errors[0].detail : whole;
  return text.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
}

/** @param {string} id */
export function orderLink(id) {
  return el('a', { href: `#/orders/${encodeURIComponent(id)}` }, id);
}
