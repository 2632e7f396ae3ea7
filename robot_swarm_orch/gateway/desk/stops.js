// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { el } from './dom.js';
import { clockTime } from './wording.js';

/**
 * The emergency stops of GET /emergency-stop, as the release dialog shows them.
 *
 * @typedef {{id: string, scope: 'fleet' | 'robot', source: string, reason: string,
 *   time: string | null, robots: string[]}} Stop
 */

const NO_REASON = ['', 'via the gateway', 'from the web UI'];

/** The stops that releasing a robot (without one: the fleet) ends, and those that still hold it then.
 * @param {Stop[]} stops @param {string} [robot] */
export function byScope(stops, robot) {
  const fleet = stops.filter((stop) => stop.scope === 'fleet');
  const own = stops.filter((stop) => stop.scope === 'robot' && (!robot || stop.robots.includes(robot)));
  return robot ? { ending: own, remaining: fleet } : { ending: fleet, remaining: own };
}

/** @param {Stop} stop */
export function describe({ scope, robots, source, reason, time }) {
  return `${scope === 'fleet' ? 'all robots' : robots.join(', ')}: stopped by ${source || 'an unknown source'}`
    + `${time ? ` at ${clockTime(time)}` : ''}${NO_REASON.includes(reason) ? '' : ` (${reason})`}`;
}

/** @param {Stop[]} ending @param {Stop[]} remaining */
export function releaseQuestion(ending, remaining) {
  const list = (/** @type {string} */ title, /** @type {Stop[]} */ stops) => [el('h3', {}, title), stops.length
    ? el('ul', {}, ...[...new Set(stops.map(describe))].map((text) => el('li', {}, text))) : el('p', {}, 'None.')];
  return [
    ...ending.length ? list('Stops that end', ending) : [], ...list('Stops that stay active', remaining),
    el('p', {}, 'Robots without another stop move immediately. '
      + 'Check that the cause is fixed and that nobody is in their way.')];
}
