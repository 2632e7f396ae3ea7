// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0

import { ask, el, field, selectField } from '../dom.js';
import { orderOf } from './robot_state.js';

/**
 * Taking a robot out of service, and back. Out of service, a robot gets no new orders; to stop it at
 * once it is paused too, and returning it undoes both.
 *
 * @typedef {import('../desk.js').Desk} Desk
 * @typedef {import('../fleet.js').Robot | string} RobotOrName
 */

const REASONS = ['Maintenance', 'Repair', 'Inspection', 'Cleaning', 'Battery change'];

/** @param {RobotOrName} robot */
const nameOf = (robot) => (typeof robot === 'string' ? robot : robot.name);

/** @param {Desk} desk @param {RobotOrName} robot */
export function isOutOfService({ view }, robot) {
  return Boolean(view?.drained.includes(nameOf(robot)));
}

/** Ask for the reason, and do it. @param {Desk} desk @param {RobotOrName} robot */
export async function takeOutOfService(desk, robot) {
  const name = nameOf(robot);
  const hasOrder = Boolean(orderOf(desk, name));
  const given = await ask(`Take ${name} out of service?`, [
    el('p', {}, 'It gets no new orders until you return it to service. It can still drive, for example to charge: '
      + 'before anybody works on it, use its stop button or main switch.'),
    field('Reason', { name: 'reason', required: true, maxLength: 128, pattern: '.*\\S.*', list: 'service-reasons',
      autocomplete: 'off' }),
    el('datalist', { id: 'service-reasons' }, ...REASONS.map((value) => el('option', { value }))),
    selectField('When', [['later', hasOrder ? 'After its current order' : 'Now: it may drive to park'],
      ['now', 'Now: pause it where it is, even in a lane']], { name: 'when' })],
  'Take out of service');
  if (!given) return;
  const body = { reason: given.reason.trim() };
  const isNow = given.when === 'now';
  const done = hasOrder && !isNow ? `${name} goes out of service after its current order` : `${name} is out of service`;
  if (await desk.acts.act(done, `/robots/${name}/drain`, body) && isNow) {
    await desk.acts.act(`${name} is out of service and paused`, `/robots/${name}/pause`, body);
  }
}

/** @param {Desk} desk @param {RobotOrName} robot */
export async function returnToService(desk, robot) {
  const name = nameOf(robot);
  const given = await ask(`Return ${name} to service?`, [
    el('p', {}, 'It may drive immediately. Check that nobody is working on it.'),
    field('Note (optional)', { name: 'reason', maxLength: 128, autocomplete: 'off' })], 'Return to service');
  if (!given) return;
  const body = { reason: given.reason.trim() };
  const done = `${name} is back in service`;
  if (await desk.acts.act(done, `/robots/${name}/undrain`, body) && desk.view?.paused.includes(name)) {
    await desk.acts.act(done, `/robots/${name}/resume`, body);
  }
}
